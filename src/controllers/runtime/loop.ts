import { deepFreeze } from "../../base/freeze.ts"
import { isObject, type Json } from "../../base/json.ts"
import { prefixEnd, Table } from "../../base/table.ts"
import type { Micros } from "../../base/time.ts"
import { instantAt, type Instant } from "../../base/instant.ts"
import { keyOf, type ApiObject } from "../../api/meta.ts"
import { ask, asker, type ApiClient, type Asker, type Heard } from "../../client/api-client.ts"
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
  notLater,
  take,
  type Triggers,
  type Workqueue,
} from "../../client/workqueue.ts"
import type { Sockets } from "../../net/sockets.ts"
import { nothing, type Body, type Context, type EventId } from "../../sim/types.ts"
import {
  closedKey,
  isCustom,
  serverWords,
  type AnySource,
  type Controller,
  type CustomSource,
  type ManagerConfig,
  type News,
  type Plan,
  type Reply,
  type Seen,
  type Source,
  type Told,
  type View,
  type Write,
} from "./contract.ts"
import { accountUser } from "../../api/rbac/policy.ts"
import { checkExpectations, checkPlan } from "./invariants.ts"

/** The runtime state of one controller. */
export interface Working {
  readonly asker: Asker
  readonly queue: Workqueue
  readonly memory: Table<string, unknown>
  /** Keys with writes that are still in flight or not yet in the cache. */
  readonly held: Table<string, Held>
  readonly recorders: Record<string, Recorder>
  beganAt: Micros
  begun: boolean
}

interface Held {
  readonly unanswered: number
  /**
   * The size of the next batch, and whether it doubles while all writes succeed (otherwise writes continue after
   * failures). `unsent` has the remaining writes.
   */
  readonly batch: number
  readonly doubles: boolean
  readonly unsent: readonly Write[]
  /** The batches to send once all of those have succeeded. */
  readonly stages: readonly (readonly Write[])[]
  readonly otherwise: Write | undefined
  readonly failed: boolean
  /** The event of the first failed response, recorded as the cause of the retry. */
  readonly failure: EventId
  /** The server's message for the first refused write. */
  readonly error: string
  /** Whether a write was refused because its namespace is terminating, which is not retried. */
  readonly moot: boolean
  /** When the key may be retried after a conflict, if the write has `restMicros`. */
  readonly until: Micros | undefined
  /** Events to be recorded when all writes have succeeded. */
  readonly events: readonly Told[]
  /** Revisions that the caches must have caught up with. */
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

interface LoopTimer extends Body {
  readonly type: "controller/due"
  readonly controller: string
}

/** The process state that the shared controller loop needs. */
export interface Workshop {
  readonly net: Sockets
  readonly client: ApiClient
  readonly config: ManagerConfig
  readonly informers: Record<string, Informer>
  readonly working: Record<string, Working>
}

export function newWorking(
  { account, qps, burst, user = accountUser("kube-system", account) }: Controller,
  program = "kube-controller-manager",
): Working {
  return {
    asker: asker({ name: account, program, user, qps, burst }),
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
  shop: Workshop,
  context: Context,
  controllers: readonly Controller[],
  seen: readonly News[],
): void {
  for (const controller of controllers) {
    const working = workingOf(shop, controller)
    if (!ready(shop, context, controller, working)) continue
    // Most changes are Lease renewals, which most controllers do not watch.
    if (working.held.size === 0 && !seen.some(({ source }) => isOf(controller, source))) continue
    const mine = seen.filter(
      (change): change is News & Seen => !isCustom(change.source) && isOf(controller, change.source),
    )
    const custom = seen.filter(
      (change): change is News & Seen<CustomSource> => isCustom(change.source) && isOf(controller, change.source),
    )
    const view = viewOf(shop, context, working)
    for (const change of mine) {
      for (const key of controller.wakes(change, view)) add(working.queue, key, change.cause)
      for (const key of controller.gathers?.wakes(change, view) ?? [])
        addWithin(working.queue, key, (context.now + (controller.gathers?.micros ?? 0)) as Micros, change.cause)
    }
    for (const change of custom)
      for (const key of controller.wakesByCustom?.(change, view) ?? []) add(working.queue, key, change.cause)
    letGo(shop, context, controller, working)
    work(shop, context, controller, working)
  }
}

/** Whether a controller watches this source. */
const isOf = ({ watches, wakesByCustom }: Controller, source: AnySource): boolean =>
  isCustom(source) ? wakesByCustom !== undefined : watches.includes(source)

/** Handles the response to a write. */
export function onAnswer(shop: Workshop, context: Context, controller: Controller, heard: Heard): void {
  const { key, write } = heard.tag as LoopTag
  const working = workingOf(shop, controller)
  const held = working.held.get(key)
  if (!held) return
  const after = afterAnswer(shop, context, controller, held, write, heard)
  if (context.strict) checkExpectations(key, after.unanswered)
  working.held.set(key, after)
  const { done, refused, keep } = write
  if (after.moot) working.memory.set(closedKey(key), true)
  const kept = takesAnyReply(write)
    ? replyOf(write, heard)
    : heard.type === "answer" && heard.response.status < 300
      ? heard.response.body
      : undefined
  if (keep !== undefined && kept !== undefined) working.memory.set(keep, deepFreeze(kept))
  if (!after.failed && !after.moot && done) tell(shop, context, working, filled(done, "{name}", nameOf(heard)))
  if (isRefusal(write, heard) && !after.moot && refused)
    tell(shop, context, working, filled(refused, serverWords, wordsOf(write, heard)))
  if (after.unanswered === 0)
    context.onBehalf(triggersOf(working, key)[0] ?? nothing, () => goOn(shop, context, controller, working, key, after))
  work(shop, context, controller, working)
}

function afterAnswer(
  shop: Workshop,
  context: Context,
  controller: Controller,
  held: Held,
  write: Write,
  heard: Heard,
): Held {
  const response = heard.type === "answer" ? heard.response : undefined
  const gone = response?.status === 404 && write.method === "DELETE"
  const body =
    response && response.status < 300 && response.status > 0 ? (response.body as unknown as ApiObject) : undefined
  const rest = response?.status === 409 ? write.restMicros : undefined
  const until =
    rest === undefined
      ? held.until
      : ((context.now + rest + context.draw(`${controller.name} conflicts`, rest)) as Micros)
  const moot = held.moot || isClosing(response?.body)
  // The outcome of a GET or an `anyReply` request is left to the controller.
  const failed = held.failed || !(body || gone || moot || takesAnyReply(write))
  const failure = failed && held.failure === nothing ? context.cause : held.failure
  return {
    ...held,
    unanswered: held.unanswered - 1,
    failed,
    failure,
    moot,
    error: failed ? held.error || wordsOf(write, heard) : "",
    until,
    unseen: body ? [...held.unseen, ...unseenOf(shop, write, body)] : held.unseen,
  }
}

/**
 * Called when all sent writes have responses: sends the next batch or stage, or releases the key once the caches catch
 * up.
 */
function goOn(
  shop: Workshop,
  context: Context,
  controller: Controller,
  working: Working,
  key: string,
  held: Held,
): void {
  const { unsent, batch, doubles, failed, moot, stages, otherwise } = held
  const isLast = (failed && doubles) || moot || unsent.length === 0
  const last = failed ? (otherwise ? [withError(otherwise, held.error)] : []) : (stages[0] ?? [])
  const next = isLast ? (moot ? [] : last) : unsent.slice(0, batch)
  if (next.length === 0) {
    if (!failed) for (const told of held.events) tell(shop, context, working, told)
    return release(context, controller, working, key)
  }
  working.held.set(key, {
    ...held,
    unanswered: next.length,
    batch: doubles ? batch * 2 : batch,
    unsent: isLast ? [] : unsent.slice(batch),
    ...(isLast ? { stages: stages.slice(1), otherwise: undefined } : {}),
  })
  send(shop, context, controller, working, key, next)
}

const takesAnyReply = ({ method, anyReply }: Write): boolean => method === "GET" || anyReply === true

function replyOf(write: Write, heard: Heard): Reply {
  const { status, body } = heard.type === "answer" ? heard.response : { status: 0, body: null }
  const hasError = write.server !== undefined && isRefusal(write, heard)
  return hasError ? { status, body, error: wordsOf(write, heard) } : { status, body }
}

const isRefusal = ({ server }: Write, heard: Heard): boolean =>
  heard.type === "answer" ? heard.response.status >= 300 : server !== undefined

function wordsOf({ server }: Write, heard: Heard): string {
  if (heard.type === "answer") return (heard.response.body as { readonly message?: string } | undefined)?.message ?? ""
  return server !== undefined && heard.type === "failed" ? heard.error.message : "the API server did not answer"
}

const nameOf = (heard: Heard): string =>
  heard.type === "answer" ? ((heard.response.body as unknown as ApiObject | undefined)?.metadata?.name ?? "") : ""

const filled = ({ component, draft }: Told, slot: string, text: string): Told => ({
  component,
  draft: { ...draft, message: draft.message.replace(slot, () => text) },
})

function withError(write: Write, error: string): Write {
  const fill = (value: Json | undefined): Json | undefined => {
    if (typeof value === "string") return value.replaceAll(serverWords, () => error)
    if (Array.isArray(value)) return value.map((item: Json) => fill(item) as Json)
    return isObject(value)
      ? Object.fromEntries(Object.entries(value).map(([name, field]) => [name, fill(field) as Json]))
      : value
  }
  const body = fill(write.body)
  return body === undefined ? write : { ...write, body }
}

/** Whether a request was refused because its namespace is terminating. Such requests are not retried. */
function isClosing(body: unknown): boolean {
  const causes = (
    body as { readonly details?: { readonly causes?: readonly { readonly reason?: string }[] } } | undefined
  )?.details?.causes
  return causes?.some(({ reason }) => reason === "NamespaceTerminating") === true
}

/** Handles the timer for delayed keys. */
export function onDue(shop: Workshop, context: Context, controller: Controller): void {
  const working = workingOf(shop, controller)
  addDue(working.queue, context.now)
  for (const [key, { until }] of working.held.clone().entries())
    if (until !== undefined && until <= context.now) release(context, controller, working, key)
  work(shop, context, controller, working)
}

/** The events that queued a key being processed. They are the causes of its writes. */
const triggersOf = ({ queue }: Working, key: string): Triggers => queue.processing.get(key) ?? []

function workingOf(shop: Workshop, controller: Controller): Working {
  return shop.working[controller.name] as Working
}

/**
 * Starts a controller once all its caches have synced, and queues the keys of every cached object. Returns whether it
 * had already started.
 */
function ready(shop: Workshop, context: Context, controller: Controller, working: Working): boolean {
  if (working.begun) return true
  if (!controller.watches.every((source) => shop.informers[source]?.synced)) return false
  working.begun = true
  working.beganAt = context.now
  const view = viewOf(shop, context, working)
  remember(working, controller.begin?.(view))
  for (const source of controller.watches)
    for (const [key, object] of (shop.informers[source] as Informer).cache.entries())
      for (const woken of controller.wakes({ source, key, object, before: undefined }, view))
        add(working.queue, woken, context.cause)
  work(shop, context, controller, working)
  return false
}

function work(shop: Workshop, context: Context, controller: Controller, working: Working): void {
  while (working.queue.processing.size < controller.workers) {
    const next = take(working.queue)
    if (!next) break
    const { key, triggers } = next
    context.onBehalf(triggers[0] ?? nothing, () =>
      carryOut(
        shop,
        context,
        controller,
        working,
        key,
        triggers.slice(1),
        controller.reconcile(key, viewOf(shop, context, working)),
      ),
    )
  }
  const due = nextDue(working.queue)
  const name = `due/${controller.name}`
  if (due === undefined) return context.cancel(name)
  const timer: LoopTimer = { type: "controller/due", controller: controller.name }
  if (context.armed(name) !== due) context.timer(name, Math.max(due, context.now + 1) as Micros, timer)
}

function carryOut(
  shop: Workshop,
  context: Context,
  controller: Controller,
  working: Working,
  key: string,
  also: readonly EventId[],
  plan: Plan,
): void {
  if (context.strict) checkPlan(controller, key, viewOf(shop, context, working), plan, working.held.has(key))
  remember(working, plan.remember)
  for (const woken of plan.wake ?? []) add(working.queue, woken, context.cause)
  // The current event is recorded as the cause of the delayed reconcile, since nothing happening in the meantime has no
  // event of its own.
  if (plan.type === "wait") addLater(working.queue, key, plan.until, context.cause)
  else notLater(working.queue, key)
  if (plan.type !== "write") {
    for (const told of plan.events ?? []) tell(shop, context, working, told)
    if (plan.type === "wait")
      context.because({
        say: plan.why,
        about: { controller: controller.name, key, ...plan.about },
        read: plan.read,
        also,
      })
    forget(working.queue, key)
    return done(working.queue, key)
  }
  context.because({ ...plan.because, also })
  const { writes, afterwards, stages = [], otherwise, events = [] } = plan
  const first = plan.slowStart || plan.inTurn ? 1 : writes.length
  const now = writes.slice(0, first)
  working.held.set(key, {
    unanswered: now.length,
    batch: plan.inTurn ? 1 : 2,
    doubles: !plan.inTurn,
    unsent: writes.slice(first),
    stages: afterwards ? [[afterwards], ...stages] : stages,
    otherwise,
    failed: false,
    failure: nothing,
    error: "",
    moot: false,
    until: undefined,
    events,
    unseen: [],
  })
  send(shop, context, controller, working, key, now)
}

function send(
  shop: Workshop,
  context: Context,
  controller: Controller,
  working: Working,
  key: string,
  writes: readonly Write[],
): void {
  for (const write of writes) {
    const tag: LoopTag = { controller: controller.name, key, write }
    const { method, path, body, merges, server } = write
    const contentType =
      method === "PATCH" ? { contentType: `application/${merges ? "merge" : "strategic-merge"}-patch+json` } : {}
    ask(
      context,
      shop.net,
      shop.client,
      working.asker,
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

function remember(working: Working, facts: Readonly<Record<string, unknown>> | undefined): void {
  for (const [key, value] of Object.entries(facts ?? {})) {
    if (value === null) working.memory.delete(key)
    else working.memory.set(key, deepFreeze(value))
  }
}

function tell(shop: Workshop, context: Context, working: Working, { component, draft }: Told): void {
  const own = (working.recorders[component] ??= recorder(
    component,
    "",
    asker({ ...working.asker, name: `${component}-events` }),
  ))
  record(context, shop.net, shop.client, own, draft)
}

/** The revision that the cache must still catch up with after a write, if any. */
function unseenOf(shop: Workshop, { sees, method }: Write, body: ApiObject): Held["unseen"] {
  if (!sees) return []
  const { metadata } = body
  // An immediate deletion responds with a Status that has the object's uid.
  const removed =
    body.kind === "Status"
      ? ((body as ApiObject & { readonly details?: { readonly uid?: string } }).details?.uid ?? "")
      : undefined
  const wanted = {
    source: sees.source,
    key: sees.key ?? keyOf(body),
    uid: removed ?? metadata.uid ?? "",
    revision: Number(metadata.resourceVersion),
    gone: method === "DELETE",
  }
  return hasSeen(shop.informers[sees.source], wanted) ? [] : [wanted]
}

/**
 * Whether the cache has the revision, has another object with that name, or has passed the revision without the object,
 * which means that it was deleted.
 */
function hasSeen(informer: Informer | undefined, { key, uid, revision, gone }: Held["unseen"][number]): boolean {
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

/** Releases the keys whose writes the caches now show. At most one key per worker is held. */
function letGo(shop: Workshop, context: Context, controller: Controller, working: Working): void {
  if (working.held.size === 0) return
  for (const [key, held] of working.held.clone().entries()) {
    const unseen = held.unseen.filter((wanted) => !hasSeen(shop.informers[wanted.source], wanted))
    if (unseen.length === held.unseen.length) continue
    working.held.set(key, { ...held, unseen })
    release(context, controller, working, key)
  }
}

/**
 * Releases a key once all its writes have responses and are in the cache. A failed key is requeued after its back-off
 * or conflict delay. Other keys are reconciled once more, after the batching delay if the controller has one.
 */
function release(context: Context, { gathers }: Controller, working: Working, key: string): void {
  const held = working.held.get(key)
  if (!held || held.unanswered > 0 || (held.unseen.length > 0 && !held.failed)) return
  if (held.until !== undefined && held.until > context.now)
    return addLater(working.queue, key, held.until, held.failure)
  working.held.delete(key)
  if (held.failed && held.until === undefined)
    addLater(working.queue, key, backOff(working.queue, key, context.now), held.failure)
  else {
    forget(working.queue, key)
    const trigger = triggersOf(working, key)[0] ?? context.cause
    if (gathers) addWithin(working.queue, key, (context.now + gathers.micros) as Micros, trigger)
    else if (!held.moot) add(working.queue, key, trigger)
  }
  done(working.queue, key)
}

function viewOf(shop: Workshop, context: Context, working: Working): View {
  const informerOf = (source: Source): Informer => shop.informers[source] as Informer
  // Custom resource types are added and removed at run time.
  const indexOf = (source: AnySource): Indexed => shop.informers[source]?.indexed ?? new Table()
  return {
    now: context.now,
    instant: instantAt(context.epochMicros as Instant, context.now),
    beganAt: working.beganAt,
    config: shop.config,
    firstRelease: context.firstRelease,
    get: <T extends ApiObject>(source: AnySource, key: string) =>
      shop.informers[source]?.cache.get(key) as T | undefined,
    list: <T extends ApiObject>(source: Source) => objectsOf<T>(informerOf(source)),
    by: <T extends ApiObject>(source: AnySource, index: IndexName, value: string) =>
      objectsBy(indexOf(source), index, value) as readonly T[],
    inNamespace: <T extends ApiObject>(source: Source, namespace: string) =>
      informerOf(source).cache.values(`${namespace}/`, prefixEnd(`${namespace}/`)) as T[],
    count: (source) => informerOf(source).cache.size,
    knows: (source) => shop.informers[source]?.synced === true,
    memory: <T>(key: string) => working.memory.get(key) as T | undefined,
  }
}
