import type { Pod } from "../kinds/core/pod/types.ts"
import type { ApiObject } from "../meta.ts"
import { fromObject, matches, type SelectorObject } from "../selectors.ts"
import type { IntOrString } from "../../base/intorstring.ts"

/** A PodDisruptionBudget: how many of the selected Pods may be unavailable during voluntary disruptions. */
export interface DisruptionBudget extends ApiObject {
  readonly spec?: {
    readonly selector?: SelectorObject
    readonly minAvailable?: IntOrString
    readonly maxUnavailable?: IntOrString
    readonly unhealthyPodEvictionPolicy?: "IfHealthyBudget" | "AlwaysAllow"
  }
  readonly status?: BudgetStatus
}

export type BudgetStatus = {
  readonly currentHealthy: number
  readonly desiredHealthy: number
  readonly disruptionsAllowed: number
  readonly expectedPods: number
  readonly observedGeneration?: number
  /** The Pods whose eviction was admitted but that still exist, with the time of the eviction. */
  readonly disruptedPods?: Readonly<Record<string, string>>
  readonly conditions?: readonly BudgetCondition[]
}

type BudgetCondition = {
  readonly type: string
  readonly status: "True" | "False"
  readonly reason: string
  readonly message: string
  readonly lastTransitionTime: string
  readonly observedGeneration?: number
}

/**
 * The budgets of a Pod's namespace that select it. An empty selector matches all Pods, and a missing one matches none.
 */
export const budgetsOf = (pod: Pod, budgets: readonly DisruptionBudget[]): readonly DisruptionBudget[] =>
  budgets.filter((budget) => counts(budget, pod))

export function counts({ spec, metadata }: DisruptionBudget, pod: Pod): boolean {
  const selector = spec?.selector && fromObject(spec.selector)
  return (
    metadata.namespace === pod.metadata.namespace &&
    selector?.ok === true &&
    matches(selector.value, pod.metadata.labels)
  )
}

export const allowedCondition = ({ conditions }: Pick<BudgetStatus, "conditions">): BudgetCondition | undefined =>
  conditions?.find(({ type }) => type === "DisruptionAllowed")

/**
 * Sets the DisruptionAllowed condition to match `disruptionsAllowed`. `now` is an API timestamp. Upstream:
 * UpdateDisruptionAllowedCondition.
 */
export function withAllowedCondition(status: BudgetStatus, now: string): BudgetStatus {
  const isAllowed = status.disruptionsAllowed > 0
  return withCondition(
    status,
    { status: isAllowed ? "True" : "False", reason: isAllowed ? "SufficientPods" : "InsufficientPods", message: "" },
    now,
  )
}

/**
 * Sets the DisruptionAllowed condition. Its transition time changes only if its status does. Upstream:
 * SetStatusCondition.
 */
export function withCondition(
  status: BudgetStatus,
  update: Pick<BudgetCondition, "status" | "reason" | "message">,
  now: string,
): BudgetStatus {
  const before = allowedCondition(status)
  const { observedGeneration } = status
  const next: BudgetCondition = {
    type: "DisruptionAllowed",
    ...update,
    lastTransitionTime: before?.status === update.status ? before.lastTransitionTime : now,
    ...(observedGeneration ? { observedGeneration } : {}),
  }
  return { ...status, conditions: [...(status.conditions ?? []).filter((each) => each !== before), next] }
}
