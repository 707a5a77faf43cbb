import type { Micros } from "../../core/base/time.ts"
import { hostOf, type Body, type Context } from "../../core/sim/types.ts"
import { networkOf, type FlowState } from "./host-network.ts"
import { decideForwarding, type PacketHeader } from "./packet-header.ts"
import { stackOf } from "./places.ts"
import { sampleLink } from "./rules.ts"
import { retryFirst, sendClose, type NetError, type Packet, type ForwardedPacket } from "./sockets.ts"

// Forwarding of TCP connections by an intermediate host that has rewritten their source or destination (NAT).

export const isForwardedPacket = (body: Body): body is ForwardedPacket => body.type === "passing"

/** Linux reports "no route to host" after this long without a reply from an on-link neighbour. */
const unreachableMicros = 3_000_000

/**
 * Handles a connection attempt that no local process listens for. It is forwarded by rules and routes, refused or
 * dropped.
 */
export function forwardOpen(stack: Context, packet: Packet, header: PacketHeader): void {
  const decision = decideForwarding(stack, header)
  const { address, port } = header.to
  const refuse = (code: NetError["code"], reason: string, after = 0): void =>
    sendClose(
      stack,
      packet.connection,
      packet.source,
      packet.sourceIncarnation,
      { code, message: `dial tcp ${address}:${port}: connect: ${reason}` },
      (stack.now + after) as Micros,
    )
  if (decision.type === "refused" || decision.type === "rejected") return refuse("refused", "connection refused")
  if (decision.type === "unreachable") return refuse("unreachable", "no route to host", unreachableMicros)
  if (decision.type !== "on" && decision.type !== "admitted") return stack.lost(packet.source, packet)
  const passed: Packet = { ...packet, frame: { ...packet.frame, type: "open", passage: decision.passage } }
  if (decision.type === "admitted") return stack.send(stack.self, 0, (stack.now + 1) as Micros, passed)
  const verdict = sampleLink(stack, decision.host)
  // The SYN is lost. It is not resent from here, because the client retransmits it.
  if (verdict.type === "drop" || verdict.losses > 0) return stack.lost(packet.source, packet)
  stack.send(stackOf(decision.host), 0, (stack.now + verdict.micros) as Micros, passed)
}

const states: Readonly<Partial<Record<Packet["frame"]["type"], FlowState>>> = { accept: "open", close: "over" }

/**
 * Forwards a frame, preserving order. If a network fault drops the frame, this host stops tracking the connection, and
 * later frames get a reset.
 */
export function forwardFrame(stack: Context, forwarded: ForwardedPacket): void {
  const {
    packet,
    for: to,
    incarnation,
    flow,
    via: [next, ...via],
  } = forwarded
  const { tracked } = networkOf(stack)
  const entry = tracked.get(flow)
  if (!entry)
    return sendClose(stack, packet.connection, packet.source, packet.sourceIncarnation, {
      code: "reset",
      message: "read: connection reset by peer",
    })
  const verdict = sampleLink(stack, next ?? hostOf(to))
  if (verdict.type === "drop") {
    tracked.delete(flow)
    return stack.lost(to, packet)
  }
  const resent = verdict.losses === 0 ? 0 : retryFirst * ((1 << verdict.losses) - 1)
  const at = Math.max(stack.now + verdict.micros + resent, (entry.passedAt ?? 0) + 1) as Micros
  const state = states[packet.frame.type] ?? entry.state
  tracked.set(flow, { ...entry, state, passedAt: at, since: state === entry.state ? entry.since : stack.now })
  if (next === undefined) stack.send(to, incarnation, at, packet)
  else stack.send(stackOf(next), 0, at, { ...forwarded, via } satisfies ForwardedPacket)
}
