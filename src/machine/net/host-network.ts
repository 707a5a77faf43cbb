import { deepFreeze } from "../../core/base/freeze.ts"
import { Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"
import type { ActorId, Context } from "../../core/sim/types.ts"
import { blockOf, isGuarded, noTables, numberOf, type Block, type Protocol, type Tables } from "./netfilter.ts"
import { fabricOf, type Route } from "./places.ts"
import type { DroppedConnection, PolicyFilter } from "./policy-rules.ts"
import { vxlanMtu, type VxlanDevice } from "./vxlan-device.ts"

export interface Endpoint {
  readonly protocol: Protocol
  readonly address: string
  readonly port: number
}

/** A machine's network interface, and the bridge to which Flannel attaches Pods. */
export const uplink = "eth0"
export const bridge = "cni0"

/** A network interface for a Pod sandbox's address on this host. */
export interface Interface {
  /** The host's end of the veth pair, as `ip link` shows it. */
  readonly name: string
  /** The Pod's UID. */
  readonly pod: string
  readonly portMappings?: readonly PortMapping[]
}

/** A container's `hostPort`. An empty `hostIP` stands for all of the node's addresses. */
export interface PortMapping {
  readonly protocol: string
  readonly hostIP: string
  readonly hostPort: number
  readonly containerPort: number
}

type SocketAddress = Pick<Endpoint, "address" | "port">

/**
 * The state of a tracked connection: waiting for a reply ("asked"), established ("open"), finished ("over") or
 * "refused".
 */
export type FlowState = "asked" | "open" | "over" | "refused"

/**
 * A conntrack entry for a flow (a TCP connection or UDP exchange) that started on this host or was forwarded by it.
 * `to` is the original destination, and `target` the destination after NAT.
 */
export interface TrackedFlow {
  readonly protocol: Exclude<Protocol, "icmp">
  readonly source: string
  readonly to: SocketAddress
  readonly target: SocketAddress
  /** The source address after NAT. */
  readonly seen: string
  readonly state: FlowState
  /** When it entered that state. */
  readonly since: Micros
  /** The process that sent its first packet from this host. Only the diagram reads it. */
  readonly opener?: ActorId
  /** When the last forwarded frame will arrive. Later frames must not overtake it. */
  readonly passedAt?: Micros
}

/** A host kernel's network state. It is lost when the host goes down. */
export interface HostNetwork {
  readonly interfaces: Table<string, Interface>
  /** The routing table, with one route per CIDR. See {@link routeKeyOf}. */
  readonly routes: Table<number, Route>
  /** The netfilter (iptables) rules. The object is frozen, and replaced as a whole. */
  tables: Tables
  /** Whether user-written rules in `tables` may block packets to local processes. See {@link isGuarded}. */
  guarded: boolean
  /** Whether `net.ipv4.ip_forward` is 0. The host then drops the packets that are neither from it nor for it. */
  forwardingOff?: boolean
  /** Whether packets that cross a bridge bypass netfilter: `br_netfilter` is not loaded, or is told to skip iptables. */
  bridgeUnfiltered?: boolean
  /**
   * The NetworkPolicy rules that this host enforces. Frozen. Absent unless a NetworkPolicy selects a Pod on this host.
   */
  policyFilter?: PolicyFilter
  vxlan?: VxlanDevice
  /** The TCP ports of localhost that lead to another host, as those that kind and k3d publish do. Frozen. */
  forwardedPorts?: Readonly<Record<number, Endpoint>>
  /** The connections that NetworkPolicies recently dropped, newest first. Frozen. */
  policyDrops?: readonly DroppedConnection[]
  /**
   * When each source address was last added to an iptables `recent` list. The key is the list's name, a space and the
   * address.
   */
  readonly recent: Table<string, Micros>
  /** The connection tracking table, by flow number (see {@link newFlow}). */
  readonly tracked: Table<number, TrackedFlow>
  /** When the queue of each sender with a bandwidth limit will be empty. */
  queues?: Table<string, Micros>
  /** The source port of the next flow that begins here. */
  nextPort: number
}

const recentMax = 10_000
/** Linux's ephemeral port range. */
const [firstPort, lastPort] = [32_768, 60_999]
const portsPerHost = 65_536

/** The network state of the current process's host. */
export function networkOf(context: Context): HostNetwork {
  const stack = context.stack as { network?: HostNetwork }
  stack.network ??= {
    interfaces: new Table(),
    routes: new Table(),
    tables: noTables,
    guarded: false,
    recent: new Table(),
    tracked: new Table(),
    nextPort: firstPort,
  }
  return stack.network
}

/** The host's own address. */
export const ownAddress = (context: Context): string => fabricOf(context).places[context.host - 1]?.address ?? ""

/** The MTU of the Pods on this host. */
export const podMtu = ({ stack }: Context): number =>
  (stack as { readonly network?: HostNetwork }).network?.vxlan ? vxlanMtu : 1_500

/** Adds the interface for a Pod sandbox's address. */
export const addInterface = (context: Context, address: string, own: Interface): void =>
  networkOf(context).interfaces.set(address, deepFreeze(own))

export const removeInterface = (context: Context, address: string): boolean =>
  networkOf(context).interfaces.delete(address)

/** Replaces all routes. */
export function setRoutes(context: Context, routes: readonly Route[]): void {
  networkOf(context).routes.clear()
  for (const route of routes) setRoute(context, route)
}

/** Adds a route, replacing any route to the same CIDR. */
export function setRoute(context: Context, route: Route): void {
  const block = blockOf(route.to)
  if (block) networkOf(context).routes.set(routeKeyOf(block), deepFreeze(route))
}

export function removeRoute(context: Context, to: string): void {
  const block = blockOf(to)
  if (block) networkOf(context).routes.delete(routeKeyOf(block))
}

export function setTables(context: Context, tables: Tables): void {
  const network = networkOf(context)
  network.tables = deepFreeze(tables)
  network.guarded = isGuarded(tables)
}

export function remember(network: HostNetwork, name: string, source: string, now: Micros): void {
  const key = `${name} ${source}`
  if (network.recent.size >= recentMax && !network.recent.has(key))
    network.recent.delete(network.recent.keys()[0] ?? "")
  network.recent.set(key, now)
}

/**
 * Allocates the number of a new flow (a TCP connection or UDP exchange), which is the same on every host along the
 * path. It combines the originating host with a source port that no open connection uses.
 */
export function newFlow(context: Context): number {
  const network = networkOf(context)
  const flowAt = (port: number): number => context.host * portsPerHost + port
  while (network.tracked.get(flowAt(network.nextPort))?.state === "open") network.nextPort = portAfter(network.nextPort)
  const flow = flowAt(network.nextPort)
  network.nextPort = portAfter(network.nextPort)
  return flow
}

const portAfter = (port: number): number => (port >= lastPort ? firstPort : port + 1)

export const sourcePortOf = (flow: number): number => flow % portsPerHost

/** The route for an address, by longest-prefix match. */
export function routeFor(routes: HostNetwork["routes"], address: string): Route | undefined {
  const number = numberOf(address)
  let longest = routes.last()
  while (number !== undefined && longest) {
    const { size, prefix } = blockOf(longest[1].to) as Block
    const route = routes.get(routeKeyOf({ prefix, from: number - (number % size) }))
    if (route) return route
    longest = routes.atOrBelow(routeKeyOf({ prefix, from: 0 }) - 1)
  }
  return undefined
}

/** A route's key in the table, which sorts by prefix length and then by address. */
const routeKeyOf = ({ prefix, from }: Pick<Block, "prefix" | "from">): number => prefix * 2 ** 32 + from
