import { draftOf } from "../../../core/api/draft.ts"
import { formatTime, type Instant } from "../../../core/base/instant.ts"
import { eviction, type Eviction } from "../../../core/api/kinds/subresources.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Status } from "../../../core/api/meta.ts"
import { badRequest, conflict, isFailure, notFound } from "../../../core/api/status.ts"
import { admitBothPhases } from "../admission/plugin.ts"
import { instantNow, type RequestFlow } from "../server-calls.ts"
import { decodeObject } from "../decode.ts"
import type { DeleteOptions } from "../options.ts"
import { attributesOf, ok, targetOf, type HandlerResult, type Exchange } from "../exchange.ts"
import { readStored } from "../lookup.ts"
import { objectKey } from "../resources.ts"
import { write, type Change } from "../write.ts"
import { removeObject } from "./delete.ts"
import { checkAndDecrement, budgetStillProcessing } from "./disruption-budget.ts"

const pods = { group: "", resource: "pods" }

/**
 * POST to a Pod's eviction: checks its disruption budget, adds the DisruptionTarget condition and deletes it. Upstream:
 * the pod registry's EvictionREST.
 * https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/
 */
export function* evict(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const { namespace, name } = targetOf(exchange)
  const body = decodeObject({ ...exchange, resource: { ...exchange.resource, kind: eviction } })
  if (isFailure(body)) return body
  const { metadata, deleteOptions }: Eviction = body
  if (metadata.name !== name) return badRequest("name in URL does not match name in Eviction object")
  const options = (deleteOptions ?? {}) as DeleteOptions
  const key = objectKey(exchange.resource, namespace, name)
  const found = yield* readStored(key)
  if (!found) return notFound(pods, name)
  if (isFailure(found)) return found
  const now = yield* instantNow()
  const refused = yield* admitBothPhases(
    exchange.server.admission,
    attributesOf(exchange, "CREATE", body, undefined, now),
  )
  if (refused) return refused
  const dry = exchange.dryRun || Boolean(options.dryRun?.length)
  const permit = countsTowardsBudget(found as Pod) ? yield* checkAndDecrement(exchange, found as Pod, dry) : {}
  if (isFailure(permit)) return permit
  const { preconditions } = options
  const markPreconditions =
    permit.unreadyUnderBudget === undefined
      ? preconditions
      : { resourceVersion: found.metadata.resourceVersion ?? "", ...preconditions }
  // A finished Pod needs no DisruptionTarget condition.
  const marked =
    dry || hasEnded(found as Pod)
      ? undefined
      : yield* write(exchange, key, (current) =>
          markDisrupted(current as Pod | undefined, name, markPreconditions, now),
        )
  if (isFailure(marked))
    return marked.code === 409 && permit.unreadyUnderBudget !== undefined && !preconditions?.resourceVersion
      ? budgetStillProcessing(permit.unreadyUnderBudget)
      : marked
  // Adding the DisruptionTarget condition changed the Pod's resourceVersion, so update the precondition to match.
  const updatedPreconditions =
    marked && preconditions?.resourceVersion
      ? { preconditions: { ...preconditions, resourceVersion: marked.object.metadata.resourceVersion ?? "" } }
      : {}
  const removed = yield* removeObject(exchange, key, name, {
    ...options,
    ...updatedPreconditions,
    dryRun: dry ? ["All"] : [],
  })
  return isFailure(removed)
    ? removed
    : ok({ kind: "Status", apiVersion: "v1", metadata: {}, status: "Success", code: 201 }, exchange, 201)
}

const hasEnded = ({ status }: Pod): boolean => status.phase === "Succeeded" || status.phase === "Failed"

/**
 * Whether a disruption budget applies to the Pod. Pending, finished and terminating Pods serve no traffic and are
 * exempt.
 */
const countsTowardsBudget = (pod: Pod): boolean =>
  !hasEnded(pod) && pod.status.phase !== "Pending" && !pod.metadata.deletionTimestamp

const disrupted = {
  type: "DisruptionTarget",
  status: "True",
  reason: "EvictionByEvictionAPI",
  message: "Eviction API: evicting",
} as const

function markDisrupted(
  current: Pod | undefined,
  name: string,
  preconditions: DeleteOptions["preconditions"],
  now: Instant,
): Change | Status {
  if (!current) return notFound(pods, name)
  const { uid, resourceVersion } = preconditions ?? {}
  const about = { group: "", resource: "Pod" }
  if (uid && uid !== current.metadata.uid) {
    return conflict(
      about,
      name,
      `the UID in the precondition (${uid}) does not match the UID in record (${current.metadata.uid}). The object might have been deleted and then recreated`,
    )
  }
  if (resourceVersion && resourceVersion !== current.metadata.resourceVersion) {
    return conflict(
      about,
      name,
      `the ResourceVersion in the precondition (${resourceVersion}) does not match the ResourceVersion in record (${current.metadata.resourceVersion}). The object might have been modified`,
    )
  }
  const conditions = current.status.conditions ?? []
  if (
    conditions.some(
      ({ type, status, reason }) =>
        type === disrupted.type && status === disrupted.status && reason === disrupted.reason,
    )
  )
    return { type: "keep" }
  const draft = draftOf(current)
  draft.status.conditions = [
    ...conditions.filter(({ type }) => type !== disrupted.type),
    { ...disrupted, lastTransitionTime: formatTime(now) },
  ]
  return { type: "put", draft }
}
