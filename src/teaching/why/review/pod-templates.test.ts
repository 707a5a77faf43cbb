import { expect, test } from "vitest"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { base64 } from "../../../core/base/base64.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import { writeBy } from "../../../dev/testing/stored-cluster.ts"
import { yamlObject } from "../../../dev/testing/yaml-object.ts"
import { withoutSuperseded } from "../../diagnosis/facts/pods.ts"
import { editedReplica, pullSecretForOtherRegistry, unknownNodeLabel, unmountedVolume } from "./pod-templates.ts"
import type { ReviewContext } from "./work.ts"

const ownedBy = (kind: string, name: string) =>
  `metadata: {ownerReferences: [{kind: ${kind}, name: ${name}, controller: true}]}`
const replicaSet = (deployment: string, revision: number) =>
  yamlObject(
    ownedBy("Deployment", deployment),
    `metadata: {annotations: {deployment.kubernetes.io/revision: "${revision}"}}`,
  )
const objects: Readonly<Record<string, JsonObject>> = {
  "replicasets/shop/web-9": replicaSet("web", 9),
  "replicasets/shop/web-10": replicaSet("web", 10),
  "replicasets/shop/api-1": replicaSet("api", 1),
  "secrets/shop/pull": { data: { ".dockerconfigjson": base64('{"auths": {"a.io": {}}}') } },
}
const ctx = {
  object: (key: string) => objects[key],
  list: () => [yamlObject("metadata: {labels: {zone: a}}")],
  since: seconds(10),
  epochMicros: seconds(1_700_000_000),
} as unknown as ReviewContext

const pod = (...parts: string[]) =>
  yamlObject(
    "apiVersion: v1, kind: Pod, metadata: {name: a, namespace: shop}, spec: {containers: []}, status: {}",
    ...parts,
  )

test.each([
  ["volumes: [{name: a}, {name: b}], initContainers: [{volumeMounts: [{name: a}]}]", [{ volume: "b" }]],
  ["nodeSelector: {zone: other, disk: ssd}", [{ label: "disk" }]],
  [
    "affinity: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: NotIn}, {key: b, operator: Exists}]}]}",
    [{ label: "b" }],
  ],
  ["imagePullSecrets: [{name: pull}], containers: [{image: b.io/web}]", [{ secret: "pull", registry: "b.io" }]],
  ["imagePullSecrets: [{name: pull}], containers: [{image: a.io/web}]", []],
  ["imagePullSecrets: [{name: none}], containers: [{image: b.io/web}]", []],
])("a setting that reaches nothing is remarked on: %s", (spec, expected) => {
  const remarks = [unmountedVolume, unknownNodeLabel, pullSecretForOtherRegistry].flatMap((rule) =>
    rule(pod(`spec: {${spec}}`) as ApiObject, ctx),
  )
  expect(remarks.map(({ about }) => about)).toMatchObject(expected)
})

test.each([
  ["ReplicaSet", "f:spec", 20, [{ ownerKind: "Deployment", owner: "web" }]],
  ["ReplicaSet", "f:metadata", 20, []],
  ["ReplicaSet", "f:spec", 5, []],
  ["Node", "f:spec", 20, []],
])(
  "whether a Pod of a %s, with a write to %s at %i s, was edited in place of its workload",
  (kind, field, at, expected) => {
    const write = { ...writeBy("kubectl-set", at), fieldsV1: { [field]: {} } }
    const edited = pod(ownedBy(kind, "web-9"), `metadata: {managedFields: [${JSON.stringify(write)}]}`)
    expect(editedReplica(edited as ApiObject, ctx).map(({ about }) => about)).toMatchObject(expected)
  },
)

test("a Pod that does not serve is left out once its Deployment has one of a later revision", () => {
  const ofSet = (name: string, status = "") => pod(ownedBy("ReplicaSet", name), `status: {${status}}`) as Pod
  const serving = ofSet("web-9", 'phase: Running, podIP: a, conditions: [{type: Ready, status: "True"}]')
  const kept = [serving, ofSet("web-10"), ofSet("api-1"), pod() as Pod]
  expect(withoutSuperseded([ofSet("web-9"), ...kept], ctx)).toEqual(kept)
  expect(withoutSuperseded([ofSet("web-9")], ctx)).toHaveLength(1)
})
