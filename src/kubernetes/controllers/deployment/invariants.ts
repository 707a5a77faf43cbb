import type { Deployment } from "../../../core/api/kinds/apps/deployment.ts"
import type { ReplicaSet } from "../../../core/api/kinds/apps/replica-set.ts"
import { assert } from "../../../core/base/assert.ts"
import { controlledBy } from "../pod-changes.ts"
import type { View, Write } from "../runtime/contract.ts"
import { newSetOf, wasScaled } from "./revisions.ts"
import { availableOf, maxSurgeOf, minAvailableOf, sizeOf, total, desiredReplicasOf } from "./sizes.ts"

/**
 * A rollout step keeps to the strategy, measured against the cached ReplicaSets.
 * Scaling is exempt, as upstream: it resizes all ReplicaSets in proportion, whatever is available.
 */
export function checkDeploymentWrites(key: string, view: View, writes: readonly Write[]): void {
  const written = writes
    .filter(({ method, sees }) => sees?.source === "replicaSets" && (method === "POST" || method === "PUT"))
    .map(({ body }) => body as ReplicaSet)
  const deployment = view.get<Deployment>("deployments", key)
  if (written.length === 0 || !deployment) return
  const negative = written.some((set) => sizeOf(set) < 0)
  assert(!negative, "a Deployment gives a ReplicaSet a negative size", key)

  const sets = controlledBy<ReplicaSet>(deployment, view, "replicaSets")
  if (deployment.spec?.paused === true || wasScaled(deployment, sets)) return
  const sizeAfter = (set: ReplicaSet): number =>
    sizeOf(written.find(({ metadata }) => metadata.name === set.metadata.name) ?? set)
  const created = written.filter(({ metadata }) => !sets.some((set) => set.metadata.name === metadata.name))
  const totalAfter = total(sets, sizeAfter) + total(created, sizeOf)
  const grows = totalAfter > total(sets, sizeOf)
  const newSet = newSetOf(deployment, sets)
  const old = sets.filter((set) => set !== newSet)
  const growsOld = old.some((set) => sizeAfter(set) > sizeOf(set))
  assert(!growsOld, "a rollout scales up an old ReplicaSet", key)

  if (deployment.spec?.strategy?.type === "Recreate")
    return assert(!grows || total(old, sizeOf) === 0, "a Recreate rollout adds Pods before the old ones are gone", key)
  assert(
    !grows || totalAfter <= desiredReplicasOf(deployment) + maxSurgeOf(deployment),
    "a rollout exceeds maxSurge",
    key,
  )
  const availableRemoved = total(old, (set) => Math.max(0, Math.min(sizeOf(set), availableOf(set)) - sizeAfter(set)))
  const availableSpare = Math.max(0, total(sets, availableOf) - minAvailableOf(deployment))
  assert(availableRemoved <= availableSpare, "a rollout exceeds maxUnavailable", key)
}
