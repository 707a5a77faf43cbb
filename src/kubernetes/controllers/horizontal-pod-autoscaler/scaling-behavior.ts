import type { IHorizontalPodAutoscalerBehavior } from "kubernetes-models/autoscaling/v2"
import type { Instant } from "../../../core/base/instant.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { Settings } from "./settings.ts"

// Stabilization and rate limits for scaling. Upstream: the normalizing functions of
// pkg/controller/podautoscaler/horizontal.go.

export type Behavior = IHorizontalPodAutoscalerBehavior
export type Scaling = NonNullable<Behavior["scaleUp"]>

/** The replicas that the metrics proposed at some time, before stabilization and limits. */
export interface Recommendation {
  readonly replicas: number
  readonly at: Instant
}

/** A scale event: by how many replicas the target grew or shrank, and when. */
export interface Rescale {
  readonly change: number
  readonly at: Instant
}

/** An autoscaler's recent recommendations and scale events. */
export interface ScalingHistory {
  readonly recommendations: readonly Recommendation[]
  readonly ups: readonly Rescale[]
  readonly downs: readonly Rescale[]
}

/** The current and desired replicas, with the allowed range. */
export interface ReplicaRange {
  readonly current: number
  readonly desired: number
  readonly min: number
  readonly max: number
}

/** A replica count after limits, with the reason. */
export interface LimitedReplicas {
  readonly replicas: number
  readonly reason: string
  readonly message: string
}

const before = (now: Instant, time: Micros): Instant => (now - time) as Instant

/** Adds an entry to a log. It overwrites the last expired entry if there is one, so that the log stays bounded. */
function logged<T>(log: readonly T[], next: T, isOld: (entry: T) => boolean): readonly T[] {
  const old = log.findLastIndex(isOld)
  return old < 0 ? [...log, next] : log.with(old, next)
}

/** The highest recommendation in the window, which delays scaling down. Upstream: stabilizeRecommendation. */
export function stabilized(
  log: readonly Recommendation[],
  desired: number,
  now: Instant,
  window: Micros,
): { readonly replicas: number; readonly log: readonly Recommendation[] } {
  const isOld = ({ at }: Recommendation): boolean => at < before(now, window)
  return {
    replicas: Math.max(desired, ...log.filter((each) => !isOld(each)).map(({ replicas }) => replicas)),
    log: logged(log, { replicas: desired, at: now }, isOld),
  }
}

/**
 * Applies the stabilization windows of `spec.behavior`. It scales up only to the lowest recommendation in the scale-up
 * window, and down only to the highest in the scale-down window. Upstream: stabilizeRecommendationWithBehaviors.
 */
export function stabilizedBy(
  { scaleUp, scaleDown }: Behavior,
  log: readonly Recommendation[],
  { current, desired }: Pick<ReplicaRange, "current" | "desired">,
  now: Instant,
): LimitedReplicas & { readonly log: readonly Recommendation[] } {
  const [up, down] = [scaleUp, scaleDown].map((rules) =>
    before(now, seconds(rules?.stabilizationWindowSeconds ?? 0)),
  ) as [Instant, Instant]
  const since = (start: Instant): readonly number[] =>
    log.filter(({ at }) => at > start).map(({ replicas }) => replicas)
  const replicas = Math.min(Math.max(current, Math.min(desired, ...since(up))), Math.max(desired, ...since(down)))
  const rising = desired >= current
  return {
    replicas,
    log: logged(log, { replicas: desired, at: now }, ({ at }) => at < up && at < down),
    reason: rising ? "ScaleUpStabilized" : "ScaleDownStabilized",
    message: rising
      ? "recent recommendations were lower than current one, applying the lowest recent recommendation"
      : "recent recommendations were higher than current one, applying the highest recent recommendation",
  }
}

const tooFast = {
  reason: "ScaleUpLimit",
  message: "the desired replica count is increasing faster than the maximum scale rate",
}
const tooFastDown = {
  reason: "ScaleDownLimit",
  message: "the desired replica count is decreasing faster than the maximum scale rate",
}
const tooMany = {
  reason: "TooManyReplicas",
  message: "the desired replica count is more than the maximum replica count",
}
const tooFew = { reason: "TooFewReplicas", message: "the desired replica count is less than the minimum replica count" }
const asDesired = { reason: "DesiredWithinRange", message: "the desired count is within the acceptable range" }

/**
 * Limits the desired replicas to the autoscaler's minimum and maximum. One scale-up may also reach at most
 * `stepFactorMax` times the current replicas, or four if that is more. Upstream: convertDesiredReplicasWithRules.
 */
export function limited(
  { current, desired, min, max }: ReplicaRange,
  { stepFactorMax }: Pick<Settings, "stepFactorMax">,
): LimitedReplicas {
  const step = Math.max(stepFactorMax * current, 4)
  if (desired < min) return { replicas: min, ...tooFew }
  if (desired > Math.min(max, step)) return { replicas: Math.min(max, step), ...(max > step ? tooFast : tooMany) }
  return { replicas: desired, ...asDesired }
}

/** Limits the change by the autoscaler's scaling policies. Upstream: convertDesiredReplicasWithBehaviorRate. */
export function limitedBy(
  { scaleUp = {}, scaleDown = {} }: Behavior,
  { current, desired, min, max }: ReplicaRange,
  history: Pick<ScalingHistory, "ups" | "downs">,
  now: Instant,
): LimitedReplicas {
  if (desired > current) {
    const limit = Math.max(current, policyLimitOf(scaleUp, 1, current, history, now))
    if (desired > Math.min(max, limit)) return { replicas: Math.min(max, limit), ...(max > limit ? tooFast : tooMany) }
  } else if (desired < current) {
    const limit = Math.min(current, policyLimitOf(scaleDown, -1, current, history, now))
    if (desired < Math.max(min, limit))
      return { replicas: Math.max(min, limit), ...(min < limit ? tooFastDown : tooFew) }
  }
  return { replicas: desired, ...asDesired }
}

/**
 * The furthest count that the policies allow in one direction, measured from the count at the start of each policy's
 * period.
 */
function policyLimitOf(
  { selectPolicy, policies = [] }: Scaling,
  direction: 1 | -1,
  current: number,
  { ups, downs }: Pick<ScalingHistory, "ups" | "downs">,
  now: Instant,
): number {
  if (selectPolicy === "Disabled") return current
  const limits = policies.map(({ type, value, periodSeconds }) => {
    const begin = current - changedIn(ups, periodSeconds, now) + changedIn(downs, periodSeconds, now)
    if (type === "Pods") return begin + direction * value
    // Round up, so that a scale-up adds at least one replica.
    return direction > 0 ? Math.ceil(begin * (1 + value / 100)) : Math.trunc(begin * (1 - value / 100))
  })
  return (selectPolicy === "Min") === direction > 0 ? Math.min(...limits) : Math.max(...limits)
}

const changedIn = (log: readonly Rescale[], periodSeconds: number, now: Instant): number =>
  log.reduce((sum, { change, at }) => (at > before(now, seconds(periodSeconds)) ? sum + change : sum), 0)

/**
 * Records a scale event, which is kept for at least the longest policy period. Nothing is recorded for an autoscaler
 * without `spec.behavior`. Upstream: storeScaleEvent.
 */
export function withRescale(
  history: ScalingHistory,
  behavior: Behavior | undefined,
  from: number,
  to: number,
  now: Instant,
): ScalingHistory {
  if (!behavior) return history
  const [log, rules] = to > from ? (["ups", behavior.scaleUp] as const) : (["downs", behavior.scaleDown] as const)
  const longest = Math.max(0, ...(rules?.policies ?? []).map(({ periodSeconds }) => periodSeconds))
  return {
    ...history,
    [log]: logged(
      history[log],
      { change: Math.abs(to - from), at: now },
      ({ at }) => at < before(now, seconds(longest)),
    ),
  }
}
