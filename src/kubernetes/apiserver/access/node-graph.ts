// An index of the objects that a node's Pods refer to. The Node authorizer lets a kubelet read only those.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { configMapsOf, secretsOf } from "../../../core/api/rules/pod-references.ts"
import { allClaimsOf, type Volume } from "../../../core/api/rules/volume-matching.ts"
import { prefixEnd, type Table } from "../../../core/base/table.ts"
import type { ResourceCache } from "../cache/cache.ts"
import { registryRoot } from "../resources.ts"

export const podsPrefix = `${registryRoot}pods/`
const volumesPrefix = `${registryRoot}persistentvolumes/`

/** The etcd keys of bound Pods, under "NODE/KEY". */
export type PodsByNode = Table<string, string>

/** An object that a node requests. */
export interface NodeReference {
  readonly node: string
  readonly resource: string
  readonly namespace: string
  readonly name: string
}

/** Updates the index after a Pod has changed. A missing argument is a Pod that did not or does not exist. */
export function indexPod(index: PodsByNode, key: string, pod: ApiObject | undefined, previous?: ApiObject): void {
  const node = (pod as Pod | undefined)?.spec.nodeName
  const before = (previous as Pod | undefined)?.spec.nodeName
  if (node === before) return
  if (before) index.delete(`${before}/${key}`)
  if (node) index.set(`${node}/${key}`, key)
}

const namesUsedBy: Readonly<Record<string, (pod: Pod) => readonly (string | undefined)[]>> = {
  pods: ({ metadata }) => [metadata.name],
  secrets: ({ spec }) => secretsOf(spec),
  configmaps: ({ spec }) => configMapsOf(spec),
  serviceaccounts: ({ spec }) => [spec.serviceAccountName],
  persistentvolumeclaims: allClaimsOf,
}

export function isUsedOnNode(
  index: PodsByNode,
  caches: Readonly<Record<string, ResourceCache>>,
  { node, resource, namespace, name }: NodeReference,
): boolean {
  if (resource === "persistentvolumes") {
    const claim = (caches[volumesPrefix]?.objects.get(volumesPrefix + name) as Volume | undefined)?.spec?.claimRef
    const reference = { resource: "persistentvolumeclaims", namespace: claim?.namespace ?? "", name: claim?.name ?? "" }
    return isUsedOnNode(index, caches, { node, ...reference })
  }
  const from = `${node}/${podsPrefix}${namespace}/`
  return index.values(from, prefixEnd(from)).some((key) => {
    const pod = caches[podsPrefix]?.objects.get(key) as Pod | undefined
    return pod !== undefined && namesUsedBy[resource]?.(pod).includes(name) === true
  })
}
