import type { Hop } from "../../worker/protocol/protocol.ts"

/**
 * The categories of network messages that the user can hide in the diagram. There is none for the kubelet's probes,
 * which never leave their node.
 */
export type PacketCategory = "api" | "heartbeats" | "dns" | "requests"
export const packetCategories: readonly PacketCategory[] = ["api", "heartbeats", "dns", "requests"]

const categoryOfKind: Readonly<Record<string, PacketCategory>> = {
  datagram: "dns",
  visit: "requests",
  answer: "requests",
  failure: "requests",
}

export const categoryOfHop = ({ kind, heartbeat }: Pick<Hop, "kind" | "heartbeat">): PacketCategory =>
  heartbeat ? "heartbeats" : (categoryOfKind[kind] ?? "api")

/** Filters out the messages (hops) in hidden categories, except those that the user's action caused. */
export const shownHops = (hops: readonly Hop[], hidden: readonly PacketCategory[]): readonly Hop[] =>
  hidden.length === 0 ? hops : hops.filter((hop) => hop.followed || !hidden.includes(categoryOfHop(hop)))
