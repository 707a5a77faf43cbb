import { formatTime, instant, parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { ApiObject, Status } from "../../../core/api/meta.ts"
import { conflict, deleted, isFailure, notFound } from "../../../core/api/status.ts"
import { draftOf } from "../../../core/api/draft.ts"
import { crdLifecycle } from "../../../core/api/custom-resources/definition-lifecycle.ts"
import { admitBothPhases } from "../admission/plugin.ts"
import { instantNow, type RequestFlow } from "../server-calls.ts"
import { deleteOptions, type DeleteOptions } from "../options.ts"
import { attributesOf, ok, targetOf, type HandlerResult, type Exchange } from "../exchange.ts"
import { markTerminating, holdsContent } from "../namespace-deletion.ts"
import { definitionsPrefix, objectKey, serve, type Resource } from "../resources.ts"
import { write, type Change, type Outcome } from "../write.ts"

/** Kinds whose deletion returns the object instead of a Status (ReturnDeletedObject). */
const returned = [
  "Pod",
  "Namespace",
  "Service",
  "ServiceAccount",
  "PersistentVolume",
  "PersistentVolumeClaim",
  "PodTemplate",
  "ResourceQuota",
  "PodSecurityPolicy",
]

/** DELETE of an object: removes it immediately, or marks it to wait for its grace period and finalizers. */
export function* remove(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const { resource, info } = exchange
  const options = deleteOptions(exchange)
  if (isFailure(options)) return options
  const { namespace, name } = targetOf(exchange)
  const outcome = yield* removeObject(exchange, objectKey(resource, namespace, name), name, options)
  if (isFailure(outcome)) return outcome
  const { object } = outcome
  if (outcome.done !== "removed" || returned.includes(resource.kind.kind)) return ok(serve(resource, object), exchange)
  return ok(deleted(resource.name, info.name, object.metadata.uid), exchange)
}

/** Deletes one object, or marks it as terminating. */
export function* removeObject(
  exchange: Exchange,
  key: string,
  name: string,
  options: DeleteOptions,
): RequestFlow<Outcome | Status> {
  return yield* write({ ...exchange, dryRun: Boolean(options.dryRun?.length) }, key, function* (current): RequestFlow<
    Change | Status
  > {
    if (!current) return notFound(exchange.resource.name, name)
    const attributes = attributesOf(exchange, "DELETE", current, current, yield* instantNow())
    const refused =
      (yield* admitBothPhases(exchange.server.admission, attributes)) ??
      whyPreconditionFails(exchange, name, options, current)
    return refused ?? changeOf(exchange, options, current, yield* instantNow())
  })
}

/**
 * A 409 if the UID or resourceVersion precondition does not match. As in upstream's rest.BeforeDelete, the message
 * names the kind instead of the resource.
 */
function whyPreconditionFails(
  {
    resource: {
      kind: { group, kind },
    },
  }: Exchange,
  name: string,
  { preconditions }: DeleteOptions,
  { metadata }: ApiObject,
): Status | undefined {
  const { uid, resourceVersion } = preconditions ?? {}
  if (uid !== undefined && uid !== metadata.uid) {
    return conflict(
      { group, resource: kind },
      name,
      `the UID in the precondition (${uid}) does not match the UID in record (${metadata.uid}). The object might have been deleted and then recreated`,
    )
  }
  if (resourceVersion === undefined || resourceVersion === metadata.resourceVersion) return undefined
  return conflict(
    { group, resource: kind },
    name,
    `the ResourceVersion in the precondition (${resourceVersion}) does not match the ResourceVersion in record (${metadata.resourceVersion}). The object might have been modified`,
  )
}

/**
 * Decides whether a deletion removes the object, marks it as terminating, or leaves it unchanged. Upstream:
 * registry.Store's Delete with rest.BeforeDelete.
 */
function changeOf({ resource }: Exchange, options: DeleteOptions, current: ApiObject, now: Instant): Change {
  if (holdsContent(current)) {
    const closed = markTerminating(current, now)
    return closed === current ? { type: "keep" } : { type: "put", draft: closed }
  }
  if (isDefinition(resource) && current.metadata.deletionTimestamp === undefined)
    return { type: "put", draft: crdLifecycle.close(current, now) }
  const draft = draftOf(current)
  // The garbage collector ignores Events, so nothing would remove its finalizer from one.
  const finalizers = finalizersFor(resource.kind.plural === "events" ? {} : options, current.metadata.finalizers ?? [])
  const pending = finalizers.length > 0
  if (pending || current.metadata.finalizers) draft.metadata.finalizers = finalizers
  const grace = markGraceful(draft, options, resource.kind.gracePeriodSeconds(current, options.gracePeriodSeconds), now)
  // If the object is already marked, with no finalizers and a grace period of 0, an API server died between marking and
  // removing it. Remove it now. Upstream waits for the next update.
  if (grace === "pending")
    return pending || current.metadata.deletionGracePeriodSeconds !== 0 ? { type: "keep" } : { type: "remove" }
  if (grace === "marked")
    return pending || draft.metadata.deletionGracePeriodSeconds !== 0
      ? { type: "put", draft }
      : { type: "put", draft, after: "remove" }
  if (!pending) return { type: "remove" }
  markForFinalizers(draft, now)
  return { type: "put", draft }
}

const isDefinition = ({ prefix }: Resource): boolean => prefix === definitionsPrefix

/**
 * Marks an object for graceful deletion, or shortens the grace period of one that is already terminating, and returns
 * "marked". Returns "pending", and changes nothing, if the object is already terminating and the request does not
 * shorten its grace period. Returns "none" if no grace period applies.
 */
function markGraceful(
  { metadata }: ApiObject,
  options: DeleteOptions,
  defaultSeconds: number | undefined,
  now: Instant,
): "marked" | "pending" | "none" {
  const requestedSeconds =
    options.gracePeriodSeconds === undefined
      ? undefined
      : options.gracePeriodSeconds < 0
        ? 1
        : options.gracePeriodSeconds
  if (metadata.deletionTimestamp !== undefined) {
    const old = metadata.deletionGracePeriodSeconds
    if (old === undefined) return "none"
    if (requestedSeconds === undefined || requestedSeconds >= old) return "pending"
    metadata.deletionTimestamp = later(parseInstant(metadata.deletionTimestamp) ?? now, requestedSeconds - old)
    metadata.deletionGracePeriodSeconds = requestedSeconds
    return "marked"
  }
  if (defaultSeconds === undefined) return "none"
  // `defaultSeconds` is 0 for objects that are deleted at once whatever was requested, such as a Pod that was never
  // scheduled or has finished.
  const seconds = defaultSeconds === 0 ? 0 : (requestedSeconds ?? defaultSeconds)
  metadata.deletionTimestamp = later(now, seconds)
  metadata.deletionGracePeriodSeconds = seconds
  if (metadata.generation) metadata.generation++
  return "marked"
}

/** Marks an object that waits only for its finalizers. */
function markForFinalizers({ metadata }: ApiObject, now: Instant): void {
  if (metadata.deletionGracePeriodSeconds === undefined && metadata.generation) metadata.generation++
  const old = metadata.deletionTimestamp === undefined ? undefined : parseInstant(metadata.deletionTimestamp)
  if (old === undefined || old > now) metadata.deletionTimestamp = formatTime(now)
  metadata.deletionGracePeriodSeconds = 0
}

const later = (at: Instant, seconds: number): string => formatTime(instant(at + seconds * 1_000_000))

const orphan = "orphan"
const foreground = "foregroundDeletion"

/**
 * The object's finalizers after adding or removing `orphan` and `foregroundDeletion`, which tell the garbage collector
 * what to do with dependents. Without a propagation policy they are unchanged.
 */
function finalizersFor({ propagationPolicy, orphanDependents }: DeleteOptions, old: readonly string[]): string[] {
  const others = old.filter((finalizer) => finalizer !== orphan && finalizer !== foreground)
  if (propagationPolicy === "Orphan" || orphanDependents === true) return [...others, orphan]
  if (propagationPolicy === "Foreground") return [...others, foreground]
  return propagationPolicy === "Background" || orphanDependents === false ? others : [...old]
}
