import { goSelector } from "../../../core/api/go-selector.ts"
import { formatTime, parseInstant, type Instant } from "../../../core/base/instant.ts"
import { isReady, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { keyOf } from "../../../core/api/meta.ts"
import { objectPath } from "../../../core/api/path.ts"
import {
  allowedCondition,
  budgetsOf,
  counts,
  withAllowedCondition,
  withCondition,
  type BudgetStatus,
  type DisruptionBudget,
} from "../../../core/api/rules/disruption-budgets.ts"
import type { SelectorObject } from "../../../core/api/selectors.ts"
import { equalJson, type Json } from "../../../core/base/json.ts"
import { minutes, type Micros } from "../../../core/base/time.ts"
import { involving, type EventDraft } from "../../client/event-correlation.ts"
import {
  readMax,
  readOf,
  settled,
  sources,
  type Controller,
  type Plan,
  type ControllerEvent,
  type View,
} from "../runtime/contract.ts"
import { expectedOf, type Expected } from "./expected.ts"

/** A Pod in the budget's `status.disruptedPods` that has not been deleted after this long counts as healthy again. */
const deletionTimeout = minutes(2)
const kind = { apiVersion: "policy/v1", kind: "PodDisruptionBudget" }

/**
 * The disruption controller: counts a PodDisruptionBudget's Pods and computes how many may be evicted, which the API
 * server checks on each eviction. A budget is reconciled when it or a Pod that it selects changes. Upstream:
 * pkg/controller/disruption.
 */
export const disruption: Controller = {
  name: "disruption",
  account: "disruption-controller",
  qps: 20,
  burst: 30,
  workers: 1,
  watches: ["podDisruptionBudgets", "pods", "replicaSets", "replicationControllers", "deployments", "statefulSets"],
  wakes({ source, key, object, before }, view) {
    if (source === "podDisruptionBudgets") return [key]
    const pod = source === "pods" ? (object ?? before) : undefined
    return pod
      ? budgetsOf(
          pod as Pod,
          view.inNamespace<DisruptionBudget>("podDisruptionBudgets", pod.metadata.namespace ?? ""),
        ).map(keyOf)
      : []
  },
  reconcile(key, view) {
    const budget = view.get<DisruptionBudget>("podDisruptionBudgets", key)
    if (!budget) return settled
    const pods = view.inNamespace<Pod>("pods", budget.metadata.namespace ?? "").filter((pod) => counts(budget, pod))
    const expected = expectedOf(budget, pods, view)
    const events = pods.length === 0 ? [newEvent(budget, "Normal", "NoPods", "No matching pods found")] : []
    if (!expected.ok) return fail(budget, expected.error, view, events)
    return count(budget, pods, expected.value, view, events)
  },
}

function count(
  budget: DisruptionBudget,
  pods: readonly Pod[],
  expected: Expected,
  view: View,
  events: readonly ControllerEvent[],
): Plan {
  const disrupted = disruptedPodsOf(budget, pods, view.instant)
  const next = statusOf(budget, pods, expected, disrupted, view.instant)
  const allEvents = [
    ...events,
    ...(expected.unmanaged > 0
      ? [newEvent(budget, "Warning", "UnmanagedPods", unmanagedText(budget.spec?.selector))]
      : []),
    ...overdue(budget, pods, disrupted),
  ]
  const { currentHealthy, desiredHealthy, disruptionsAllowed } = next
  const read = [budget, ...pods.slice(0, readMax)].map(readOf)
  if (!isCurrent(budget, next)) {
    const about = {
      name: budget.metadata.name,
      healthy: currentHealthy,
      needed: desiredHealthy,
      allowed: disruptionsAllowed,
    }
    return {
      type: "write",
      writes: [statusWrite(budget, next)],
      because: { say: "disruption/status", about, read },
      events: allEvents,
    }
  }
  const first = Math.min(...Object.values(disrupted).map((at) => parseInstant(at) as Instant))
  if (first === Infinity) return { ...settled, events: allEvents }
  return {
    type: "wait",
    until: (view.now + first + deletionTimeout - view.instant + 1) as Micros,
    why: "disruption/promised",
    about: { name: budget.metadata.name, pods: Object.keys(disrupted).join(", ") },
    read,
    events: allEvents,
  }
}

/** The entries of disruptedPods that have not timed out and whose Pods are not being deleted yet. */
function disruptedPodsOf(
  { status }: DisruptionBudget,
  pods: readonly Pod[],
  now: Instant,
): Readonly<Record<string, string>> {
  const recorded = status?.disruptedPods ?? {}
  const isPending = (at: string): boolean => (parseInstant(at) as Instant) + deletionTimeout >= now
  return Object.fromEntries(
    pods.flatMap(({ metadata: { name, deletionTimestamp } }) =>
      recorded[name] && !deletionTimestamp && isPending(recorded[name]) ? [[name, recorded[name]]] : [],
    ),
  )
}

function statusOf(
  { metadata, status }: DisruptionBudget,
  pods: readonly Pod[],
  { count: expectedPods, healthy: desiredHealthy }: Expected,
  disrupted: Readonly<Record<string, string>>,
  now: Instant,
): BudgetStatus {
  const currentHealthy = healthyOf(pods, disrupted)
  const next: BudgetStatus = {
    disruptionsAllowed: expectedPods > 0 ? Math.max(0, currentHealthy - desiredHealthy) : 0,
    currentHealthy,
    desiredHealthy,
    expectedPods,
    ...(metadata.generation ? { observedGeneration: metadata.generation } : {}),
    ...(Object.keys(disrupted).length > 0 ? { disruptedPods: disrupted } : {}),
    ...(status?.conditions ? { conditions: status.conditions } : {}),
  }
  return withAllowedCondition(next, formatTime(now))
}

/** The number of ready Pods that are neither being deleted nor in disruptedPods. */
export const healthyOf = (pods: readonly Pod[], disrupted: Readonly<Record<string, string>>): number =>
  pods.filter((pod) => !pod.metadata.deletionTimestamp && disrupted[pod.metadata.name] === undefined && isReady(pod))
    .length

/** Reports that the expected number of Pods could not be computed, and sets `disruptionsAllowed` to 0. */
function fail(budget: DisruptionBudget, why: string, { instant }: View, events: readonly ControllerEvent[]): Plan {
  const status = { currentHealthy: 0, desiredHealthy: 0, expectedPods: 0, ...budget.status, disruptionsAllowed: 0 }
  const next = withCondition(status, { status: "False", reason: "SyncFailed", message: why }, formatTime(instant))
  const allEvents = [
    ...events,
    newEvent(
      budget,
      "Warning",
      "CalculateExpectedPodCountFailed",
      `Failed to calculate the number of expected pods: ${why}`,
    ),
  ]
  if (isCurrent(budget, next)) return { ...settled, events: allEvents }
  return {
    type: "write",
    writes: [statusWrite(budget, next)],
    because: { say: "disruption/failed", about: { name: budget.metadata.name, why }, read: [readOf(budget)] },
    events: allEvents,
  }
}

const isCurrent = ({ status }: DisruptionBudget, next: BudgetStatus): boolean => {
  const comparable = ({ conditions, ...rest }: BudgetStatus): Json => ({
    ...rest,
    allowed: allowedCondition({ conditions: conditions ?? [] }) ?? null,
  })
  return status !== undefined && equalJson(comparable(status), comparable(next))
}

const statusWrite = (budget: DisruptionBudget, status: BudgetStatus) =>
  ({
    method: "PUT",
    path: objectPath(sources.podDisruptionBudgets, budget.metadata.namespace, budget.metadata.name, "status"),
    body: { ...budget, status },
    sees: { source: "podDisruptionBudgets" },
  }) as const

/**
 * Events for Pods whose eviction was allowed but that were not deleted in time. As upstream, the message repeats the
 * namespace where the budget's name belongs.
 */
const overdue = (
  { metadata: { namespace }, status }: DisruptionBudget,
  pods: readonly Pod[],
  disrupted: Readonly<Record<string, string>>,
): readonly ControllerEvent[] =>
  pods
    .filter(
      ({ metadata: { name, deletionTimestamp } }) =>
        !deletionTimestamp && status?.disruptedPods?.[name] !== undefined && disrupted[name] === undefined,
    )
    .map((pod) => ({
      component: "controllermanager",
      draft: {
        involved: involving({ apiVersion: "v1", kind: "Pod" }, pod.metadata),
        type: "Warning",
        reason: "NotDeleted",
        message: `Pod was expected by PDB ${namespace}/${namespace} to be deleted but it wasn't`,
      },
    }))

const newEvent = (
  { metadata }: DisruptionBudget,
  type: EventDraft["type"],
  reason: string,
  message: string,
): ControllerEvent => ({
  component: "controllermanager",
  draft: { involved: involving(kind, metadata), type, reason, message },
})

const unmanagedText = (selector: SelectorObject | undefined): string =>
  `Pods selected by this PodDisruptionBudget (selector: ${goSelector(selector)}) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.`
