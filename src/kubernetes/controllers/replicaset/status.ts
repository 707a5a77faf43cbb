import { equalJson } from "../../../core/base/json.ts"
import { formatTime, type Instant } from "../../../core/base/instant.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ReplicaSet } from "../../../core/api/kinds/apps/replica-set.ts"
import { conditionIn, withCondition, withoutCondition } from "../conditions.ts"
import { filtersOf } from "./filters.ts"
import { isAvailable } from "./pods.ts"

export type Status = NonNullable<ReplicaSet["status"]>

/** An error from creating or deleting Pods. */
export interface Failure {
  readonly message: string
}

/**
 * Computes the status from the Pods. A failure sets the ReplicaFailure condition, and its absence removes it. Zero
 * counts are omitted, except replicas and terminatingReplicas.
 */
export function statusOf(
  set: ReplicaSet,
  active: readonly Pod[],
  terminating: readonly Pod[],
  now: Instant,
  failure?: Failure,
): Status {
  const { replicas = 1, minReadySeconds = 0 } = set.spec ?? { replicas: 1 }
  const labelled = filtersOf(set).labelled(active).length
  const ready = filtersOf(set).ready(active).length
  const available =
    minReadySeconds === 0 ? ready : active.filter((pod) => isAvailable(pod, minReadySeconds, now)).length
  const conditions = conditionsOf(set, active.length - replicas, now, failure)
  return {
    replicas: active.length,
    ...(labelled > 0 ? { fullyLabeledReplicas: labelled } : {}),
    ...(ready > 0 ? { readyReplicas: ready } : {}),
    ...(available > 0 ? { availableReplicas: available } : {}),
    // ReplicationControllers have no `terminatingReplicas` field.
    ...(set.kind === "ReplicationController" ? {} : { terminatingReplicas: terminating.length }),
    ...(set.metadata.generation === undefined ? {} : { observedGeneration: set.metadata.generation }),
    ...(conditions.length > 0 ? { conditions: [...conditions] } : {}),
  }
}

function conditionsOf(
  { status }: ReplicaSet,
  surplus: number,
  now: Instant,
  failure: Failure | undefined,
): readonly NonNullable<Status["conditions"]>[number][] {
  const conditions = status?.conditions
  const type = "ReplicaFailure"
  if (!failure) return withoutCondition(conditions, type)
  if (conditionIn(conditions, type)) return conditions ?? []
  const reason = surplus < 0 ? "FailedCreate" : surplus > 0 ? "FailedDelete" : ""
  return withCondition(conditions, {
    type,
    status: "True",
    lastTransitionTime: formatTime(now),
    reason,
    message: failure.message,
  })
}

export const isCurrent = ({ status }: ReplicaSet, next: Status): boolean => equalJson(status, next)
