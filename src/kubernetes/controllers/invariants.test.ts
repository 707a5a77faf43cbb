// Each test plants a bug in a controller's decision, and expects a strict cluster to stop at the invariant that it breaks.
import { afterEach, expect, test, vi } from "vitest"
import type { ApiObject } from "../../core/api/meta.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import { Lab } from "../../dev/testing/lab.ts"
import { daemonSet } from "./daemonset/daemonset.ts"
import { deployment } from "./deployment/deployment.ts"
import { endpointSlice } from "./endpointslice/endpointslice.ts"
import { job } from "./job/job.ts"
import { replicaSet } from "./replicaset/replicaset.ts"
import { settled, type Controller, type Source, type View, type Write } from "./runtime/contract.ts"
import { checkExpectations, checkPlan } from "./runtime/invariants.ts"
import { statefulSet } from "./statefulset/statefulset.ts"

afterEach(() => vi.restoreAllMocks())

/** The controller decides as if its objects had these fields in their spec. */
function misreadSpec(controller: Controller, source: Source, spec: JsonObject): void {
  const { reconcile } = controller
  vi.spyOn(controller, "reconcile").mockImplementation((key, view) => {
    const get = (from: Source, name: string): object | undefined => {
      const object = view.get<ApiObject & { readonly spec: object }>(from, name)
      return object && from === source ? { ...object, spec: { ...object.spec, ...spec } } : object
    }
    return reconcile(key, { ...view, get } as View)
  })
}

function rewritePlans(controller: Controller, rewrite: (write: Write) => readonly Write[]): void {
  const { reconcile } = controller
  vi.spyOn(controller, "reconcile").mockImplementation((key, view) => {
    const plan = reconcile(key, view)
    return plan.type === "write" ? { ...plan, writes: plan.writes.flatMap(rewrite) } : plan
  })
}

const createTwice = (write: Write): readonly Write[] => (write.method === "POST" ? [write, write] : [write])

/** A cluster with a workload named "web" that has had time to start, or would have if `plant` did nothing. */
function start(kind: string, spec: JsonObject, plant?: () => void): Lab {
  const lab = new Lab(1, { nodes: 1 })
  plant?.()
  const labels = { app: "web" }
  const isJob = kind === "Job"
  const pod = { containers: [{ name: "main", image: "nginx:1.27" }], ...(isJob ? { restartPolicy: "Never" } : {}) }
  const apiVersion = isJob ? "batch/v1" : "apps/v1"
  lab.request("POST", `/apis/${apiVersion}/namespaces/default/${kind.toLowerCase()}s`, {
    apiVersion,
    kind,
    metadata: { name: "web" },
    spec: {
      ...(isJob ? {} : { selector: { matchLabels: labels } }),
      template: { metadata: { labels }, spec: pod },
      ...spec,
    },
  })
  lab.run(seconds(40))
  return lab
}

const running = (lab: Lab, line: string) => (): void => {
  lab.line(line)
  lab.run(seconds(20))
}

const rolling = (maxSurge: number, maxUnavailable: number): JsonObject => ({
  strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge, maxUnavailable } },
})
const update = "kubectl set image deployment/web main=nginx:1.28"

test.each<[string, string, JsonObject, () => void]>([
  ["creates more Pods than are missing", "ReplicaSet", { replicas: 2 }, () => rewritePlans(replicaSet, createTwice)],
  ["too many Pods on a node", "DaemonSet", {}, () => rewritePlans(daemonSet, createTwice)],
  ["second Pod for an ordinal", "StatefulSet", {}, () => rewritePlans(statefulSet, createTwice)],
  [
    "changes several Pods at once",
    "StatefulSet",
    { replicas: 2 },
    () => misreadSpec(statefulSet, "statefulSets", { podManagementPolicy: "Parallel" }),
  ],
  [
    "before its predecessors are ready",
    "StatefulSet",
    { replicas: 2 },
    () => misreadSpec(statefulSet, "statefulSets", { ordinals: { start: 1 } }),
  ],
  [
    "exceeds its parallelism",
    "Job",
    { completions: 4, parallelism: 2 },
    () => misreadSpec(job, "jobs", { parallelism: 3 }),
  ],
  ["a suspended Job creates Pods", "Job", { suspend: true }, () => misreadSpec(job, "jobs", { suspend: false })],
])("stops a controller when a new workload starts: %s", (message, kind, spec, plant) => {
  expect(() => start(kind, spec, plant)).toThrow(message)
})

test("stops a ReplicaSet that scales down too far", () => {
  const lab = start("ReplicaSet", { replicas: 3 })
  misreadSpec(replicaSet, "replicaSets", { replicas: 1 })
  expect(running(lab, "kubectl scale replicaset web --replicas=2")).toThrow("deletes more Pods than are surplus")
})

test.each<[string, JsonObject, JsonObject]>([
  ["exceeds maxSurge", rolling(1, 0), rolling(3, 0)],
  ["exceeds maxUnavailable", rolling(0, 1), rolling(0, 2)],
  ["adds Pods before the old ones are gone", { strategy: { type: "Recreate" } }, rolling(1, 0)],
])("stops a rollout that %s", (message, strategy, misread) => {
  const lab = start("Deployment", { replicas: 3, ...strategy })
  misreadSpec(deployment, "deployments", misread)
  expect(running(lab, update)).toThrow(message)
})

test("stops an EndpointSlice with more than 100 endpoints", () => {
  const lab = start("Deployment", {})
  const endpoints = Array.from({ length: 101 }, (_, i) => ({ addresses: [`10.244.9.${i}`] }))
  rewritePlans(endpointSlice, (write) => [{ ...write, body: { ...(write.body as JsonObject), endpoints } }])
  expect(running(lab, "kubectl expose deployment web --port=80")).toThrow("too many endpoints")
})

test("stops a controller that waits for a time that has passed", () => {
  const lab = start("ReplicaSet", {})
  vi.spyOn(replicaSet, "reconcile").mockReturnValue({ type: "wait", until: seconds(1), why: "", read: [] })
  expect(running(lab, "kubectl scale replicaset web --replicas=2")).toThrow("a time that has passed")
})

test("stops a control loop that loses count of its writes", () => {
  expect(() => checkExpectations("default/web", -1)).toThrow("more responses than it sent writes")
  expect(() => checkPlan(replicaSet, "default/web", {} as View, settled, true)).toThrow("before its expectations")
})
