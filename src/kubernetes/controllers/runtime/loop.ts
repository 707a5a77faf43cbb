import { deepFreeze } from "../../../core/base/freeze.ts"
import { isObject, type Json } from "../../../core/base/json.ts"
import { prefixEnd, Table } from "../../../core/base/table.ts"
import type { Micros } from "../../../core/base/time.ts"
import { instantAt, type Instant } from "../../../core/base/instant.ts"
import { keyOf, type ApiObject } from "../../../core/api/meta.ts"
import { sendRequest, requester, type ApiClient, type Requester, type ApiReply } from "../../client/api-client.ts"
import { record, recorder, type Recorder } from "../../client/event-recorder.ts"
import { objectsBy, type Indexed, type IndexName } from "../../client/indexes.ts"
import { objectsOf, type Informer } from "../../client/informer.ts"
import {
  add,
  addDue,
  addLater,
  addWithin,
  backOff,
  done,
  emptyQueue,
  forget,
  nextDue,
  cancelLater,
  take,
  type Triggers,
  type Workqueue,
} from "../../client/workqueue.ts"
import type { Sockets } from "../../../machine/net/sockets.ts"
import { nothing, type Body, type Context, type EventId } from "../../../core/sim/types.ts"
import {
  namespaceTerminatingKey,
  isCustom,
  serverMessagePlaceholder,
  type AnySource,
  type Controller,
  type CustomSource,
  type ManagerConfig,
  type CausedChange,
  type Plan,
  type Reply,
  type SourceChange,
  type Source,
  type ControllerEvent,
  type View,
  type Write,
} from "./contract.ts"
import { accountUser } from "../../../core/api/rbac/policy.ts"
import { checkExpectations, checkPlan } from "./invariants.ts"

/** The runtime state of one controller. */
export interface ControllerState {
  readonly requester: Requester
  readonly queue: Workqueue
  readonly memory: Table<string, unknown>
  /**
   * Work queue keys that may not be reconciled again yet, because their writes are still in flight or not yet in the
   * cache, or because they wait to retry a conflict.
   */
  readonly held: Table<string, HeldKey>
  readonly recorders: Record<string, Recorder>
  beganAt: Micros
  begun: boolean
}

interface HeldKey {
  readonly inFlight: number
  /**
   * `unsent` has the remaining writes, and `batch` is how many of them to send next. If `doubles` is set, the batch
   * size doubles each time and a failure stops the rest. Otherwise the writes continue after a failure.
   */
  readonly batch: number
  readonly doubles: boolean
  readonly unsent: readonly Write[]
  /** The batches to send once all writes in `unsent` have succeeded. */
  readonly stages: readonly (readonly Write[])[]
  readonly otherwise: Write | undefined
  readonly failed: boolean
  /** The simulation event of the first failed response, recorded as the cause of the retry. */
  readonly failure: EventId
  /** The server's message for the first refused write. */
  readonly error: string
  /** Whether a write was refused because its namespace is terminating, which is not retried. */
  readonly namespaceTerminating: boolean
  /** When the key may be retried after a conflict, if the write has `restMicros`. */
  readonly until: Micros | undefined
  /** Events to be recorded when all writes have succeeded. */
  readonly events: readonly ControllerEvent[]
  /** The successful writes that the caches do not show yet. */
  readonly unseen: readonly {
    readonly source: AnySource
    readonly key: string
    readonly uid: string
    readonly revision: number
    readonly gone: boolean
  }[]
}

interface LoopTag {
  readonly controller: string
  readonly key: string
  readonly write: Write
}

interface LoopTimer {
  readonly type: "controller/due"
  readonly controller: string
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    controlLoop: LoopTimer
  }
}

/** The process state that the shared controller loop needs. */
export interface LoopHost {
  readonly net: Sockets
  readonly client: ApiClient
  readonly config: ManagerConfig
  readonly informers: Record<string, Informer>
  readonly working: Record<string, ControllerState>
}

export function newControllerState(
  { account, qps, burst, user = accountUser("kube-system", account) }: Controller,
  program = "kube-controller-manager",
): ControllerState {
  return {
    requester: requester({ name: account, program, user, qps, burst }),
    queue: emptyQueue(),
    memory: new Table(),
    held: new Table(),
    recorders: {},
    beganAt: 0 as Micros,
    begun: false,
  }
}

export const isLoopTag = (tag: unknown): tag is LoopTag =>
  typeof tag === "object" && tag !== null && "controller" in tag
export const isLoopTimer = (body: Body): body is LoopTimer => body.type === "controller/due"

/**
 * Handles informer changes: queues the affected keys, releases keys that waited for the cache, and processes the queue.
 */
export function onChanges(
  host: LoopHost,
  context: Context,
  controllers: readonly Controller[],
  changes: readonly CausedChange[],
): void {
  for (const controller of controllers) {
    const state = controllerStateOf(host, controller)
    if (!ensureStarted(host, context, controller, state)) continue
    // Most changes are Lease renewals, which most controllers do not watch.
    if (state.held.size === 0 && !changes.some(({ source }) => watchesSource(controller, source))) continue
    const builtin = changes.filter(
      (change): change is CausedChange & SourceChange =>
        !isCustom(change.source) && watchesSource(controller, change.source),
    )
    const custom = changes.filter(
      (change): change is CausedChange & SourceChange<CustomSource> =>
        isCustom(change.source) && watchesSource(controller, change.source),
    )
    const view = viewOf(host, context, state)
    for (const change of builtin) {
      for (const key of controller.wakes(change, view)) add(state.queue, key, change.cause)
      for (const key of controller.batching?.wakes(change, view) ?? [])
        addWithin(state.queue, key, (context.now + (controller.batching?.micros ?? 0)) as Micros, change.cause)
    }
    for (const change of custom)
      for (const key of controller.wakesByCustom?.(change, view) ?? []) add(state.queue, key, change.cause)
    releaseObserved(host, context, controller, state)
    processQueue(host, context, controller, state)
  }
}

/** Whether a controller watches this source. */
const watchesSource = ({ watches, wakesByCustom }: Controller, source: AnySource): boolean =>
  isCustom(source) ? wakesByCustom !== undefined : watches.includes(source)

/** Handles the response to a write. */
export function onResponse(host: LoopHost, context: Context, controller: Controller, event: ApiReply): void {
  const { key, write } = event.tag as LoopTag
  const state = controllerStateOf(host, controller)
  const held = state.held.get(key)
  if (!held) return
  const after = afterResponse(host, context, controller, held, write, event)
  if (context.strict) checkExpectations(key, after.inFlight)
  state.held.set(key, after)
  const { done, refused, keep } = write
  if (after.namespaceTerminating) state.memory.set(namespaceTerminatingKey(key), true)
  const kept = takesAnyReply(write)
    ? replyOf(write, event)
    : event.type === "answer" && event.response.status < 300
      ? event.response.body
      : undefined
  if (keep !== undefined && kept !== undefined) state.memory.set(keep, deepFreeze(kept))
  if (!after.failed && !after.namespaceTerminating && done)
    recordEvent(host, context, state, filled(done, "{name}", nameOf(event)))
  if (isRefusal(write, event) && !after.namespaceTerminating && refused)
    for (const each of [refused].flat())
      recordEvent(host, context, state, filled(each, serverMessagePlaceholder, errorMessageOf(write, event)))
  if (after.inFlight === 0)
    context.onBehalf(triggersOf(state, key)[0] ?? nothing, () =>
      sendNextBatch(host, context, controller, state, key, after),
    )
  processQueue(host, context, controller, state)
}

function afterResponse(
  host: LoopHost,
  context: Context,
  controller: Controller,
  held: HeldKey,
  write: Write,
  event: ApiReply,
): HeldKey {
  const response = event.type === "answer" ? event.response : undefined
  const gone = response?.status === 404 && write.method === "DELETE"
  const body = response && response.status < 300 && response.status > 0 ? (response.body as ApiObject) : undefined
  const rest = response?.status === 409 ? write.restMicros : undefined
  const until =
    rest === undefined
      ? held.until
      : ((context.now + rest + context.draw(`${controller.name} conflicts`, rest)) as Micros)
  const namespaceTerminating = held.namespaceTerminating || isNamespaceTerminating(response?.body)
  // The outcome of a GET or an `anyReply` request is left to the controller.
  const failed = held.failed || !(body || gone || namespaceTerminating || takesAnyReply(write))
  const failure = failed && held.failure === nothing ? context.cause : held.failure
  return {
    ...held,
    inFlight: held.inFlight - 1,
    failed,
    failure,
    namespaceTerminating,
    error: failed ? held.error || errorMessageOf(write, event) : "",
    until,
    unseen: body ? [...held.unseen, ...unseenOf(host, write, body)] : held.unseen,
  }
}

/**
 * Called when all sent writes have responses: sends the next batch or stage, or releases the key once the caches catch
 * up.
 */
function sendNextBatch(
  host: LoopHost,
  context: Context,
  controller: Controller,
  state: ControllerState,
  key: string,
  held: HeldKey,
): void {
  const { unsent, batch, doubles, failed, namespaceTerminating, stages, otherwise } = held
  const isLast = (failed && doubles) || namespaceTerminating || unsent.length === 0
  const last = failed ? (otherwise ? [withError(otherwise, held.error)] : []) : (stages[0] ?? [])
  const next = isLast ? (namespaceTerminating ? [] : last) : unsent.slice(0, batch)
  if (next.length === 0) {
    if (!failed) for (const event of held.events) recordEvent(host, context, state, event)
    return release(context, controller, state, key)
  }
  state.held.set(key, {
    ...held,
    inFlight: next.length,
    batch: doubles ? batch * 2 : batch,
    unsent: isLast ? [] : unsent.slice(batch),
    ...(isLast ? { stages: stages.slice(1), otherwise: undefined } : {}),
  })
  send(host, context, controller, state, key, next)
}

const takesAnyReply = ({ method, anyReply }: Write): boolean => method === "GET" || anyReply === true

function replyOf(write: Write, event: ApiReply): Reply {
  const { status, body } = event.type === "answer" ? event.response : { status: 0, body: null }
  const hasError = write.server !== undefined && isRefusal(write, event)
  return hasError ? { status, body, error: errorMessageOf(write, event) } : { status, body }
}

const isRefusal = ({ server }: Write, event: ApiReply): boolean =>
  event.type === "answer" ? event.response.status >= 300 : server !== undefined

function errorMessageOf({ server }: Write, event: ApiReply): string {
  if (event.type === "answer") return (event.response.body as { readonly message?: string } | undefined)?.message ?? ""
  return server !== undefined && event.type === "failed" ? event.error.message : "the API server did not answer"
}

const nameOf = (event: ApiReply): string =>
  event.type === "answer" ? ((event.response.body as ApiObject | undefined)?.metadata?.name ?? "") : ""

const filled = ({ component, draft }: ControllerEvent, slot: string, text: string): ControllerEvent => ({
  component,
  draft: { ...draft, message: draft.message.replace(slot, () => text) },
})

function withError(write: Write, error: string): Write {
  const fill = (value: Json | undefined): Json | undefined => {
    if (typeof value === "string") return value.replaceAll(serverMessagePlaceholder, () => error)
    if (Array.isArray(value)) return value.map((item: Json) => fill(item) as Json)
    return isObject(value)
      ? Object.fromEntries(Object.entries(value).map(([name, field]) => [name, fill(field) as Json]))
      : value
  }
  const body = fill(write.body)
  return body === undefined ? write : { ...write, body }
}

/** Whether a request was refused because its namespace is terminating. Such requests are not retried. */
function isNamespaceTerminating(body: unknown): boolean {
  const causes = (
    body as { readonly details?: { readonly causes?: readonly { readonly reason?: string }[] } } | undefined
  )?.details?.causes
  return causes?.some(({ reason }) => reason === "NamespaceTerminating") === true
}

/** Handles the timer for delayed keys. */
export function onDue(host: LoopHost, context: Context, controller: Controller): void {
  const state = controllerStateOf(host, controller)
  addDue(state.queue, context.now)
  for (const [key, { until }] of state.held.clone().entries())
    if (until !== undefined && until <= context.now) release(context, controller, state, key)
  processQueue(host, context, controller, state)
}

/** The simulation events that queued a key that is being processed. They are recorded as the causes of its writes. */
const triggersOf = ({ queue }: ControllerState, key: string): Triggers => queue.processing.get(key) ?? []

function controllerStateOf(host: LoopHost, controller: Controller): ControllerState {
  return host.working[controller.name] as ControllerState
}

/**
 * Starts a controller once all its caches have synced, and queues the keys of every cached object. Returns whether it
 * had already started.
 */
function ensureStarted(host: LoopHost, context: Context, controller: Controller, state: ControllerState): boolean {
  if (state.begun) return true
  if (!controller.watches.every((source) => host.informers[source]?.synced)) return false
  state.begun = true
  state.beganAt = context.now
  const view = viewOf(host, context, state)
  remember(state, controller.begin?.(view))
  for (const source of controller.watches)
    for (const [key, object] of (host.informers[source] as Informer).cache.entries())
      for (const wokenKey of controller.wakes({ source, key, object, before: undefined }, view))
        add(state.queue, wokenKey, context.cause)
  processQueue(host, context, controller, state)
  return false
}

function processQueue(host: LoopHost, context: Context, controller: Controller, state: ControllerState): void {
  while (state.queue.processing.size < controller.workers) {
    const next = take(state.queue)
    if (!next) break
    const { key, triggers } = next
    context.onBehalf(triggers[0] ?? nothing, () =>
      executePlan(
        host,
        context,
        controller,
        state,
        key,
        triggers.slice(1),
        controller.reconcile(key, viewOf(host, context, state)),
      ),
    )
  }
  const due = nextDue(state.queue)
  const name = `due/${controller.name}`
  if (due === undefined) return context.cancel(name)
  const timer: LoopTimer = { type: "controller/due", controller: controller.name }
  if (context.armed(name) !== due) context.timer(name, Math.max(due, context.now + 1) as Micros, timer)
}

function executePlan(
  host: LoopHost,
  context: Context,
  controller: Controller,
  state: ControllerState,
  key: string,
  also: readonly EventId[],
  plan: Plan,
): void {
  if (context.strict) checkPlan(controller, key, viewOf(host, context, state), plan, state.held.has(key))
  remember(state, plan.remember)
  for (const wokenKey of plan.wake ?? []) add(state.queue, wokenKey, context.cause)
  // Record the current simulation event as the cause of the delayed reconcile, because the passing of time has no event
  // of its own.
  if (plan.type === "wait") addLater(state.queue, key, plan.until, context.cause)
  else cancelLater(state.queue, key)
  if (plan.type !== "write") {
    for (const event of plan.events ?? []) recordEvent(host, context, state, event)
    if (plan.type === "wait")
      context.because({
        say: plan.why,
        about: { controller: controller.name, key, ...plan.about },
        read: plan.read,
        also,
      })
    forget(state.queue, key)
    return done(state.queue, key)
  }
  context.because({ ...plan.because, also })
  const { writes, afterwards, stages = [], otherwise, events = [] } = plan
  const first = plan.slowStart || plan.inTurn ? 1 : writes.length
  const now = writes.slice(0, first)
  state.held.set(key, {
    inFlight: now.length,
    batch: plan.inTurn ? 1 : 2,
    doubles: !plan.inTurn,
    unsent: writes.slice(first),
    stages: afterwards ? [[afterwards], ...stages] : stages,
    otherwise,
    failed: false,
    failure: nothing,
    error: "",
    namespaceTerminating: false,
    until: undefined,
    events,
    unseen: [],
  })
  send(host, context, controller, state, key, now)
}

function send(
  host: LoopHost,
  context: Context,
  controller: Controller,
  state: ControllerState,
  key: string,
  writes: readonly Write[],
): void {
  for (const write of writes) {
    const tag: LoopTag = { controller: controller.name, key, write }
    const { method, path, body, merges, server } = write
    const contentType =
      method === "PATCH" ? { contentType: `application/${merges ? "merge" : "strategic-merge"}-patch+json` } : {}
    sendRequest(
      context,
      host.net,
      host.client,
      state.requester,
      {
        method,
        path,
        ...(body === undefined ? {} : { body }),
        ...contentType,
        ...(server === undefined ? {} : { server }),
      },
      tag,
    )
  }
}

function remember(state: ControllerState, facts: Readonly<Record<string, unknown>> | undefined): void {
  for (const [key, value] of Object.entries(facts ?? {})) {
    if (value === null) state.memory.delete(key)
    else state.memory.set(key, deepFreeze(value))
  }
}

function recordEvent(
  host: LoopHost,
  context: Context,
  state: ControllerState,
  { component, draft }: ControllerEvent,
): void {
  const own = (state.recorders[component] ??= recorder(
    component,
    "",
    requester({ ...state.requester, name: `${component}-events` }),
  ))
  record(context, host.net, host.client, own, draft)
}

/** The revision that the cache must still catch up with after a write, if any. */
function unseenOf(host: LoopHost, { sees, method }: Write, body: ApiObject): HeldKey["unseen"] {
  if (!sees) return []
  const { metadata } = body
  // An immediate deletion responds with a Status that has the object's uid.
  const removed =
    body.kind === "Status"
      ? ((body as ApiObject & { readonly details?: { readonly uid?: string } }).details?.uid ?? "")
      : undefined
  const expectation = {
    source: sees.source,
    key: sees.key ?? keyOf(body),
    uid: removed ?? metadata.uid ?? "",
    revision: Number(metadata.resourceVersion),
    gone: method === "DELETE",
  }
  return hasSeen(host.informers[sees.source], expectation) ? [] : [expectation]
}

/**
 * Whether the cache reflects a write. For a deletion (`gone`), the object must be absent, replaced or terminating.
 * Otherwise the object or the informer must have reached the write's revision, unless the object has been replaced or
 * is terminating.
 */
function hasSeen(informer: Informer | undefined, { key, uid, revision, gone }: HeldKey["unseen"][number]): boolean {
  if (!informer) return true
  const object = informer.cache.get(key)
  if (gone) return !object || object.metadata.uid !== uid || object.metadata.deletionTimestamp !== undefined
  if (
    object &&
    (object.metadata.uid !== uid ||
      Number(object.metadata.resourceVersion) >= revision ||
      object.metadata.deletionTimestamp !== undefined)
  )
    return true
  return !informer.listing && Number(informer.revision) >= revision
}

/**
 * Releases the keys whose writes the caches now show. Scanning all held keys is cheap, because there is at most one per
 * worker.
 */
function releaseObserved(host: LoopHost, context: Context, controller: Controller, state: ControllerState): void {
  if (state.held.size === 0) return
  for (const [key, held] of state.held.clone().entries()) {
    const unseen = held.unseen.filter((expectation) => !hasSeen(host.informers[expectation.source], expectation))
    if (unseen.length === held.unseen.length) continue
    state.held.set(key, { ...held, unseen })
    release(context, controller, state, key)
  }
}

/**
 * Releases a key once all its writes have responses and, unless one failed, are in the cache. A failed key is requeued
 * after its back-off or conflict delay. Other keys are reconciled once more, after the batching delay if the controller
 * has one. Without batching, a key whose namespace is terminating is not requeued.
 */
function release(context: Context, { batching }: Controller, state: ControllerState, key: string): void {
  const held = state.held.get(key)
  if (!held || held.inFlight > 0 || (held.unseen.length > 0 && !held.failed)) return
  if (held.until !== undefined && held.until > context.now) return addLater(state.queue, key, held.until, held.failure)
  state.held.delete(key)
  if (held.failed && held.until === undefined)
    addLater(state.queue, key, backOff(state.queue, key, context.now), held.failure)
  else {
    forget(state.queue, key)
    const trigger = triggersOf(state, key)[0] ?? context.cause
    if (batching) addWithin(state.queue, key, (context.now + batching.micros) as Micros, trigger)
    else if (!held.namespaceTerminating) add(state.queue, key, trigger)
  }
  done(state.queue, key)
}

function viewOf(host: LoopHost, context: Context, state: ControllerState): View {
  const informerOf = (source: Source): Informer => host.informers[source] as Informer
  // The informer may be missing, because custom resource types are added and removed at run time.
  const indexOf = (source: AnySource): Indexed => host.informers[source]?.indexed ?? new Table()
  return {
    now: context.now,
    instant: instantAt(context.epochMicros as Instant, context.now),
    beganAt: state.beganAt,
    config: host.config,
    get: <T extends ApiObject>(source: AnySource, key: string) =>
      host.informers[source]?.cache.get(key) as T | undefined,
    list: <T extends ApiObject>(source: Source) => objectsOf<T>(informerOf(source)),
    by: <T extends ApiObject>(source: AnySource, index: IndexName, value: string) =>
      objectsBy(indexOf(source), index, value) as readonly T[],
    inNamespace: <T extends ApiObject>(source: Source, namespace: string) =>
      informerOf(source).cache.values(`${namespace}/`, prefixEnd(`${namespace}/`)) as T[],
    count: (source) => informerOf(source).cache.size,
    hasSynced: (source) => host.informers[source]?.synced === true,
    isSyncing: () =>
      Object.entries(host.informers).some(
        ([name, each]) => isCustom(name) && each?.synced === false && each.failures === 0,
      ),
    memory: <T>(key: string) => state.memory.get(key) as T | undefined,
  }
}
