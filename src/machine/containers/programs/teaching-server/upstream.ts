// How version 2 calls an upstream: through its response cache, retries, connection pool and DNS cache, in that order.
// A function here returns the call's outcome, or undefined while the call goes on.
import { millis, plus, seconds, type Micros } from "../../../../core/base/time.ts"
import type { Context } from "../../../../core/sim/types.ts"
import { noteFlow } from "../../../net/conntrack.ts"
import type { RequestPath } from "../../../net/exchange.ts"
import { hostHeaderOf, statusLine, type WebRequest, type WebResponse } from "../../../net/web.ts"
import { callError, deadlineExceeded, otherProtocol, type CallResult } from "../calls.ts"
import { beginOnConnection, beginRequest } from "../requests.ts"
import { millisText } from "./access-log.ts"
import { keepAliveHeader } from "./connections.ts"
import { disconnect, returnSlot, takeSlot, unconnected, type Slot } from "./pool.ts"
import {
  connectedTo,
  updateRecord,
  type Attempt,
  type CallOutcome,
  type LogFields,
  type Upstream,
  type Version2,
} from "./state.ts"

/** One request's call to one upstream. */
export interface Caller {
  readonly state: Version2
  readonly context: Context
  readonly number: number
  readonly upstream: Upstream
}

const cacheEntriesMax = 1_000

export function callUpstream(caller: Caller): CallOutcome | undefined {
  const { state, context, number, upstream } = caller
  const path = upstream.target.path === "/" ? (state.unanswered.get(number)?.path ?? "/") : upstream.target.path
  const cached = upstream.cache.get(path)
  if (!cached || context.now - cached.at >= seconds(state.service.settings.cacheSeconds))
    return beginAttempt(caller, path, 1)
  updateRecord(state.service, number, { fields: { cache: "hit" } })
  return { status: 200, body: cached.body }
}

function beginAttempt(caller: Caller, path: string, count: number): CallOutcome | undefined {
  const { state, context, number, upstream } = caller
  const attempt: Attempt = { path, count, startedAt: context.now, poolWaitMicros: 0 }
  if (state.service.settings.poolSize === 0) return send(caller, attempt)
  const slot = takeSlot(upstream.pool)
  if (slot) return send(caller, { ...attempt, slot })
  upstream.attempts.set(number, attempt)
  upstream.pool.waiting.set(number, true)
  endPoolWait(context, number, millis(state.config.behaviour.callMillisMax))
  return undefined
}

const endPoolWait = (context: Context, work: number, afterMicros: number): void =>
  context.timer(`pool/${work}`, plus(context.now, Math.max(1, afterMicros) as Micros), { type: "teaching/pool", work })

/** The request has been given a slot, or its time is up. */
export function onPoolWaitEnded(caller: Caller): CallOutcome | undefined {
  const { context, number, upstream } = caller
  const waiting = upstream.attempts.get(number)
  if (!waiting) return undefined
  const attempt = { ...waiting, poolWaitMicros: context.now - waiting.startedAt }
  if (attempt.slot) return send(caller, attempt)
  upstream.pool.waiting.delete(number)
  return endAttempt(caller, attempt, failure(504), { error: deadlineExceeded })
}

export function cachedAddress({ service }: Version2, { resolved }: Upstream, now: Micros): string | undefined {
  const { dnsCacheSeconds } = service.settings
  const isFresh = resolved && (dnsCacheSeconds < 0 || now - resolved.at < seconds(dnsCacheSeconds))
  return isFresh ? resolved.address : undefined
}

function send(caller: Caller, attempt: Attempt): CallOutcome | undefined {
  const { state, context, number, upstream } = caller
  const { config, service } = state
  const { host, port } = upstream.target
  const headers = { "x-request-id": service.records.get(number)?.id ?? "", ...(attempt.slot && keepAliveHeader) }
  const web: WebRequest = {
    type: "container/get",
    path: attempt.path,
    host: hostHeaderOf(host, port),
    headers,
    agent: "Go-http-client/1.1",
    client: config.address,
  }
  const request = upstream.target.path === "" ? ({ type: "container/connect" } as const) : web
  const limitMicros = attempt.startedAt + millis(config.behaviour.callMillisMax) - context.now
  const open = attempt.slot?.open
  const dialled = open?.address ?? cachedAddress(state, upstream, context.now) ?? host
  const spec = { type: "call", host: dialled, port, request, limitMicros } as const
  const call = state.processes.next++
  upstream.attempts.set(number, attempt)
  const progress = open
    ? beginOnConnection(context, call, spec, open.connection)
    : beginRequest(context, config, call, spec)
  if ("code" in progress) return progress.called && onCallResult(caller, progress.called)
  state.calls.set(call, { work: number, request: progress })
  return undefined
}

const responseIn = (result: CallResult): WebResponse | undefined =>
  result.type === "done" && result.response?.type === "http" ? result.response : undefined

const failure = (status: number): CallOutcome => ({ status, body: `${statusLine(status)}\n` })

export function onCallResult(caller: Caller, result: CallResult, passed?: RequestPath): CallOutcome | undefined {
  const { state, context, number, upstream } = caller
  const attempt = upstream.attempts.get(number)
  if (!attempt) return undefined
  const why = result.type === "failed" ? result.why : undefined
  const isReused = attempt.slot?.open !== undefined
  // Like Go's client, it reconnects if the server has closed a connection that it reused.
  if (why === "reset" && isReused) return send(caller, { ...attempt, slot: unconnected })
  if (result.address !== "" && !isReused && cachedAddress(state, upstream, context.now) === undefined)
    upstream.resolved = Object.freeze({ address: result.address, at: context.now })
  if (attempt.slot) release(caller, slotAfter(caller, attempt.slot, result, passed))
  const response = responseIn(result)
  const { target } = upstream
  const isConnected =
    target.path === "" ? result.type === "done" : target.isAnyProtocol && response?.status === otherProtocol
  const answered = response && response.status < 400 ? { status: 200, body: response.body } : undefined
  const outcome = isConnected ? connectedTo(target) : (answered ?? failure(why === "timeout" ? 504 : 502))
  return endAttempt(caller, attempt, outcome, {
    upstream: `${result.address || upstream.target.host}:${upstream.target.port}`,
    upstream_status: (!isConnected && response?.status) || "-",
    upstream_time: millisText(context.now - attempt.startedAt - attempt.poolWaitMicros),
    ...(!response && !isConnected && { error: errorText(upstream, result) }),
  })
}

/** A result does not tell a name that is unknown from a name server that is silent, so neither does this text. */
const errorText = ({ target }: Upstream, result: CallResult): string =>
  result.type === "failed" && result.why === "unresolved"
    ? `could not resolve host ${target.host}`
    : callError(result, target)

/** Keeps the slot's connection open if the server agrees and it is not too old. */
function slotAfter({ state, context }: Caller, slot: Slot, result: CallResult, passed: RequestPath | undefined): Slot {
  const { connectionSecondsMax } = state.service.settings
  const since = slot.open?.since ?? context.now
  const isTooOld = connectionSecondsMax > 0 && context.now - since >= seconds(connectionSecondsMax)
  const isKeptAlive = responseIn(result)?.headers?.["connection"] === keepAliveHeader.connection
  if (!passed?.server || !isKeptAlive || isTooOld) {
    disconnect(context, slot)
    return unconnected
  }
  noteFlow(context, passed.flow, "open")
  return { open: { connection: { ...passed, server: passed.server }, address: result.address, since } }
}

/** Passes a slot to the oldest request that waits for one, or returns it to the pool. */
function release({ state, context, number, upstream: { pool, attempts } }: Caller, slot: Slot): void {
  if (state.service.records.get(number)?.handlers.some(({ keepsConnection }) => keepsConnection)) return
  const [next = 0] = pool.waiting.first() ?? []
  const attempt = attempts.get(next)
  if (!attempt) return returnSlot(pool, slot)
  pool.waiting.delete(next)
  attempts.set(next, { ...attempt, slot })
  endPoolWait(context, next, 0)
}

function endAttempt(
  caller: Caller,
  { path, count, poolWaitMicros }: Attempt,
  outcome: CallOutcome,
  details: LogFields,
): CallOutcome | undefined {
  const { state, context, number, upstream } = caller
  const { retries, cacheSeconds } = state.service.settings
  if (outcome.status !== 200 && count <= retries) return beginAttempt(caller, path, count + 1)
  upstream.attempts.delete(number)
  if (outcome.status === 200 && cacheSeconds > 0) {
    if (upstream.cache.size >= cacheEntriesMax) upstream.cache.delete(upstream.cache.first()?.[0] ?? "")
    upstream.cache.set(path, { body: outcome.body, at: context.now })
  }
  const fields = {
    ...(cacheSeconds > 0 && { cache: "miss" }),
    ...(count > 1 && { attempt: count }),
    ...(poolWaitMicros > 0 && { wait: millisText(poolWaitMicros) }),
    ...details,
  }
  updateRecord(state.service, number, { fields })
  return outcome
}
