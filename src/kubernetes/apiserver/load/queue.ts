// Requests wait here, in order of arrival, while the server is behind. A real server would put leases and heartbeats
// first, but priority and fairness are not simulated.
import { goQuote } from "../../../core/api/go-text.ts"
import type { Status } from "../../../core/api/meta.ts"
import { first } from "../../../core/api/path.ts"
import { timeout } from "../../../core/api/status.ts"
import { parseDuration } from "../../../core/base/duration.ts"
import { millis, plus, seconds, type Micros } from "../../../core/base/time.ts"
import { resume, type FlowDriver } from "../../../core/sim/flows.ts"
import { nothing, type Context } from "../../../core/sim/types.ts"
import { behindBy } from "../../../machine/containers/resources/backlog.ts"
import { log } from "../log.ts"
import type { ServerCall } from "../server-calls.ts"
import type { ApiServerState } from "../state.ts"
import { writeCost, type Cost } from "./costs.ts"
import type { Load } from "./load-state.ts"
import { allocate, perform } from "./usage.ts"

type Driver = FlowDriver<ServerCall, ApiServerState>

/** The default of `--request-timeout`. */
const requestTimeout = seconds(60)
const shortestProbeTimeout = seconds(1)
/** Go's scheduler fits small requests into a burst of up to this length. It cannot while the container is throttled. */
const burstMax = millis(500)

/** How long a request that arrives now would wait. */
export const waitOf = ({ backlog, queuedMicros }: Load, now: Micros): Micros =>
  (behindBy(backlog, now) + (queuedMicros && Math.ceil((queuedMicros * 1_000) / backlog.milli))) as Micros

const allocatedBy = ({ bytes, garbageBytes = 0 }: Cost): number => bytes + garbageBytes

/** The flow gets the time for which it must still sleep, or a Status if it timed out in the queue. */
export function requestWork(
  state: ApiServerState,
  context: Context,
  flow: number,
  cost: Cost,
): { readonly now: number } | "later" {
  const { load } = state
  const wait = waitOf(load, context.now)
  const overtakes = cost.micros <= writeCost.micros && wait < burstMax && !load.backlog.isLimited
  if (wait > 0 && !overtakes) return enqueue(state, context, flow, cost)
  const delay = perform(state, context, cost)
  if (cost.bytes > 0) allocate(state, context, allocatedBy(cost))
  return { now: overtakes ? 0 : delay }
}

function enqueue(state: ApiServerState, context: Context, flow: number, cost: Cost): "later" {
  const { load } = state
  load.queue.set(flow, Object.freeze(cost))
  load.queuedMicros += cost.micros
  // A real server works on all of its requests at once, so those that wait use memory too.
  load.queuedBytes += cost.bytes
  load.isOverloaded ||= waitOf(load, context.now) > shortestProbeTimeout
  allocate(state, context, allocatedBy(cost))
  const deadline = inFuture(context, deadlineOf(state, context, flow))
  context.backgroundTimer(`overdue/${flow}`, deadline, { type: "apiserver/overdue", flow })
  if (load.queue.size === 1) armQueue(load, context)
  return "later"
}

function deadlineOf({ origins }: ApiServerState, { now }: Context, flow: number): Micros {
  const origin = origins.get(flow)
  const asked = parseDuration((origin && first(origin.info.query, "timeout")) ?? "") ?? requestTimeout
  return plus(origin?.at ?? now, asked > 0 && asked < requestTimeout ? asked : requestTimeout)
}

/** A deadline can pass while a request waits for etcd, and the backlog drains while the process is frozen. */
const inFuture = ({ now }: Context, at: Micros): Micros => Math.max(now + 1, at) as Micros

function armQueue({ backlog }: Load, context: Context): void {
  const freeAt = plus(context.now, behindBy(backlog, context.now))
  context.backgroundTimer("queue", inFuture(context, freeAt), { type: "apiserver/queue" })
}

function dequeue(load: Load, context: Context, flow: number, { micros, bytes }: Cost): void {
  load.queue.delete(flow)
  load.queuedMicros -= micros
  load.queuedBytes -= bytes
  load.isOverloaded &&= load.queue.size > 0
  context.cancel(`overdue/${flow}`)
}

function proceed(driver: Driver, state: ApiServerState, context: Context, flow: number, result: Micros | Status): void {
  context.onBehalf(state.origins.get(flow)?.cause ?? nothing, () => resume(driver, state, context, flow, result))
}

/** Gives the oldest request its turn. */
export function onQueueTimer(driver: Driver, state: ApiServerState, context: Context): void {
  const { load } = state
  const oldest = load.queue.first()
  if (!oldest) return
  const [flow, cost] = oldest
  dequeue(load, context, flow, cost)
  proceed(driver, state, context, flow, perform(state, context, cost))
  if (load.queue.size > 0) armQueue(load, context)
}

/** Takes a request out of the queue, if it is there, without doing its work. */
export function abandonWork(state: ApiServerState, context: Context, flow: number): void {
  const cost = state.load.queue.get(flow)
  if (!cost) return
  dequeue(state.load, context, flow, cost)
  const { method = "", path = "" } = state.origins.get(flow)?.request ?? {}
  const details = `logger="UnhandledError" method="${method}" URI=${goQuote(path)}`
  log(state, context, "E", `wrap.go:53] "Timeout or abort while handling" ${details}`)
}

export function onOverdue(driver: Driver, state: ApiServerState, context: Context, flow: number): void {
  abandonWork(state, context, flow)
  proceed(driver, state, context, flow, timeout("request did not complete within the allotted timeout"))
}
