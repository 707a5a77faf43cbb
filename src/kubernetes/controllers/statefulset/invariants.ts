import type { StatefulSet } from "../../../core/api/kinds/apps/stateful-set.ts"
import { isReady, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { assert } from "../../../core/base/assert.ts"
import { checkedPodChanges } from "../pod-changes.ts"
import { isActive } from "../replicaset/pods.ts"
import type { View, Write } from "../runtime/contract.ts"
import { isMember, ordinalOf } from "./members.ts"

/** A plan keeps ordinals unique and in range, and obeys the update strategy and the Pod management policy. */
export function checkStatefulSetWrites(key: string, view: View, writes: readonly Write[]): void {
  const changes = checkedPodChanges<StatefulSet>("statefulSets", key, view, writes)
  if (!changes) return
  const { owner, existing, created, deleted } = changes
  const { ordinals, replicas = 1, updateStrategy, podManagementPolicy } = owner.spec ?? {}
  const start = ordinals?.start ?? 0
  const isInRange = (pod: Pod): boolean => ordinalOf(pod) >= start && ordinalOf(pod) < start + replicas
  const members = existing.filter((pod) => isMember(owner, pod))
  const distinct = new Set([...members, ...created].map(ordinalOf)).size
  assert(distinct === members.length + created.length, "a StatefulSet creates a second Pod for an ordinal", key)
  assert(created.every(isInRange), "a StatefulSet creates a Pod outside its ordinals", key)

  const replaced = deleted.filter((pod) => isInRange(pod) && isActive(pod))
  const replacedMax = updateStrategy?.type === "OnDelete" ? 0 : 1
  assert(replaced.length <= replacedMax, "a StatefulSet replaces more Pods than its update strategy allows", key)
  const partition = updateStrategy?.rollingUpdate?.partition ?? 0
  const isBelowPartition = replaced.some((pod) => ordinalOf(pod) < partition)
  assert(!isBelowPartition, "a StatefulSet replaces a Pod below its partition", key)

  if (podManagementPolicy === "Parallel") return
  assert(created.length + deleted.length === 1, "an OrderedReady StatefulSet changes several Pods at once", key)
  const ready = members.filter((pod) => isInRange(pod) && isActive(pod) && isReady(pod)).map(ordinalOf)
  for (const pod of created) {
    const readyBelow = ready.filter((ordinal) => ordinal < ordinalOf(pod)).length
    assert(readyBelow === ordinalOf(pod) - start, "a StatefulSet creates a Pod before its predecessors are ready", key)
  }
}
