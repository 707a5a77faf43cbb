import { notSimulatedWarnings } from "../../core/api/not-simulated.ts"
import { shareUnchanged } from "../../core/api/draft.ts"
import type { ApiObject, Status } from "../../core/api/meta.ts"
import { conflict, invalid, isFailure } from "../../core/api/status.ts"
import { prepareForUpdate, validateObject } from "../../core/api/strategy.ts"
import { warningsOf } from "../../core/api/warnings/index.ts"
import { equalJson } from "../../core/base/json.ts"
import type { Operation } from "../etcd/transaction.ts"
import type { KeyValue, Revision } from "../etcd/key-value.ts"
import { admit } from "./admission/plugin.ts"
import { callEtcd, cached, eventLease, instantNow, runStep, type RequestFlow, type MaybeFlow } from "./server-calls.ts"
import { attributesOf, type Exchange } from "./exchange.ts"
import { keepTimesIfUnchanged, trackUpdate, type Owners } from "./field-manager/track.ts"
import { holdsContent } from "./namespace-deletion.ts"
import { dropRepeatedOwners } from "./owner-references.ts"
import { objectKey, serve } from "./resources.ts"
import { allocate } from "./services/allocate.ts"
import { noteRemoved } from "./services/claims.ts"
import { objectOf, revisionOf, toValue, withRevision } from "./stored.ts"
import { fillForUpdate } from "./system-fields.ts"
import { podLimitWarnings } from "./pod-limit.ts"
import { inServedVersion, inStorageVersion } from "./conversion.ts"
import { isStale } from "./encryption/providers.ts"

/**
 * The change to make to an object. For "put", `after: "remove"` deletes the object right after writing it. For
 * "remove", `last` is the version to return to the client, if its update caused the removal.
 */
export type Change =
  | { readonly type: "put"; readonly draft: ApiObject; readonly after?: "remove" }
  | { readonly type: "remove"; readonly last?: ApiObject }
  | { readonly type: "keep" }

/** The result of a write: the object's current or last version, in its stored form. */
export interface Outcome {
  readonly object: ApiObject
  readonly done: "created" | "updated" | "removed" | "kept"
}

/** Decides on a change, given the current object as clients see it. It is called again if that object was stale. */
export type Decide = (current: ApiObject | undefined) => MaybeFlow<Change | Status>

/** Maximum attempts of a write that keeps conflicting. Upstream has no limit and relies on the client's timeout. */
const triesMax = 20

/**
 * Reads an object, decides on a change and writes it with compare-and-swap (upstream's GuaranteedUpdate). The cached
 * version is tried first, which saves a read. If that leads to a rejection or to no change, the decision is checked
 * against etcd's version.
 */
export function* write(exchange: Exchange, key: string, decide: Decide): RequestFlow<Outcome | Status> {
  const outcome = yield* tryToWrite(exchange, key, decide)
  if (isFailure(outcome)) return outcome
  if (outcome.done === "removed" && !exchange.dryRun) noteRemoved(exchange.claims, outcome.object)
  const object = yield* inServedVersion(exchange, outcome.object)
  return isFailure(object) ? object : { ...outcome, object }
}

function* tryToWrite(exchange: Exchange, key: string, decide: Decide): RequestFlow<Outcome | Status> {
  const { resource } = exchange
  let current = yield* cached(key)
  let fresh = false
  let mustRewrite = false
  for (let tries = 0; tries < triesMax; tries++) {
    const converted: ApiObject | Status | undefined = current && (yield* inServedVersion(exchange, current))
    if (converted && isFailure(converted)) return converted
    const served: ApiObject | undefined = converted && serve(resource, converted)
    const change: Change | Status | undefined = current || fresh ? yield* runStep(decide(served)) : undefined
    const kept: boolean =
      change !== undefined &&
      !isFailure(change) &&
      (change.type === "keep" || (!mustRewrite && isUnchanged(change, served)))
    if (!fresh && (kept || change === undefined || isFailure(change))) {
      const read = yield* callEtcd({ type: "range", key })
      if (isFailure(read)) return read
      fresh = true
      const newest: ApiObject | undefined = read.kvs[0] && objectOf(read.kvs[0])
      mustRewrite = read.kvs.some((kv) => isOutdated(exchange, kv))
      if (kept && !mustRewrite && newest && newest === current) return { object: newest, done: "kept" }
      current = newest
      continue
    }
    if (change === undefined || isFailure(change)) return change as Status
    if (kept || change.type === "keep") return { object: current as ApiObject, done: "kept" }
    const written = yield* commit(exchange, key, change, current)
    if (!("stale" in written)) return written
    current = written.stale
    fresh = true
  }
  return conflict(resource.name, exchange.info.name)
}

/** Whether the same object would now be stored as other bytes, so that even an update without changes is written. */
const isOutdated = ({ config, resource }: Exchange, stored: KeyValue): boolean =>
  isStale(config.encryption, stored) || (resource.kind.isStoredWithoutStatus && stored.version === 1)

/** Whether a put would change nothing. Such a write is skipped, and the object keeps its resourceVersion. */
function isUnchanged(change: Change, served: ApiObject | undefined): boolean {
  return change.type === "put" && change.after === undefined && served !== undefined && equalJson(change.draft, served)
}

function* commit(
  exchange: Exchange,
  key: string,
  change: Exclude<Change, { type: "keep" }>,
  current: ApiObject | undefined,
): RequestFlow<Outcome | Status | { readonly stale: ApiObject | undefined }> {
  if (change.type === "remove") return yield* remove(exchange, key, current as ApiObject, change.last)
  const put = yield* putOperation(exchange, key, change.draft)
  if (isFailure(put)) return put
  const value = put.value as ApiObject
  if (exchange.dryRun)
    return { object: current ? withRevision(value, revisionOf(current)) : value, done: current ? "updated" : "created" }
  const response = yield* callEtcd({
    type: "txn",
    compare: [unchangedSince(key, current)],
    success: [put],
    failure: [{ type: "range", key }],
  })
  if (isFailure(response)) return response
  if (!response.succeeded) return { stale: found(response.responses[0]) }
  const object = withRevision(value, response.header.revision)
  if (change.after === "remove") {
    const removed = yield* remove(exchange, key, object)
    // If another request removed the object between the two writes, the deletion still succeeded.
    return "stale" in removed && removed.stale === undefined ? { object, done: "removed" } : removed
  }
  return { object, done: current ? "updated" : "created" }
}

function* remove(
  exchange: Exchange,
  key: string,
  current: ApiObject,
  last = current,
): RequestFlow<Outcome | Status | { readonly stale: ApiObject | undefined }> {
  if (exchange.dryRun) return { object: last, done: "removed" }
  const response = yield* callEtcd({
    type: "txn",
    compare: [unchangedSince(key, current)],
    success: [{ type: "delete", key }],
    failure: [{ type: "range", key }],
  })
  if (isFailure(response)) return response
  return response.succeeded ? { object: last, done: "removed" } : { stale: found(response.responses[0]) }
}

const unchangedSince = (
  key: string,
  current: ApiObject | undefined,
): { key: string; target: "mod"; result: "="; operand: Revision } => ({
  key,
  target: "mod",
  result: "=",
  operand: (current ? revisionOf(current) : 0) as Revision,
})

function found(response: unknown): ApiObject | undefined {
  const { kvs } = response as { kvs: readonly Parameters<typeof objectOf>[0][] }
  return kvs[0] && objectOf(kvs[0])
}

/** The etcd put for a draft. Events are attached to a lease that expires them after their TTL. */
function* putOperation(
  exchange: Exchange,
  key: string,
  draft: ApiObject,
): RequestFlow<Extract<Operation, { type: "put" }> | Status> {
  const { kind } = exchange.resource
  const stored = yield* inStorageVersion(exchange, kind.view ? kind.view.toStored(draft) : draft)
  if (isFailure(stored)) return stored
  const value = toValue(stored)
  if (kind.kind !== "Event" || exchange.dryRun) return { type: "put", key, value }
  const lease = yield* eventLease()
  return isFailure(lease) ? lease : { type: "put", key, value, lease }
}

/**
 * Takes an update of an existing object through preconditions, admission, preparation and validation, and returns the
 * change to store.
 */
export function* changeOf(
  exchange: Exchange,
  draft: ApiObject,
  current: ApiObject,
  owners: Owners = "track",
): RequestFlow<Change | Status> {
  const { server, resource, info, warnings } = exchange
  const { kind } = resource
  const refused = whyPreconditionFails(exchange, draft, current)
  if (refused) return refused
  const now = yield* instantNow()
  fillForUpdate(draft, current)
  dropRepeatedOwners(exchange, draft)
  if (owners === "track") trackUpdate(exchange, draft, current, now)
  const attributes = attributesOf(exchange, "UPDATE", draft, current, now)
  const rejected = yield* admit(server.admission, "mutate", attributes)
  if (rejected) return rejected
  const context = { subresource: info.subresource, now }
  prepareForUpdate(kind, draft, current, context)
  const unallocated = yield* allocate(exchange, draft, current)
  if (unallocated) return unallocated
  shareUnchanged(draft, current)
  keepTimesIfUnchanged(draft, current)
  const errors = validateObject(kind, draft, current, context)
  if (errors.length > 0) return invalid({ group: kind.group, kind: kind.kind }, current.metadata.name, errors)
  const forbidden = yield* admit(server.admission, "validate", attributes)
  if (forbidden) return forbidden
  if (info.subresource !== "status")
    warnings.push(
      ...warningsOf(kind, draft, current),
      ...(yield* podLimitWarnings(exchange, draft)),
      ...notSimulatedWarnings(kind, draft, current),
    )
  return isFinished(draft)
    ? { type: "remove", last: kind.view ? kind.view.toStored(draft) : draft }
    : { type: "put", draft }
}

function whyPreconditionFails(
  { resource, info }: Exchange,
  { metadata }: ApiObject,
  current: ApiObject,
): Status | undefined {
  const { uid, resourceVersion } = current.metadata
  if (metadata.uid && metadata.uid !== uid) {
    return conflict(
      resource.name,
      info.name,
      uidMismatch(objectKey(resource, metadata.namespace ?? "", metadata.name), metadata.uid, uid),
    )
  }
  if (!metadata.resourceVersion) {
    if (resource.kind.allowUnconditionalUpdate) return undefined
    // Upstream's storage layer raises this error, so it names the resource instead of the kind.
    const { group, resource: kind } = resource.name
    return invalid({ group, kind }, info.name, [
      {
        type: "FieldValueInvalid",
        field: "metadata.resourceVersion",
        body: "Invalid value: 0: must be specified for an update",
      },
    ])
  }
  return metadata.resourceVersion === resourceVersion ? undefined : conflict(resource.name, info.name)
}

/** Upstream's storage error for a failed UID precondition. */
export const uidMismatch = (key: string, expectedUid: string, uid: string | undefined): string =>
  `StorageError: invalid object, Code: 4, Key: ${key}, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: ${expectedUid}, UID in object meta: ${uid}`

/**
 * Whether an update completes a deletion: the object is terminating, has no finalizers left, and has a grace period of
 * 0. Upstream: ShouldDeleteDuringUpdate.
 */
function isFinished(draft: ApiObject): boolean {
  const { deletionTimestamp, finalizers, deletionGracePeriodSeconds = 0 } = draft.metadata
  return (
    deletionTimestamp !== undefined && !finalizers?.length && deletionGracePeriodSeconds === 0 && !holdsContent(draft)
  )
}
