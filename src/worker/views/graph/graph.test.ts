import { expect, test } from "vitest"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { ObjectTracker } from "../object-changes.ts"
import { lastRestartOf } from "../probes.ts"
import { describeObject } from "./graph.ts"
import { ObjectIndex } from "./object-index.ts"
import { problemOnCard } from "../../../dev/testing/card-problem.ts"

function entry(kind: string, name: string, fields: JsonObject, metadata: JsonObject = {}): [string, JsonObject] {
  const apiVersion = kind === "Service" || kind === "Pod" ? "v1" : "apps/v1"
  return [
    `${kind.toLowerCase()}s/default/${name}`,
    {
      apiVersion,
      kind,
      metadata: { name, namespace: "default", uid: name, ...metadata },
      spec: {},
      status: {},
      ...fields,
    },
  ]
}

const detailOf = (subject: [string, JsonObject], ...others: [string, JsonObject][]) =>
  describeObject(subject[0], new ObjectTracker(0), new ObjectIndex(new Map([subject, ...others])))?.object.detail

test.each<[JsonObject, string]>([
  [{ type: "NodePort", ports: [{ port: 80, targetPort: 8080, nodePort: 30080 }] }, "NodePort :80 (node :30080) → 8080"],
  [{ type: "ClusterIP", clusterIP: "None", ports: [{ port: 80 }] }, "Headless :80 → 80"],
])("the Service %j reads %s", (spec, expected) => {
  expect(detailOf(entry("Service", "web", { spec }))).toBe(expected)
})

test.each([
  ["Running", "cpu 1500m"],
  ["Succeeded", ""],
])("a deleted Pod in the phase %s shows the requests %j, which its node counts", (phase, requests) => {
  const spec = { containers: [{ name: "web", image: "nginx", resources: { requests: { cpu: "1500m" } } }] }
  const [key, pod] = entry("Pod", "web", { spec, status: { phase } }, { deletionTimestamp: "2026-01-01T12:00:00Z" })
  const card = describeObject(key, new ObjectTracker(0), new ObjectIndex(new Map([[key, pod]])))?.object
  expect(card?.facts?.requests).toBe(requests)
})

const to = (name: string, weight = 1): JsonObject => ({ name, port: 80, weight })
const under = (value: string): JsonObject => ({ path: { type: "PathPrefix", value } })

function describeRoute(rules: readonly JsonObject[], ...others: [string, JsonObject][]) {
  const key = "httproutes.gateway.networking.k8s.io/default/shop"
  const status = { parents: [{ parentRef: { name: "public" }, conditions: [] }] }
  const [, route] = entry("HTTPRoute", "shop", { apiVersion: "gateway.networking.k8s.io/v1", spec: { rules }, status })
  return describeObject(key, new ObjectTracker(0), new ObjectIndex(new Map([[key, route], ...others])))
}

test.each<[string | undefined, readonly JsonObject[]]>([
  [undefined, [{ matches: [under("/")], backendRefs: [to("web")] }]],
  ["web 90%, next 10%", [{ backendRefs: [to("web", 9), to("next")] }]],
  [
    "/ → web · /search → search",
    [{ backendRefs: [to("web")] }, { matches: [under("/search")], backendRefs: [to("search")] }],
  ],
  ["/ beta=on → next", [{ matches: [{ headers: [{ name: "beta", value: "on" }] }], backendRefs: [to("next")] }]],
])("an HTTPRoute's card divides its requests as %s", (expected, rules) => {
  expect(describeRoute(rules)?.object.detail).toBe(expected)
})

test.each([
  ["AddressNotAssigned", "starting"],
  ["NoResources", "notReady"],
])("a Gateway that is not programmed because of %s looks %s", (reason, look) => {
  const key = "gateways.gateway.networking.k8s.io/default/public"
  const status = { conditions: [{ type: "Programmed", status: "False", reason, message: "why" }] }
  const [, gateway] = entry("Gateway", "public", { apiVersion: "gateway.networking.k8s.io/v1", status })
  const card = describeObject(key, new ObjectTracker(0), new ObjectIndex(new Map([[key, gateway]])))?.object
  expect([card?.look, card?.status]).toEqual([look, { say: "noAddress" }])
})

test.each<[string, JsonObject, string]>([
  ["StatefulSet", { type: "OnDelete" }, "updateHeld"],
  ["StatefulSet", { rollingUpdate: { partition: 2 } }, "updateHeld"],
  ["StatefulSet", { rollingUpdate: { partition: 1 } }, "rollingUpdate"],
  ["DaemonSet", { type: "OnDelete" }, "updateHeld"],
  ["DaemonSet", { type: "RollingUpdate" }, "rollingUpdate"],
])("a %s with %j and one of three Pods updated says %s", (kind, updateStrategy, say) => {
  const status: JsonObject =
    kind === "StatefulSet"
      ? { currentRevision: "a", updateRevision: "b", updatedReplicas: 1 }
      : { desiredNumberScheduled: 3, currentNumberScheduled: 3, updatedNumberScheduled: 1 }
  const workload = entry(kind, "db", { spec: { replicas: 3, updateStrategy }, status })
  expect(detailOf(workload)).toEqual({ say, about: { updated: 1, desired: 3 } })
})

test("a failed Pod of an old ReplicaSet does not keep a Deployment rolling out", () => {
  const ownedBy = (uid: string) => ({ ownerReferences: [{ uid, controller: true }] })
  const replicaSets = ["1", "2"].map((revision) => {
    const annotations = { "deployment.kubernetes.io/revision": revision }
    return entry("ReplicaSet", `web-${revision}`, {}, { ...ownedBy("web"), annotations })
  })
  const withOldPod = (phase: string) =>
    detailOf(
      entry("Deployment", "web", {}),
      ...replicaSets,
      entry("Pod", "old", { status: { phase } }, ownedBy("web-1")),
    )
  expect(withOldPod("Running")).toMatchObject({ say: "rollingUpdate" })
  expect(withOldPod("Failed")).toBeUndefined()
})

test("a RoleBinding connects its ServiceAccounts to its role", () => {
  const fields = { roleRef: { kind: "Role", name: "reader" }, subjects: [{ kind: "ServiceAccount", name: "robot" }] }
  const binding = entry("RoleBinding", "read", { ...fields, apiVersion: "rbac.authorization.k8s.io/v1" })
  expect(describeObject(binding[0], new ObjectTracker(0), new ObjectIndex(new Map([binding])))).toMatchObject({
    object: { role: "binding" },
    references: [
      { key: "serviceaccounts/default/robot", type: "subject", reversed: true },
      { key: "roles/default/reader", type: "grants" },
    ],
  })
})

test("a NetworkPolicy counts the rules of its policy types, or says that it selects no Pods", () => {
  const spec = {
    podSelector: { matchLabels: { app: "api" } },
    policyTypes: ["Egress"],
    ingress: [{}],
    egress: [{}, {}],
  }
  const policy: [string, JsonObject] = [
    "networkpolicies/default/api",
    { ...entry("Pod", "policy", { spec })[1], apiVersion: "networking.k8s.io/v1", kind: "NetworkPolicy" },
  ]
  const pod = (app: string) => entry("Pod", app, {}, { labels: { app } })
  expect(detailOf(policy, pod("api"))).toEqual({ say: "allowRules", about: { count: 2 } })
  expect(detailOf(policy, pod("web"))).toEqual({ say: "selectsNoPods" })
})

test("a claim that names its class in the legacy annotation waits for a Pod", () => {
  const annotations = { "volume.beta.kubernetes.io/storage-class": "late" }
  const claim = entry(
    "PersistentVolumeClaim",
    "data",
    { apiVersion: "v1", status: { phase: "Pending" } },
    { annotations },
  )
  const late = {
    apiVersion: "storage.k8s.io/v1",
    kind: "StorageClass",
    metadata: { name: "late", uid: "late" },
    volumeBindingMode: "WaitForFirstConsumer",
  }
  expect(detailOf(claim, ["storageclasses/late", late])).toMatchObject({ say: "awaitsConsumer" })
})

test.each([
  [{ number: 80 }, undefined],
  [{ name: "http" }, undefined],
  [{ number: 8080 }, undefined],
  [{ number: 81 }, "Service web has no port 81"],
])("an Ingress that asks for the port %j has the problem %j", (port, problem) => {
  const [, object] = entry("Ingress", "shop", {
    spec: { ingressClassName: "nginx", defaultBackend: { service: { name: "web", port } } },
  })
  const service = entry("Service", "web", { spec: { ports: [{ name: "http", port: 80, targetPort: 8080 }] } })
  const key = "ingresses/default/shop"
  const described = describeObject(key, new ObjectTracker(0), new ObjectIndex(new Map([[key, object], service])))
  expect(problemOnCard([[key, object], service])).toEqual(problem)
  expect(described?.references).toMatchObject([{ key: service[0], inactive: problem !== undefined }])
})

test.each(["PersistentVolumeClaim", "Service", "ConfigMap", "Deployment"])(
  "a %s shows that it is being deleted",
  (kind) => {
    const subject = entry(kind, "data", { status: { phase: "Bound" } }, { deletionTimestamp: "2026-01-01T00:00:00Z" })
    const described = describeObject(subject[0], new ObjectTracker(0), new ObjectIndex(new Map([subject])))
    expect(described?.object).toMatchObject({ look: "terminating", status: "Terminating", count: "Terminating" })
  },
)

test.each([
  ["OOMKilled", 1, { say: "afterOutOfMemory" }],
  ["Unknown", 1, { say: "afterLoss" }],
  ["Error", 2, { say: "afterExit", about: { code: 137 } }],
  ["Error", 0, undefined],
])("the last restart of a container that ended with %s and has %i restarts", (reason, restartCount, expected) => {
  const status = { name: "app", restartCount, lastState: { terminated: { reason, exitCode: 137 } } }
  const pod = { status: { containerStatuses: [status] } } as unknown as Pod
  expect(lastRestartOf({ pod, container: { name: "app" }, ctx: {} as never })).toEqual(expected)
})
