// A request's way through the server: the queue, its own work, the upstream calls and the response.
import { millis, type Micros } from "../../../../core/base/time.ts"
import type { Body, Context } from "../../../../core/sim/types.ts"
import { statusLine } from "../../../net/web.ts"
import { competesForCpu, finishAt } from "../../resources/cpu.ts"
import { addTask, runThreads } from "../../resources/thread-pool.ts"
import { callError, otherProtocol } from "../calls.ts"
import { exitWith, fileOf, respondToRequest } from "../contract.ts"
import type { CommandOutput, RequestSpec } from "../request-results.ts"
import { beginRequest, onRequestEvent, requesterOf } from "../requests.ts"
import { compute, hold } from "../usage.ts"
import { log, logAccess, requestIdOf } from "./access-log.ts"
import { acceptConnection, isKeptAlive, keepAliveHeader } from "./connections.ts"
import { handlersFor, totalOf, type Handler } from "./handlers.ts"
import { countRequest } from "./metrics.ts"
import { disconnect } from "./pool.ts"
import type { Call } from "./settings.ts"
import {
  connectedTo,
  isVersion2,
  routeOf,
  updateRecord,
  type CallOutcome,
  type Get,
  type TeachingServer,
} from "./state.ts"
import { callUpstream, onCallResult, onPoolWaitEnded, type Caller } from "./upstream.ts"

/** The CPU time charged per request if `processorMillis` is 0. It delays the response only if CPU is short. */
const defaultCpuMicros = 500

/** The memory used per request in flight. */
const requestBytes = 1_048_576

export function admit(state: TeachingServer, context: Context, request: Get): void {
  const { config, service } = state
  const { capacity, queue, healthPath } = config.behaviour
  const number = state.next++
  state.unanswered.set(number, request)
  // Update the memory usage only when a request arrives, not when one finishes, because most servers do not release
  // memory promptly.
  hold(context, config, state.unanswered.size * requestBytes + (service?.retainedBytes ?? 0))
  if (state.stage === "hung") return
  const isHealthCheck = isForHealthPath(state, number)
  const isKnown = service ? routeOf(service, request) !== undefined : !healthPath || request.path === "/"
  if (!isHealthCheck)
    service?.records.set(number, {
      id: requestIdOf(context, request),
      arrivedAt: context.now,
      handlers: [],
      fields: {},
    })
  const reject = (error: string): void => respond(state, context, number, 503, errorBody(state, number, 503, error))
  if (state.failing) reject(statusLine(503))
  else if (isHealthCheck && !state.threads) respond(state, context, number, 200, "ok\n")
  else if (!isHealthCheck && service && !acceptConnection(service, request, context.now)) reject("too many connections")
  else if (!isHealthCheck && !isKnown) (service ? respond : finish)(state, context, number, 404, "not found\n")
  else if (capacity === 0 || state.work.size < capacity) begin(state, context, number)
  else if (state.waiting.size < queue) state.waiting.set(number, true)
  else reject(service ? "server is busy" : "request queue is full (QUEUE)")
}

const isForHealthPath = ({ config, unanswered }: TeachingServer, number: number): boolean =>
  unanswered.get(number)?.path === config.behaviour.healthPath

/** Version 1 sends an error to the client. Version 2 keeps it for the access log. */
function errorBody({ service }: TeachingServer, number: number, status: number, error: string): string {
  if (!service) return `${error}\n`
  updateRecord(service, number, { fields: { ...service.records.get(number)?.fields, error } })
  return `${statusLine(status)}\n`
}

function startHandlers({ config, service, unanswered }: TeachingServer, context: Context, number: number): void {
  if (!service?.handlers.length) return
  const readFlags = (): string => fileOf(context, config, service.settings.featuresFile) ?? ""
  const handlers = handlersFor(service.handlers, routeOf(service, unanswered.get(number)), readFlags)
  service.retainedBytes += totalOf(handlers, "retainsKiB") * 1_024
  updateRecord(service, number, { handlers })
}

const handlersOf = ({ service }: TeachingServer, number: number): readonly Handler[] =>
  service?.records.get(number)?.handlers ?? []

const cpuMicrosOf = (state: TeachingServer, number: number): number =>
  millis(state.config.behaviour.processorMillis + totalOf(handlersOf(state, number), "cpuMillis"))

function begin(state: TeachingServer, context: Context, number: number, atLeast = 0): void {
  const { latencyMicros, cpuMicros } = isForHealthPath(state, number) ? noCost : costOf(state, context, number)
  const readyAt = (context.now + atLeast + latencyMicros) as Micros
  state.work.set(number, Object.freeze({ since: context.now, readyAt, responses: Object.freeze([]) }))
  if (state.threads) {
    addTask(state.threads, number, cpuMicros)
    return runTasks(state, context)
  }
  state.busyUntil = finishAt(context, state.config, state.busyUntil, cpuMicros)
  workUntil(state, context, number, Math.max(readyAt, state.busyUntil) as Micros)
}

interface Cost {
  readonly latencyMicros: number
  readonly cpuMicros: number
}

const noCost: Cost = { latencyMicros: 0, cpuMicros: 0 }

function costOf(state: TeachingServer, context: Context, number: number): Cost {
  startHandlers(state, context, number)
  const delays = [state.config.behaviour, ...handlersOf(state, number)]
  const jitter = millis(totalOf(delays, "jitterMillis"))
  return {
    latencyMicros: millis(totalOf(delays, "latencyMillis")) + (jitter > 0 ? context.draw("latency", jitter) : 0),
    cpuMicros: cpuMicrosOf(state, number) || (competesForCpu(context, state, defaultCpuMicros) ? defaultCpuMicros : 0),
  }
}

export function runTasks(state: TeachingServer, context: Context): void {
  if (!state.threads) return
  const { finished, nextAt } = runThreads(context, state.threads)
  if (nextAt !== undefined) context.timer("threads", nextAt, { type: "teaching/threads", work: 0 })
  for (const number of finished) workUntil(state, context, number, state.work.get(number)?.readyAt ?? context.now)
}

function workUntil(state: TeachingServer, context: Context, number: number, until: Micros): void {
  if (until > context.now) context.timer(`work/${number}`, until, { type: "teaching/worked", work: number })
  else worked(state, context, number)
}

const responsesOf = ({ work }: TeachingServer, number: number): readonly string[] => work.get(number)?.responses ?? []

/** In version 2, the upstream call that a request has come to. */
function callerOf(state: TeachingServer, context: Context, number: number): Caller | undefined {
  if (!isVersion2(state)) return undefined
  const upstream = state.service.upstreams[responsesOf(state, number).length]
  return upstream && { state, context, number, upstream }
}

/** Runs after a request's own work is done. Calls the upstreams one at a time, then responds. */
export function worked(state: TeachingServer, context: Context, number: number): void {
  if (isForHealthPath(state, number)) return release(state, context, number, 200, "ok\n")
  const { calls, callMillisMax } = state.config.behaviour
  const next = calls[responsesOf(state, number).length]
  if (!next) return render(state, context, number)
  const caller = callerOf(state, context, number)
  if (caller) return onOutcome(state, context, number, callUpstream(caller))
  const call = state.processes.next++
  const { host, port, path } = next
  const target = { host, port, limitMicros: millis(callMillisMax) }
  const spec: RequestSpec =
    path === ""
      ? { type: "call", ...target, request: { type: "container/connect" } }
      : { type: "get", fail: true, ...target, path }
  const progress = beginRequest(context, state.config, call, spec)
  if ("code" in progress) onOutcome(state, context, number, curlOutcome(state, number, progress))
  else state.calls.set(call, Object.freeze({ work: number, request: progress }))
}

/** Version 1 reports a failed HTTP call in curl's words. */
function curlOutcome(
  state: TeachingServer,
  number: number,
  { code, output, errors, called }: CommandOutput,
): CallOutcome {
  const target = state.config.behaviour.calls[responsesOf(state, number).length] as Call
  if (called?.type === "failed") return { status: 502, body: `${target.host}: ${callError(called, target)}\n` }
  if (called || (target.isAnyProtocol && errors.endsWith(`error: ${otherProtocol}\n`))) return connectedTo(target)
  return code === 0
    ? { status: 200, body: output }
    : { status: 502, body: `${target.host}: ${errors.replace(/^curl: \(\d+\) /, "")}` }
}

/** Returns false if the event does not belong to an upstream call. */
export function onCallEvent(state: TeachingServer, context: Context, body: Body): boolean {
  const id = requesterOf(body) ?? 0
  const call = state.calls.get(id)
  if (!call) return false
  const progress = onRequestEvent(context, state.config, id, call.request, body)
  if ("code" in progress) {
    state.calls.delete(id)
    const caller = callerOf(state, context, call.work)
    const passed = body.type === "container/outcome" ? body.passed : undefined
    const outcome =
      caller && progress.called
        ? onCallResult(caller, progress.called, passed)
        : curlOutcome(state, call.work, progress)
    onOutcome(state, context, call.work, outcome)
  } else state.calls.set(id, Object.freeze({ ...call, request: progress }))
  return true
}

export function onPoolTimer(state: TeachingServer, context: Context, number: number): void {
  const caller = callerOf(state, context, number)
  if (caller) onOutcome(state, context, number, onPoolWaitEnded(caller))
}

function onOutcome(state: TeachingServer, context: Context, number: number, outcome: CallOutcome | undefined): void {
  const work = state.work.get(number)
  if (!work || !outcome) return
  const { fallback } = state.config.behaviour
  if (outcome.status !== 200 && fallback === undefined)
    return finish(state, context, number, outcome.status, outcome.body)
  const response = outcome.status === 200 ? outcome.body : `${fallback ?? ""}\n`
  const responses = Object.freeze([...work.responses, response.replace(/^(?=.)/gm, "  ")])
  state.work.set(number, Object.freeze({ ...work, responses }))
  worked(state, context, number)
}

function render(state: TeachingServer, context: Context, number: number): void {
  const { failPercent, text } = state.config.behaviour
  const failsByChance = context.draw("failures", 100) < failPercent
  const error = failsByChance ? "failed (FAIL_PERCENT)" : handlersOf(state, number).find((each) => each.error)?.error
  if (error) finish(state, context, number, 500, errorBody(state, number, 500, error))
  else finish(state, context, number, 200, `${text}\n${responsesOf(state, number).join("")}`)
}

function finish(state: TeachingServer, context: Context, number: number, status: number, body: string): void {
  const { since = context.now } = state.work.get(number) ?? {}
  compute(context, state.config, cpuMicrosOf(state, number) || defaultCpuMicros)
  if (!state.service) {
    const line = `${state.unanswered.get(number)?.path ?? ""} ${status} after ${Math.round((context.now - since) / 1_000)} ms`
    // The body of a 502 says why the upstream call failed.
    log(state, context, "INFO", status === 502 ? `${line}: ${body.trimEnd()}` : line)
  }
  const { errorText } = state.config.behaviour
  release(state, context, number, status, status === 502 && errorText ? `${errorText}\n` : body)
}

/** Responds, and begins the next request in the queue. */
function release(state: TeachingServer, context: Context, number: number, status: number, body: string): void {
  state.work.delete(number)
  respond(state, context, number, status, body)
  const first = state.waiting.first()
  if (!first) return
  state.waiting.delete(first[0])
  begin(state, context, first[0], 1)
}

function respond(state: TeachingServer, context: Context, number: number, status: number, body: string): void {
  const { service, unanswered } = state
  const request = unanswered.get(number)
  const record = service?.records.get(number)
  if (!request) return
  unanswered.delete(number)
  service?.records.delete(number)
  if (service && record && !request.agent.startsWith("kube-probe/")) {
    countRequest(service, request, status, context.now - record.arrivedAt)
    logAccess(state, context, request, record, status)
  }
  const keepsAlive = service && state.stage !== "ending" && isKeptAlive(service, request)
  respondToRequest(context, request, { type: "http", status, body, ...(keepsAlive && { headers: keepAliveHeader }) })
  exitIfDrained(state, context)
}

export function exitIfDrained({ config, service, stage, unanswered }: TeachingServer, context: Context): void {
  if (stage !== "ending" || unanswered.size > 0) return
  const idle = Object.values(service?.upstreams ?? {}).flatMap(({ pool }) => pool.free.values())
  for (const slot of idle) disconnect(context, slot)
  exitWith(context, config, 0)
}
