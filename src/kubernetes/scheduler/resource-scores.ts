import type { Amounts } from "../../core/api/rules/pod-requests.ts"
import { isExtendedResource, isHugePages } from "../../core/api/rules/resources.ts"
import { scoreMax } from "./framework.ts"
import type { NodeInfo } from "./node-info.ts"

export interface WeightedResource {
  readonly name: string
  readonly weight: number
}

/** How a node's requested resources determine its score. */
export interface ScoringStrategy {
  readonly type: "LeastAllocated" | "MostAllocated" | "RequestedToCapacityRatio"
  readonly resources: readonly WeightedResource[]
  readonly requestedToCapacityRatio?: { readonly shape: readonly Point[] }
}

export interface Point {
  readonly utilization: number
  /** The score at this utilization. In a configured `shape` it ranges from 0 to 10. */
  readonly score: number
}

export const defaultStrategy: ScoringStrategy = {
  type: "LeastAllocated",
  resources: [
    { name: "cpu", weight: 1 },
    { name: "memory", weight: 1 },
  ],
}

/**
 * For one resource: the total requested with and without the Pod, and the allocatable amount (0 excludes the resource).
 */
export interface Allocation {
  readonly withPod: number
  readonly without: number
  readonly allocatable: number
}

/** A Pod's requests for the scored resources. */
export const requestsFor = (requests: Amounts, resources: readonly WeightedResource[]): readonly number[] =>
  resources.map(({ name }) => requests[name] ?? 0)

/**
 * The {@link Allocation} of each scored resource on a node. `requests` are the Pod's, in the order of `resources`, and
 * `used` is the total of the node's other Pods.
 */
export function allocationOf(
  { allocatable }: NodeInfo,
  requests: readonly number[],
  resources: readonly WeightedResource[],
  used: Amounts,
): readonly Allocation[] {
  return resources.map(({ name }, i) => {
    const requested = requests[i] as number
    // Extended resources and huge pages are excluded from the score if the Pod does not request them.
    if (requested === 0 && (isExtendedResource(name) || isHugePages(name))) return excluded
    const without = used[name] ?? 0
    return { withPod: without + requested, without, allocatable: allocatable[name] ?? 0 }
  })
}

const excluded: Allocation = { withPod: 0, without: 0, allocatable: 0 }

export function strategyScorer({
  type,
  resources,
  requestedToCapacityRatio,
}: ScoringStrategy): (allocations: readonly Allocation[]) => number {
  switch (type) {
    case "LeastAllocated":
      return weightedMean(resources, ({ withPod, allocatable }) =>
        withPod > allocatable ? 0 : Math.trunc(((allocatable - withPod) * scoreMax) / allocatable),
      )
    case "MostAllocated":
      return weightedMean(resources, ({ withPod, allocatable }) =>
        Math.trunc((Math.min(withPod, allocatable) * scoreMax) / allocatable),
      )
    default:
      return ratioScorer(resources, requestedToCapacityRatio?.shape ?? [])
  }
}

function weightedMean(
  resources: readonly WeightedResource[],
  scoreOf: (allocation: Allocation) => number,
): (allocations: readonly Allocation[]) => number {
  return (allocations) => {
    let [sum, weights] = [0, 0]
    allocations.forEach((allocation, i) => {
      if (allocation.allocatable === 0) return
      const { weight } = resources[i] as WeightedResource
      sum += scoreOf(allocation) * weight
      weights += weight
    })
    return weights === 0 ? 0 : Math.trunc(sum / weights)
  }
}

/**
 * The scorer of the RequestedToCapacityRatio strategy. A resource with a score of zero is left out of the weighted
 * mean.
 */
function ratioScorer(
  resources: readonly WeightedResource[],
  shape: readonly Point[],
): (allocations: readonly Allocation[]) => number {
  const score = brokenLinear(shape.map((point) => ({ ...point, score: point.score * 10 })))
  return (allocations) => {
    let [sum, weights] = [0, 0]
    allocations.forEach(({ withPod, allocatable }, i) => {
      if (allocatable === 0) return
      const own = score(withPod > allocatable ? 100 : Math.trunc((withPod * 100) / allocatable))
      if (own <= 0) return
      const { weight } = resources[i] as WeightedResource
      sum += own * weight
      weights += weight
    })
    return weights === 0 ? 0 : Math.round(sum / weights)
  }
}

/** A piecewise linear function in integer arithmetic, constant before the first point and after the last. */
export function brokenLinear(points: readonly Point[]): (at: number) => number {
  return (at) => {
    const i = points.findIndex(({ utilization }) => at <= utilization)
    const [to, from] = [points[i], points[i - 1]]
    if (!to) return points.at(-1)?.score ?? 0
    return from
      ? from.score +
          Math.trunc(((to.score - from.score) * (at - from.utilization)) / (to.utilization - from.utilization))
      : to.score
  }
}

/** 100 if all resources have the same utilization, and lower the more they differ. */
export function balance(allocations: readonly Allocation[], used: "withPod" | "without"): number {
  const shares: number[] = []
  for (const allocation of allocations)
    if (allocation.allocatable !== 0) shares.push(Math.min(1, allocation[used] / allocation.allocatable))
  return Math.trunc((1 - deviation(shares)) * scoreMax)
}

function deviation(shares: readonly number[]): number {
  if (shares.length < 2) return 0
  if (shares.length === 2) return Math.abs(((shares[0] as number) - (shares[1] as number)) / 2)
  const mean = shares.reduce((sum, share) => sum + share, 0) / shares.length
  return Math.sqrt(shares.reduce((sum, share) => sum + (share - mean) * (share - mean), 0) / shares.length)
}
