import { expect, test } from "vitest"
import { fileDriver } from "../../../core/api/rules/csi.ts"
import { nameOf } from "../../../core/base/json-path.ts"
import type { HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import { idsOf, inNamespace, object, pod, prepared, withdrawn, workloadOf } from "../../../dev/testing/preparation.ts"
import { limitExceededBy } from "../test-cluster.ts"
import { rankedFor, type Assumption } from "./contract.ts"
import { leaveOutCustomResources, supplyMissingObjects } from "./missing-objects.ts"
import { fieldIn, Preparation } from "./preparation.ts"
import { referencesOf } from "./references.ts"

const stored = [object("Namespace", "default")]
const cluster = { reader: { store: { objects: () => stored } } } as unknown as HeadlessCluster
const supply = (it: Preparation) => supplyMissingObjects(it, cluster, true)
const claimUser = pod("volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]")
const secretUser = pod("", "envFrom: [{secretRef: {name: settings}}]")
const sharedClaim = object("PersistentVolumeClaim", "a", "spec: {storageClassName: nfs, accessModes: [ReadOnlyMany]}")

test.each([
  [pod("serviceAccount: a"), ["ServiceAccount a, created: spec.serviceAccount"]],
  [pod("serviceAccountName: default", "envFrom: [{secretRef: {name: a, optional: true}}]"), []],
  [
    pod("", "env: [{}, {valueFrom: {secretKeyRef: {name: a}}}]"),
    ["Secret a, environment: spec.containers[c].env[1].valueFrom.secretKeyRef.name"],
  ],
  [pod("volumes: [{secret: {secretName: a}}]"), ["Secret a, volumes: spec.volumes[0].secret.secretName"]],
  [
    pod("volumes: [{projected: {sources: [{}, {configMap: {name: a}}]}}]"),
    ["ConfigMap a, volumes: spec.volumes[0].projected.sources[1].configMap.name"],
  ],
  [
    pod("volumes: [{ephemeral: {volumeClaimTemplate: {spec: {storageClassName: a}}}}]"),
    ["StorageClass a, volumes: spec.volumes[0].ephemeral.volumeClaimTemplate.spec.storageClassName"],
  ],
  [
    object("Secret", "t", "metadata: {annotations: {kubernetes.io/service-account.name: a}}"),
    ["ServiceAccount a, created: metadata.annotations"],
  ],
  [
    object(
      "StatefulSet",
      "a",
      "spec: {volumeClaimTemplates: [{metadata: {name: v}}], template: {spec: {volumes: [{name: v, secret: {secretName: a}}]}}}",
    ),
    [],
  ],
])("a reference has its gate and its field: %#", (each, expected) => {
  const [namespace, ...others] = referencesOf(each)
  expect(namespace).toMatchObject({ kind: "Namespace", name: "default" })
  expect(others.map(({ kind, name, gate, field }) => `${kind} ${name}, ${gate}: ${field.path}`)).toEqual(expected)
})

test.each([
  [inNamespace("shop", pod()), { kind: "Namespace", metadata: { name: "shop" } }],
  [pod("priorityClassName: a"), { apiVersion: "scheduling.k8s.io/v1", kind: "PriorityClass", value: 0 }],
  [pod("runtimeClassName: a"), { kind: "RuntimeClass", handler: "runc" }],
  [pod("", "envFrom: [{secretRef: {name: a}}]", "postgres:17"), { stringData: { POSTGRES_PASSWORD: "placeholder" } }],
  [
    pod("volumes: [{name: v, configMap: {name: a, items: [{key: k}]}}]", "volumeMounts: [{name: v, subPath: a.conf}]"),
    { kind: "ConfigMap", data: { k: "placeholder", "a.conf": "placeholder" } },
  ],
  [workloadOf("Deployment", claimUser, 1), { spec: { accessModes: ["ReadWriteOnce"] } }],
  [workloadOf("Deployment", claimUser, 2), { spec: { accessModes: ["ReadWriteMany"], storageClassName: "shared" } }],
  [workloadOf("DaemonSet", claimUser), { spec: { accessModes: ["ReadWriteMany"] } }],
  [sharedClaim, { kind: "StorageClass", provisioner: fileDriver }],
])("a missing object is supplied once, with what its users need: %#", (each, supplied) => {
  expect(prepared(supply, [each, each]).supplied).toMatchObject([supplied])
  expect(withdrawn(supply, [each]).supplied).toEqual([])
})

test.each([
  ["it", [secretUser, object("Secret", "settings")], []],
  ["it with a typo", [secretUser, object("Secret", "setings")], []],
  ["another that nothing uses", [secretUser, object("Secret", "other")], ["Secret/default/settings?"]],
  ["only a certificate", [secretUser, object("Secret", "tls", "type: kubernetes.io/tls")], ["Secret/default/settings"]],
  ["a volume of that class", [sharedClaim, object("PersistentVolume", "v", "spec: {storageClassName: nfs}")], []],
  ["only a reference to the root certificate", [pod("volumes: [{configMap: {name: kube-root-ca.crt}}]")], []],
])("whether an object is assumed if the text has %s", (_, objects, ids) => {
  expect(idsOf(prepared(supply, objects))).toEqual(ids)
})

test("a custom resource is left out, unless the text defines its kind or an add-on simulates it", () => {
  const custom = (kind: string, name: string, group = "example.com") => object(kind, name, `apiVersion: ${group}/v1`)
  const definition = object("CustomResourceDefinition", "crd", "spec: {group: example.com, names: {kind: Own}}")
  const objects = [
    definition,
    custom("Own", "a"),
    custom("Own", "b", "other.com"),
    custom("Cert", "c"),
    custom("Known", "d"),
  ]
  const leaveOut = (it: Preparation) => leaveOutCustomResources(it, ({ kind }) => kind === "Known")
  const it = prepared(leaveOut, objects)
  expect([idsOf(it), it.objects.map(nameOf)]).toEqual([
    ["kind/Own", "kind/Cert"],
    ["crd", "a", "d"],
  ])
  expect(withdrawn(leaveOut, objects).objects).toEqual(objects)
  expect(new Preparation([custom("Service", "a"), object("Service", "b")], {}).all("Service").map(nameOf)).toEqual([
    "b",
  ])
})

test("an assumption that is stated again gains fields and doubt, and only `false` withdraws it", () => {
  const it = new Preparation([], { a: 0, b: false })
  const assume = (id: string, path: string, isSuspect = false) =>
    it.assume({ id, text: path, symptoms: [], fields: [fieldIn(pod(), path)], isSuspect })
  expect([assume("a", "x"), assume("a", "y", true), assume("a", "z"), assume("b", "")]).toEqual([
    true,
    true,
    true,
    false,
  ])
  expect(it.assumptions[0]).toMatchObject({
    text: "x",
    isSuspect: true,
    fields: [{ path: "x" }, { path: "y" }, { path: "z" }],
  })
})

test("assumptions that would cause a symptom come first: the suspects, and then the likeliest", () => {
  const all: readonly Pick<Assumption, "id" | "symptoms" | "isSuspect">[] = [
    { id: "other", symptoms: ["image"], isSuspect: true },
    { id: "second", symptoms: ["image", "crash"] },
    { id: "first", symptoms: ["crash"] },
    { id: "suspect", symptoms: ["image", "crash"], isSuspect: true },
  ]
  expect(rankedFor("crash", all).map(({ id }) => id)).toEqual(["suspect", "first", "second", "other"])
  expect(rankedFor(undefined, all).map(({ id }) => id)).toEqual(["other", "suspect", "second", "first"])
})

test.each([
  [100, workloadOf("Job", pod()), false],
  [100, pod(), true],
  [94, workloadOf("DaemonSet", pod()), false],
  [95, workloadOf("DaemonSet", pod()), true],
  [1, object("HorizontalPodAutoscaler", "a", "spec: {minReplicas: 100}"), false],
  [1, object("HorizontalPodAutoscaler", "a", "spec: {minReplicas: 101}"), true],
])("the test takes 100 Pods: %#", (replicas, other, isTooMany) => {
  expect(limitExceededBy([workloadOf("Deployment", pod(), replicas), other])).toEqual(
    isTooMany ? expect.stringContaining("the text has 101") : undefined,
  )
})
