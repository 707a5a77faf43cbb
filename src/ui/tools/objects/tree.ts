import type { PodView, ResourceView } from "../../../worker/protocol/protocol.ts"
import type { World } from "../../cluster/engine/world.ts"

/**
 * A kind and its top-level objects. Except during a search, an object whose owner exists is listed under that owner
 * instead.
 */
export interface Group {
  readonly kind: string
  readonly roots: readonly (PodView | ResourceView)[]
}

export type ExplorerTables = Pick<World, "pods" | "resources" | "ownedBy" | "ofPlural" | "keyOf">

export interface Filter {
  readonly hiddenNamespaces: readonly string[]
  readonly search: string
}

export const kindOf = (view: PodView | ResourceView): string => ("kind" in view ? view.kind : "Pod")

/** The kinds that are listed first, in order: workloads, then the kinds they depend on. Other kinds follow by name. */
const first: readonly string[] = [
  "Deployment",
  "StatefulSet",
  "DaemonSet",
  "ReplicaSet",
  "CronJob",
  "Job",
  "Pod",
  "Service",
  "Ingress",
  "ConfigMap",
  "Secret",
  "PersistentVolumeClaim",
]
const rankOf = (kind: string): number => (first.includes(kind) ? first.indexOf(kind) : first.length)

/** Whether a kind's section starts expanded, which is true of the kinds in `first`. */
export const isExpandedByDefault = (kind: string): boolean => first.includes(kind)

/** Groups the objects by kind. During a search, every match is listed at the top level, even if it has an owner. */
export function groupsOf(tables: ExplorerTables, { hiddenNamespaces, search }: Filter): readonly Group[] {
  const hidden = new Set(hiddenNamespaces)
  const isListed = (view: PodView | ResourceView): boolean =>
    !hidden.has(view.namespace) &&
    (search === "" ? view.owner === "" || !tables.keyOf.has(view.owner) : view.name.includes(search))
  const groups = new Map<string, (PodView | ResourceView)[]>()
  for (const view of [...tables.resources.values(), ...tables.pods.values()]) {
    if (!isListed(view)) continue
    const kind = kindOf(view)
    const group = groups.get(kind)
    if (group) group.push(view)
    else groups.set(kind, [view])
  }
  return [...groups]
    .map(([kind, roots]) => ({ kind, roots }))
    .sort((a, b) => rankOf(a.kind) - rankOf(b.kind) || (a.kind < b.kind ? -1 : 1))
}

/**
 * Whether the visible namespaces have a Pod, Deployment, DaemonSet, ReplicaSet or StatefulSet. While they have none,
 * the explorer suggests a first step.
 */
export function hasWorkloads(tables: ExplorerTables, hiddenNamespaces: readonly string[]): boolean {
  const shown = (views: Iterable<PodView | ResourceView>): boolean =>
    [...views].some(({ namespace }) => !hiddenNamespaces.includes(namespace))
  return (
    shown(tables.pods.values()) ||
    ["deployments", "daemonsets", "replicasets", "statefulsets"].some((plural) =>
      shown(tables.ofPlural.get(plural)?.values() ?? []),
    )
  )
}
