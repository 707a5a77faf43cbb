import type { IJob } from "kubernetes-models/batch/v1"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { indexesIn, type Indexes } from "./indexes.ts"

type Spec = NonNullable<IJob["spec"]>
type FailurePolicy = NonNullable<Spec["podFailurePolicy"]>
type Rule = FailurePolicy["rules"][number]

/**
 * The result of matching a failed Pod against podFailurePolicy: whether it counts, the rule's action, and the message
 * if the Job fails.
 */
export interface FailurePolicyMatch {
  readonly counts: boolean
  readonly action?: Rule["action"]
  readonly message?: string
}

/** Applies the first rule that matches a failed Pod. Upstream: matchPodFailurePolicy. */
export function matchFailurePolicy(policy: FailurePolicy | undefined, pod: Pod): FailurePolicyMatch {
  for (const [at, rule] of (policy?.rules ?? []).entries()) {
    const why = rule.onExitCodes
      ? matchExitCodes(rule.onExitCodes, pod)
      : matchConditions(rule.onPodConditions ?? [], pod)
    if (why === undefined) continue
    const { action } = rule
    return {
      counts: action !== "Ignore",
      action,
      ...(action === "FailJob" ? { message: `${why} matching ${action} rule at index ${at}` } : {}),
    }
  }
  return { counts: true }
}

function matchExitCodes(
  { containerName, operator, values }: NonNullable<Rule["onExitCodes"]>,
  { metadata: { namespace = "", name }, status }: Pod,
): string | undefined {
  const all = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])]
  const fits = (code: number): boolean => code !== 0 && values.includes(code) === (operator === "In")
  const found = all.find(
    (each) =>
      (containerName === undefined || containerName === each.name) &&
      each.state?.terminated !== undefined &&
      fits(each.state.terminated.exitCode),
  )
  return (
    found &&
    `Container ${found.name} for pod ${namespace}/${name} failed with exit code ${found.state?.terminated?.exitCode}`
  )
}

function matchConditions(
  patterns: NonNullable<Rule["onPodConditions"]>,
  { metadata: { namespace = "", name }, status }: Pod,
): string | undefined {
  const found = (status?.conditions ?? []).find((condition) =>
    patterns.some(({ type, status: required = "True" }) => type === condition.type && required === condition.status),
  )
  return found && `Pod ${namespace}/${name} has condition ${found.type}`
}

/** The success message if a successPolicy rule is met; otherwise undefined. Upstream: matchSuccessPolicy. */
export function matchSuccessPolicy(
  policy: Spec["successPolicy"],
  completions: number,
  succeeded: Indexes,
): string | undefined {
  if (succeeded.size === 0) return undefined
  const met = (policy?.rules ?? []).findIndex(({ succeededIndexes, succeededCount }) => {
    if (succeededIndexes === undefined) return succeededCount !== undefined && succeeded.size >= succeededCount
    const required = [...indexesIn(succeededIndexes, completions)]
    return (
      required.length > 0 &&
      required.filter((index) => succeeded.has(index)).length >= (succeededCount ?? required.length)
    )
  })
  return met < 0 ? undefined : `Matched rules at index ${met}`
}
