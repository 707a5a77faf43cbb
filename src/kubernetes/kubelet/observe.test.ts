// What an observer reads from a kubelet, from hand-built states.
import { expect, test } from "vitest"
import { runningKubeletConfig } from "./observe.ts"
import { isSyncing, workerActivityOf } from "./pod-workers/observe.ts"
import { hasUnsettledProbe } from "./prober/observe.ts"

test("the configuration is that of the kubelet that runs", () => {
  const actor = (program: string, condition: string, config: string) => ({ program, condition, state: { config } })
  const actors = [undefined, actor("etcd", "running", "a"), actor("kubelet", "ended", "b")]
  expect(runningKubeletConfig({ actors } as never)).toBeUndefined()
  expect(runningKubeletConfig({ actors: [...actors, actor("kubelet", "hung", "c")] } as never)).toBe("c")
})

test.each([
  [{ last: undefined, result: "failure" }, false],
  [{ last: "success", result: "success" }, false],
  [{ last: "failure", result: "success" }, true],
  [{ last: "success", result: "failure" }, true],
])("whether the probe %j is unsettled", (worker, isUnsettled) => {
  const workers = [{ last: "success", result: "success" }, worker]
  expect(hasUnsettledProbe({ pods: { probes: { workers } } } as never)).toBe(isUnsettled)
})

test.each([
  ["hook", { type: "preStop", until: 10 }],
  ["stopping", { type: "exit", until: 20 }],
  ["pulling", { type: "pull" }],
  ["starting", { type: "other" }],
  ["unknown", undefined],
])("the worker of the Pod %j waits for %j", (uid, activity) => {
  const pods = {
    workers: new Map(["hook", "stopping", "pulling", "starting"].map((name, flow) => [name, { flow }])),
    hooks: new Map([0, 3].map((flow) => [flow, { last: flow === 0 }])),
    exitWaits: new Map([0, 1].map((flow) => [flow, {}])),
  }
  const timers = { "hooks/0": { at: 10 }, "hooks/3": { at: 10 }, "ending/0": { at: 20 }, "ending/1": { at: 20 } }
  const calls = new Map(Object.entries({ pull: 2, create: 3 }))
  const kubelet = { state: { pods, runtime: { calls } }, timers: new Map(Object.entries(timers)) }
  const runtime = { state: { puller: { queue: { values: () => [{ tag: "pull" }] } } } }
  expect(workerActivityOf({ actors: [kubelet, runtime] } as never, kubelet as never, uid)).toEqual(activity)
})

test("a kubelet is syncing while any of its flows runs", () => {
  const states = [{}, ...[0, 1].map((size) => ({ pods: { flows: { running: { size } } } }))]
  expect(states.map((state) => isSyncing({ state } as never))).toEqual([false, false, true])
})
