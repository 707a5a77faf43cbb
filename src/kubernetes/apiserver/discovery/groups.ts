import type { Kind } from "../../../core/api/kind.ts"
import type { GroupVersionKind } from "../../../core/api/meta.ts"
import type { Registry } from "../../../core/api/registry.ts"
import { subresourceOf } from "../subresources.ts"

/** A group with its versions, the preferred one first. The core group's name is "". */
export interface Group {
  readonly name: string
  readonly versions: readonly string[]
}

/** The order of built-in groups (kube-aggregator's apiVersionPriorities). Other groups follow, sorted by name. */
const order = [
  "",
  "apiregistration.k8s.io",
  "apps",
  "events.k8s.io",
  "authentication.k8s.io",
  "authorization.k8s.io",
  "autoscaling",
  "batch",
  "certificates.k8s.io",
  "networking.k8s.io",
  "policy",
  "rbac.authorization.k8s.io",
  "storage.k8s.io",
  "admissionregistration.k8s.io",
  "apiextensions.k8s.io",
  "scheduling.k8s.io",
  "coordination.k8s.io",
  "node.k8s.io",
  "discovery.k8s.io",
  "resource.k8s.io",
  "flowcontrol.apiserver.k8s.io",
]
const rankOf = (name: string): number => (order.includes(name) ? order.indexOf(name) : order.length)

/** The API groups of a registry's kinds. */
export function groupsOf({ kinds }: Registry): readonly Group[] {
  const versions = new Map<string, Set<string>>()
  for (const { group, version } of kinds) versions.set(group, (versions.get(group) ?? new Set()).add(version))
  const groups = [...versions].map(([name, those]): Group => ({ name, versions: [...those] }))
  return groups.sort((a, b) => rankOf(a.name) - rankOf(b.name) || (a.name < b.name ? -1 : 1))
}

/** A subresource as discovery lists it. */
export interface SubresourceInfo {
  readonly name: string
  /** The subresource's kind, or undefined if it is the parent's. */
  readonly kind: GroupVersionKind | undefined
  readonly verbs: readonly string[]
}

/** The kinds of one group version, sorted by plural name, each with its subresources. */
export const resourcesIn = (
  registry: Registry,
  group: string,
  version: string,
): readonly { readonly kind: Kind; readonly subresources: readonly SubresourceInfo[] }[] =>
  registry
    .inGroupVersion(group, version)
    .toSorted((a, b) => (a.plural < b.plural ? -1 : 1))
    .map((kind) => ({ kind, subresources: subresourcesOf(kind) }))

const subresourcesOf = (kind: Kind): readonly SubresourceInfo[] =>
  (kind.defined ? kind.subresources : kind.subresources.toSorted()).flatMap((name) => {
    const subresource = subresourceOf(kind, name)
    return subresource ? [{ name, kind: subresource.kind, verbs: Object.keys(subresource.handlers) }] : []
  })
