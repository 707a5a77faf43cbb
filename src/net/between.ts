import type { Micros } from "../base/time.ts"
import { hostOf, type Body, type Context } from "../sim/types.ts"
import { networkOf, type FlowState } from "./host-network.ts"
import { onwardOf, type Passage } from "./passage.ts"
import { stackOf } from "./places.ts"
import { judge } from "./rules.ts"
import { retryFirst, sendClose, type NetError, type Packet, type Passing } from "./sockets.ts"

// Forwarding of TCP connections by an intermediate host that has rewritten their source or destination (NAT).

export const isPassing = (body: Body): body is Passing => body.type === "passing"

/** Linux reports "no route to host" after this long without a reply from an on-link neighbour. */
const unreachableMicros = 3_000_000

/**
 * Handles a connection attempt that no local process listens for. It is forwarded by rules and routes, refused or
 * dropped.
 */
export function passOpening(stack: Context, packet: Packet, passage: Passage): void {
  const onward = onwardOf(stack, passage)
  const { address, port } = passage.to
  const refuse = (code: NetError["code"], words: string, after = 0): void =>
    sendClose(
      stack,
      packet.connection,
      packet.source,
      packet.sourceIncarnation,
      { code, message: `dial tcp ${address}:${port}: connect: ${words}` },
      (stack.now + after) as Micros,
    )
  if (onward.type === "refused" || onward.type === "rejected") return refuse("refused", "connection refused")
  if (onward.type === "unreachable") return refuse("unreachable", "no route to host", unreachableMicros)
  if (onward.type !== "on" && onward.type !== "admitted") return stack.lost(packet.source, packet)
  const passed: Packet = { ...packet, frame: { ...packet.frame, type: "open", passage: onward.passage } }
  if (onward.type === "admitted") return stack.send(stack.self, 0, (stack.now + 1) as Micros, passed)
  const verdict = judge(stack, onward.host)
  // The client will retry.
  if (verdict.type === "drop" || verdict.losses > 0) return stack.lost(packet.source, packet)
  stack.send(stackOf(onward.host), 0, (stack.now + verdict.micros) as Micros, passed)
}

const states: Readonly<Partial<Record<Packet["frame"]["type"], FlowState>>> = { accept: "open", close: "over" }

/**
 * Forwards a frame, preserving order. If the frame is dropped, this host stops tracking the connection, and later
 * frames get a reset.
 */
export function passFrame(stack: Context, passing: Passing): void {
  const {
    packet,
    for: to,
    incarnation,
    flow,
    via: [next, ...via],
  } = passing
  const { tracked } = networkOf(stack)
  const entry = tracked.get(flow)
  if (!entry)
    return sendClose(stack, packet.connection, packet.source, packet.sourceIncarnation, {
      code: "reset",
      message: "read: connection reset by peer",
    })
  const verdict = judge(stack, next ?? hostOf(to))
  if (verdict.type === "drop") {
    tracked.delete(flow)
    return stack.lost(to, packet)
  }
  const resent = verdict.losses === 0 ? 0 : retryFirst * ((1 << verdict.losses) - 1)
  const at = Math.max(stack.now + verdict.micros + resent, (entry.passedAt ?? 0) + 1) as Micros
  const state = states[packet.frame.type] ?? entry.state
  tracked.set(flow, { ...entry, state, passedAt: at, since: state === entry.state ? entry.since : stack.now })
  if (next === undefined) stack.send(to, incarnation, at, packet)
  else stack.send(stackOf(next), 0, at, { ...passing, via } satisfies Passing as Body)
}
