import type { Json } from "../../core/base/json.ts"
import { memoised } from "../../core/base/memo.ts"
import { Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"
import { noteFlow } from "../../machine/net/conntrack.ts"
import { isDatagram, isDatagramRefused } from "../../machine/net/datagram.ts"
import {
  exchange,
  exchangeOnConnection,
  isExchange,
  retryOpen,
  type ExchangeRequest,
  type OpenConnection,
  type ExchangeFailed,
  type RetryOpen,
  type RequestPath,
} from "../../machine/net/exchange.ts"
import type { Hop } from "../../machine/net/packet-header.ts"
import { fabricOf } from "../../machine/net/places.ts"
import type { RoutingResult } from "../../machine/net/routing-result.ts"
import type { Body, Context, Program } from "../../core/sim/types.ts"
import { initialTrafficState } from "./initial-state.ts"
import { planArrival, restartArrivals } from "./arrivals.ts"
import { openBucket, tickOf, type History } from "./buckets.ts"
import { currentBucket, fail, hostPortOf, succeed, unfinishedOf, type RetryDue } from "./outcomes.ts"
import { clusterDns } from "../../machine/net/resolver.ts"
import {
  isTrafficInput,
  refusalOf,
  runningAfter,
  targetOf,
  type EntranceChanged,
  type FlowSpec,
  type Target,
  type TrafficInput,
} from "./flows.ts"
import type { FlowState, InFlightRequest, TrafficState } from "./types.ts"
import { cacheResponse, lookUp, failQuery, type DnsEntry } from "./dns-cache.ts"
import { countResponse, exporterPort, serveMetrics } from "./exporter.ts"
import { bodyLengthMax, methodOf } from "./methods.ts"
import type { Trace } from "./traces.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    trafficClient: { readonly type: "traffic/pace" | "traffic/late" }
  }
}

/**
 * The limit on requests in flight per flow (a steady stream of requests to one target). Further requests are not sent.
 */
const openMax = 50_000
/** The limit on idle keep-alive connections per flow. */
const idleMax = 100
/** The minimum delay of the send timer, in microseconds. Requests that fall due in the meantime are sent together. */
const paceMin = 1_000
const earlierMax = 5
const agent = "orrery-traffic/1.0"

/** Sends requests and counts their outcomes. Inputs control it; see {@link TrafficInput}. */
export const trafficClient: Program<TrafficState> = {
  name: "traffic",
  start(context, config) {
    const state = initialTrafficState(context, config)
    context.bind(`tcp/${state.address}:${exporterPort}`)
    return state
  },
  handle: handleEvent,
}

function handleEvent(state: TrafficState, body: Body, context: Context): void {
  if (isTrafficInput(body)) onInput(state, context, body)
  else if (body.type === "traffic/entrance") onEntranceChanged(state, body)
  else if (body.type === "traffic/pace") pace(state, context)
  else if (body.type === "traffic/late") onTimeout(state, context)
  else if (body.type === "traffic/retry") onRetry(state, context, body)
  else if (body.type === "exchange/again") onRetryOpen(state, context, body)
  else if (body.type === "exchange/failed") onExchangeFailed(state, context, body)
  else if (body.type === "container/outcome") onResponse(state, context, body)
  else if (isDatagram(body)) {
    noteFlow(context, body.flow, "over")
    onResolved(state, context, cacheResponse(state.names, context, body.payload))
  } else if (isDatagramRefused(body)) onDnsRefused(state, context, body.payload)
  else if (isExchange(body)) serveMetrics(state, context, body)
}

/** The fields of a server's response that the client uses. */
interface ServerResponse {
  readonly tag: string
  readonly result: { readonly type: string; readonly status?: number }
  readonly passed?: RequestPath
}

function onInput(state: TrafficState, context: Context, input: TrafficInput): void {
  if (refusalOf(state.running, input) !== undefined) return
  state.running = runningAfter(state.running, input)
  if (input.type === "traffic/start") begin(state, context, input)
  const flow = state.flows[input.id]
  if (!flow) return
  if (input.type === "traffic/stop") flow.stopped = true
  else {
    flow.spec = Object.freeze({ ...flow.spec, rate: input.rate })
    restartArrivals(flow, context)
  }
  armPace(state, context)
}

function onEntranceChanged({ flows }: TrafficState, { id, entrance }: EntranceChanged): void {
  const flow = flows[id]
  if (flow?.target.type !== "entrance") return
  flow.spec = Object.freeze({ ...flow.spec, entrance })
  flow.target = Object.freeze({ ...flow.target, ...entrance })
}

function begin(state: TrafficState, context: Context, input: TrafficInput & FlowSpec): void {
  const { type: _type, ...given } = input
  const spec: FlowSpec = Object.freeze({ arrivals: state.arrivals, ...given })
  const target = targetOf(spec)
  if (!target) return
  const history: History = { tenths: new Table(), seconds: new Table(), tens: new Table() }
  // A new flow replaces a stopped one with the same ID. If there are too many flows, the oldest stopped one is dropped.
  const stopped = Object.entries(state.flows).find(([, each]) => each.stopped)?.[0]
  if (stopped !== undefined && !(spec.id in state.flows) && Object.keys(state.flows).length >= 20)
    delete state.flows[stopped]
  const replaced = state.flows[spec.id]
  delete state.flows[spec.id]
  state.flows[spec.id] = {
    earlier: replaced ? recordsOf(replaced) : {},
    spec,
    target: Object.freeze(target),
    startedAt: context.now,
    stopped: false,
    since: context.now,
    planned: 0,
    dueAt: context.now,
    nextNumber: 1,
    nextNode: 0,
    open: new Table(),
    waiting: new Table(),
    idle: new Table(),
    nextIdle: 1,
    unsent: 0,
    sent: 0,
    answered: 0,
    rejected: 0,
    failed: 0,
    latencies: {},
    now: openBucket(tickOf(context.now)),
    history,
    tracedAt: -1 as Micros,
    traces: new Table(),
    failures: new Table(),
    failing: new Table(),
  }
}

const recordsOf = ({ earlier, startedAt, history, now, failures }: FlowState): FlowState["earlier"] => ({
  ...Object.fromEntries(Object.entries(earlier).slice(1 - earlierMax)),
  [`since ${startedAt}`]: { history, now, failures },
})

function armPace(state: TrafficState, context: Context): void {
  let first = Infinity
  for (const id in state.running) first = Math.min(first, state.flows[id]?.dueAt ?? Infinity)
  if (first === Infinity) return context.cancel("pace")
  context.backgroundTimer("pace", Math.max(first, context.now + paceMin) as Micros, { type: "traffic/pace" })
}

function pace(state: TrafficState, context: Context): void {
  for (const id in state.running) {
    const flow = state.flows[id]
    while (flow && flow.dueAt <= context.now) {
      send(state, context, flow)
      planArrival(flow, context)
    }
  }
  armPace(state, context)
}

function send(state: TrafficState, context: Context, flow: FlowState): void {
  if (unfinishedOf(flow) >= openMax) {
    flow.unsent++
    return
  }
  const number = flow.nextNumber++
  const counts = currentBucket(flow, context)
  counts.sent++
  flow.sent++
  const traced = flow.tracedAt !== counts.at
  if (traced) flow.tracedAt = counts.at
  attempt(state, context, flow, number, { at: context.now, traced })
  armTimeout(flow, context)
}

/** A retry gets a new number, so that a late response to the earlier try is ignored. */
function onRetry(state: TrafficState, context: Context, { id, earlier }: RetryDue): void {
  const flow = state.flows[id]
  if (!flow || flow.startedAt > earlier.firstAt) return
  attempt(state, context, flow, flow.nextNumber++, { at: context.now, traced: false, earlier })
  armTimeout(flow, context)
}

function armTimeout(flow: FlowState, context: Context): void {
  const deadline = context.now + flow.spec.timeoutMillis * 1_000
  if ((context.armed("late") ?? Infinity) > deadline)
    context.backgroundTimer("late", deadline as Micros, { type: "traffic/late" })
}

/** Sends a request on an idle connection, or opens one to the target's current address. */
function attempt(
  state: TrafficState,
  context: Context,
  flow: FlowState,
  number: number,
  { at, traced, earlier }: Pick<InFlightRequest, "at" | "traced" | "earlier">,
): void {
  const idle = flow.spec.keepAlive ? flow.idle.last() : undefined
  if (idle) {
    const [key, connection] = idle
    flow.idle.delete(key)
    flow.open.set(number, {
      at,
      earlier,
      traced,
      steps: noSteps,
      name: undefined,
      endpoint: hostPortOf(connection.to),
      reused: true,
    })
    return exchangeOnConnection(context, connection, requestOf(state, flow, number), traced)
  }
  const destination = addressOf(state, context, flow)
  if (destination === "asked") {
    flow.waiting.set(number, true)
    flow.open.set(number, {
      at,
      earlier,
      traced,
      steps: noSteps,
      name: pendingLookup(flow.target),
      endpoint: "",
      reused: false,
    })
  } else if (destination.address === undefined) {
    flow.open.set(number, { at, earlier, traced, steps: noSteps, name: destination.name, endpoint: "", reused: false })
    fail(flow, context, number, "dns")
  } else {
    const { target } = flow
    const route = exchange(
      context,
      state.address,
      { protocol: "tcp", address: destination.address, port: target.port },
      requestOf(state, flow, number),
      traced,
    )
    flow.open.set(number, {
      at,
      earlier,
      traced,
      steps: traced
        ? stepsOf(context, route, { protocol: "tcp", address: destination.address, port: target.port })
        : noSteps,
      name: destination.name,
      endpoint: endpointOf(route),
      ...(context.now > at && { resolvedAt: context.now }),
      reused: false,
    })
  }
}

const noSteps: readonly Hop[] = Object.freeze([])

const stepsOf = ({ host, now }: Context, route: RoutingResult, to: RequestPath["to"]): readonly Hop[] => [
  { host, at: now, to: route.type === "to" ? route.to : to, chains: route.chains },
]

const endpointOf = (route: RoutingResult): string => (route.type === "to" ? hostPortOf(route.to) : "")

const headersFor = memoised(
  (body) =>
    Object.freeze({ "content-type": isJsonDocument(body) ? "application/json" : "application/x-www-form-urlencoded" }),
  100,
  bodyLengthMax,
)

function isJsonDocument(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

const requestOf = ({ address }: TrafficState, { spec }: FlowState, number: number): ExchangeRequest => ({
  type: "container/get",
  tag: `${spec.id}/${number}`,
  path: spec.path,
  agent,
  client: address,
  ...(methodOf(spec) !== "GET" && { method: methodOf(spec) }),
  ...(spec.body !== undefined && { body: spec.body, headers: headersFor(spec.body) }),
  ...(spec.entrance?.host && { host: spec.entrance.host }),
  ...(spec.entrance?.tls && { tls: true }),
})

/** Resolves the flow's target. Returns "asked" while a DNS lookup is pending. */
function addressOf(
  { names }: TrafficState,
  context: Context,
  flow: FlowState,
): { readonly address: string | undefined; readonly name: Trace["name"] } | "asked" {
  const { target } = flow
  if (target.type === "address") return { address: target.address, name: undefined }
  if (target.type === "node") return { address: nodeAddress(context, flow, target.name), name: undefined }
  if (target.type === "entrance") {
    const { addresses } = target
    const address =
      addresses.length > 0 ? addresses[flow.nextNode++ % addresses.length] : nodeAddress(context, flow, undefined)
    return { address, name: undefined }
  }
  const known = lookUp(names, context, target.name, flow.spec.retryDns)
  return known ? { address: known.addresses[0], name: nameOf(target.name, known) } : "asked"
}

/** The trace's DNS details while there is no DNS response. */
const pendingLookup = (target: Target): Trace["name"] =>
  target.type === "name"
    ? { name: target.name, address: "", server: clusterDns.address, micros: 0 as Micros, silent: true }
    : undefined

const nameOf = (name: string, { addresses, server, micros }: DnsEntry): Trace["name"] => ({
  name,
  address: addresses[0] ?? "",
  server,
  micros,
})

/**
 * The address of the named node or, without a name, of the next worker node in round-robin order. Spare machines are
 * skipped. Removed workers are included, because an external client does not know that they are gone.
 */
function nodeAddress(context: Context, flow: FlowState, name: string | undefined): string | undefined {
  const { places } = fabricOf(context)
  if (name !== undefined) return places.find((place) => place.name === name)?.address
  const workers = places.filter((place, i) => /^node-\d+$/.test(place.name) && !context.machines[i]?.spec.spare)
  return workers[flow.nextNode++ % Math.max(1, workers.length)]?.address
}

function openOf(
  state: TrafficState,
  tag: string,
): { readonly flow: FlowState; readonly number: number; readonly open: InFlightRequest } | undefined {
  const slash = tag.lastIndexOf("/")
  const flow = state.flows[tag.slice(0, slash)]
  const number = Number(tag.slice(slash + 1))
  const open = flow?.open.get(number)
  return flow && open ? { flow, number, open } : undefined
}

/** Retransmits the SYN if the request is still in flight. */
function onRetryOpen(state: TrafficState, context: Context, body: RetryOpen): void {
  const found = openOf(state, body.ask.tag)
  if (!found) return
  const endpoint = endpointOf(retryOpen(context, body))
  found.flow.open.set(found.number, { ...found.open, endpoint, ...(body.dropped ? { drop: body.dropped.by } : {}) })
}

function onResponse(state: TrafficState, context: Context, { tag, result, passed }: ServerResponse): void {
  const found = openOf(state, tag)
  const keepsAlive =
    found !== undefined &&
    found.flow.spec.keepAlive &&
    !found.flow.stopped &&
    passed?.server !== undefined &&
    found.flow.idle.size < idleMax
  if (passed) noteFlow(context, passed.flow, keepsAlive ? "open" : "over")
  if (!found) return
  const { flow, number, open } = found
  const status = result.status ?? 200
  countResponse(flow, status, context.now - open.at)
  if (keepsAlive) flow.idle.set(flow.nextIdle++, passed as OpenConnection)
  if (status >= 500) return fail(flow, context, number, "5xx", passed)
  if (status >= 400 && flow.spec.failOn4xx) return fail(flow, context, number, "4xx", passed)
  succeed(flow, context, number, status, passed)
}

function onExchangeFailed(state: TrafficState, context: Context, { tag, error, passed }: ExchangeFailed): void {
  if (passed) noteFlow(context, passed.flow, "refused")
  const found = openOf(state, tag)
  if (!found) return
  const { flow, number, open } = found
  // The reused keep-alive connection had been closed by the server. Retry on another connection, as Go's client does
  // for an idempotent request.
  const isIdempotent = ["GET", "HEAD"].includes(methodOf(flow.spec))
  if (error.code === "reset" && open.reused && !flow.spec.retry && isIdempotent) {
    currentBucket(flow, context).retried++
    return attempt(state, context, flow, number, open)
  }
  fail(flow, context, number, error.code === "refused" || error.code === "unreachable" ? error.code : "reset", passed)
}

/** Fails the requests that have timed out. Each flow's requests are ordered oldest first. */
function onTimeout(state: TrafficState, context: Context): void {
  let next = Infinity
  for (const id in state.flows) {
    const flow = state.flows[id] as FlowState
    const timeout = flow.spec.timeoutMillis * 1_000
    for (let first = flow.open.first(); first; first = flow.open.first()) {
      const [number, { at }] = first
      if (at + timeout > context.now) {
        next = Math.min(next, at + timeout)
        break
      }
      fail(flow, context, number, flow.waiting.has(number) ? "dns" : "timeout")
    }
    currentBucket(flow, context)
  }
  if (next < Infinity) context.backgroundTimer("late", next as Micros, { type: "traffic/late" })
}

/** Sends the requests that were waiting for this name to resolve. */
function onResolved(state: TrafficState, context: Context, name: string | undefined): void {
  if (name === undefined) return
  for (const flow of flowsTo(state, name)) {
    for (const number of flow.waiting.keys()) {
      const open = flow.open.get(number)
      flow.waiting.delete(number)
      if (open) attempt(state, context, flow, number, open)
    }
  }
}

function onDnsRefused(state: TrafficState, context: Context, payload: Json): void {
  const name = failQuery(state.names, payload)
  if (name === undefined) return
  for (const flow of flowsTo(state, name)) for (const number of flow.waiting.keys()) fail(flow, context, number, "dns")
}

const flowsTo = ({ flows }: TrafficState, name: string): readonly FlowState[] =>
  Object.values(flows).filter(({ target }) => target.type === "name" && target.name === name)
