import type { PodView, ResourceView } from "../../protocol/protocol.ts"
import type { World } from "../engine/world.ts"

/** A kind and its objects that have no owner. Owned objects are listed under their owners. */
export interface Group {
  readonly kind: string
  readonly roots: readonly (PodView | ResourceView)[]
}

export type Seen = Pick<World, "pods" | "resources" | "ownedBy" | "ofPlural" | "keyOf">

export interface Wanted {
  readonly hiddenNamespaces: readonly string[]
  readonly search: string
}

export const kindOf = (view: PodView | ResourceView): string => ("kind" in view ? view.kind : "Pod")

/** Workloads first, then the kinds they depend on. Other kinds follow by name. */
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
const placeOf = (kind: string): number => (first.includes(kind) ? first.indexOf(kind) : first.length)

/** Whether a kind starts expanded. The kinds that a learner needs first do. */
export const opensAtFirst = (kind: string): boolean => first.includes(kind)

/** Groups the objects by kind. During a search, every match is listed at the top level, even if it has an owner. */
export function groupsOf(seen: Seen, { hiddenNamespaces, search }: Wanted): readonly Group[] {
  const hidden = new Set(hiddenNamespaces)
  const wanted = (view: PodView | ResourceView): boolean =>
    !hidden.has(view.namespace) &&
    (search === "" ? view.owner === "" || !seen.keyOf.has(view.owner) : view.name.includes(search))
  const groups = new Map<string, (PodView | ResourceView)[]>()
  for (const view of [...seen.resources.values(), ...seen.pods.values()]) {
    if (!wanted(view)) continue
    const kind = kindOf(view)
    const group = groups.get(kind)
    if (group) group.push(view)
    else groups.set(kind, [view])
  }
  return [...groups]
    .map(([kind, roots]) => ({ kind, roots }))
    .sort((a, b) => placeOf(a.kind) - placeOf(b.kind) || (a.kind < b.kind ? -1 : 1))
}

/** Whether the visible namespaces have any Pod or workload. Until they do, the explorer suggests a first step. */
export function hasWork(seen: Seen, hiddenNamespaces: readonly string[]): boolean {
  const shown = (views: Iterable<PodView | ResourceView>): boolean =>
    [...views].some(({ namespace }) => !hiddenNamespaces.includes(namespace))
  return (
    shown(seen.pods.values()) ||
    ["deployments", "daemonsets", "replicasets", "statefulsets"].some((plural) =>
      shown(seen.ofPlural.get(plural)?.values() ?? []),
    )
  )
}
