// The worker: takes one key at a time from the queue, runs `reconcile`, and sends its calls one after the other.
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { formatTime } from "../../core/base/instant.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { millis, plus, type Micros } from "../../core/base/time.ts"
import { sendRequest, type ApiReply } from "../client/api-client.ts"
import { addWithin, backOff, done, forget, nextDue, take } from "../client/workqueue.ts"
import { nothing, type Context, type Read } from "../../core/sim/types.ts"
import { namespaceOf, parseCall, requestOf, type Call, type Caller } from "./calls.ts"
import { clockOf, crash, errorText, failureOf, framesOf, limitText, log, logConsole, type Failure } from "./log.ts"
import { discoveryPath, noMatches, resourceIn, typeKey, type Resource } from "./resources.ts"
import { runScript } from "./sandbox/run.ts"
import type { OperatorState, Reconcile } from "./state.ts"

export const callTag = "call"
export const callDiscoveryTag = "call-discovery"

const maxCalls = 100
const maxReads = 10
const maxRequeueSeconds = 365 * 86_400

/** Every response runs the code again. Rejecting calls at once would let one event use the step limit 100 times. */
const invalidCallDelay = millis(50)

export type InvalidCall = { readonly type: "operator/invalid-call"; readonly message: string }

declare module "../../core/sim/types.ts" {
  interface Messages {
    operatorReconcile: InvalidCall | { readonly type: "operator/work" }
  }
}

const callerOf = ({ name, namespace }: OperatorState, context: Context): Caller => ({
  name,
  namespace,
  time: formatTime(clockOf(context)),
})

/** An object's revision, as evidence for "why". */
export function readOf({ apiVersion, kind, metadata }: ApiObject, { plural, group }: Resource): Read {
  const { name, namespace = "", resourceVersion: revision = "" } = metadata
  const custom = builtinRegistry.byKind(apiVersion, kind) ? {} : { customResource: `${plural}.${group}` }
  return deepFreeze({ kind, name, namespace, revision, ...custom })
}

/** Arms the timer for the next reconcile. Each has an event of its own, so a long queue cannot stall the simulation. */
export function scheduleWork(state: OperatorState, context: Context): void {
  if (!state.started || state.current) return
  const due = state.queue.queued.size > 0 ? context.now : nextDue(state.queue)
  if (due === undefined) return
  const at = Math.max(due, context.now + 1) as Micros
  if ((context.armed("work") ?? Infinity) <= at) return
  // A retry or a requeue can repeat forever, so the page does not follow it as an effect of the learner's action.
  if (due > context.now) context.backgroundTimer("work", at, { type: "operator/work" })
  else context.timer("work", at, { type: "operator/work" })
}

/** Begins to reconcile the next key, if there is one. */
export function reconcileNext(state: OperatorState, context: Context): void {
  const next = state.current ? undefined : take(state.queue)
  if (!next || !state.watch) return
  const { key, triggers } = next
  const [name = "", namespace] = key.split("/").toReversed()
  const informer = state.informers[typeKey(state.watch.for)]
  const object = informer?.cache.get(key) ?? { ...state.watch.for, metadata: { name, namespace: namespace ?? "" } }
  const child = state.changedChildren.get(key)
  state.changedChildren.delete(key)
  const reconcile: Reconcile = {
    key,
    request: namespace === undefined ? { name } : { namespace, name },
    seed: context.draw("Math.random", 2 ** 31),
    startedAt: clockOf(context),
    responses: [],
    handled: 0,
    place: "",
    read: [...(informer ? [readOf(object, informer.watched)] : []), ...(child ? [child] : [])],
  }
  context.onBehalf(triggers[0] ?? nothing, () => advance(state, context, reconcile))
}

/** Runs the code with the responses so far, and sends its next call or finishes. */
function advance(state: OperatorState, context: Context, reconcile: Reconcile): void {
  state.current = deepFreeze(reconcile)
  const { messages, exceeded } = runScript(state.script, reconcile)
  for (const message of messages.slice(reconcile.handled)) logConsole(state, context, message)
  const calls = messages.filter(({ type }) => type === "call")
  const limit = exceeded ?? (calls.length > maxCalls ? `${maxCalls} API calls` : undefined)
  if (limit !== undefined) return crash(state, context, limitText(limit))
  const message = calls[reconcile.responses.length]
  if (!message) return finish(state, context, reconcile.key, messages)
  const place = /[^\s(]+:\d+(?=:\d+)/.exec(framesOf(state, message)[0] ?? "")?.[0] ?? state.script.filename
  const waiting = { ...reconcile, handled: messages.length, place }
  const call = parseCall(message, callerOf(state, context))
  if (!call.ok) {
    state.current = deepFreeze(waiting)
    const invalid: InvalidCall = { type: "operator/invalid-call", message: call.error }
    return context.timer("invalid-call", plus(context.now, invalidCallDelay), invalid)
  }
  state.current = deepFreeze({ ...waiting, call: call.value })
  send(state, context, state.current, call.value)
}

export function rejectCall(state: OperatorState, context: Context, { message }: InvalidCall): void {
  if (state.current) respond(state, context, state.current, { failure: { message, code: 0, reason: "" } })
}

function send(state: OperatorState, context: Context, { key, place, read }: Reconcile, call: Call): void {
  const { net, client, requester } = state
  const resource = state.resources.get(typeKey(call.type))
  if (!resource)
    return sendRequest(
      context,
      net,
      client,
      requester,
      { method: "GET", path: discoveryPath(call.type.apiVersion) },
      callDiscoveryTag,
    )
  const caller = callerOf(state, context)
  if (isWrite(call)) {
    const { kind } = call.type
    const metadata = { name: call.name, namespace: namespaceOf(call, resource, caller) }
    const target = readOf({ ...call.type, metadata }, resource)
    const isKnown = read.some((each) => each.kind === kind && each.name === call.name)
    context.because({
      say: "operator/write",
      about: {
        operator: state.name,
        reconciled: `${state.watch?.for.kind} ${key}`,
        method: call.method,
        target: `${kind} ${call.name}`.trim(),
        place,
      },
      read: isKnown ? read : [...read, target],
    })
  }
  sendRequest(context, net, client, requester, requestOf(call, resource, caller), callTag)
}

const isWrite = ({ method }: Call): boolean => method !== "get" && method !== "list" && method !== "event"

/** Handles the response to the pending call, or to the discovery request before it. */
export function onResponse(state: OperatorState, context: Context, event: ApiReply): void {
  const reconcile = state.current
  const call = reconcile?.call
  if (!reconcile || !call) return
  const failure = failureOf(event)
  const body = event.type === "answer" ? event.response.body : null
  if (event.tag === callDiscoveryTag) {
    const resource = resourceIn(body, call.type)
    const noMatch = { message: noMatches(call.type), code: 0, reason: "" }
    if (!resource)
      return respond(state, context, reconcile, { failure: failure && failure.code !== 404 ? failure : noMatch })
    state.resources.set(typeKey(call.type), deepFreeze(resource))
    return send(state, context, reconcile, call)
  }
  if (isWrite(call))
    log(
      state,
      context,
      "INFO",
      `${call.method} ${`${call.type.kind} ${call.name}`.trim()}: ${failure ? failure.reason || "failed" : "OK"}`,
    )
  const isAbsent = failure?.code === 404 && (call.method === "get" || call.method === "delete")
  if (failure) return respond(state, context, reconcile, isAbsent ? { value: null } : { failure })
  const resource = state.resources.get(typeKey(call.type))
  const seen = resource && call.method === "get" ? [readOf(body as ApiObject, resource)] : []
  respond(state, context, { ...reconcile, read: withReads(reconcile.read, seen) }, { value: valueOf(call, body) })
}

function withReads(earlier: readonly Read[], later: readonly Read[]): readonly Read[] {
  const latest = new Map([...earlier, ...later].map((read) => [`${read.kind}/${read.namespace}/${read.name}`, read]))
  return [...latest.values()].slice(0, maxReads)
}

function valueOf({ method, type }: Call, body: Json): Json {
  if (method === "delete" || method === "event") return null
  if (method !== "list") return body
  // The items of a list have no apiVersion and kind, which other calls need.
  const items = isObject(body) && Array.isArray(body["items"]) ? (body["items"] as readonly JsonObject[]) : []
  return items.map((item) => ({ ...type, ...item }))
}

function respond(
  state: OperatorState,
  context: Context,
  reconcile: Reconcile,
  response: { readonly value: Json } | { readonly failure: Failure },
): void {
  const responses = [...reconcile.responses, { json: JSON.stringify(response), at: clockOf(context) }]
  advance(state, context, { ...reconcile, responses })
}

function finish(state: OperatorState, context: Context, key: string, messages: readonly JsonObject[]): void {
  const { queue } = state
  const end = messages.find(({ type }) => type === "returned" || type === "failed")
  const result = end?.["type"] === "returned" ? end["value"] : undefined
  const requeueSeconds = isObject(result) ? result["requeueAfterSeconds"] : undefined
  const isValidDelay = typeof requeueSeconds === "number" && requeueSeconds >= 1 && requeueSeconds <= maxRequeueSeconds
  const retry = (error: string): void => {
    log(state, context, "ERROR", `Reconciler error: ${error}`)
    addWithin(queue, key, backOff(queue, key, context.now), context.cause)
  }
  if (!end) retry("reconcile awaits a promise that is never settled")
  else if (end["type"] === "failed") retry(errorText(state, end))
  else if (requeueSeconds !== undefined && !isValidDelay)
    retry(`requeueAfterSeconds must be a number from 1 to ${maxRequeueSeconds}`)
  else {
    forget(queue, key)
    if (isValidDelay)
      addWithin(queue, key, plus(context.now, Math.round(requeueSeconds * 1e6) as Micros), context.cause)
  }
  state.current = undefined
  done(queue, key)
}
