import { expect, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { ClusterCopy } from "../../../world/cluster/cluster-copy.ts"
import { boot } from "../../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../../world/cluster/topology.ts"
import { runnerStateIn } from "../../../world/scenarios/run-state.ts"
import { changeRun } from "./copied-run.ts"

const empty = boot({ ...defaultTopology, nodes: 1 })

test("a change of a copy's run reaches neither the original nor another copy", () => {
  const cluster = empty.fork()
  cluster.sendToRunner({ type: "play/start", script: { goals: [{ name: "goal", expect: "false" }] } })
  cluster.run(seconds(1))
  const copy = () => ClusterCopy.of(cluster.kernel, { budget: { events: 0 } }).kernel
  const [changed, other] = [copy(), copy()]
  changeRun(changed, (run) => (run.isFarAhead = true))
  const isChanged = [changed, other, cluster.kernel].map((each) => runnerStateIn(each)?.runState?.isFarAhead === true)
  expect(isChanged).toEqual([true, false, false])
})

test("without a run, there is nothing to change", () => {
  const change = vi.fn()
  changeRun(empty.fork().kernel, change)
  expect(change).not.toHaveBeenCalled()
})
