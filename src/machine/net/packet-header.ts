import type { Micros } from "../../core/base/time.ts"
import { hostOf, type ActorId, type Body, type Context, type HostId } from "../../core/sim/types.ts"
import { noteFlow } from "./conntrack.ts"
import { networkOf, type Endpoint } from "./host-network.ts"
import { tapOf } from "./packet-tap.ts"
import { stackOf, type FabricState } from "./places.ts"
import { isFiltered } from "./policy-filter.ts"
import type { PolicyDrop } from "./policy-rules.ts"
import type { Addresses } from "./pod-rules.ts"
import { sampleHandshake, sampleLink } from "./rules.ts"
import { isLoopback, routePacket } from "./routing.ts"
import type { RoutingResult } from "./routing-result.ts"
import { encapsulationFor, sendPacket } from "./vxlan.ts"

/** The addressing that travels with a packet, so that hosts can forward it and route the reply back. */
export interface PacketHeader {
  readonly to: Endpoint
  /** The source address that the receiver sees. */
  readonly client: string
  /** The number that identifies this connection (flow) in the conntrack table of every host that it passes. */
  readonly flow: number
  /** The incarnation of the sending process, which changes whenever it restarts. Replies are addressed to it. */
  readonly incarnation: number
  /** The hosts that replies must pass through, nearest to the receiver first. */
  readonly via: readonly HostId[]
  /** The hops so far, for a traced request. */
  readonly steps?: readonly Hop[]
  /** The packet belongs to an open connection. If its server has exited, no other process may respond. */
  readonly established?: true
  /** The receiving host's rules have accepted the packet, so they are not checked again. */
  readonly admitted?: true
  /** What its sender needs to retransmit the SYN if a NetworkPolicy drops it on another host. */
  readonly opening?: Opening
}

/** One attempt to open a connection, and the route that the sender's host chose for it. */
export interface Opening {
  readonly source: string
  readonly to: Endpoint
  readonly tries: number
  readonly way: RoutingResult
}

/** One hop of a traced request: the host, the time, the destination after NAT, and the chains traversed. */
export interface Hop {
  readonly host: HostId
  readonly at: Micros
  readonly to: Endpoint
  readonly chains: readonly string[]
}

/** A reply travelling back through intermediate hosts. */
export interface Relay {
  readonly type: "relay"
  readonly for: ActorId
  readonly incarnation: number
  readonly flow: number
  readonly via: readonly HostId[]
  readonly body: Body
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    relay: Relay
  }
}

export const isRelay = (body: Body): body is Relay => body.type === "relay"

/** The hop limit, which ends routing loops like an IP packet's TTL. */
const hopsMax = 8

/** The names that a process on this host may have bound in order to listen on an endpoint, most specific first. */
export function bindingNamesOf(
  { places }: FabricState,
  host: HostId,
  { protocol, address, port }: Endpoint,
): readonly string[] {
  const own = places[host - 1]?.address
  if (address !== own && !isLoopback(address)) return [`${protocol}/${address}:${port}`, `${protocol}/${address}:*`]
  return [
    `${protocol}/${address}:${port}`,
    ...(address === own ? [] : [`${protocol}/${own}:${port}`]),
    `${protocol}/${port}`,
  ]
}

/**
 * What a host does with a packet that was not delivered to a local process. "on" means that it forwards the packet to
 * `host`, with the header `passage`.
 */
export type ForwardingDecision =
  | { readonly type: "on"; readonly host: HostId; readonly passage: PacketHeader; readonly chains: readonly string[] }
  /** The packet is for a local process, and has now passed the host's rules. */
  | { readonly type: "admitted"; readonly passage: PacketHeader }
  /**
   * The packet is for this host but has no listener ("refused"), or a rule rejected it. Either way, the sender is
   * refused.
   */
  | { readonly type: "refused" | "rejected" }
  | { readonly type: "unreachable" }
  | { readonly type: "lost"; readonly drop?: PolicyDrop }

/**
 * Runs an incoming packet through a host's rules and routes. If the host rewrites its source or destination, replies
 * must return through this host.
 */
export function decideForwarding(stack: Context, header: PacketHeader): ForwardingDecision {
  const { to, client, via, flow } = header
  const route: RoutingResult = routePacket(stack, flow, client, to, { passing: true })
  if (route.type === "lost" && route.drop) return { type: "lost", drop: route.drop }
  if (route.type !== "to") return { type: route.type }
  const isChanged = route.to.address !== to.address || route.to.port !== to.port
  if (route.host === stack.host && !isChanged)
    return isFiltered(networkOf(stack), to.address) && !header.admitted
      ? { type: "admitted", passage: { ...header, admitted: true } }
      : { type: "refused" }
  if (via.length >= hopsMax) return { type: "lost" }
  return {
    type: "on",
    host: route.host,
    chains: route.chains,
    passage: {
      ...header,
      to: route.to,
      client: route.source,
      via: route.masqueraded || isChanged ? [stack.host, ...via] : via,
    },
  }
}

/**
 * The source and destination of a forwarded packet, to match against injected network faults between Pods. Undefined if
 * NAT did not change the destination, because the faults were then already applied on the previous hop.
 */
export const redirected = (before: PacketHeader, after: PacketHeader): Addresses | undefined =>
  before.to.address === after.to.address ? undefined : [after.client, after.to.address, after.to.port]

/**
 * Sends a message to a host's network stack, and returns false if the network drops it. It takes one trip or, with a
 * handshake, three, plus TCP's retransmission delay for each loss. If `resendMicros` is 0, as for UDP, a lost message is not resent.
 */
export function sendTo(
  context: Context,
  host: HostId,
  body: Body & { readonly passage?: PacketHeader },
  trips: 1 | 3,
  resendMicros: number,
  addresses?: Addresses,
): boolean {
  const verdict = (trips === 3 ? sampleHandshake : sampleLink)(context, host, addresses, body)
  const flow = body.passage?.flow ?? 0
  const encapsulation = encapsulationFor(context, host, flow, body.passage?.to.address)
  if (verdict.type === "drop" || (verdict.losses > 0 && resendMicros === 0) || encapsulation?.drop) {
    context.lost(stackOf(host), body)
    if (body.passage) tapOf(context)?.transmitted(context, flow, host, body, verdict, encapsulation)
    return false
  }
  const resent = verdict.losses === 0 ? 0 : resendMicros * ((1 << verdict.losses) - 1)
  const inner = { for: stackOf(host), incarnation: 0, flow, body }
  sendPacket(context, host, (context.now + verdict.micros + resent) as Micros, inner, encapsulation)
  if (body.passage) tapOf(context)?.transmitted(context, flow, host, body, undefined, encapsulation)
  if (resendMicros === 0 && verdict.duplicateMicros !== undefined)
    sendPacket(context, host, (context.now + verdict.duplicateMicros) as Micros, inner, encapsulation)
  return true
}

/** Sends a reply to a process through the intermediate hosts. The network may drop it. */
export function sendBack(
  context: Context,
  to: ActorId,
  { incarnation, flow, via, client }: Pick<PacketHeader, "incarnation" | "flow" | "via"> & { readonly client?: string },
  body: Body,
  resendMicros: number,
  addresses?: Addresses,
): void {
  const next = via[0]
  const host = next ?? hostOf(to)
  const verdict = sampleLink(context, host, addresses, body)
  const encapsulation = encapsulationFor(context, host, flow, addresses?.[1] ?? client)
  if (verdict.type === "drop" || (verdict.losses > 0 && resendMicros === 0) || encapsulation?.drop) {
    tapOf(context)?.transmitted(context, flow, host, body, verdict, encapsulation)
    return context.lost(to, body)
  }
  const at = (context.now +
    verdict.micros +
    (verdict.losses === 0 ? 0 : resendMicros * ((1 << verdict.losses) - 1))) as Micros
  if (next === undefined) sendPacket(context, host, at, { for: to, incarnation, flow, body }, encapsulation)
  else {
    const relay: Relay = { type: "relay", for: to, incarnation, flow, via: via.slice(1), body }
    sendPacket(context, host, at, { for: stackOf(next), incarnation: 0, flow, body: relay }, encapsulation)
  }
  tapOf(context)?.transmitted(context, flow, host, body, undefined, encapsulation)
}

/** Forwards a reply on an intermediate host. */
export function forwardReply(stack: Context, { for: to, incarnation, flow, via, body }: Relay): void {
  noteFlow(stack, flow, "over")
  sendBack(stack, to, { incarnation, flow, via }, body, 0)
}
