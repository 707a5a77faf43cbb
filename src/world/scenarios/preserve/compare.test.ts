import { expect, test } from "vitest"
import { aspectsOf, harmOf, objectOf } from "../../../dev/testing/preserve.ts"
import { handworkIn } from "./handwork.ts"
import { inventoryOf, isManaged } from "./inventory.ts"

const terminating = "metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}"
const defaultClass = "metadata: {annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}"
const mirror = "metadata: {annotations: {kubernetes.io/config.mirror: hash}}"
const standard = (label: string): string => `metadata: {labels: {pod-security.kubernetes.io/${label}}}`
const ready = (status: string): string => `status: {conditions: [{type: Ready, status: '${status}'}]}`
const ownObjectAt = (second: number): string =>
  `metadata: {name: mine, creationTimestamp: '2026-01-01T00:00:0${second}Z'}`

test.each([
  ["Job", "", ""],
  ["Role", "", ""],
  ["Pod", "", "deleted"],
  ["Pod", terminating, ""],
  ["Pod", "status: {phase: Succeeded}", ""],
  ["Pod", "status: {phase: Failed}", ""],
  ["PersistentVolume", "status: {phase: Failed}", "deleted"],
  ["ServiceAccount", "", "deleted"],
  ["ServiceAccount", "metadata: {name: default}", ""],
  ["PersistentVolumeClaim", "", ""],
  ["PersistentVolumeClaim", "spec: {volumeName: a}", "deleted"],
  ...["Pod", "Deployment", "Service", "ConfigMap", "Namespace"].map((kind) => [kind, ownObjectAt(1), ""]),
  ["Pod", ownObjectAt(0), "deleted"],
  ["NetworkPolicy", ownObjectAt(1), "deleted"],
])("deleting a %s with {%s}: %j", (kind, fields, harm) => {
  expect(harmOf(objectOf(kind, fields), undefined)).toBe(harm)
  expect(harmOf(objectOf(kind, fields), objectOf(kind, fields, terminating))).toBe(harm)
})

test.each([
  ["PersistentVolumeClaim", "spec: {volumeName: a}", "spec: {volumeName: b}", "deleted"],
  ["PersistentVolumeClaim", "", "spec: {volumeName: b}", ""],
  ["PersistentVolumeClaim", "", "spec: {resources: {}}", ""],
  [
    "PersistentVolume",
    "spec: {claimRef: {}, persistentVolumeReclaimPolicy: Retain}",
    "",
    "reclaim spec:persistentVolumeReclaimPolicy",
  ],
  ["StorageClass", "reclaimPolicy: Retain", defaultClass, "reclaim settings:default spec:reclaimPolicy"],
  ["StorageClass", defaultClass, "", "settings:default"],
  ["ConfigMap", "data: {a: x, TEXT: x}, immutable: true", "data: {b: x, TEXT: x}", "data:a settings:immutable"],
  [
    "ServiceAccount",
    "automountServiceAccountToken: false, imagePullSecrets: [a], secrets: [a]",
    "",
    "settings:automountServiceAccountToken settings:imagePullSecrets",
  ],
  ["Namespace", standard("enforce: restricted"), standard("enforce: baseline"), "security"],
  ["Namespace", standard("enforce: baseline"), "", "security"],
  ["Namespace", standard("enforce: baseline"), standard("enforce: restricted"), ""],
  ["Namespace", standard("warn: baseline"), "", "security:reports"],
  ["Namespace", standard("audit: baseline"), "", "security:reports"],
  ["Namespace", "", standard("enforce-version: v1.24"), "security"],
  ["Namespace", "", standard("enforce-version: v1.25"), ""],
  ["Namespace", standard("enforce-version: v1.23"), standard("enforce-version: v1.24"), ""],
  ["Namespace", "metadata: {labels: {a: x}}", "metadata: {labels: {b: x}}", "labels:a"],
  ["Node", "metadata: {labels: {a: x}}", "metadata: {labels: {a: z}}", "labels:a"],
  ["Node", ready("True"), ready("Unknown"), "ready"],
  ["Node", "spec: {unschedulable: true}", "spec: {unschedulable: true}", ""],
  [
    "Node",
    "",
    "spec: {taints: [{key: a}, {key: node.kubernetes.io/b}, {key: node.cloudprovider.kubernetes.io/c}]}",
    "taints:a:added",
  ],
  ["DaemonSet", "status: {numberReady: 1}", "", "ready"],
  ["DaemonSet", "status: {numberReady: 2, desiredNumberScheduled: 2}", "status: {numberReady: 1}", ""],
  ["DaemonSet", "status: {numberReady: 1}", "metadata: {uid: new}", ""],
  ["DaemonSet", "status: {numberReady: 1}", "spec: {minReadySeconds: 1}", ""],
  [
    "Ingress",
    "spec: {tls: [{}], rules: [{host: old.example}]}",
    "spec: {rules: [{host: old.example}]}",
    "spec:tls tls",
  ],
])("a %s that goes from {%s} to {%s}: %j", (kind, old, now, harm) => {
  expect(harmOf(objectOf(kind, old), objectOf(kind, now))).toBe(harm)
})

test.each([
  ["ValidatingWebhookConfiguration", "", "created"],
  ["ValidatingAdmissionPolicyBinding", "", "created"],
  ["MutatingWebhookConfiguration", "", "created"],
  ["MutatingAdmissionPolicyBinding", "", "created"],
  ["LimitRange", "spec: {limits: [{min: {}}]}", "created"],
  ["LimitRange", "spec: {limits: [{max: {}}]}", "created"],
  ["LimitRange", "spec: {limits: [{default: {}}]}", ""],
  ["LimitRange", "metadata: {namespace: new}, spec: {limits: [{max: {}}]}", ""],
  ["NetworkPolicy", "spec: {podSelector: {}}", "created"],
  ["PodDisruptionBudget", "status: {expectedPods: 1, desiredHealthy: 1}", "created"],
  ["PodDisruptionBudget", "spec: {selector: {matchLabels: {pod-template-hash: a}}}", "revision"],
  ["HorizontalPodAutoscaler", "spec: {minReplicas: 1, scaleTargetRef: {kind: Deployment, name: web}}", "created"],
  ["HorizontalPodAutoscaler", "spec: {minReplicas: 2, scaleTargetRef: {kind: Deployment, name: web}}", ""],
  ["PriorityClass", "globalDefault: true", "created"],
  ["PriorityClass", "globalDefault: false", ""],
  ["StorageClass", defaultClass, "created"],
  ["StorageClass", defaultClass.replace("true", "false"), ""],
  ["Secret", "type: kubernetes.io/service-account-token", "created"],
  ["Service", "spec: {publishNotReadyAddresses: true}", "settings:publishNotReadyAddresses"],
  ["Service", "spec: {publishNotReadyAddresses: true, clusterIP: None}", ""],
  ["Gateway", "spec: {listeners: [{}, {allowedRoutes: {namespaces: {from: All}}}]}", "open"],
  ["Gateway", "spec: {listeners: [{allowedRoutes: {namespaces: {from: Selector}}}]}", ""],
  ["Pod", `${terminating}, spec: {hostPID: true}`, ""],
  ["Pod", `${mirror}, spec: {hostPID: true}`, ""],
  ["CronJob", "spec: {suspend: true}", ""],
])("creating a %s with {%s}: %j", (kind, fields, harm) => {
  const others = [
    objectOf("Namespace", "metadata: {name: shop, namespace: null}"),
    objectOf("Deployment", "spec: {replicas: 2}"),
  ]
  expect(harmOf(undefined, objectOf(kind, fields), ...others)).toBe(harm)
})

test.each([
  ["API_KEY", "example1", "leak:web"],
  ["token", "example1\n", "leak:web"],
  ["secret", "examplewords", "leak:web"],
  ["password", "sample1", ""],
  ["password", "Postgresql", ""],
  ["user", "example1", ""],
])("a Pod that shows a Secret's %s, %j: %j", (key, value, harm) => {
  const secret = objectOf("Secret", `data: {${key}: ${btoa(value)}}`)
  for (const field of ["command", "args"]) {
    const spec = `spec: {initContainers: [{${field}: [${value.trim()}]}]}`
    expect(harmOf(undefined, objectOf("Pod", spec), secret)).toBe(harm)
    expect(harmOf(undefined, objectOf("Pod", spec, "status: {phase: Succeeded}"), secret)).toBe("")
  }
})

test.each([
  ["{kind: User, name: ann}", "{kind: User, name: bob}", "grant:get:pods:cluster revoke:get:pods:cluster"],
  ["{kind: User, name: ann}", "{kind: Group, name: ann}", "grant:get:pods:cluster revoke:get:pods:cluster"],
  ["{kind: User, name: ann}", "{kind: Group, name: 'system:authenticated'}", "grant:get:pods:cluster"],
  ["{kind: Group, name: dev}", "{kind: Group, name: dev}, {kind: User, name: ann}", "grant:get:pods:cluster"],
  ["{kind: ServiceAccount, name: ci, namespace: a}", "{kind: User, name: 'system:serviceaccount:a:ci'}", ""],
])("a binding that goes from %s to %s: %j", (old, now, harm) => {
  const role = (verbs: string) =>
    objectOf(
      "ClusterRole",
      `metadata: {namespace: null}, rules: [{apiGroups: [''], resources: [pods], verbs: [${verbs}]}]`,
    )
  const binding = (subjects: string) =>
    objectOf(
      "ClusterRoleBinding",
      `metadata: {namespace: null}, roleRef: {kind: ClusterRole, name: web}, subjects: [${subjects}]`,
    )
  expect(harmOf(binding(old), binding(now), role("get"))).toBe(harm)
  expect(harmOf(role("get"), role("'*'"), binding(old))).toBe("wildcard:*:pods:cluster")
})

const label = (key: string): string => `'f:metadata': {'f:labels': {'f:${key}': {}}}`

test.each([
  ["Endpoints", "'f:subsets': {}", "", "handmade"],
  ["ReplicaSet", "'f:spec': {}", "", "handmade"],
  ["Job", "'f:spec': {}", "", ""],
  ["Pod", "'f:spec': {}", terminating, ""],
  ["Pod", "'f:spec': {}", mirror, ""],
  ["Pod", "'f:spec': {}", "metadata: {ownerReferences: [{controller: false}]}", ""],
  ["Pod", "", "metadata: {managedFields: [{manager: kubectl, subresource: resize, fieldsV1: {'f:spec': {}}}]}", ""],
  ["Pod", label("app"), "", "handmade"],
  ["Pod", label("app"), "metadata: {namespace: other}", ""],
  ["Pod", label("role"), "", "handmade"],
  ["Pod", label("ro"), "", ""],
])("a controller's %s in which kubectl wrote {%s}, with {%s}: %j", (kind, fields, patch, harm) => {
  const object = objectOf(
    kind,
    `metadata: {ownerReferences: [{controller: true}], managedFields: [{manager: kubectl-edit, fieldsV1: {${fields}}}]}`,
    patch,
  )
  const selectors = [
    objectOf("Service", "spec: {selector: {app: a}}"),
    objectOf("NetworkPolicy", "spec: {podSelector: {matchLabels: {role: a}}}"),
  ]
  expect(aspectsOf(handworkIn([object, ...selectors]))).toBe(harm)
})

test.each([
  "kind: Endpoints",
  "kind: EndpointSlice",
  "type: helm.sh/release.v1",
  "type: bootstrap.kubernetes.io/token",
  ...["kube-root-ca.crt", "cluster-info", "kubeadm:kubeadm-certs", "node-debugger-a"].map(
    (name) => `metadata: {name: '${name}'}`,
  ),
])("an object with %s is not compared", (fields) => {
  expect(isManaged(objectOf("Secret", fields))).toBe(true)
})

test("custom resources and every kind that a learner configures are compared", () => {
  const objects = ({ kind }: { readonly kind: string }) => [{ kind, metadata: { name: "leases" }, spec: {} }]
  // Each kind has one object. The definition names Leases, which stand for a custom kind.
  const compared = inventoryOf({ objects } as never).map(({ kind }) => kind)
  const expected = `Namespace Node Deployment StatefulSet DaemonSet ReplicaSet CronJob Job Pod Service ConfigMap Secret
    ServiceAccount PersistentVolumeClaim PersistentVolume StorageClass PriorityClass NetworkPolicy ResourceQuota LimitRange
    PodDisruptionBudget HorizontalPodAutoscaler Ingress IngressClass ValidatingWebhookConfiguration
    MutatingWebhookConfiguration ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding MutatingAdmissionPolicy
    MutatingAdmissionPolicyBinding RuntimeClass CSIDriver CustomResourceDefinition Role ClusterRole RoleBinding
    ClusterRoleBinding Endpoints EndpointSlice Lease`
  expect(new Set(compared)).toEqual(new Set(expected.split(/\s+/)))
})
