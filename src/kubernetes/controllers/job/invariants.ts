import type { Job } from "../../../core/api/kinds/batch/job-types.ts"
import { assert } from "../../../core/base/assert.ts"
import { checkedPodChanges } from "../pod-changes.ts"
import { isActive } from "../replicaset/pods.ts"
import type { View, Write } from "../runtime/contract.ts"
import { indexesIn, indexOf } from "./indexes.ts"
import { isIndexed, isTracked } from "./pods.ts"

/** New Pods stay within the Job's parallelism and remaining completions, and each index runs at most once at a time. */
export function checkJobWrites(key: string, view: View, writes: readonly Write[]): void {
  const changes = checkedPodChanges<Job>("jobs", key, view, writes)
  if (!changes || changes.created.length === 0) return
  const { owner, existing, created, deleted } = changes
  const { parallelism = 1, completions = Infinity, suspend } = owner.spec ?? {}
  const active = existing.filter((pod) => isActive(pod) && !deleted.includes(pod))
  const activeAfter = active.length + created.length
  assert(suspend !== true, "a suspended Job creates Pods", key)
  assert(activeAfter <= parallelism, "a Job exceeds its parallelism", key)
  assert(created.every(isTracked), "a Job creates a Pod without its tracking finalizer", key)
  if (!isIndexed(owner))
    return assert(activeAfter + (owner.status?.succeeded ?? 0) <= completions, "a Job exceeds its completions", key)

  const taken = new Set([...indexesIn(owner.status?.completedIndexes, completions), ...active.map(indexOf)])
  for (const index of created.map(indexOf)) {
    assert(index !== undefined && index < completions, "an Indexed Job creates a Pod without a valid index", key)
    assert(!taken.has(index), "a Job creates a Pod for an index that is running or complete", key)
    taken.add(index)
  }
}
