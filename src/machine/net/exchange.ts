import type { Json } from "../../core/base/json.ts"
import { millis, seconds, type Micros } from "../../core/base/time.ts"
import { hostOf, type ActorId, type Body, type Context } from "../../core/sim/types.ts"
import { newFlow, type Endpoint } from "./host-network.ts"
import type { LocalRequest } from "./local.ts"
import {
  decideForwarding,
  redirected,
  sendBack,
  sendTo,
  type Hop,
  type Opening,
  type PacketHeader,
} from "./packet-header.ts"
import { tapOf } from "./packet-tap.ts"
import { fabricOf, latencyBetween } from "./places.ts"
import type { PolicyDrop } from "./policy-rules.ts"
import type { NetError } from "./sockets.ts"
import { routePacket } from "./routing.ts"
import type { RoutingResult } from "./routing-result.ts"
import { isPartitioned } from "./rules.ts"
import { encapsulationFor, sendPacket } from "./vxlan.ts"
import type { TlsHello, WebRequest } from "./web.ts"

/**
 * An exchange is a short TCP connection with one request and one response. The handshake and the request are modelled
 * as one message that takes three one-way trips, and the response as another that takes one. The request reaches the
 * port's listener like a {@link LocalRequest}, and the listener replies with {@link respondToExchange}.
 */
export type Exchange = ExchangeRequest & LocalRequest & { readonly passage: PacketHeader }

/** A request in a protocol other than HTTP. Each one models a whole connection. */
export interface ProtocolRequest {
  readonly type: "container/request"
  readonly protocol:
    | "redis"
    | "mongo"
    | "mysql"
    | "postgres"
    | "dns"
    | "git"
    | "argocd-server"
    | "argocd-repo-server"
    | "text"
  readonly message: Json
}

/** What a client can send to a TCP port. */
export type PortPayload = TlsHello | WebRequest | ProtocolRequest

/** What a server answers, such as an HTTP response. */
export type PortResult = Extract<Body, { readonly type: "container/outcome" }>["result"]

/** What a client sends in an exchange. The response has the same tag. */
export type ExchangeRequest = PortPayload & {
  readonly tag: string
  /** Asks for an {@link ExchangeConnected}. A client needs it if its timeouts for connecting and reading differ. */
  readonly wantsConnected?: true
}

/**
 * Tells the client that the handshake has succeeded, so that the server may have its request. It comes again when a
 * frozen server resumes.
 */
export interface ExchangeConnected {
  readonly type: "exchange/connected"
  readonly tag: string
}

/**
 * Sent to the client when an exchange is refused, reset or unreachable. A dropped exchange is never reported as failed,
 * so the client needs its own timeout.
 */
export interface ExchangeFailed {
  readonly type: "exchange/failed"
  readonly tag: string
  readonly error: NetError
  readonly passed?: RequestPath
}

/** The path that a request took, included in every response. `steps` is present only for traced requests. */
export interface RequestPath extends Pick<PacketHeader, "to" | "client" | "flow" | "via" | "steps"> {
  /**
   * The responding process and its incarnation, which changes whenever it restarts. Undefined if the host's network
   * stack responded.
   */
  readonly server?: { readonly actor: ActorId; readonly incarnation: number }
}

/** The path of an established connection that is kept open. */
export type OpenConnection = RequestPath & Required<Pick<RequestPath, "server">>

/** Tells the client to retransmit a dropped SYN. Pass it to {@link retryOpen}. */
export interface RetryOpen {
  readonly type: "exchange/again"
  readonly ask: ExchangeRequest
  readonly source: string
  readonly to: Endpoint
  readonly flow: number
  readonly tries: number
  readonly traced: boolean
  /**
   * Set if a NetworkPolicy dropped the last attempt. It is used only to explain the failure to the learner: a real
   * client sees just a timeout.
   */
  readonly dropped?: { readonly at: Micros; readonly by: PolicyDrop }
  /**
   * The route of the last attempt, set if its SYN was routed on this host and then dropped by the receiving host's
   * NetworkPolicies. The retry reuses the route, because connection tracking keeps the destination that NAT chose.
   */
  readonly way?: RoutingResult
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    exchange: ExchangeConnected | ExchangeFailed | RetryOpen
  }
}

export const isExchange = (body: Body): body is Exchange => "passage" in body && "binding" in body

/** TCP's initial retransmission timeouts for a SYN and for data. They double with each retry. */
const synFirst = seconds(1)
const dataFirst = millis(200)
/** Linux retries a SYN six times. */
const triesMax = 6
/** Linux reports "no route to host" after this long without a reply from an on-link neighbour. */
const unreachableMicros = seconds(3)

/**
 * Sends a request to an address and port, through this host's rules and routes, and returns the route taken. `source`
 * is the client's Pod or host address. The response, or an {@link ExchangeFailed}, arrives with the request's tag.
 */
export function exchange(
  context: Context,
  source: string,
  to: Endpoint,
  request: ExchangeRequest,
  traced = false,
): RoutingResult {
  const flow = newFlow(context)
  tapOf(context)?.departing(context, { flow, source, to, payload: request })
  return open(context, { source, to, ask: request, flow, tries: 0, traced })
}

/**
 * Sends a request on an open connection, in one one-way trip. It keeps the target chosen when the connection was
 * opened, even if the rules have changed. If the server has exited, the client gets a reset. A request dropped by a
 * partition is not retransmitted.
 */
export function exchangeOnConnection(
  context: Context,
  { to, client, flow, via, server }: OpenConnection,
  request: ExchangeRequest,
  traced = false,
): void {
  const steps: Pick<PacketHeader, "steps"> = traced
    ? { steps: [{ host: context.host, at: context.now, to, chains: [] }] }
    : {}
  const header: PacketHeader = { to, client, flow, incarnation: context.incarnation, via, established: true, ...steps }
  const incoming: Exchange = { ...request, binding: bindingOf(to), from: context.self, passage: header }
  tapOf(context)?.departing(context, { flow, source: client, to, payload: request, reused: true })
  sendBack(
    context,
    server.actor,
    { incarnation: server.incarnation, flow, via: via.toReversed() },
    incoming,
    dataFirst,
    [client, to.address, to.port],
  )
}

const bindingOf = ({ protocol, address, port }: Endpoint): string => `${protocol}/${address}:${port}`

/** Retransmits the SYN. */
export function retryOpen(context: Context, retry: RetryOpen): RoutingResult {
  tapOf(context)?.retrying(retry.flow, retry.way !== undefined)
  return open(context, retry)
}

function open(
  context: Context,
  { source, to, ask: request, flow, tries, traced, way: tracked }: Omit<RetryOpen, "type">,
): RoutingResult {
  const route = tracked ?? routePacket(context, flow, source, to)
  const opening: Opening = { source, to, tries, way: route }
  if (route.type === "rejected")
    fail(context, context.self, context.incarnation, request.tag, refusedBy(to), 40 as Micros)
  else if (route.type === "unreachable")
    fail(context, context.self, context.incarnation, request.tag, noRoute(to), unreachableMicros)
  else if (route.type === "lost" && route.drop)
    retransmit(context, context.self, context.incarnation, route.drop, {
      ask: request,
      source,
      to,
      flow,
      tries,
      traced,
    })
  else if (
    route.type === "to" &&
    !sendTo(context, route.host, exchangeOf(context, route, request, flow, traced, opening), 3, synFirst, [
      source,
      route.to.address,
      route.to.port,
    ]) &&
    tries < triesMax
  ) {
    const retry: RetryOpen = { type: "exchange/again", ask: request, source, to, flow, tries: tries + 1, traced }
    context.backgroundTimer(`exchange/${request.tag}`, (context.now + synFirst * (1 << tries)) as Micros, retry)
  }
  return route
}

/**
 * Tells the client to send its SYN again after TCP's backoff, when a NetworkPolicy has dropped it. The host that
 * dropped the SYN schedules this, so that clients need no retransmission timer for every connection.
 */
function retransmit(
  context: Context,
  client: ActorId,
  incarnation: number,
  by: PolicyDrop,
  attempt: Omit<RetryOpen, "type">,
): void {
  const { tries } = attempt
  if (tries >= triesMax) return
  const retry: RetryOpen = { ...attempt, type: "exchange/again", tries: tries + 1, dropped: { at: context.now, by } }
  context.send(client, incarnation, (context.now + synFirst * (1 << tries)) as Micros, retry)
}

function exchangeOf(
  context: Context,
  { to, source, chains }: Extract<RoutingResult, { type: "to" }>,
  request: ExchangeRequest,
  flow: number,
  traced: boolean,
  opening: Opening,
): Exchange {
  const header: PacketHeader = {
    to,
    client: source,
    flow,
    incarnation: context.incarnation,
    via: [],
    opening,
    ...(traced ? { steps: [stepOf(context, to, chains)] } : {}),
  }
  return { ...request, binding: bindingOf(to), from: context.self, passage: header }
}

const stepOf = ({ host, now }: Context, to: Endpoint, chains: readonly string[]): Hop => ({
  host,
  at: now,
  to,
  chains,
})

/**
 * Sends {@link ExchangeConnected} from the host on which an exchange has found its listener. The request's journey
 * already included the delays and losses of the SYN-ACK, so they do not apply again. Only a way back that is blocked
 * stops the signal. Unlike in TCP, the server then has the request although the client never connects.
 */
export function reportConnected(stack: Context, { from, tag, passage }: Exchange): void {
  const fabric = fabricOf(stack)
  const host = hostOf(from)
  const encapsulation = encapsulationFor(stack, host, passage.flow, passage.client)
  const isCutOff = host !== stack.host && isPartitioned(fabric, stack.host, host)
  if (isCutOff || encapsulation?.drop) return
  const at = (stack.now + latencyBetween(fabric, stack.host, host).floor) as Micros
  const body: ExchangeConnected = { type: "exchange/connected", tag }
  // It has no flow, so that the trace of the request does not take it for the response.
  sendPacket(stack, host, at, { for: from, incarnation: passage.incarnation, flow: 0, body }, encapsulation)
}

/** Sends the response to an exchange. */
export function respondToExchange(
  context: Context,
  { from, passage }: Pick<Exchange, "from" | "passage">,
  body: Body,
): void {
  const here: Pick<PacketHeader, "steps"> = passage.steps
    ? { steps: [...passage.steps, stepOf(context, passage.to, [])] }
    : {}
  const response: Body & { readonly passed: RequestPath } = {
    ...body,
    passed: { ...pathOf(passage), ...here, server: { actor: context.self, incarnation: context.incarnation } },
  }
  sendBack(context, from, passage, response, dataFirst, [passage.to.address, passage.client])
}

const pathOf = ({ to, client, flow, via, steps }: PacketHeader): RequestPath => ({
  to,
  client,
  flow,
  via,
  ...(steps ? { steps } : {}),
})

/** Resets an exchange whose server has exited. */
export const resetExchange = (
  stack: Context,
  { from, passage, tag }: Pick<Exchange, "from" | "passage" | "tag">,
): void =>
  sendBack(
    stack,
    from,
    passage,
    failure(
      tag,
      {
        code: "reset",
        message: `read tcp ${passage.client}->${passage.to.address}:${passage.to.port}: read: connection reset by peer`,
      },
      passage,
    ),
    dataFirst,
  )

/** Handles an exchange that no local process listens for. It is forwarded by rules and routes, refused or dropped. */
export function forwardExchange(stack: Context, incoming: Exchange): void {
  const { passage, from, tag } = incoming
  if (passage.established) return resetExchange(stack, incoming)
  const decision = decideForwarding(stack, passage)
  if (decision.type === "admitted")
    return stack.send(stack.self, 0, (stack.now + 1) as Micros, {
      ...incoming,
      passage: decision.passage,
    } satisfies Exchange)
  if (decision.type === "refused" || decision.type === "rejected") return refuseExchange(stack, incoming)
  if (decision.type === "unreachable")
    return fail(stack, from, passage.incarnation, tag, noRoute(passage.to), unreachableMicros, passage)
  if (decision.type === "lost" && decision.drop && passage.opening)
    retransmit(stack, from, passage.incarnation, decision.drop, {
      ...passage.opening,
      ask: incoming,
      flow: passage.flow,
      traced: passage.steps !== undefined,
    })
  if (decision.type !== "on") return stack.lost(from, incoming)
  const { to } = decision.passage
  const steps: Pick<PacketHeader, "steps"> = passage.steps
    ? { steps: [...passage.steps, stepOf(stack, to, decision.chains)] }
    : {}
  const passed: Exchange = { ...incoming, binding: bindingOf(to), passage: { ...decision.passage, ...steps } }
  sendTo(stack, decision.host, passed, 3, synFirst, redirected(passage, decision.passage))
}

/** Replies with "connection refused". */
export const refuseExchange = (
  stack: Context,
  { from, tag, passage }: Pick<Exchange, "from" | "tag" | "passage">,
): void => sendBack(stack, from, passage, failure(tag, refusedBy(passage.to), passage), dataFirst)

const refusedBy = ({ address, port }: Endpoint): NetError => ({
  code: "refused",
  message: `dial tcp ${address}:${port}: connect: connection refused`,
})
const noRoute = ({ address, port }: Endpoint): NetError => ({
  code: "unreachable",
  message: `dial tcp ${address}:${port}: connect: no route to host`,
})

const failure = (tag: string, error: NetError, header?: PacketHeader): ExchangeFailed => ({
  type: "exchange/failed",
  tag,
  error,
  ...(header ? { passed: pathOf(header) } : {}),
})

const fail = (
  context: Context,
  to: ActorId,
  incarnation: number,
  tag: string,
  error: NetError,
  after: Micros,
  header?: PacketHeader,
): void => context.send(to, incarnation, (context.now + after) as Micros, failure(tag, error, header))
