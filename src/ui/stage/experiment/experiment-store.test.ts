import { expect, test } from "vitest"
import { defaultTopology } from "../../../world/cluster/topology.ts"
import type { ExperimentRequest } from "../../../worker/protocol/experiment.ts"
import type { WorkerResponse } from "../../../worker/protocol/protocol.ts"
import { failedRun } from "../../../world/experiments/contract.ts"
import { ExperimentController, type ExperimentServices } from "./experiment-store.ts"

const setting = { name: "n", label: "n", unit: "", control: "slider", values: [1, 2, 3, 4, 5], initial: 1 } as const
const experiment = { title: "", seconds: 10, settings: [setting] }

/** A controller whose first run is done, with an engine that answers only when told to. */
async function started() {
  const sent: ExperimentRequest[] = []
  let listener = (_response: WorkerResponse) => {}
  const engine: ExperimentServices["engine"] = {
    send: (request) => void sent.push(request as ExperimentRequest),
    listen(added) {
      listener = added
      return () => {}
    },
  }
  const controller = new ExperimentController({ file: "a", files: {} }, { engine })
  const stop = controller.start()
  const answer = async (request = sent.at(-1)) => {
    if (request?.type === "experiment/read") listener({ ...request, experiment, topology: defaultTopology })
    if (request?.type === "experiment/run")
      listener({ ...request, run: { ...failedRun(request.values, []), status: "done" } })
    await new Promise((resolve) => setTimeout(resolve))
  }
  await answer()
  await answer()
  sent.length = 0
  const log = () => sent.map((request) => ("values" in request ? request.values["n"] : "cancel"))
  return { controller, answer, sent, log, stop, state: controller.store.getState }
}

test("a drag cancels older runs, ignores their late answers and leaves one run", async () => {
  const { controller, answer, sent, log, state } = await started()
  controller.choose("n", 2)
  controller.choose("n", 3, true)
  await answer(sent[0])
  expect(log()).toEqual([2, "cancel", 3])
  expect([state().tried, state().runs.size]).toEqual([[{ n: 3 }], 1])
})

test("neighbouring values run next, and no value runs twice", async () => {
  const { controller, answer, log } = await started()
  controller.choose("n", 3)
  for (let i = 0; i < 3; i++) await answer()
  for (const value of [2, 1, 3]) controller.choose("n", value)
  expect(log()).toEqual([3, 2, 4])
})

test("the latest two runs are kept until a reset, and a closed figure stops its run", async () => {
  const { controller, state, stop, log } = await started()
  for (const value of [2, 3, 4]) controller.choose("n", value)
  expect(state().tried).toEqual([{ n: 4 }, { n: 3 }])
  stop()
  controller.reset()
  expect([state().values, state().tried, log().at(-1)]).toEqual([{ n: 1 }, [], "cancel"])
})
