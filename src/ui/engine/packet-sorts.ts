import type { Hop } from "../../protocol/protocol.ts"

/** What messages are about. Probes do not leave their node, and are no messages of the network. */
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

/** The messages that the reader wants to see: those of hidden sorts are left out, but for what he did himself. */
export const shownHops = (hops: readonly Hop[], hidden: readonly PacketSort[]): readonly Hop[] =>
  hidden.length === 0 ? hops : hops.filter((hop) => hop.followed || !hidden.includes(sortOfHop(hop)))
