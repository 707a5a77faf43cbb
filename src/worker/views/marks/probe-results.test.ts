import { expect, test } from "vitest"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { yamlObject } from "../../../dev/testing/yaml-object.ts"
import type { GraphObject } from "../../protocol/diagram.ts"
import type { MarkScope } from "../../protocol/marks.ts"
import type { Machine } from "./machines.ts"
import { podProbes } from "./pod-probes.ts"
import { podProgress } from "./pod-progress.ts"

const probes = "startupProbe: {}, readinessProbe: {successThreshold: 2}, livenessProbe: {}"

/** Its containers have run since second 5. */
const podWith = (names = ["a"], unreadySince = 1, status = "") =>
  yamlObject(`metadata: {uid: u}, spec: {nodeName: a, containers: [${names.map((name) => `{name: ${name}, ${probes}}`).join()}]}, status: {
    conditions: [{type: ContainersReady, lastTransitionTime: "0${unreadySince}"}],
    containerStatuses: [${names.map((name) => `{name: ${name}, state: {running: {startedAt: "05"}}, ${status}}`).join()}]}`) as Pod

function marksOf(workers: readonly object[], scope: MarkScope, pod = podWith(), look = "ready") {
  const machine = {
    kubelet: { state: { pods: { probes: { workers: { values: () => workers } } } } },
  } as unknown as Machine
  return podProbes({ key: "pod", look } as GraphObject, pod, machine, scope).map(
    ({ mark: { container, kind, state, streak } }) =>
      [container, kind, state, streak && `${streak.times}/${streak.threshold}`].filter(Boolean).join(" "),
  )
}

const worker = (kind: string, result: string, last?: string, inARow = 1, container = "a") => ({
  container,
  kind,
  result,
  last,
  inARow,
})

test.each([
  [worker("liveness", "success"), "liveness notRun", undefined],
  [worker("liveness", "success", "success"), "liveness passing", undefined],
  [worker("liveness", "success", "failure", 2), "liveness failing 2/3", "liveness failing 2/3"],
  [worker("startup", "success", "success"), undefined, undefined],
  [worker("startup", "unknown", "failure", 2), "startup notYet 2/3", "startup notYet 2/3"],
  [worker("startup", "failure", "failure", 3), "startup failing 3/3", "startup failing 3/3"],
  [worker("readiness", "success", "failure"), "readiness failing 1/3", "readiness failing 1/3"],
  [worker("readiness", "failure", "success"), "readiness passing 1/2", "readiness passing 1/2"],
  [worker("readiness", "failure", "failure", 2), "readiness notYet", undefined],
  [worker("readiness", "failure", "failure", 3), "readiness notYet", "readiness notYet"],
])("a new container's probe %j", (each, ofAll, ofFaults) => {
  expect([marksOf([each], "all")[0], marksOf([each], "faults")[0]]).toEqual([ofAll, ofFaults])
})

test("a container that has been ready is failing, which a failed card does not repeat", () => {
  const workers = [worker("readiness", "failure", "failure", 9)]
  expect(marksOf(workers, "faults", podWith(["a"], 6))).toEqual(["readiness failing 3/3"])
  expect(marksOf(workers, "faults", podWith(["a"], 6), "failed")).toEqual([])
})

test("of too many probes, those that fail are kept", () => {
  const workers = ["a", "b"].flatMap((name) => [
    worker("readiness", "success", "success", 1, name),
    worker("liveness", "success", name === "b" ? "failure" : "success", 1, name),
  ])
  expect(marksOf(workers, "all", podWith(["a", "b"]))).toEqual([
    "b liveness failing 1/3",
    "a readiness passing",
    "a liveness passing",
  ])
})

test.each([
  [podWith(), "startupProbe"],
  [podWith(["a"], 5, "started: true"), "readinessProbe"],
  [podWith(["a"], 6, "started: true"), undefined],
  [podWith(["a"], 1, "started: true, ready: true"), undefined],
])("a Pod is starting only until it has been ready once: %#", (pod, stage) => {
  const progress = podProgress({ look: "notReady" } as GraphObject, pod, undefined, {} as Kernel)
  expect(progress).toEqual(stage && { type: "starting", stage, step: 3, steps: 3 })
})
