import type { DaemonSet } from "../../../core/api/kinds/apps/daemon-set.ts"
import { assert } from "../../../core/base/assert.ts"
import { checkedPodChanges } from "../pod-changes.ts"
import { isActive } from "../replicaset/pods.ts"
import type { View, Write } from "../runtime/contract.ts"
import { targetOf } from "./placement.ts"

/** A plan adds a Pod only to a known node without an active one. With `maxSurge`, a node may have an old and a new Pod. */
export function checkDaemonSetWrites(key: string, view: View, writes: readonly Write[]): void {
  const changes = checkedPodChanges<DaemonSet>("daemonSets", key, view, writes)
  if (!changes || changes.created.length === 0) return
  const { owner, existing, created } = changes
  const maxSurge = owner.spec?.updateStrategy?.rollingUpdate?.maxSurge ?? 0
  const podsPerNodeMax = Number.parseInt(String(maxSurge)) > 0 ? 2 : 1
  const podsByNode = new Map<string | undefined, number>()
  for (const node of [...existing.filter(isActive), ...created].map(targetOf))
    podsByNode.set(node, (podsByNode.get(node) ?? 0) + 1)
  for (const node of created.map(targetOf)) {
    assert(node !== undefined && view.get("nodes", node), "a DaemonSet creates a Pod for an unknown node", key)
    assert((podsByNode.get(node) ?? 0) <= podsPerNodeMax, "a DaemonSet creates too many Pods on a node", key)
  }
}
