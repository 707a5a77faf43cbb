import type { IHorizontalPodAutoscaler, IMetricStatus } from "kubernetes-models/autoscaling/v2"
import { formatTime, type Instant } from "../../../core/base/instant.ts"
import type { Scale } from "../../../core/api/kinds/subresources.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { parseLabelSelector } from "../../../core/api/label-parser.ts"
import type { Served } from "../../../core/api/meta.ts"
import type { Json, Plain } from "../../../core/base/json.ts"
import { approximate, parseQuantity } from "../../../core/base/quantity.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import type { EventDraft } from "../../client/event-correlation.ts"
import type { Condition } from "../conditions.ts"
import { evaluateMetric, type MetricProposal, type MetricError } from "./metrics.ts"
import {
  limited,
  limitedBy,
  stabilized,
  stabilizedBy,
  withRescale,
  type ScalingHistory,
  type LimitedReplicas,
  type ReplicaRange,
} from "./scaling-behavior.ts"
import type { Tolerance } from "./replicas.ts"
import type { Settings } from "./settings.ts"

export type Autoscaler = Served<IHorizontalPodAutoscaler>

/** The status as Go serializes it: `currentMetrics` is null if the last sync evaluated no metrics. */
export type AutoscalerStatus = {
  readonly currentReplicas?: number
  readonly desiredReplicas: number
  readonly lastScaleTime?: string
  readonly currentMetrics: readonly Plain<IMetricStatus>[] | null
  readonly conditions?: readonly Condition[]
}

/** The inputs to a scaling decision. */
export interface DecisionInput {
  readonly autoscaler: Autoscaler
  readonly scale: Scale
  /** The Pods that match the scale's selector. */
  readonly pods: readonly Pod[]
  /** The keys of all autoscalers that select any of these Pods. */
  readonly selectingAutoscalers: readonly string[]
  /** The metrics API's response for each metric, in spec order. */
  readonly responses: readonly Result<Json>[]
  /** Earlier recommendations and scale events; undefined on the first sync. */
  readonly past: ScalingHistory | undefined
  readonly now: Instant
  readonly settings: Settings
}

/** The inputs, with `past` initialized if this is the first sync. */
type InputWithHistory = DecisionInput & { readonly past: ScalingHistory }

export type AutoscalerEvent = Pick<EventDraft, "type" | "reason" | "message">

/**
 * The new status and the Events to record, and the rescale if one is needed. The status assumes that the rescale
 * succeeds.
 */
export interface Decision {
  readonly status: AutoscalerStatus
  readonly events: readonly AutoscalerEvent[]
  readonly past: ScalingHistory
  readonly rescale?: {
    readonly from: number
    readonly to: number
    readonly why: string
    /** The conditions before the rescale. */ readonly conditions: readonly Condition[]
  }
}

const warning = (reason: string, message: string): AutoscalerEvent => ({ type: "Warning", reason, message })
const statusOf = ({ status }: Autoscaler): Partial<AutoscalerStatus> => (status ?? {}) as Partial<AutoscalerStatus>

/** Whether metrics are needed to decide the target's size. */
export function needsMetrics(autoscaler: Autoscaler, { spec }: Scale, { toZero }: Settings): boolean {
  const { current, min, max } = replicaRangeOf(autoscaler, spec?.replicas ?? 0)
  if (current > 0) return current <= max && current >= min
  const isZeroed =
    toZero &&
    statusOf(autoscaler).conditions?.some(({ type, status }) => type === "ScaledToZero" && status === "True") === true
  return isZeroed && (min > 0 || hasObjectOrExternalMetric(autoscaler))
}

const hasObjectOrExternalMetric = ({ spec }: Autoscaler): boolean =>
  spec?.metrics?.some(({ type }) => type === "Object" || type === "External") ?? false
const replicaRangeOf = ({ spec }: Autoscaler, current: number): ReplicaRange => ({
  current,
  desired: 0,
  min: spec?.minReplicas ?? 1,
  max: spec?.maxReplicas ?? 0,
})

/** Computes the target's desired replicas. Upstream: reconcileAutoscaler, after it has read the scale. */
export function decide(input: DecisionInput): Decision {
  const { autoscaler, scale, settings, now } = input
  const range = replicaRangeOf(autoscaler, scale.spec?.replicas ?? 0)
  const { current, min, max } = range
  const history: ScalingHistory = input.past ?? {
    recommendations: [{ replicas: current, at: now }],
    ups: [],
    downs: [],
  }
  const conditions = withCondition(statusOf(autoscaler).conditions ?? [], ableToScale, now)
  const withHistory: InputWithHistory = { ...input, past: history }
  if (needsMetrics(autoscaler, scale, settings)) return byMetrics(withHistory, range, conditions)
  if (current > max)
    return rescaled(
      withHistory,
      { current, to: max, why: "Current number of replicas above Spec.MaxReplicas", metrics: null },
      conditions,
    )
  if (current > 0)
    return rescaled(
      withHistory,
      { current, to: min, why: "Current number of replicas below Spec.MinReplicas", metrics: null },
      conditions,
    )
  const disabled = withCondition(
    conditions,
    {
      type: "ScalingActive",
      status: "False",
      reason: "ScalingDisabled",
      message: "scaling is disabled since the replica count of the target is zero",
    },
    now,
  )
  return {
    status: newStatus(
      autoscaler,
      0,
      0,
      null,
      settings.toZero ? disabled : disabled.filter(({ type }) => type !== "ScaledToZero"),
    ),
    events: [],
    past: history,
  }
}

const ableToScale: Condition = {
  type: "AbleToScale",
  status: "True",
  reason: "SucceededGetScale",
  message: "the HPA controller was able to get the target's current scale",
}

function newStatus(
  autoscaler: Autoscaler,
  current: number,
  desired: number,
  currentMetrics: readonly IMetricStatus[] | null,
  conditions: readonly Condition[],
  at = statusOf(autoscaler).lastScaleTime,
): AutoscalerStatus {
  return {
    ...(current === 0 ? {} : { currentReplicas: current }),
    desiredReplicas: desired,
    currentMetrics,
    conditions,
    ...(at === undefined ? {} : { lastScaleTime: at }),
  }
}

/** The combined result of all metrics: the highest proposal. */
interface CombinedMetrics {
  readonly events: readonly AutoscalerEvent[]
  readonly metrics: readonly IMetricStatus[] | null
  readonly condition: Condition
  readonly most: Result<MetricProposal>
}

function byMetrics(input: InputWithHistory, range: ReplicaRange, before: readonly Condition[]): Decision {
  const { autoscaler, now, past: history } = input
  const { current } = range
  const { events, metrics, condition, most } = combineMetrics(input)
  const conditions = withCondition(before, condition, now)
  if (!most.ok)
    return {
      status: newStatus(autoscaler, current, statusOf(autoscaler).desiredReplicas ?? 0, metrics, conditions),
      events: [...events, warning("FailedComputeMetricsReplicas", most.error)],
      past: history,
    }
  const desired = most.value.replicas
  const why =
    desired > current ? `${most.value.name} above target` : desired < current ? "All metrics below target" : ""
  const normalized = normalizeReplicas(input, { ...range, desired })
  const held = normalized.conditions.reduce((list, each) => withCondition(list, each, now), conditions)
  const next = { ...input, past: normalized.past }
  const isRaised = current === 0 && normalized.replicas < range.min
  const to = isRaised ? range.min : normalized.replicas
  if (to === current)
    return { status: newStatus(autoscaler, current, current, metrics, held), events, past: normalized.past }
  const decision = rescaled(
    next,
    { current, to, why: why || (isRaised ? "Current number of replicas below Spec.MinReplicas" : ""), metrics },
    held,
  )
  return { ...decision, events: [...events, ...decision.events] }
}

/** Evaluates every metric and picks the highest proposed replica count. Upstream: computeReplicasForMetrics. */
function combineMetrics({
  autoscaler,
  scale,
  pods,
  selectingAutoscalers,
  responses,
  now,
  settings,
}: DecisionInput): CombinedMetrics {
  const selector = scale.status?.selector ?? ""
  const refused = whyNoSelector(selector, selectingAutoscalers)
  if (refused)
    return {
      events: [refused.said],
      metrics: null,
      condition: { type: "ScalingActive", status: "False", ...refused.condition },
      most: refusal(refused.said.message),
    }
  const specReplicas = scale.spec?.replicas ?? 0
  const workload = {
    pods,
    specReplicas,
    present: scale.status?.replicas ?? 0,
    tolerance: toleranceOf(autoscaler, settings),
    now,
    settings,
  }
  const found = (autoscaler.spec?.metrics ?? []).map((metric, i) =>
    evaluateMetric(metric, workload, autoscaler.metadata.namespace ?? "", responses[i] ?? refusal("")),
  )
  const errors = found.flatMap((each): MetricError[] => (each.ok ? [] : [each.error]))
  const results = found.flatMap((each): MetricProposal[] => (each.ok ? [each.value] : []))
  const events = errors.map(({ reason, why }) => warning(reason, why))
  const metrics = found.map((each): IMetricStatus => (each.ok ? each.value.status : { type: "" }))
  const [first] = errors
  const most = results.reduce<MetricProposal | undefined>(
    (best, each) => (best && best.replicas > 0 && best.replicas >= each.replicas ? best : each),
    undefined,
  )
  // A metric that failed might need more replicas than the others, so do not scale down.
  if (first && (!most || most.replicas < specReplicas)) {
    const condition = {
      type: "ScalingActive",
      status: "False",
      reason: first.reason,
      message: `the HPA was unable to compute the replica count: ${first.why}`,
    }
    return {
      events,
      metrics,
      condition,
      most: refusal(
        `invalid metrics (${errors.length} invalid out of ${found.length}), first error is: ${first.within}`,
      ),
    }
  }
  const result = most as MetricProposal
  return {
    events,
    metrics,
    condition: {
      type: "ScalingActive",
      status: "True",
      reason: "ValidMetricFound",
      message: `the HPA was able to successfully calculate a replica count from ${result.name}`,
    },
    most: success(result),
  }
}

/**
 * The Event (`said`) and condition to report if the target's selector is missing, invalid, or selects the Pods of
 * several autoscalers. Upstream: validateAndParseSelector.
 */
function whyNoSelector(
  selector: string,
  selectingAutoscalers: readonly string[],
): { readonly said: AutoscalerEvent; readonly condition: Pick<Condition, "reason" | "message"> } | undefined {
  if (selector === "")
    return {
      said: warning("SelectorRequired", "selector is required"),
      condition: { reason: "InvalidSelector", message: "the HPA target's scale is missing a selector" },
    }
  const read = parseLabelSelector(selector)
  const [reason, message] = !read.ok
    ? ["InvalidSelector", `couldn't convert selector into a corresponding internal selector object: ${read.error}`]
    : [
        "AmbiguousSelector",
        `pods by selector ${selector} are controlled by multiple HPAs: [${selectingAutoscalers.join(" ")}]`,
      ]
  return read.ok && selectingAutoscalers.length < 2
    ? undefined
    : { said: warning(reason, message), condition: { reason, message } }
}

function toleranceOf({ spec }: Autoscaler, { tolerance }: Settings): Tolerance {
  const own = (direction: "scaleUp" | "scaleDown"): number => {
    const quantity = parseQuantity(spec?.behavior?.[direction]?.tolerance ?? "")
    return quantity && spec?.behavior?.[direction]?.tolerance !== undefined ? approximate(quantity) : tolerance
  }
  return { scaleUp: own("scaleUp"), scaleDown: own("scaleDown") }
}

/**
 * Applies stabilization and rate limits, from the autoscaler's behavior or the defaults. Upstream:
 * normalizeDesiredReplicas, normalizeDesiredReplicasWithBehaviors.
 */
function normalizeReplicas(
  { autoscaler, past: history, now, settings }: InputWithHistory,
  range: ReplicaRange,
): { readonly replicas: number; readonly past: ScalingHistory; readonly conditions: readonly Condition[] } {
  const own = autoscaler.spec?.behavior
  const behavior = own && {
    ...own,
    scaleDown: { stabilizationWindowSeconds: settings.stabilization / 1_000_000, ...own.scaleDown },
  }
  const highest = {
    reason: "ScaleDownStabilized",
    message: "recent recommendations were higher than current one, applying the highest recent recommendation",
  }
  const stable = behavior
    ? stabilizedBy(behavior, history.recommendations, range, now)
    : { ...highest, ...stabilized(history.recommendations, range.desired, now, settings.stabilization) }
  const held: ReplicaRange = { ...range, desired: stable.replicas }
  const verdict: LimitedReplicas = behavior ? limitedBy(behavior, held, history, now) : limited(held, settings)
  const able =
    stable.replicas === range.desired
      ? { reason: "ReadyForNewScale", message: "recommended size matches current size" }
      : { reason: stable.reason, message: stable.message }
  return {
    replicas: verdict.replicas,
    past: { ...history, recommendations: stable.log },
    conditions: [
      { type: "AbleToScale", status: "True", ...able },
      {
        type: "ScalingLimited",
        status: verdict.replicas === stable.replicas ? "False" : "True",
        reason: verdict.reason,
        message: verdict.message,
      },
    ],
  }
}

interface Step {
  readonly current: number
  readonly to: number
  readonly why: string
  readonly metrics: readonly IMetricStatus[] | null
}

/** The decision to change the target's size. */
function rescaled(
  { autoscaler, past: history, now, settings }: InputWithHistory,
  { current, to, why, metrics }: Step,
  conditions: readonly Condition[],
): Decision {
  const able = withCondition(
    conditions,
    {
      type: "AbleToScale",
      status: "True",
      reason: "SucceededRescale",
      message: `the HPA controller was able to update the target scale to ${to}`,
    },
    now,
  )
  const isZeroed = to === 0 && hasObjectOrExternalMetric(autoscaler)
  const zero: Condition = isZeroed
    ? {
        type: "ScaledToZero",
        status: "True",
        reason: "ScaledToZero",
        message: "the HPA controller scaled the workload to zero",
      }
    : {
        type: "ScaledToZero",
        status: "False",
        reason: "NotScaledToZero",
        message: "the HPA controller did not scale the workload to zero",
      }
  const after = settings.toZero ? withCondition(able, zero, now) : able.filter(({ type }) => type !== "ScaledToZero")
  return {
    status: newStatus(autoscaler, current, to, metrics, after, formatTime(now)),
    events: [],
    past: withRescale(history, autoscaler.spec?.behavior, current, to, now),
    rescale: { from: current, to, why, conditions },
  }
}

/**
 * Sets a condition, which keeps its position if it is already in the list. lastTransitionTime changes only with the
 * status. Upstream: setConditionInList.
 */
export function withCondition(conditions: readonly Condition[], next: Condition, now: Instant): readonly Condition[] {
  const at = conditions.findIndex(({ type }) => type === next.type)
  const since = at >= 0 && conditions[at]?.status === next.status ? conditions[at].lastTransitionTime : formatTime(now)
  const whole: Condition = { ...next, ...(since === undefined ? {} : { lastTransitionTime: since }) }
  return at < 0 ? [...conditions, whole] : conditions.with(at, whole)
}
