// The objects that `preserve` compares.
import { mirrorAnnotation } from "../../../core/api/kinds/core/pod/annotations.ts"
import { listAt, nameOf, textAt, valueAt } from "../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import { NoValue } from "../../../core/cel/values.ts"
import type { EtcdReader } from "../conditions/cluster-reader.ts"
import { kindOf, kinds } from "../conditions/objects.ts"

export type Inventory = readonly JsonObject[]

const builtinKinds = `namespaces nodes deployments statefulsets daemonsets replicasets cronjobs jobs pods services
  configmaps secrets serviceaccounts persistentvolumeclaims persistentvolumes storageclasses priorityclasses
  networkpolicies resourcequotas limitranges poddisruptionbudgets horizontalpodautoscalers ingresses ingressclasses
  validatingwebhookconfigurations mutatingwebhookconfigurations validatingadmissionpolicies
  validatingadmissionpolicybindings mutatingadmissionpolicies mutatingadmissionpolicybindings runtimeclasses csidrivers
  customresourcedefinitions roles clusterroles rolebindings clusterrolebindings endpoints endpointslices`.split(/\s+/)

export const isStaticPod = (object: JsonObject): boolean =>
  textAt(object, "metadata", "annotations", mirrorAnnotation) !== ""

export const isTerminating = (object: JsonObject): boolean => textAt(object, "metadata", "deletionTimestamp") !== ""

/** Whether a controller derives the object from others. Such objects come and go, so they are not compared. */
export const isManaged = (object: JsonObject): boolean =>
  ["Endpoints", "EndpointSlice"].includes(textAt(object, "kind")) ||
  (listAt(object, "metadata", "ownerReferences").length > 0 && !isStaticPod(object)) ||
  ["helm.sh/release.v1", "bootstrap.kubernetes.io/token"].includes(textAt(object, "type")) ||
  ["kube-root-ca.crt", "cluster-info", "kubeadm:kubeadm-certs"].includes(nameOf(object)) ||
  nameOf(object).startsWith("node-debugger-")

export function inventoryOf(store: EtcdReader): Inventory {
  const customKinds = store.objects(kinds.definitions).map(({ metadata }) => metadata.name ?? "")
  return [...builtinKinds, ...customKinds].flatMap((name) => {
    const kind = kindOf(store, name)
    return kind instanceof NoValue ? [] : store.objects(kind)
  })
}

export const namespaceOf = (object: JsonObject): string => textAt(object, "metadata", "namespace")

const indexOf = derived(
  (inventory: Inventory) =>
    new Map(inventory.map((object) => [`${textAt(object, "kind")}/${namespaceOf(object)}/${nameOf(object)}`, object])),
)

export const find = (inventory: Inventory, kind: string, namespace: string, name: string): JsonObject | undefined =>
  indexOf(inventory).get(`${kind}/${namespace}/${name}`)

/** The object of the same kind and name. One that was deleted and created again counts as the same. */
export const counterpartIn = (inventory: Inventory, object: JsonObject): JsonObject | undefined =>
  find(inventory, textAt(object, "kind"), namespaceOf(object), nameOf(object))

export const ofKind = (inventory: Inventory, ...names: readonly string[]): Inventory =>
  inventory.filter((object) => names.includes(textAt(object, "kind")))

/** The mapping at a path, or an empty one. */
export function mappingAt(object: JsonObject | undefined, ...path: readonly string[]): JsonObject {
  const value = valueAt(object, path)
  return isObject(value) ? value : {}
}

/** The strings in the list at a field. */
export function textsAt(object: JsonObject, field: string): readonly string[] {
  const value = object[field]
  return Array.isArray(value) ? value.filter((each) => typeof each === "string") : []
}

/** The template of a workload, or the Pod itself. Undefined for other kinds. */
export function podOf(object: JsonObject): JsonObject | undefined {
  const kind = textAt(object, "kind")
  if (kind === "Pod") return object
  if (kind === "CronJob") return mappingAt(object, "spec", "jobTemplate", "spec", "template")
  const isWorkload = ["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job"].includes(kind)
  return isWorkload ? mappingAt(object, "spec", "template") : undefined
}

export const containersIn = (workload: JsonObject): readonly JsonObject[] =>
  ["containers", "initContainers"].flatMap((field) => listAt(podOf(workload), "spec", field))

/** Where a PersistentVolume keeps its files on a machine. It is "" for other types of volume, and for other kinds. */
export const directoryOf = (volume: JsonObject): string =>
  textAt(volume, "spec", "local", "path") || textAt(volume, "spec", "hostPath", "path")
