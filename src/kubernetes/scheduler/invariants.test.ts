// Each test corrupts a running scheduler as a bug would, and expects a strict cluster to stop at the broken invariant.
import { expect, test } from "vitest"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import { Lab } from "../../dev/testing/lab.ts"
import { checkPlacement } from "./invariants.ts"
import type { NodeInfo } from "./node-info.ts"
import type { SchedulerState } from "./scheduler-state.ts"
import { takeSnapshot } from "./event-handlers.ts"

const pod = (name: string, cpu: string, spec: JsonObject = {}): JsonObject => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name },
  spec: { containers: [{ name, image: "nginx:1.27", resources: { requests: { cpu } } }], ...spec },
})

function create(lab: Lab, object: JsonObject): void {
  lab.request("POST", "/api/v1/namespaces/default/pods", object)
  lab.run(seconds(20))
}

/** One worker with 4 CPUs, of which a Pod has taken 3. */
function start(): { readonly lab: Lab; readonly scheduler: SchedulerState } {
  const lab = new Lab(1, { nodes: 1 })
  lab.run(seconds(20))
  create(lab, pod("first", "3"))
  return { lab, scheduler: lab.world.kernels[0]?.inspect("kube-scheduler")[0] as SchedulerState }
}

function corruptNode({ cluster }: SchedulerState, change: (info: NodeInfo) => Partial<NodeInfo>): void {
  const info = cluster.infos.get("node-1") as NodeInfo
  cluster.infos.set("node-1", Object.freeze({ ...info, ...change(info) }))
  // A new list of zones drops the cached list of nodes.
  cluster.zones = Object.freeze([...cluster.zones])
}

test("stops when a node's totals have drifted from its Pods", () => {
  const { lab, scheduler } = start()
  corruptNode(scheduler, ({ requested }) => ({ requested: { ...requested, cpu: 1 } }))
  expect(() => create(lab, pod("small", "10m"))).toThrow("totals for a node differ from its Pods")
})

test("stops before it assumes a Pod that does not fit", () => {
  const { lab, scheduler } = start()
  corruptNode(scheduler, () => ({ requested: {} }))
  expect(() => create(lab, pod("second", "3"))).toThrow("too little cpu")
})

test("stops before it assumes a Pod on a node that a filter rejects", () => {
  const { scheduler } = start()
  const picky = pod("picky", "10m", { nodeSelector: { disk: "ssd" } }) as Pod
  expect(() => checkPlacement(takeSnapshot(scheduler), picky, "node-1")).toThrow("a filter rejects")
})

test("stops when a pending Pod has been lost from every queue", () => {
  const { lab, scheduler } = start()
  create(lab, pod("pending", "3"))
  for (const uid of scheduler.queue.unschedulable.keys()) scheduler.queue.unschedulable.delete(uid)
  expect(() => create(lab, pod("small", "10m"))).toThrow("either queued or assumed: default/pending")
})

test("stops when a Pod is in two queues", () => {
  const { lab, scheduler } = start()
  create(lab, pod("pending", "3"))
  for (const uid of scheduler.queue.unschedulable.keys()) scheduler.queue.backoff.set("1/9999999999999999", uid)
  expect(() => create(lab, pod("small", "10m"))).toThrow("in two of the scheduler's queues")
})
