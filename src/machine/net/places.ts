import type { Directory } from "../../core/api/calls/directory.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import type { Json, JsonObject } from "../../core/base/json.ts"
import { Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"
import { actorId, type ActorId, type Context, type HostId, type HostSpec } from "../../core/sim/types.ts"

/** The minimum and typical latency of one hop, in microseconds. Jitter is uniform around the typical value. */
export interface Latency {
  readonly floor: Micros
  readonly typical: Micros
}

/** Latencies by distance. `edge` is any hop to or from a host without a zone, such as the laptop or clients. */
export interface Latencies {
  readonly loopback: Latency
  readonly rack: Latency
  readonly zone: Latency
  readonly edge: Latency
}

export const defaultLatencies: Latencies = deepFreeze({
  loopback: { floor: 20 as Micros, typical: 20 as Micros },
  rack: { floor: 200 as Micros, typical: 300 as Micros },
  zone: { floor: 800 as Micros, typical: 1_000 as Micros },
  edge: { floor: 4_000 as Micros, typical: 5_000 as Micros },
})

/** A fault's effect on matching packets. Loss, duplication and reordering are probabilities in percent. */
export type Effect =
  | { readonly type: "partition" }
  | { readonly type: "latency"; readonly extraMicros: Micros; readonly jitterMicros: Micros }
  | { readonly type: "loss"; readonly percent: number }
  | { readonly type: "duplicate"; readonly percent: number }
  | { readonly type: "reorder"; readonly percent: number; readonly byMicros: Micros }
  /** Applies to each sending address separately. Only for a rule between Pods. */
  | { readonly type: "bandwidth"; readonly bytesPerSecond: number }
  /** Answers the DNS queries that the Pods in `from` send over UDP, for the names that match a shell pattern. */
  | { readonly type: "dns"; readonly patterns: readonly string[]; readonly answer: "SERVFAIL" | "NXDOMAIN" | "random" }

/** A range of addresses, with one port or all. */
export type ExternalPeer = {
  readonly cidr: string
  readonly port?: number
}

/**
 * A network fault. Each end is a list of host names, zone names or "*". With `oneWay`, the reverse direction is
 * unaffected.
 */
export type Rule = {
  readonly id: string
  readonly from: readonly string[]
  readonly to: readonly string[]
  readonly oneWay?: boolean
  /** If set, `from` and `to` are Pod IPs or "*", as with tc or iptables in a Pod's network namespace. */
  readonly pods?: true
  /** A rule between Pods also applies to the packets that `from` sends to these addresses. */
  readonly external?: readonly ExternalPeer[]
  readonly effect: Effect
}

/**
 * A routing table entry. Without `via` the CIDR is on-link: each address is either one of this host's interfaces or
 * unreachable.
 */
export interface Route {
  /** The destination CIDR. */
  readonly to: string
  /** The address of the host that is the next hop. */
  readonly via?: string
  readonly device: string
}

/** A host's location. `zone` is empty for a host outside the datacenter. */
export interface Place {
  readonly name: string
  readonly address: string
  readonly zone: string
}

/**
 * The state of the simulated network (the fabric). A large simulation is split across workers (shards). They all apply
 * the same changes at the same simulated time, so their copies of this state are identical.
 */
export interface FabricState {
  /** Every host that has ever existed, indexed by host number minus one. */
  places: readonly Place[]
  readonly addresses: Table<string, HostId>
  rules: readonly Rule[]
  /**
   * The virtual machines that are switched off. Only the simulated cloud provider may read this; Kubernetes components
   * must not.
   */
  poweredOff?: readonly HostId[]
  /** See `directory.ts`. */
  directory?: Directory
  readonly latencies: Latencies
}

export const fabricOf = (context: Context): FabricState => context.fabric as FabricState

/** One of the `facts` in the spec of the current process's host. */
export const factOf = ({ machines, host }: Context, name: string): Json | undefined =>
  machines[host - 1]?.spec.facts[name]

/** How late proxies learn of a changed endpoint. All nodes have the same delay, and the first host is a node. */
export const routingDelayOf = (hosts: readonly { readonly spec: HostSpec }[]): Micros =>
  Number(hosts[0]?.spec.facts["routingMicros"] ?? 0) as Micros

/**
 * The host that has this address, or else the host that owns the address's /24. A host declares such a range with
 * `block` in the `facts` of its spec.
 */
export const hostAt = (context: Context, address: string): HostId | undefined =>
  fabricOf(context).addresses.get(address) ?? fabricOf(context).addresses.get(address.replace(/\d+$/, "0/24"))

export function latencyBetween(state: FabricState, from: HostId, to: HostId): Latency {
  const { loopback, rack, zone, edge } = state.latencies
  if (from === to) return loopback
  const a = state.places[from - 1]?.zone
  const b = state.places[to - 1]?.zone
  if (!a || !b) return edge
  return a === b ? rack : zone
}

/**
 * The minimum latency between any two hosts, which is how far the workers that share a simulation (shards) may run
 * ahead of each other. It also holds for hosts added later, because every pair of hosts has `rack`, `zone` or `edge`
 * latency, and faults only add to it.
 */
export const floorBetweenHosts = ({ rack, zone, edge }: Latencies): Micros =>
  Math.min(rack.floor, zone.floor, edge.floor) as Micros

/** The initial state of the network: the given hosts, and no faults. */
export function initialState(hosts: readonly HostSpec[], latencies: Latencies): FabricState {
  const places = hosts.map(placeOf)
  const addresses = new Table(places.map((place, i) => [place.address, (i + 1) as HostId]))
  hosts.forEach(({ facts }, i) => {
    if (facts["block"] !== undefined) addresses.set(text(facts, "block"), (i + 1) as HostId)
    for (const alias of (facts["aliases"] ?? []) as readonly string[]) addresses.set(alias, (i + 1) as HostId)
  })
  return {
    places: deepFreeze(places),
    addresses,
    rules: Object.freeze([]),
    latencies,
  }
}

/** Adds a host, with the next host number. */
export function addPlace(state: FabricState, spec: HostSpec): void {
  const place = placeOf(spec)
  state.places = deepFreeze([...state.places, place])
  state.addresses.set(place.address, state.places.length as HostId)
}

const placeOf = ({ name, facts }: HostSpec): Place => ({
  name,
  address: text(facts, "address"),
  zone: text(facts, "zone"),
})

const text = (facts: JsonObject, key: string): string => {
  const value: Json | undefined = facts[key]
  return typeof value === "string" ? value : ""
}

/** The actor ID of a host's network stack, which dispatches packets to listeners. */
export const stackOf = (host: HostId): ActorId => actorId(host, 0)
