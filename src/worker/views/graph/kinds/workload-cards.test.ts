// What the cards of workloads, Services and volumes say, from hand-built objects.
import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../../../core/base/json.ts"
import { yamlObject } from "../../../../dev/testing/yaml-object.ts"
import { allocationOf, extendedRequestedBy } from "../allocation.ts"
import { ObjectIndex } from "../object-index.ts"
import { podOfNewestRevision } from "../pod-revision.ts"
import { customResource } from "./custom-resource.ts"
import { deployment } from "./deployment.ts"
import { cronJob, job } from "./job.ts"
import { persistentVolume } from "./persistent-volume.ts"
import { pod } from "./pod.ts"
import { service } from "./service.ts"

const object = (kind: string, name: string, ...parts: readonly string[]) =>
  yamlObject(`kind: ${kind}, metadata: {name: ${name}, uid: ${name}, namespace: shop}`, ...parts)
const ownedBy = (kind: string, name: string) =>
  `metadata: {ownerReferences: [{kind: ${kind}, name: ${name}, uid: ${name}, controller: true}]}`
const podOf = (name: string, ...parts: readonly string[]) =>
  object("Pod", name, "spec: {containers: [{name: app, image: nginx}]}, status: {phase: Running}", ...parts)
const indexOf = (objects: Record<string, JsonObject> = {}) => new ObjectIndex(new Map(Object.entries(objects)))
const revision = (number: number) =>
  object(
    "ReplicaSet",
    `web-${number}`,
    ownedBy("Deployment", "web"),
    `metadata: {annotations: {deployment.kubernetes.io/revision: "${number}"}}`,
  )
const twoRevisions = { "replicasets/shop/web-1": revision(1), "replicasets/shop/web-2": revision(2) }

describe("a Deployment of 3 replicas", () => {
  function detailOf(hasOldPod: boolean, ...parts: readonly string[]) {
    const web = object("Deployment", "web", "spec: {replicas: 3}", ...parts)
    const only = podOf("a", ownedBy("ReplicaSet", hasOldPod ? "web-1" : "web-2"))
    const index = indexOf({ "deployments/shop/web": web, ...twoRevisions, "pods/shop/a": only })
    return deployment.describe(web as never, index, {} as never)?.detail
  }
  const status = (pods: number, updated: number, available: number) =>
    `status: {replicas: ${pods}, updatedReplicas: ${updated}, availableReplicas: ${available}}`

  test.each([
    [3, 1, 3, { say: "rollingUpdate", about: { updated: 1, desired: 3 } }],
    [3, 3, 2, { say: "rollingUpdate", about: { updated: 3, desired: 3 } }],
    [4, 3, 3, { say: "surging", about: { updated: 3, desired: 3, pods: 4 } }],
    [3, 3, 3, undefined],
  ])("with an old Pod, and %i Pods of which %i are updated and %i available", (pods, updated, available, detail) => {
    expect(detailOf(true, status(pods, updated, available))).toEqual(detail)
  })

  test("is not rolling out while it only scales up", () => {
    expect(detailOf(false, status(1, 1, 1))).toBeUndefined()
  })

  test("names the Recreate strategy, unless it is paused", () => {
    const parts = [status(1, 0, 0), "spec: {strategy: {type: Recreate}}"]
    expect(detailOf(true, ...parts)).toEqual({ say: "recreating" })
    expect(detailOf(false, ...parts)).toEqual({ say: "recreates" })
    expect(detailOf(true, ...parts, "spec: {paused: true}")).toEqual({ say: "paused" })
  })
})

test("the first Pod of the newest revision stands for a workload", () => {
  const index = indexOf({
    "deployments/shop/web": object("Deployment", "web"),
    ...twoRevisions,
    "pods/shop/a": podOf("a", ownedBy("ReplicaSet", "web-1")),
    "pods/shop/b": podOf("b", ownedBy("ReplicaSet", "web-2")),
    "pods/shop/c": podOf("c", ownedBy("ReplicaSet", "web-2"), "metadata: {labels: {controller-revision-hash: x}}"),
  })
  expect(podOfNewestRevision(index.pods, index)?.metadata.name).toBe("b")
})

test("a Job counts its failed Pods", () => {
  const cardOf = (status: string) =>
    job.describe(object("Job", "a", `spec: {completions: 3}, status: {${status}}`) as never, indexOf(), {} as never)
  expect(cardOf("succeeded: 1, failed: 2")).toMatchObject({ count: "1/3", detail: { about: { count: 2 } } })
  expect(cardOf("succeeded: 1, failed: 0")?.detail).toBeUndefined()
})

test.each([
  ["suspend: false, concurrencyPolicy: Allow, jobTemplate: {spec: {parallelism: 1}}", undefined],
  ["suspend: true, jobTemplate: {spec: {parallelism: 0}}", "suspend: true · parallelism: 0"],
  [
    "concurrencyPolicy: Forbid, jobTemplate: {spec: {activeDeadlineSeconds: 9}}",
    "concurrencyPolicy: Forbid · activeDeadlineSeconds: 9",
  ],
])("a CronJob with %s", (spec, detail) => {
  const card = cronJob.describe(object("CronJob", "a", `spec: {${spec}}`) as never, indexOf(), {} as never)
  expect(card?.detail).toBe(detail)
})

test("a custom resource lists its spec and then its status, if it has a namespace", () => {
  const cardOf = (...parts: readonly string[]) =>
    customResource.describe(object("Backup", "a", ...parts) as never, indexOf(), {} as never)
  expect(cardOf("spec: {size: 2}, status: {phase: Done}")?.detail).toBe("size: 2 · status.phase: Done")
  expect(cardOf("status: {phase: Done}")?.detail).toBe("status.phase: Done")
  expect(cardOf()).toEqual({ status: { say: "customResource" } })
  expect(cardOf("metadata: {namespace: null}")).toBeUndefined()
})

test.each([
  ["externalTrafficPolicy: Local", true],
  ["internalTrafficPolicy: Local", true],
  ["externalTrafficPolicy: Cluster, internalTrafficPolicy: Cluster", false],
])("a Service with %s", (fields, isLocal) => {
  const web = object("Service", "web", `spec: {type: NodePort, ports: [{port: 80}], ${fields}}`)
  const card = service.describe(web as never, indexOf(), { summary: "10.96.0.5" } as never)
  expect([card?.hasLocalPolicy, JSON.stringify(card).includes("TrafficPolicy: Local")]).toEqual([isLocal, isLocal])
})

describe("a PersistentVolume", () => {
  const term = (nodes: string) =>
    `{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [${nodes}]}]}`
  const on = (...terms: readonly string[]) => `spec: {nodeAffinity: {required: {nodeSelectorTerms: [${terms.join()}]}}}`
  const local = "spec: {local: {path: /data}}"
  const cardOf = (...parts: readonly string[]) =>
    persistentVolume.describe(
      object("PersistentVolume", "data", "spec: {capacity: {storage: 1Gi}}", ...parts) as never,
      indexOf(),
      {} as never,
    )

  test("is on the one node of its local path", () => {
    expect(cardOf(local, on(term("a")), "spec: {persistentVolumeReclaimPolicy: Retain}")).toMatchObject({
      detail: { say: "localOn", about: { volume: "1Gi · Retain", node: "a", path: "/data" } },
      disk: { node: "a", isThere: true },
    })
  })

  test.each([[[local, on(term("a, b"))]], [[local, on(term("a"), term("b"))]], [[on(term("a"))]]])(
    "is on no particular node with %j",
    (parts) => expect(cardOf(...parts)).toMatchObject({ detail: "1Gi", disk: undefined }),
  )
})

describe("requests", () => {
  const asking = (name: string, requests: string, ...parts: readonly string[]) =>
    podOf(name, `spec: {nodeName: a, containers: [{name: app, resources: {requests: {${requests}}}}]}`, ...parts)
  const gpu = "cpu: 500m, memory: 1Gi, nvidia.com/gpu: '1'"

  test("a node sums those of its Pods that have not ended", () => {
    const allocatable = "{cpu: '2', memory: 4Gi, pods: '110', nvidia.com/gpu: '4', example.com/none: '0'}"
    const index = indexOf({
      "nodes/a": object("Node", "a", `status: {allocatable: ${allocatable}}`),
      "pods/shop/one": asking("one", gpu),
      "pods/shop/two": asking("two", gpu),
      "pods/shop/done": asking("done", gpu, "status: {phase: Succeeded}"),
      "pods/shop/failed": asking("failed", gpu, "status: {phase: Failed}"),
      "pods/shop/other": asking("other", gpu, "spec: {nodeName: b}"),
    })
    expect(allocationOf(index)).toEqual({
      a: {
        cpu: { requested: 1, allocatable: 2 },
        memory: { requested: 2, allocatable: 4 },
        extended: { "nvidia.com/gpu": { requested: 2, allocatable: 4 } },
      },
    })
  })

  test("a Pod reserves a GPU until it ends", () => {
    const pods = [asking("a", gpu), asking("a", gpu, "status: {phase: Failed}"), asking("a", "cpu: '1'")]
    expect(pods.map((each) => extendedRequestedBy(each as never))).toEqual([
      { "nvidia.com/gpu": 1 },
      undefined,
      undefined,
    ])
  })
})

test("a Pod uses only those of its pull secrets that exist", () => {
  const web = podOf("web", "spec: {imagePullSecrets: [{name: login}, {name: absent}]}")
  const index = indexOf({ "secrets/shop/login": object("Secret", "login") })
  const card = pod.describe(web as never, index, { look: "ready", summary: "" } as never)
  expect(card?.references).toEqual([{ key: "secrets/shop/login", type: "uses" }])
})
