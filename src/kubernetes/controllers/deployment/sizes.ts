import { scaledIntOrPercent, type IntOrString } from "../../../core/base/intorstring.ts"
import type { Deployment } from "../../../core/api/kinds/apps/deployment.ts"
import type { ReplicaSet } from "../../../core/api/kinds/apps/replica-set.ts"

/** A ReplicaSet and its target size. */
export interface Resize {
  readonly set: ReplicaSet
  readonly to: number
}

export const desiredAnnotation = "deployment.kubernetes.io/desired-replicas"
export const maxAnnotation = "deployment.kubernetes.io/max-replicas"

export const desiredReplicasOf = (deployment: Deployment): number => deployment.spec?.replicas ?? 1
export const sizeOf = ({ spec }: ReplicaSet): number => spec?.replicas ?? 0
export const availableOf = ({ status }: ReplicaSet): number => status?.availableReplicas ?? 0
const isRolling = ({ spec }: Deployment): boolean => spec?.strategy?.type === "RollingUpdate"
export const total = (sets: readonly ReplicaSet[], of: (set: ReplicaSet) => number): number =>
  sets.reduce((sum, set) => sum + of(set), 0)

/**
 * Resolves maxSurge and maxUnavailable to numbers. If both are zero, maxUnavailable becomes 1 so that the rollout can
 * progress.
 */
export function fenceposts(
  maxSurge: IntOrString,
  maxUnavailable: IntOrString,
  replicas: number,
): { readonly surge: number; readonly unavailable: number } | undefined {
  const [surge, unavailable] = [
    scaledIntOrPercent(maxSurge, replicas, true),
    scaledIntOrPercent(maxUnavailable, replicas, false),
  ]
  if (!surge.ok || !unavailable.ok) return undefined
  return { surge: surge.value, unavailable: surge.value === 0 && unavailable.value === 0 ? 1 : unavailable.value }
}

const postsOf = (deployment: Deployment): { readonly surge: number; readonly unavailable: number } => {
  const { maxSurge = 0, maxUnavailable = 0 } = deployment.spec?.strategy?.rollingUpdate ?? {}
  return fenceposts(maxSurge, maxUnavailable, desiredReplicasOf(deployment)) ?? { surge: 0, unavailable: 0 }
}

export const maxSurgeOf = (deployment: Deployment): number => (isRolling(deployment) ? postsOf(deployment).surge : 0)
export const maxUnavailableOf = (deployment: Deployment): number =>
  isRolling(deployment) && desiredReplicasOf(deployment) > 0
    ? Math.min(postsOf(deployment).unavailable, desiredReplicasOf(deployment))
    : 0
export const minAvailableOf = (deployment: Deployment): number =>
  isRolling(deployment) ? desiredReplicasOf(deployment) - maxUnavailableOf(deployment) : 0

/** The size that the new ReplicaSet may have now: the desired replicas, limited by maxSurge. */
export function newSizeOf(deployment: Deployment, all: readonly ReplicaSet[], size: number): number {
  const desired = desiredReplicasOf(deployment)
  if (!isRolling(deployment)) return desired
  const { maxSurge = 0 } = deployment.spec?.strategy?.rollingUpdate ?? {}
  const surge = scaledIntOrPercent(maxSurge, desired, true)
  const headroom = desired + (surge.ok ? surge.value : 0) - total(all, sizeOf)
  return headroom <= 0 ? size : size + Math.min(headroom, desired - size)
}

/**
 * Scales the new ReplicaSet for the next step of a rolling update: up as far as maxSurge allows, or down if it exceeds
 * the desired replicas.
 */
export function growNew(deployment: Deployment, all: readonly ReplicaSet[], set: ReplicaSet): readonly Resize[] {
  const [size, desired] = [sizeOf(set), desiredReplicasOf(deployment)]
  const to = size > desired ? desired : newSizeOf(deployment, all, size)
  return to === size ? [] : [{ set, to }]
}

/**
 * Scales the old ReplicaSets down for the next step of a rolling update: unhealthy replicas first, then as many as
 * maxUnavailable allows.
 */
export function shrinkOld(deployment: Deployment, newSet: ReplicaSet, old: readonly ReplicaSet[]): readonly Resize[] {
  if (total(old, sizeOf) === 0) return []
  const all = [...old, newSet]
  const minAvailable = desiredReplicasOf(deployment) - maxUnavailableOf(deployment)
  const headroom = total(all, sizeOf) - minAvailable - (sizeOf(newSet) - availableOf(newSet))
  if (headroom <= 0) return []
  const sizes = new Map(withoutUnhealthy(old, headroom).map(({ set, to }) => [set, to]))
  let left = total(all, availableOf) - minAvailable
  for (const set of old.toSorted(byAge)) {
    if (left <= 0) break
    const size = sizes.get(set) ?? sizeOf(set)
    const by = Math.min(size, left)
    if (by > 0) sizes.set(set, size - by)
    left -= by
  }
  return [...sizes].map(([set, to]) => ({ set, to }))
}

/** Removes up to `max` unavailable replicas from old ReplicaSets, oldest first. */
export function withoutUnhealthy(old: readonly ReplicaSet[], max: number): readonly Resize[] {
  let left = max
  return old.toSorted(byAge).flatMap((set) => {
    const by = Math.min(left, sizeOf(set) - availableOf(set))
    if (left <= 0 || sizeOf(set) === 0 || by <= 0) return []
    left -= by
    return [{ set, to: sizeOf(set) - by }]
  })
}

/**
 * The new ReplicaSet sizes after the Deployment was scaled. If only one ReplicaSet has replicas, it gets all of them.
 * During a rolling update, the ReplicaSets that have replicas are scaled proportionally.
 */
export function rescale(
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
  old: readonly ReplicaSet[],
): readonly Resize[] {
  const desired = desiredReplicasOf(deployment)
  const active = [...old, ...(newSet ? [newSet] : [])].filter((set) => sizeOf(set) > 0)
  const only = active.length > 1 ? undefined : (active[0] ?? newSet ?? old.toSorted(byAge).at(-1))
  if (only) return sizeOf(only) === desired ? [] : [{ set: only, to: desired }]
  if (newSet && isSaturated(newSet, desired)) return old.filter((set) => sizeOf(set) > 0).map((set) => ({ set, to: 0 }))
  return isRolling(deployment) ? inProportion(deployment, active) : []
}

const isSaturated = (set: ReplicaSet, desired: number): boolean =>
  numberAt(set, desiredAnnotation) === desired && sizeOf(set) === desired && availableOf(set) === desired

function inProportion(deployment: Deployment, active: readonly ReplicaSet[]): readonly Resize[] {
  const desired = desiredReplicasOf(deployment)
  const toAdd = (desired > 0 ? desired + maxSurgeOf(deployment) : 0) - total(active, sizeOf)
  const sorted = active.toSorted((a, b) => sizeOf(b) - sizeOf(a) || (toAdd > 0 ? byAge(b, a) : byAge(a, b)))
  let added = 0
  const sizes = sorted.map((set) => {
    const share = proportionOf(set, deployment, toAdd, added)
    added += share
    return sizeOf(set) + share
  })
  // The rounding remainder goes to the largest ReplicaSet.
  return sorted.map((set, i) => ({ set, to: i === 0 ? Math.max(0, (sizes[i] ?? 0) + toAdd - added) : (sizes[i] ?? 0) }))
}

function proportionOf(set: ReplicaSet, deployment: Deployment, toAdd: number, added: number): number {
  if (sizeOf(set) === 0 || toAdd === 0 || toAdd === added) return 0
  const fraction = fractionOf(set, deployment)
  return toAdd > 0 ? Math.min(fraction, toAdd - added) : Math.max(fraction, toAdd - added)
}

/**
 * The number of replicas to add to a ReplicaSet (negative to remove), so that it keeps its proportion of the
 * Deployment's new size.
 */
export function fractionOf(set: ReplicaSet, deployment: Deployment): number {
  const size = sizeOf(set)
  if (desiredReplicasOf(deployment) === 0) return -size
  const before = numberAt(set, maxAnnotation) || (deployment.status?.replicas ?? 0)
  if (before === 0) return 0
  return Math.round((size * (desiredReplicasOf(deployment) + maxSurgeOf(deployment))) / before) - size
}

/** Parses an annotation as a non-negative 32-bit integer. */
export function numberAt({ metadata }: Pick<ReplicaSet, "metadata">, annotation: string): number | undefined {
  const text = metadata.annotations?.[annotation] ?? ""
  return /^\+?\d+$/.test(text) && Number(text) < 2 ** 31 ? Number(text) : undefined
}

/** Sorts oldest first, then by name. */
export function byAge(a: ReplicaSet, b: ReplicaSet): number {
  const [x, y] = [a.metadata.creationTimestamp ?? "", b.metadata.creationTimestamp ?? ""]
  return x === y ? (a.metadata.name < b.metadata.name ? -1 : 1) : x < y ? -1 : 1
}
