// VXLAN (RFC 7348): a packet for a Pod on another node travels inside a UDP packet between the two machines.
import { hashString } from "../../core/base/hash.ts"
import type { Micros } from "../../core/base/time.ts"
import type { ActorId, Body, Context, HostId } from "../../core/sim/types.ts"
import { filterDrop, type NewPacket } from "./host-filter.ts"
import { networkOf, ownAddress, routeFor, type HostNetwork } from "./host-network.ts"
import { tapOf, type Encapsulation } from "./packet-tap.ts"
import { hostAt, stackOf } from "./places.ts"
import { environmentOf } from "./routing.ts"
import { peerFor, type OuterHeader } from "./vxlan-device.ts"

/** A packet of a flow, and the process or network stack that it is for. */
export interface InnerPacket {
  readonly for: ActorId
  readonly incarnation: number
  readonly flow: number
  readonly body: Body
}

export interface VxlanPacket extends InnerPacket {
  readonly type: "vxlan"
  readonly outer: OuterHeader
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    vxlan: VxlanPacket
  }
}

export const isVxlanPacket = (body: Body): body is VxlanPacket => body.type === "vxlan"

/** The source port is a hash of the inner flow, in Linux's ephemeral range. */
const sourcePortFor = (flow: number): number => 32_768 + ((hashString(String(flow)) >>> 0) % 28_232)

/** How this host encapsulates a packet for `address`. Undefined unless its route leads through a tunnel to `host`. */
export function encapsulationFor(
  context: Context,
  host: HostId,
  flow: number,
  address: string | undefined,
): Encapsulation | undefined {
  const { network } = context.stack as { readonly network?: HostNetwork }
  if (!network?.vxlan || address === undefined) return undefined
  const peer = peerFor(network.vxlan, routeFor(network.routes, address))
  if (!peer || hostAt(context, peer.remote) !== host) return undefined
  const { port, vni } = network.vxlan
  const source = ownAddress(context)
  const outer: OuterHeader = { source, sourcePort: sourcePortFor(flow), destination: peer.remote, port, vni }
  return {
    outer,
    peer,
    drop: filterDrop(network, "OUTPUT", outerPacket(outer), environmentOf(context, network, source)),
  }
}

/** Sends a packet to `host`, inside an outer one if it is encapsulated. */
export function sendPacket(
  context: Context,
  host: HostId,
  at: Micros,
  inner: InnerPacket,
  encapsulation: Encapsulation | undefined,
): void {
  if (!encapsulation) return context.send(inner.for, inner.incarnation, at, inner.body)
  const packet: VxlanPacket = { ...inner, type: "vxlan", outer: encapsulation.outer }
  context.send(stackOf(host), 0, at, packet)
}

/** Filters an outer packet, and delivers the inner one if this host has a device with its port and VNI. */
export function decapsulate(stack: Context, packet: VxlanPacket): void {
  const { outer, flow, body } = packet
  const network = networkOf(stack)
  const drop = filterDrop(network, "INPUT", outerPacket(outer), environmentOf(stack, network, outer.destination))
  const hasDevice = network.vxlan?.port === outer.port && network.vxlan.vni === outer.vni
  if (drop || !hasDevice) stack.lost(packet.for, body)
  else stack.send(packet.for, packet.incarnation, (stack.now + 1) as Micros, body)
  tapOf(stack)?.decapsulated(stack, flow, drop ?? (hasDevice ? "delivered" : "no device"))
}

/** No outer packet is a reply to another, so each is NEW to connection tracking. The inner sender never hears of a REJECT. */
const outerPacket = ({ source, destination, port }: OuterHeader): NewPacket => ({
  protocol: "udp",
  source,
  destination,
  port,
})
