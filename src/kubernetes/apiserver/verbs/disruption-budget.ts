import { formatTime } from "../../../core/base/instant.ts"
import { isReady, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Status } from "../../../core/api/meta.ts"
import {
  allowedCondition,
  budgetsOf,
  withAllowedCondition,
  type BudgetStatus,
  type DisruptionBudget,
} from "../../../core/api/rules/disruption-budgets.ts"
import { failure, forbidden, isFailure } from "../../../core/api/status.ts"
import { prefixEnd } from "../../../core/base/table.ts"
import { callEtcd, instantNow, type RequestFlow } from "../server-calls.ts"
import type { Exchange } from "../exchange.ts"
import { collectionKey, objectKey } from "../resources.ts"
import { objectOf } from "../stored.ts"
import { write } from "../write.ts"

/** Maximum number of admitted evictions that the disruption controller has not yet observed. */
const disruptedPodsMax = 2_000

/** Permission to evict a Pod. */
export interface EvictionPermit {
  /**
   * The name of the budget, if it allows the eviction only because the Pod is not ready. The Pod must then be unchanged
   * when it is deleted.
   */
  readonly unreadyUnderBudget?: string
}

/**
 * Checks a Pod's disruption budget and decrements its allowed disruptions, so that two concurrent evictions cannot both
 * use the last one. Upstream: EvictionREST's checkAndDecrement.
 */
export function* checkAndDecrement(
  exchange: Exchange,
  pod: Pod,
  dryRun: boolean,
): RequestFlow<EvictionPermit | Status> {
  const budgets = exchange.server.resources.byId("policy/v1/poddisruptionbudgets")
  const from = collectionKey(budgets, pod.metadata.namespace ?? "")
  const existing = yield* callEtcd({ type: "range", key: from, rangeEnd: prefixEnd(from) })
  if (isFailure(existing)) return existing
  const [budget, another] = budgetsOf(
    pod,
    existing.kvs.map((each) => objectOf(each) as DisruptionBudget),
  )
  if (another)
    return failure(
      500,
      undefined,
      "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.",
    )
  if (!budget) return {}
  const { name, namespace = "" } = budget.metadata
  if (!isReady(pod) && allowsUnreadyEviction(budget)) return { unreadyUnderBudget: name }
  const now = formatTime(yield* instantNow())
  const taken = yield* write(
    { ...exchange, resource: budgets, dryRun },
    objectKey(budgets, namespace, name),
    (current) => {
      // The budget was deleted in the meantime.
      if (!current) return { type: "keep" }
      const next = decrement(current, pod.metadata.name, now)
      return isFailure(next) ? next : { type: "put", draft: { ...current, status: next } as DisruptionBudget }
    },
  )
  return isFailure(taken) ? taken : {}
}

function allowsUnreadyEviction({ spec, status }: DisruptionBudget): boolean {
  const { currentHealthy = 0, desiredHealthy = 0 } = status ?? {}
  return spec?.unhealthyPodEvictionPolicy === "AlwaysAllow" || (currentHealthy >= desiredHealthy && desiredHealthy > 0)
}

function decrement(
  { metadata: { name, generation = 0 }, status }: DisruptionBudget,
  pod: string,
  now: string,
): BudgetStatus | Status {
  const about = { group: "policy", resource: "poddisruptionbudget" }
  if (!status || (status.observedGeneration ?? 0) < generation) return budgetStillProcessing(name)
  const { disruptionsAllowed, disruptedPods = {} } = status
  if (disruptionsAllowed < 0) return forbidden(about, name, "pdb disruptions allowed is negative")
  if (Object.keys(disruptedPods).length > disruptedPodsMax)
    return forbidden(about, name, "DisruptedPods map too big - too many evictions not confirmed by PDB controller")
  if (disruptionsAllowed === 0) return refuse(whyNone(name, status))
  const next = {
    ...status,
    disruptionsAllowed: disruptionsAllowed - 1,
    disruptedPods: { ...disruptedPods, [pod]: now },
  }
  return next.disruptionsAllowed === 0 ? withAllowedCondition(next, now) : next
}

function whyNone(name: string, status: BudgetStatus): string {
  const condition = allowedCondition(status)
  if (condition?.reason === "SyncFailed")
    return `The disruption budget ${name} does not allow evicting pods currently because it failed sync: ${condition.message}`
  return `The disruption budget ${name} needs ${status.desiredHealthy} healthy pods and has ${status.currentHealthy} currently`
}

/**
 * The error when the disruption controller has not observed the budget's current spec, or the Pod changed after its
 * eviction was allowed.
 */
export const budgetStillProcessing = (name: string): Status =>
  refuse(`The disruption budget ${name} is still being processed by the server.`, 10)

const refuse = (why: string, retryAfterSeconds = 0): Status =>
  failure(429, "TooManyRequests", "Cannot evict pod as it would violate the pod's disruption budget.", {
    causes: [{ reason: "DisruptionBudget", message: why }],
    ...(retryAfterSeconds ? { retryAfterSeconds } : {}),
  })
