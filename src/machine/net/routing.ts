import type { Context } from "../../core/sim/types.ts"
import { track } from "./conntrack.ts"
import {
  bridge,
  networkOf,
  ownAddress,
  remember,
  routeFor,
  uplink,
  type Endpoint,
  type HostNetwork,
} from "./host-network.ts"
import { walk, type HostEnvironment, type Packet } from "./netfilter.ts"
import { tapOf, type MatchedRule, type RoutingLog } from "./packet-tap.ts"
import { hostAt } from "./places.ts"
import { policyDropOf } from "./policy-filter.ts"
import type { RoutingResult } from "./routing-result.ts"
import { peerFor } from "./vxlan-device.ts"

/**
 * Routes the first packet of a flow through this host's nat table, filter table and routing table, in netfilter's
 * order, and adds the flow to connection tracking. `passing` means that the packet comes from another host. Such
 * packets, and those from a local Pod, start at the PREROUTING chain. All others originate on the host and start at
 * OUTPUT.
 */
export function routePacket(
  context: Context,
  flow: number,
  source: string,
  to: Endpoint,
  { passing = false }: { readonly passing?: boolean } = {},
): RoutingResult {
  const tap = tapOf(context)
  if (!tap?.follows(flow)) return decideRoute(context, flow, source, to, passing)
  const log: RoutingLog = { dnat: [], filter: [], snat: [] }
  const result = decideRoute(context, flow, source, to, passing, log)
  tap.routed(context, flow, log, result)
  return result
}

const logging = (environment: HostEnvironment, matched: MatchedRule[] | undefined): HostEnvironment =>
  matched ? { ...environment, onMatch: (chain, rule) => void matched.push({ chain, rule }) } : environment

function decideRoute(
  context: Context,
  flow: number,
  source: string,
  to: Endpoint,
  passing: boolean,
  log?: RoutingLog,
): RoutingResult {
  const network = networkOf(context)
  const arrives = passing || network.interfaces.has(source)
  const own = ownAddress(context)
  // A loopback address means this node only for packets that the node itself sends. In a Pod, it means the Pod.
  const isForNode = to.address === own || (isLoopback(to.address) && !arrives)
  const mapped = isForNode ? (hostPortTarget(network, to) ?? forwardedTarget(network, to)) : undefined
  if (isLoopback(to.address) && !mapped && !(isForNode && isNodePort(network, to)))
    return { type: "to", host: context.host, to, source, masqueraded: false, chains: [] }
  const packet: Packet = { protocol: to.protocol, source, destination: to.address, port: to.port }
  const environment = environmentOf(context, network, own)
  const nat = walk(network.tables.nat, arrives ? "PREROUTING" : "OUTPUT", packet, logging(environment, log?.dnat))
  const target: Endpoint = nat.to ? { protocol: to.protocol, ...nat.to } : (mapped ?? to)
  const route = target.address === own ? undefined : routeFor(network.routes, target.address)
  // The packet stays on this host if it is for the host's own address, or for a local Pod whose route is on-link (has
  // no `via`). On a host with no routes at all, local Pods need no route.
  const isOwn =
    target.address === own ||
    (network.interfaces.has(target.address) && (route ? route.via === undefined : network.routes.size === 0))
  const after: Packet = { ...packet, destination: target.address, port: target.port }
  const hook = !arrives ? "OUTPUT" : target.address === own ? "INPUT" : "FORWARD"
  if (network.forwardingOff && hook === "FORWARD" && source !== own) {
    if (log) log.decision = { target, route, hook, isAccepted: false, forwardingOff: true }
    return { type: "lost", chains: nat.chains }
  }
  const filter = walk(
    network.tables.filter,
    hook,
    after,
    logging(environment, log?.filter),
    nat.marked,
    network.tables.policies?.[hook],
  )
  if (log) log.decision = { target, route, hook, isAccepted: filter.type === "accept" }
  const chains = [...nat.chains, ...filter.chains]
  if (filter.type !== "accept") return { type: filter.type === "reject" ? "rejected" : "lost", chains }
  if (!isOwn && route && route.via === undefined) return { type: "unreachable", chains }
  const drop = network.policyFilter && policyDropOf(context, own, source, target)
  if (drop) return { type: "lost", chains, drop }
  const peer = peerFor(network.vxlan, route)
  const host = isOwn ? context.host : hostAt(context, peer?.remote ?? route?.via ?? target.address)
  const leaving = walk(network.tables.nat, "POSTROUTING", after, logging(environment, log?.snat), nat.marked)
  // The host's address is that of the outgoing device, both for masquerading and for its own sockets.
  const outgoing = (peer && network.vxlan?.address) ?? own
  const seen = leaving.masquerade || (source === own && target === to) ? outgoing : source
  // A reply between two ports of Flannel's bridge is switched, not routed. Only br_netfilter can reverse its DNAT.
  const isBridged = isOwn && target.address !== own && seen === source && network.interfaces.has(source)
  if (network.vxlan && network.bridgeUnfiltered && isBridged && target !== to) {
    if (log) log.decision = { target, route, hook, isAccepted: false, bridgeUnfiltered: true }
    return { type: "lost", chains }
  }
  // Track every TCP or UDP flow that starts on this host. Track a forwarded one only if NAT rewrote it, because only
  // then must its replies return through this host.
  if (to.protocol !== "icmp" && (!passing || target !== to || seen !== source))
    track(network.tracked, flow, {
      protocol: to.protocol,
      source,
      to,
      target,
      seen,
      state: "asked",
      since: context.now,
      opener: context.self,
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

/**
 * Whether this host's filter table accepts an outgoing or incoming packet of an open flow. The nat table applies only
 * to first packets.
 */
export function acceptsEstablished(
  context: Context,
  isOutgoing: boolean,
  from: SocketAddress,
  to: SocketAddress,
): boolean {
  const network = networkOf(context)
  if (!(network.guarded || network.forwardingOff) || isLoopback(to.address) || isLoopback(from.address)) return true
  const own = ownAddress(context)
  const hook = (isOutgoing ? from : to).address !== own ? "FORWARD" : isOutgoing ? "OUTPUT" : "INPUT"
  if (network.forwardingOff && from.address !== own && to.address !== own) return false
  const packet: Packet = {
    protocol: "tcp",
    source: from.address,
    destination: to.address,
    port: to.port,
    established: true,
  }
  return (
    walk(
      network.tables.filter,
      hook,
      packet,
      environmentOf(context, network, own),
      false,
      network.tables.policies?.[hook],
    ).type === "accept"
  )
}

/**
 * The Pod address and container port for a packet to this node, if a Pod claims that port with `hostPort`. This models
 * the portmap CNI plugin.
 */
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

const forwardedTarget = ({ forwardedPorts }: HostNetwork, to: Endpoint): Endpoint | undefined =>
  to.protocol === "tcp" && isLoopback(to.address) ? forwardedPorts?.[to.port] : undefined

/** In iptables mode, kube-proxy serves node ports on the loopback address too. */
const isNodePort = ({ tables }: HostNetwork, { protocol, port }: Endpoint): boolean =>
  tables.nat["KUBE-NODEPORTS"]?.some(({ match }) => match.port === port && match.protocol === protocol) ?? false

type SocketAddress = Pick<Endpoint, "address" | "port">

export const isLoopback = (address: string): boolean => address.startsWith("127.")

function deviceFor({ interfaces, routes, vxlan }: HostNetwork, address: string): string {
  const veth = interfaces.get(address)?.name
  if (veth !== undefined) return vxlan ? bridge : veth
  return vxlan && routeFor(routes, address)?.device === vxlan.name ? vxlan.name : uplink
}

export function environmentOf(context: Context, network: HostNetwork, own: string): HostEnvironment {
  return {
    now: context.now,
    isLocal: (address) => address === own || isLoopback(address),
    address: own,
    deviceFor: (address) => (address === own || isLoopback(address) ? "lo" : deviceFor(network, address)),
    chance: (probability) => context.draw("netfilter", 2 ** 31) < probability * 2 ** 31,
    remembered: (name, source) => network.recent.get(`${name} ${source}`),
    remember: (name, source) => remember(network, name, source, context.now),
  }
}
