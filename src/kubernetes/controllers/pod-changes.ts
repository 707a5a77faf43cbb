import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { controllerOf, type ApiObject } from "../../core/api/meta.ts"
import { assert } from "../../core/base/assert.ts"
import type { Source, View, Write } from "./runtime/contract.ts"

/** The Pods that a workload controller's plan creates and deletes, as its invariants read them. */
export interface PodChanges<Owner> {
  readonly owner: Owner
  /** The owner's Pods in the cache, before the plan. */
  readonly existing: readonly Pod[]
  /** Request bodies: they have no status, and may have no name. */
  readonly created: readonly Pod[]
  readonly deleted: readonly Pod[]
}

/** The cached objects that `owner` controls. */
export function controlledBy<T extends ApiObject>({ metadata }: ApiObject, view: View, source: Source): readonly T[] {
  return view.by<T>(source, "owner", metadata.uid ?? "").filter((each) => controllerOf(each)?.uid === metadata.uid)
}

/** Reads a plan's Pod changes and asserts the rules that all workload controllers share. Undefined if there are none. */
export function checkedPodChanges<Owner extends ApiObject>(
  source: Source,
  key: string,
  view: View,
  writes: readonly Write[],
): PodChanges<Owner> | undefined {
  const podWrites = writes.filter(({ sees }) => sees?.source === "pods")
  const created = podWrites.filter(({ method }) => method === "POST").map(({ body }) => body as Pod)
  const deletions = podWrites.filter(({ method }) => method === "DELETE")
  if (created.length + deletions.length === 0) return undefined

  const owner = view.get<Owner>(source, key)
  assert(owner, "Pods are created or deleted for an owner that is not in the cache", key)
  const isDeleting = owner.metadata.deletionTimestamp !== undefined
  assert(created.length === 0 || !isDeleting, "Pods are created for an owner that is being deleted", key)
  const isOwned = (pod: Pod): boolean => controllerOf(pod)?.uid === owner.metadata.uid
  assert(created.every(isOwned), "a Pod is created without a controller reference to its owner", key)

  const existing = controlledBy<Pod>(owner, view, "pods")
  const names = new Set(deletions.map(({ path }) => path.slice(path.lastIndexOf("/") + 1)))
  const deleted = existing.filter(({ metadata }) => names.has(metadata.name))
  assert(deleted.length === names.size, "a controller deletes a Pod that it does not own", key)
  return { owner, existing, created, deleted }
}
