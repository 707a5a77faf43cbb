import type { Hop } from "../../protocol/protocol.ts"

/** The categories of messages. Probes stay on their node, so they are not network messages. */
export type PacketSort = "api" | "heartbeats" | "dns" | "requests"
export const packetSorts: readonly PacketSort[] = ["api", "heartbeats", "dns", "requests"]

const sortOfKind: Readonly<Record<string, PacketSort>> = {
  datagram: "dns",
  visit: "requests",
  answer: "requests",
  failure: "requests",
}

export const sortOfHop = ({ kind, heartbeat }: Pick<Hop, "kind" | "heartbeat">): PacketSort =>
  heartbeat ? "heartbeats" : (sortOfKind[kind] ?? "api")

/** Filters out hidden categories, except for messages that the user's action caused. */
export const shownHops = (hops: readonly Hop[], hidden: readonly PacketSort[]): readonly Hop[] =>
  hidden.length === 0 ? hops : hops.filter((hop) => hop.followed || !hidden.includes(sortOfHop(hop)))
