import type { Context, HostId } from "../sim/types.ts"
import { track } from "./conntrack.ts"
import { networkOf, ownAddress, remember, routeFor, type Endpoint, type HostNetwork } from "./host-network.ts"
import { walk, type Around, type Packet } from "./netfilter.ts"
import { hostAt } from "./places.ts"
import { policyDropOf } from "./policy-filter.ts"
import type { PolicyDrop } from "./policy-rules.ts"

/** Where the first packet of a flow goes from here, and as what. */
export type Way =
  | {
      readonly type: "to"
      /** The next host, which may be this one. */
      readonly host: HostId
      /** For whom it is now. */
      readonly to: Endpoint
      /** Whom the next host sees as its source. */
      readonly source: string
      /** Whether answers must come back through here. */
      readonly masqueraded: boolean
      /** The chains of rules that it went through, for whoever looks. */
      readonly chains: readonly string[]
    }
  /** A rule rejects it: its sender hears "connection refused" at once. */
  | { readonly type: "rejected"; readonly chains: readonly string[] }
  /** Its block is attached to this host, and nobody has the address: "no route to host", when nobody has answered for three seconds. */
  | { readonly type: "unreachable"; readonly chains: readonly string[] }
  /** It leaves, or a rule drops it, and nobody ever answers. */
  | { readonly type: "lost"; readonly chains: readonly string[]; readonly drop?: PolicyDrop }

/**
 * Takes the first packet of a flow through this host: the rules of the nat table, those of the filter table, the routing table, as netfilter
 * orders them; the host remembers the flow. `passing`: it comes from another host; a packet from a sandbox's address comes in the same way, others
 * are sent by the host itself.
 */
export function wayOf(
  context: Context,
  flow: number,
  source: string,
  to: Endpoint,
  { passing = false }: { readonly passing?: boolean } = {},
): Way {
  const network = networkOf(context)
  const arrives = passing || network.interfaces.has(source)
  const own = ownAddress(context)
  // A Pod's own loopback address is not the node's.
  const isForNode = to.address === own || (isLoopback(to.address) && !arrives)
  const mapped = isForNode ? hostPortTarget(network, to) : undefined
  if (isLoopback(to.address) && !mapped)
    return { type: "to", host: context.host, to, source, masqueraded: false, chains: [] }
  const packet: Packet = { protocol: to.protocol, source, destination: to.address, port: to.port }
  const around = aroundOf(context, network, own)
  const nat = walk(network.tables.nat, arrives ? "PREROUTING" : "OUTPUT", packet, around)
  const target: Endpoint = nat.to ? { protocol: to.protocol, ...nat.to } : (mapped ?? to)
  const route = target.address === own ? undefined : routeFor(network.routes, target.address)
  // A sandbox is reached through the route of its block; a host that nobody has given routes to has none to lose.
  const isOwn =
    target.address === own ||
    (network.interfaces.has(target.address) && (route ? route.via === undefined : network.routes.size === 0))
  const after: Packet = { ...packet, destination: target.address, port: target.port }
  const hook = !arrives ? "OUTPUT" : target.address === own ? "INPUT" : "FORWARD"
  const filter = walk(network.tables.filter, hook, after, around, nat.marked, network.tables.policies?.[hook])
  const chains = [...nat.chains, ...filter.chains]
  if (filter.type !== "accept") return { type: filter.type === "reject" ? "rejected" : "lost", chains }
  if (!isOwn && route && route.via === undefined) return { type: "unreachable", chains }
  const drop = network.policyFilter && policyDropOf(context, own, source, target)
  if (drop) return { type: "lost", chains, drop }
  const host = isOwn ? context.host : hostAt(context, route?.via ?? target.address)
  const leaving = walk(network.tables.nat, "POSTROUTING", after, around, nat.marked)
  const seen = leaving.masquerade ? own : source
  // Of what passes only that is remembered whose answers come back through here.
  if (to.protocol !== "icmp" && (!passing || target !== to || seen !== source))
    track(network.tracked, flow, {
      protocol: to.protocol,
      source,
      to,
      target,
      seen,
      state: "asked",
      since: context.now,
    })
  if (host === undefined) return { type: "lost", chains }
  return {
    type: "to",
    host,
    to: target,
    source: seen,
    masqueraded: leaving.masquerade && seen !== source,
    chains: [...chains, ...leaving.chains],
  }
}

/** Whether this host's filter lets a packet of an open flow on that leaves its process or comes to it. Rules of nat are asked about first packets alone. */
export function letsOn(context: Context, leaves: boolean, from: Place, to: Place): boolean {
  const network = networkOf(context)
  if (!network.guarded || isLoopback(to.address) || isLoopback(from.address)) return true
  const own = ownAddress(context)
  const hook = (leaves ? from : to).address !== own ? "FORWARD" : leaves ? "OUTPUT" : "INPUT"
  const packet: Packet = {
    protocol: "tcp",
    source: from.address,
    destination: to.address,
    port: to.port,
    established: true,
  }
  return (
    walk(network.tables.filter, hook, packet, aroundOf(context, network, own), false, network.tables.policies?.[hook])
      .type === "accept"
  )
}

/** The CNI plugin portmap forwards a node's port to the Pod that claims it with `hostPort`. */
function hostPortTarget({ interfaces }: HostNetwork, to: Endpoint): Endpoint | undefined {
  for (const [address, { portMappings }] of interfaces.entries()) {
    const mapping = portMappings?.find(
      ({ protocol, hostIP, hostPort }) =>
        protocol === to.protocol && hostPort === to.port && ["", "0.0.0.0", to.address].includes(hostIP),
    )
    if (mapping) return { protocol: to.protocol, address, port: mapping.containerPort }
  }
  return undefined
}

type Place = Pick<Endpoint, "address" | "port">

export const isLoopback = (address: string): boolean => address.startsWith("127.")

function aroundOf(context: Context, network: HostNetwork, own: string): Around {
  return {
    now: context.now,
    isLocal: (address) => address === own || isLoopback(address),
    chance: (probability) => context.draw("netfilter", 2 ** 31) < probability * 2 ** 31,
    remembered: (name, source) => network.recent.get(`${name} ${source}`),
    remember: (name, source) => remember(network, name, source, context.now),
  }
}
