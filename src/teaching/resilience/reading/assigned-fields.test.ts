import { expect, test } from "vitest"
import { yamlObject } from "../../../dev/testing/yaml-object.ts"
import { isMadeByCluster, withoutAssignedFields } from "./assigned-fields.ts"

const written = (kind: string, name: string, ...parts: readonly string[]) =>
  yamlObject(`kind: ${kind}, metadata: {name: ${name}}`, ...parts)
const exported = (kind: string, name: string, ...parts: readonly string[]) =>
  written(kind, name, "metadata: {resourceVersion: '7', generation: 2}, status: {phase: x}", ...parts)

test.each([
  ["Service", "spec: {clusterIP: 10.96.0.5, clusterIPs: [10.96.0.5], type: NodePort}", "spec: {type: NodePort}"],
  ["Service", "spec: {clusterIP: None, ipFamilies: [IPv4]}", "spec: {clusterIP: None}"],
  ["PersistentVolumeClaim", "spec: {volumeName: a, storageClassName: b}", "spec: {storageClassName: b}"],
  ["Deployment", "metadata: {generateName: a, annotations: {deployment.kubernetes.io/revision: '2'}}", ""],
  [
    "PersistentVolumeClaim",
    "metadata: {annotations: {pv.kubernetes.io/bind-completed: x, volume.beta.kubernetes.io/storage-class: b}}",
    "metadata: {annotations: {volume.beta.kubernetes.io/storage-class: b}}",
  ],
  [
    "Job",
    "spec: {selector: {a: b}, template: {metadata: {labels: {app: a, batch.kubernetes.io/controller-uid: b}}}}",
    "spec: {template: {metadata: {labels: {app: a}}}}",
  ],
  [
    "Pod",
    "spec: {nodeName: a, volumes: [{name: data}, {name: kube-api-access-x}], initContainers: [{volumeMounts: [{name: kube-api-access-x}]}]}",
    "spec: {volumes: [{name: data}], initContainers: [{}]}",
  ],
])("an exported %s with %s", (kind, before, after) => {
  expect(withoutAssignedFields(exported(kind, "web", before))).toEqual(written(kind, "web", after))
})

test("an object that was written by hand loses only its status", () => {
  const pod = written("Pod", "web", "spec: {nodeName: a}")
  expect(withoutAssignedFields({ ...pod, status: {} })).toEqual(pod)
})

const owner = (kind: string, name: string) => `metadata: {ownerReferences: [{kind: ${kind}, name: ${name}}]}`
const text = [written("Deployment", "web"), written("Service", "web", "spec: {selector: {}}"), written("Service", "db")]

test.each([
  ["a Deployment's ReplicaSet", exported("ReplicaSet", "web-5d", owner("Deployment", "web")), true],
  ["a Deployment's Pod", exported("Pod", "a", owner("ReplicaSet", "web-5d")), true],
  ["a Pod whose owner is not in the text", exported("Pod", "a", owner("ReplicaSet", "api-5d")), false],
  [
    "a Pod of another namespace",
    exported("Pod", "a", owner("ReplicaSet", "web-5d"), "metadata: {namespace: b}"),
    false,
  ],
  ["the API server's Service", exported("Service", "kubernetes"), true],
  ["an exported Node", exported("Node", "a"), true],
  ["a written Node", written("Node", "a"), false],
  ["the Endpoints of a selector", exported("Endpoints", "web"), true],
  [
    "an EndpointSlice without a selector",
    exported("EndpointSlice", "db-1", "metadata: {labels: {kubernetes.io/service-name: db}}"),
    false,
  ],
])("whether a cluster makes %s", (_, object, isMade) => expect(isMadeByCluster(object, text)).toBe(isMade))
