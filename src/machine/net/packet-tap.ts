// Hooks for following a packet from outside the simulation. They only report, so a history is the same with or
// without a tap.
import type { Micros } from "../../core/base/time.ts"
import type { Tap } from "../../core/sim/kernel-api.ts"
import type { Context, HostId } from "../../core/sim/types.ts"
import type { Endpoint } from "./host-network.ts"
import type { Rule } from "./netfilter.ts"
import type { Route } from "./places.ts"
import type { RoutingResult } from "./routing-result.ts"
import type { LinkOutcome } from "./rules.ts"
import type { OuterHeader, VxlanPeer } from "./vxlan-device.ts"
import type { WebRequest } from "./web.ts"

/** A request or datagram that a process is about to send. */
export interface Departure {
  readonly flow: number
  readonly source: string
  readonly to: Endpoint
  readonly payload: unknown
  /** Set if it uses a connection that is already open. */
  readonly reused?: true
}

export interface MatchedRule {
  readonly chain: string
  readonly rule: Rule
}

/** What one host consulted to route a packet. `routePacket` fills it in. */
export interface RoutingLog {
  /** The rules that matched, in order: destination NAT, the filter table and source NAT. */
  readonly dnat: MatchedRule[]
  readonly filter: MatchedRule[]
  readonly snat: MatchedRule[]
  /** Absent for a loopback address. */
  decision?: {
    /** The destination after NAT. */
    readonly target: Endpoint
    readonly route: Route | undefined
    /** The filter table's built-in chain, and whether the packet passed it. */
    readonly hook: string
    readonly isAccepted: boolean
    /** Set if it was dropped before that chain, because IP forwarding is off. */
    readonly forwardingOff?: true
    readonly bridgeUnfiltered?: true
  }
}

/** The rule that dropped or rejected a packet. Without `by`, it was the chain's policy. */
export interface FilterDrop {
  readonly hook: "INPUT" | "OUTPUT"
  readonly by?: MatchedRule
}

/** The outer packet that a host built for a packet, and what stopped it on that host. */
export interface Encapsulation {
  readonly outer: OuterHeader
  readonly peer: VxlanPeer
  readonly drop: FilterDrop | undefined
}

export type Decapsulation = "delivered" | "no device" | FilterDrop

/** The rule by which a proxy chose a backend. Without `object`, no rule matched. */
export interface ProxyDecision {
  readonly kind: "Ingress" | "HTTPRoute"
  readonly host: string
  readonly path: string
  /** A rule of an HTTPRoute can also ask for a method, headers and query parameters. */
  readonly request?: Pick<WebRequest, "path" | "method" | "host" | "agent" | "headers">
  /** An Ingress has its name here and a `namespace`. An HTTPRoute has "NAMESPACE/NAME". */
  readonly object?: string
  readonly namespace?: string
  readonly rule?: string
  /** The Service to which an Ingress's rule leads. */
  readonly service?: string
}

/** How a try of the simulated users has ended. An "unresolved" one was never sent. */
export type Verdict = "served" | "lost" | "retried" | "unresolved"

export interface EndedTry {
  readonly sentAt: Micros
  /** The address and port that it was sent to, or "" if that is not known. */
  readonly endpoint: string
  readonly reused: boolean
  /** Set if the users count it as failed. */
  readonly failure?: string
}

/** A connection between components, or from a command such as kubectl, that could not be opened. */
export interface FailedDial {
  /** Such as "10.0.0.10:6443". */
  readonly server: string
  readonly error: { readonly code: string; readonly message: string }
  /** The request that waited for it. */
  readonly payload: unknown
}

export interface PacketTap extends Tap {
  departing(context: Context, departure: Departure): void
  /** A client retransmits its SYN. With `keepsRoute`, its own host does not route it again. */
  retrying(flow: number, keepsRoute: boolean): void
  follows(flow: number): boolean
  routed(context: Context, flow: number, log: RoutingLog, result: RoutingResult): void
  /** A packet was sent to the host `to`, or lost on the way. */
  transmitted(
    context: Context,
    flow: number,
    to: HostId,
    body: object,
    lostBy?: LinkOutcome,
    encapsulation?: Encapsulation,
  ): void
  decapsulated(context: Context, flow: number, result: Decapsulation): void
  sentLocally(context: Context, request: { readonly binding: string; readonly tag: string }): void
  unconnected(context: Context, failure: FailedDial): void
  proxied(context: Context, decision: ProxyDecision): void
  /** A program at the address `source` has found no address for a name. */
  unresolved(context: Context, source: string, name: string): void
  concluded(context: Context, flow: string, number: number, verdict: Verdict, ended: EndedTry): void
}

export const tapOf = (context: Context): PacketTap | undefined => context.tap as PacketTap | undefined
