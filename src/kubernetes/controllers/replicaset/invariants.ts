import type { ReplicaSet } from "../../../core/api/kinds/apps/replica-set.ts"
import { assert } from "../../../core/base/assert.ts"
import { checkedPodChanges } from "../pod-changes.ts"
import type { Source, View, Write } from "../runtime/contract.ts"
import { isActive } from "./pods.ts"

/** A plan moves the number of active Pods in the cache towards `replicas`, and never past it. */
export const checkReplicaSetWrites =
  (source: Source) =>
  (key: string, view: View, writes: readonly Write[]): void => {
    const changes = checkedPodChanges<ReplicaSet>(source, key, view, writes)
    if (!changes) return
    const { owner, existing, created, deleted } = changes
    const missing = (owner.spec?.replicas ?? 1) - existing.filter(isActive).length
    assert(created.length === 0 || deleted.length === 0, "a ReplicaSet creates and deletes Pods at once", key)
    assert(created.length <= Math.max(0, missing), "a ReplicaSet creates more Pods than are missing", key)
    assert(deleted.length <= Math.max(0, -missing), "a ReplicaSet deletes more Pods than are surplus", key)
    assert(deleted.every(isActive), "a ReplicaSet deletes a Pod that is not active", key)
  }
