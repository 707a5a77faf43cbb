import type { Json } from "../base/json.ts"
import type { ActorId, Body, Context } from "../sim/types.ts"
import { newFlow, ownAddress, type Endpoint } from "./host-network.ts"
import { onwardOf, redirected, sendBack, sendTo, type Passage } from "./passage.ts"
import { wayOf, type Way } from "./ways.ts"

/** A datagram. It may be silently lost, duplicated or reordered. */
export interface Datagram extends Body {
  readonly type: "datagram"
  readonly source: ActorId
  readonly port: number
  readonly payload: Json
  /** The flow's number; see {@link PacketHeader}. */
  readonly flow: number
  /** Absent in a reply, which is addressed directly to the sending process. */
  readonly passage?: Passage
}

/** An ICMP error for a datagram sent to a port with no listener. It may be lost too. */
export interface DatagramRefused extends Body {
  readonly type: "datagram/refused"
  readonly port: number
  readonly payload: Json
  /** True if a rule rejected the datagram, and false if it reached the host. */
  readonly rejected: boolean
}

export const isDatagram = (body: Body): body is Datagram => body.type === "datagram"
export const isDatagramRefused = (body: Body): body is DatagramRefused => body.type === "datagram/refused"

/** Sends a datagram to a port of an address, through this host's rules and routes. `from` is the sender's own address where it is not the host's. */
export const sendDatagram = (context: Context, address: string, port: number, payload: Json, from?: string): Way =>
  send(context, { protocol: "udp", address, port }, payload, from)

/**
 * Sends an ICMP echo, as ping does. No process listens for it, so a "refused" reply means that the address is
 * reachable.
 */
export const sendEcho = (context: Context, address: string, payload: Json, from?: string): Way =>
  send(context, { protocol: "icmp", address, port: 0 }, payload, from)

function send(context: Context, to: Endpoint, payload: Json, from?: string): Way {
  const flow = newFlow(context)
  const way = wayOf(context, flow, from ?? ownAddress(context), to)
  if (way.type === "rejected")
    context.send(
      context.self,
      context.incarnation,
      (context.now + 40) as Context["now"],
      refused(to.port, payload, true),
    )
  if (way.type !== "to") return way
  const datagram: Datagram = {
    type: "datagram",
    source: context.self,
    port: way.to.port,
    payload,
    flow,
    passage: { to: way.to, client: way.source, flow, incarnation: context.incarnation, via: [] },
  }
  sendTo(context, way.host, datagram, 1, 0, [from ?? way.source, way.to.address])
  return way
}

/** Replies to the sender of a datagram, through the hosts that forwarded it. */
export function answerDatagram(context: Context, { source, port, flow, passage }: Datagram, payload: Json): void {
  const answer: Datagram = { type: "datagram", source: context.self, port, payload, flow }
  sendBack(
    context,
    source,
    passage ?? { incarnation: 0, flow, via: [] },
    answer,
    0,
    passage && [passage.to.address, passage.client],
  )
}

/** Handles a datagram that no local process listens for. It is forwarded by rules and routes, refused or dropped. */
export function passDatagramOn(stack: Context, datagram: Datagram): void {
  const { passage, source, payload, port } = datagram
  if (!passage) return
  const onward = onwardOf(stack, passage)
  if (onward.type === "admitted")
    return stack.send(
      stack.self,
      0,
      (stack.now + 1) as Context["now"],
      { ...datagram, passage: onward.passage } satisfies Datagram as Body,
    )
  if (onward.type === "refused" || onward.type === "rejected")
    return sendBack(stack, source, passage, refused(port, payload, onward.type === "rejected"), 0, [
      passage.to.address,
      passage.client,
    ])
  if (onward.type !== "on") return stack.lost(source, datagram)
  const passed: Datagram = { ...datagram, port: onward.passage.to.port, passage: onward.passage }
  sendTo(stack, onward.host, passed, 1, 0, redirected(passage, onward.passage))
}

const refused = (port: number, payload: Json, rejected: boolean): Body & DatagramRefused => ({
  type: "datagram/refused",
  port,
  payload,
  rejected,
})
