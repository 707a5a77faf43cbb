import { describe, expect, test } from "vitest"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { defaultTopology } from "../../../world/cluster/topology.ts"
import type { ExperimentRequest } from "../../../worker/protocol/experiment.ts"
import type { WorkerResponse } from "../../../worker/protocol/protocol.ts"
import { failedRun, type ExperimentRun } from "../../../world/experiments/contract.ts"
import { runKey, type ExperimentServices } from "./experiment-store.ts"
import { controllerOf, solvingValues } from "./staged-controller.ts"

openCatalogue()

const setting = { name: "n", label: "n", unit: "", control: "slider", values: [1, 2, 3, 4, 5], initial: 1 } as const
const experiment = { title: "", seconds: 10, settings: [setting] }

/** The goal is met if `n` is 3. */
const runOf = (values: ExperimentRun["values"], status: ExperimentRun["status"] = "done"): ExperimentRun => ({
  ...failedRun(values, []),
  status,
  goals: [{ title: "Goal", isMet: values["n"] === 3 }],
})

/** A controller with an engine that answers only when told to. */
function open(services: Partial<ExperimentServices> = {}, values = {}) {
  const sent: ExperimentRequest[] = []
  let listener = (_response: WorkerResponse) => {}
  const engine: ExperimentServices["engine"] = {
    send: (request) => void sent.push(request as ExperimentRequest),
    listen(added) {
      listener = added
      return () => {}
    },
  }
  const controller = controllerOf({ source: { file: "a", files: { a: "main" } }, values }, { engine, ...services })
  const stop = controller.start()
  const respond = async (response: object) => {
    listener({ id: sent.at(-1)?.id, ...response } as WorkerResponse)
    await new Promise((resolve) => setTimeout(resolve))
  }
  const answer = async (request = sent.at(-1)) => {
    if (request?.type === "experiment/read") await respond({ ...request, experiment, topology: defaultTopology })
    if (request?.type === "experiment/run") await respond({ ...request, run: runOf(request.values), link: "link" })
  }
  const log = () => sent.map((request) => ("values" in request ? request.values["n"] : request.type.split("/")[1]))
  const state = controller.store.getState
  const kept = (n: number) => state().runs.get(runKey({ n }))
  return { controller, respond, answer, sent, log, stop, state, kept }
}

/** A controller whose first run is done. */
async function started() {
  const opened = open()
  await opened.answer()
  await opened.answer()
  opened.sent.length = 0
  return opened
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

test("the order of the settings does not distinguish runs", () => {
  expect(runKey({ a: 1, b: 2 })).toBe(runKey({ b: 2, a: 1 }))
})

test.each([
  [
    [2, 3, 3],
    [3, 2],
  ],
  [
    [2, 3, 2],
    [2, 3],
  ],
  [
    [2, 3, 1],
    [3, 2],
  ],
])("after the choices %j, the runs under the first are %j", async (choices, shown) => {
  const { controller, state } = await started()
  for (const n of choices) controller.choose("n", n)
  expect(state().tried).toEqual(shown.map((n) => ({ n })))
})

test("a run in progress is shown and not restarted, and a cancelled one runs again before the neighbours", async () => {
  const { controller, respond, answer, log, kept } = await started()
  controller.choose("n", 2)
  await respond({ type: "experiment/run", run: runOf({ n: 2 }, "running") })
  controller.pointAt("n")
  expect([kept(2)?.status, log()]).toEqual(["running", [2]])
  controller.choose("n", 5)
  await answer()
  expect(log()).toEqual([2, "cancel", 5, 2])
})

test("a stopped controller runs nothing until it is started again", async () => {
  const { controller, stop, log } = await started()
  stop()
  controller.choose("n", 2)
  expect(log()).toEqual([])
  controller.start()
  expect(log()).toEqual([2])
})

test("the first run and the latest 60 are cached", async () => {
  const { controller, answer, kept } = await started()
  for (let n = 101; n <= 161; n++) {
    controller.choose("n", n)
    await answer()
  }
  expect([1, 101, 102].filter((n) => kept(n))).toEqual([1, 102])
})

describe("a preview", () => {
  const preview = { experiment, run: runOf({ n: 1 }) }

  test("is shown until the engine has finished the same run, and never after that", async () => {
    const { controller, respond, answer, kept } = open()
    controller.showPreview(preview)
    await answer()
    await respond({ type: "experiment/run", run: runOf({ n: 1 }, "running") })
    expect(kept(1)).toEqual({ ...preview.run, isPreview: true })
    await answer()
    controller.showPreview(preview)
    expect(kept(1)).toEqual({ ...preview.run, link: "link" })
  })

  test.each([
    ["that is current keeps the reader's choice", experiment, 4, 1],
    ["that is outdated is dropped with the reader's choice", { ...experiment, seconds: 5 }, 1, 0],
  ])("%s", async (_, stored, n, count) => {
    const { controller, answer, log, state } = open()
    controller.showPreview({ ...preview, experiment: stored })
    controller.choose("n", 4)
    await answer()
    expect([log(), state().runs.size, state().tried.length]).toEqual([["read", n], count, count])
  })
})

const offline = () => Promise.reject(new Error("Offline"))
const refusal = { type: "experiment/refused", problems: ["No b"], missingFiles: ["b"] }

test.each([
  ["is sent with the first run only", async () => Uint8Array.of(1), Uint8Array.of(1)],
  ["that fails to load is not needed", offline, undefined],
])("a snapshot %s", async (_, loadSnapshot, snapshot) => {
  const { controller, answer, sent } = open({ loadSnapshot })
  await answer()
  await answer()
  controller.choose("n", 2)
  expect(sent.slice(1)).toMatchObject([{ snapshot }, { snapshot: undefined }])
})

test("a missing manifest is loaded, even if it is empty, and the source is read again", async () => {
  const { respond, sent } = open({ loadFile: async () => "" })
  await respond(refusal)
  expect(sent[1]).toMatchObject({ type: "experiment/read", source: { files: { a: "main", b: "" } } })
})

test.each([
  ["a manifest does not exist", {}, refusal, "No b"],
  ["a manifest fails to load", { loadFile: offline }, refusal, "Offline"],
  ["the engine fails", {}, { type: "failed", message: "Crashed" }, "Crashed"],
])("if %s, the figure shows the problem until a retry", async (_, services, response, problem) => {
  const { controller, respond, state, log } = open(services)
  await respond(response)
  expect([state().problems, log()]).toEqual([[problem], ["read"]])
  controller.retry()
  expect([state().problems, log()]).toEqual([[], ["read", "read"]])
})

test.each([refusal, { type: "replaced" }])(
  "the response $type fails one run, which a retry repeats",
  async (response) => {
    const { controller, respond, state, log, kept } = await started()
    controller.choose("n", 5)
    await respond(response)
    expect([kept(5)?.status, state().problems]).toEqual(["failed", []])
    controller.retry()
    expect([kept(1)?.status, log()]).toEqual(["done", [5, 4, "cancel", 5]])
  },
)

describe("a figure on the stage", () => {
  test("starts with the saved values, and only a chosen run solves it", async () => {
    const { controller, answer, state, log } = open({}, { n: 2 })
    for (let i = 0; i < 4; i++) await answer()
    expect([log(), solvingValues(state())]).toEqual([["read", 2, 1, 3], undefined])
    controller.choose("n", 3)
    expect(solvingValues(state())).toEqual({ n: 3 })
  })

  test("shows several saved values as one run, even after a failed start", async () => {
    const { controller, respond, answer, state } = open({}, { n: 2, m: 3 })
    await respond(refusal)
    controller.retry()
    await answer()
    expect(state().tried).toEqual([{ n: 2, m: 3 }])
  })

  test("keeps its controller until the next attempt", () => {
    const [source, services] = [{ file: "a", files: {} }, {} as ExperimentServices]
    const [first, same, second, sameSecond] = [0, 0, 1, 1].map((attempt) => controllerOf({ source, attempt }, services))
    expect([same === first, second === first, sameSecond === second]).toEqual([true, false, true])
  })
})
