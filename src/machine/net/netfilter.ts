import { networkOf as networkOfCidr, parseCidr, sizeOf } from "../../core/base/cidr.ts"
import { derived, memoised } from "../../core/base/memo.ts"
import type { Micros } from "../../core/base/time.ts"

export type Protocol = "tcp" | "udp" | "icmp"

/**
 * The conditions of an iptables rule. All that are present must hold. Rules normally see only the first packet of a
 * connection (flow).
 */
export interface Match {
  readonly protocol?: Protocol
  /** `source`, `notSource` and `destination` are CIDRs. `notSource` matches source addresses outside its CIDR. */
  readonly source?: string
  readonly notSource?: string
  readonly destination?: string
  /** `-i` and `-o` */
  readonly inInterface?: InterfaceMatch
  readonly outInterface?: InterfaceMatch
  /** `-m multiport --dports`, as ranges. */
  readonly ports?: readonly (readonly [first: number, last: number])[]
  /** `--dport` */
  readonly port?: number
  /** `--dport PORT:LAST` matches a range that starts at `port`. */
  readonly lastPort?: number
  /** `! --dport` */
  readonly notPort?: true
  /** `-m addrtype --dst-type LOCAL`: the destination is an address of this host. */
  readonly destinationLocal?: true
  /** `-m addrtype --src-type LOCAL`: the packet comes from this host itself. */
  readonly sourceLocal?: true
  /** `-m statistic --mode random`: the chance, above 0 and below 1. */
  readonly probability?: number
  /**
   * `-m recent --rcheck --seconds N`: the source was added to the named list (see {@link Rule.remember}) within the
   * last N seconds.
   */
  readonly recent?: { readonly name: string; readonly seconds: number }
  /** `-m mark [!] --mark 0x4000/0x4000`: whether the packet was marked for masquerading. */
  readonly marked?: boolean
  /** `-m conntrack --ctstate`: the first packet of a flow is NEW. */
  readonly state?: "NEW" | "INVALID" | "RELATED,ESTABLISHED"
}

export interface InterfaceMatch {
  /** A final "+" matches any suffix. */
  readonly name: string
  readonly negated: boolean
}

export type Target =
  | { readonly type: "jump"; readonly chain: string }
  | { readonly type: "dnat"; readonly address: string; readonly port: number }
  /** `REDIRECT --to-ports`: DNAT to this host. */
  | { readonly type: "redirect"; readonly port: number }
  /** `MARK --or-mark 0x4000`: marks the packet to be masqueraded when it leaves the host. */
  | { readonly type: "mark" }
  /** `MARK --xor-mark 0x4000` */
  | { readonly type: "unmark" }
  | { readonly type: "masquerade" | "reject" | "drop" | "accept" | "return" }

export interface Rule {
  readonly match: Match
  readonly target: Target
  /** `-m comment --comment` */
  readonly comment?: string
  /** `-m recent --set`: adds the source to the named list. */
  readonly remember?: string
}

/** The rules of one table, by chain, in order. Frozen, and replaced as a whole, as `iptables-restore` does. */
export type Chains = Readonly<Record<string, readonly Rule[]>>

/**
 * A host's netfilter tables. Built-in chains are present only if they have rules, and their default policy is ACCEPT.
 */
export interface Tables {
  readonly nat: Chains
  readonly filter: Chains
  /** Stored, but not applied to packets. */
  readonly mangle?: Chains
  /** Chains of the filter table whose policy is DROP. */
  readonly policies?: Readonly<Record<string, "drop">>
}

export const noTables: Tables = Object.freeze({ nat: Object.freeze({}), filter: Object.freeze({}) })

/** The packet fields that rules can match. */
export interface Packet {
  /** Set if the packet is a later packet of an open connection, and not its first. */
  readonly established?: true
  readonly protocol: Protocol
  readonly source: string
  readonly destination: string
  readonly port: number
}

/** The host state that rules can query. */
export interface HostEnvironment {
  readonly now: Micros
  readonly isLocal: (address: string) => boolean
  /** Its own address. */
  readonly address: string
  /** The device through which it reaches an address, and so receives packets from it. */
  readonly deviceFor: (address: string) => string
  /** Returns true with the given probability. */
  readonly chance: (probability: number) => boolean
  /** `remembered` returns when a source was last added to an `-m recent` list, and `remember` adds it now. */
  readonly remembered: (name: string, source: string) => Micros | undefined
  readonly remember: (name: string, source: string) => void
  /** Called with each rule that matches, for a traced packet. */
  readonly onMatch?: (chain: string, rule: Rule) => void
}

/** The result of traversing chains. `chains` lists those visited, in order, for request tracing. */
export interface Verdict {
  readonly type: "accept" | "reject" | "drop"
  readonly to: { readonly address: string; readonly port: number } | undefined
  readonly marked: boolean
  readonly masquerade: boolean
  readonly chains: readonly string[]
}

const blockingTargets: readonly Target["type"][] = ["drop", "reject"]

/**
 * Whether user-written rules may block packets to this host's processes: a chain has the policy DROP, or a rule drops,
 * rejects or redirects. Only then must the host check every packet, including those of open connections. kube-proxy's
 * chains ("KUBE-") are ignored, because they only reject addresses on which no process listens.
 */
export function isGuarded({ filter, nat, policies = {} }: Tables): boolean {
  const hasTarget = (chains: Chains, types: readonly Target["type"][]): boolean =>
    Object.keys(chains).some(
      (chain) => !chain.startsWith("KUBE-") && chains[chain]?.some(({ target }) => types.includes(target.type)),
    )
  return Object.keys(policies).length > 0 || hasTarget(nat, ["redirect"]) || hasTarget(filter, blockingTargets)
}

/** The maximum jump depth, which stops loops. kube-proxy's chains go four deep. */
const depthMax = 16
/**
 * The maximum number of rules evaluated in one traversal. Beyond it the packet is dropped, so that chains that jump to
 * each other cannot hang the simulation.
 */
const rulesMax = 20_000

/**
 * Runs a packet through a chain and the chains that it jumps to, until a rule decides, as netfilter does (iptables(8)).
 * `marked` carries a mark from an earlier chain. `policy` applies if no rule decides.
 */
export function walk(
  chains: Chains,
  start: string,
  packet: Packet,
  host: HostEnvironment,
  marked = false,
  policy: "accept" | "drop" = "accept",
): Verdict {
  const traversal: Traversal = {
    packet,
    host,
    source: numberOf(packet.source),
    destination: numberOf(packet.destination),
    ruleCount: 0,
    type: policy,
    to: undefined,
    marked,
    masquerade: false,
    chains: [],
  }
  runChain(linked(chains).get(start), traversal, 0)
  return {
    type: traversal.type,
    to: traversal.to,
    marked: traversal.marked,
    masquerade: traversal.masquerade,
    chains: traversal.chains,
  }
}

/** The state of one packet's traversal, including the verdict so far. */
type Traversal = { -readonly [K in keyof Verdict]: Verdict[K] } & {
  readonly chains: string[]
  readonly packet: Packet
  readonly host: HostEnvironment
  readonly source: number | undefined
  readonly destination: number | undefined
  /** The number of rules evaluated so far. */
  ruleCount: number
}

/** Runs one chain. Returns whether a rule in it, or in a chain that it jumps to, reached a verdict. */
function runChain(chain: Chain | undefined, traversal: Traversal, depth: number): boolean {
  if (!chain || depth > depthMax) return false
  traversal.chains.push(chain.name)
  const { byAddress, others } = (chain.index ??= indexOf(chain))
  for (const rule of byAddress.get(traversal.destination) ?? others) {
    if (++traversal.ruleCount > rulesMax) return decide(traversal, "drop")
    if (!matches(rule, traversal)) continue
    traversal.host.onMatch?.(chain.name, rule.written)
    if (rule.remember !== undefined) traversal.host.remember(rule.remember, traversal.packet.source)
    const { target } = rule
    if (target.type === "return") return false
    if (target.type === "jump" ? runChain(rule.next, traversal, depth + 1) : applyTarget(target, traversal)) return true
  }
  return false
}

/** Applies a target, and returns whether it ends the traversal. */
function applyTarget(target: Target, traversal: Traversal): boolean {
  if (target.type === "mark" || target.type === "unmark") {
    traversal.marked = target.type === "mark"
    return false
  }
  if (target.type === "dnat") traversal.to = { address: target.address, port: target.port }
  if (target.type === "redirect") traversal.to = { address: traversal.host.address, port: target.port }
  traversal.masquerade = target.type === "masquerade"
  return decide(traversal, target.type === "drop" || target.type === "reject" ? target.type : "accept")
}

function decide(traversal: Traversal, type: Verdict["type"]): true {
  traversal.type = type
  return true
}

function matches(rule: LinkedRule, { packet, host, source, destination, marked }: Traversal): boolean {
  if (rule.protocol !== undefined && rule.protocol !== packet.protocol) return false
  if (rule.port !== undefined) {
    const isInRange = packet.port >= rule.port && packet.port <= (rule.lastPort ?? rule.port)
    if (rule.notPort ? isInRange : !isInRange) return false
  }
  if (rule.ports && !rule.ports.some(([first, last]) => packet.port >= first && packet.port <= last)) return false
  if (rule.inInterface && !isDevice(host.deviceFor(packet.source), rule.inInterface)) return false
  if (rule.outInterface && !isDevice(host.deviceFor(packet.destination), rule.outInterface)) return false
  if (rule.destination && !isInBlock(destination, rule.destination)) return false
  if (rule.source && !isInBlock(source, rule.source)) return false
  if (rule.notSource && isInBlock(source, rule.notSource)) return false
  if (rule.destinationLocal && !host.isLocal(packet.destination)) return false
  if (rule.sourceLocal && !host.isLocal(packet.source)) return false
  if (rule.marked !== undefined && rule.marked !== marked) return false
  if (rule.state !== undefined && rule.state !== (packet.established ? "RELATED,ESTABLISHED" : "NEW")) return false
  if (rule.recent) {
    const at = host.remembered(rule.recent.name, packet.source)
    if (at === undefined || host.now - at > rule.recent.seconds * 1_000_000) return false
  }
  return rule.probability === undefined || host.chance(rule.probability)
}

const isDevice = (device: string, { name, negated }: InterfaceMatch): boolean =>
  negated !== (name.endsWith("+") ? device.startsWith(name.slice(0, -1)) : device === name)

export interface Block {
  readonly from: number
  readonly size: number
  readonly prefix: number
}

/** Parses an IPv4 CIDR into numbers. Returns undefined for invalid input. */
export const blockOf = memoised((cidr): Block | undefined => {
  const parsed = parseCidr(cidr.includes("/") ? cidr : `${cidr}/32`)
  return parsed?.family === 4
    ? { from: Number(networkOfCidr(parsed).address), size: Number(sizeOf(parsed)), prefix: parsed.prefix }
    : undefined
})

/** Parses an IPv4 address into a number. Returns undefined for invalid input. */
export const numberOf = memoised((address) => (address.includes("/") ? undefined : blockOf(address)?.from))

const isInBlock = (address: number | undefined, { from, size }: Block): boolean =>
  address !== undefined && address >= from && address < from + size

/** A chain prepared for traversal. */
interface Chain {
  readonly name: string
  readonly table: Chains
  /**
   * An index that avoids testing every rule, built on first use. For each single (/32) destination that a rule names,
   * `byAddress` lists the rules that could match it, in order. `others` lists the rules for any other destination.
   */
  index:
    | {
        readonly byAddress: ReadonlyMap<number | undefined, readonly LinkedRule[]>
        readonly others: readonly LinkedRule[]
      }
    | undefined
}

const linked = derived(
  (table: Chains): ReadonlyMap<string, Chain> =>
    new Map(Object.keys(table).map((name) => [name, { name, table, index: undefined }])),
)

function indexOf({ name, table }: Chain): NonNullable<Chain["index"]> {
  const byAddress = new Map<number, LinkedRule[]>()
  const others: LinkedRule[] = []
  for (const written of table[name] ?? []) {
    const rule = link(written, table)
    if (rule.destination?.size === 1)
      byAddress.set(rule.destination.from, [...(byAddress.get(rule.destination.from) ?? others), rule])
    else for (const list of [others, ...byAddress.values()]) list.push(rule)
  }
  return { byAddress, others }
}

type Addressed = "source" | "notSource" | "destination"

/**
 * A rule with numeric addresses and its jump target resolved. Every field is present, even if undefined, because
 * JavaScript engines read objects of one shape several times faster.
 */
type LinkedRule = { readonly [K in keyof Required<Match>]: (K extends Addressed ? Block : Match[K]) | undefined } & {
  readonly target: Target
  readonly remember: string | undefined
  readonly next: Chain | undefined
  readonly written: Rule
}

function link(written: Rule, table: Chains): LinkedRule {
  const { match, target, remember } = written
  const { protocol, port, lastPort, notPort, destinationLocal, sourceLocal, probability, recent, marked, state } = match
  const [source, notSource, destination] = [match.source, match.notSource, match.destination].map((cidr) =>
    cidr === undefined ? undefined : (blockOf(cidr) ?? noAddress),
  )
  const next = target.type === "jump" ? linked(table).get(target.chain) : undefined
  return {
    protocol,
    source,
    notSource,
    destination,
    port,
    lastPort,
    notPort,
    ports: match.ports,
    inInterface: match.inInterface,
    outInterface: match.outInterface,
    destinationLocal,
    sourceLocal,
    probability,
    recent,
    marked,
    state,
    target,
    remember,
    next,
    written,
  }
}

const noAddress: Block = { from: 0, size: 0, prefix: 32 }
