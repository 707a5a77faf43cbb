import { deepFreeze } from "../../../core/base/freeze.ts"
import { hashValue } from "../../../core/base/hash.ts"
import type { Chains, Match, Rule, Tables, Target } from "../../../machine/net/netfilter.ts"
import { endpointChain, serviceChain } from "./chain-names.ts"
import { canary } from "./installed-rules.ts"
import { portsOf, servingOf, type Endpoint, type EndpointSlice, type Service, type ServicePort } from "./services.ts"

/** The node that the rules are generated for. */
export interface Place {
  readonly node: string
  /** The Pod CIDR. Traffic from outside it to a cluster IP is masqueraded. */
  readonly clusterCidr: string
}

/** A Service with its EndpointSlices. */
export interface ServiceWithSlices {
  readonly service: Service
  readonly slices: readonly EndpointSlice[]
}

/** The rules of one Service: its entries in the shared chains, and its own chains. */
interface ServiceRules {
  readonly nat: Chains
  readonly filter: Chains
}

export const jump = (chain: string): Target => ({ type: "jump", chain })
export const rule = (match: Match, target: Target, comment?: string): Rule => ({
  match,
  target,
  ...(comment === undefined ? {} : { comment }),
})
const [mark, reject, drop, accept]: readonly Target[] = [
  jump("KUBE-MARK-MASQ"),
  { type: "reject" },
  { type: "drop" },
  { type: "accept" },
]

/**
 * The rules that do not depend on any Service, such as the jumps from the built-in chains to kube-proxy's chains.
 * Upstream: iptablesJumpChains.
 */
const hooks: Tables = deepFreeze({
  nat: {
    PREROUTING: [rule({}, jump("KUBE-SERVICES"), "kubernetes service portals")],
    OUTPUT: [rule({}, jump("KUBE-SERVICES"), "kubernetes service portals")],
    POSTROUTING: [rule({}, jump("KUBE-POSTROUTING"), "kubernetes postrouting rules")],
    "KUBE-MARK-MASQ": [rule({}, { type: "mark" })],
    "KUBE-POSTROUTING": [
      rule({ marked: false }, { type: "return" }),
      rule({}, { type: "unmark" }),
      rule({}, { type: "masquerade" }, "kubernetes service traffic requiring SNAT"),
    ],
  },
  filter: {
    INPUT: [
      rule({}, jump("KUBE-NODEPORTS"), "kubernetes health check service ports"),
      rule({ state: "NEW" }, jump("KUBE-EXTERNAL-SERVICES"), "kubernetes externally-visible service portals"),
      rule({ state: "NEW" }, jump("KUBE-PROXY-FIREWALL"), "kubernetes load balancer firewall"),
    ],
    FORWARD: [
      rule({ state: "NEW" }, jump("KUBE-PROXY-FIREWALL"), "kubernetes load balancer firewall"),
      rule({}, jump("KUBE-FORWARD"), "kubernetes forwarding rules"),
      rule({ state: "NEW" }, jump("KUBE-SERVICES"), "kubernetes service portals"),
      rule({ state: "NEW" }, jump("KUBE-EXTERNAL-SERVICES"), "kubernetes externally-visible service portals"),
    ],
    OUTPUT: [
      rule({ state: "NEW" }, jump("KUBE-PROXY-FIREWALL"), "kubernetes load balancer firewall"),
      rule({ state: "NEW" }, jump("KUBE-SERVICES"), "kubernetes service portals"),
    ],
    "KUBE-FORWARD": [
      rule({ state: "INVALID" }, drop as Target),
      rule({ marked: true }, accept as Target, "kubernetes forwarding rules"),
      rule({ state: "RELATED,ESTABLISHED" }, accept as Target, "kubernetes forwarding conntrack rule"),
    ],
    "KUBE-PROXY-FIREWALL": [],
  },
})

/** The last rule of KUBE-SERVICES: traffic to a local address may be for a node port. */
const nodePorts = deepFreeze(
  rule(
    { destinationLocal: true },
    jump("KUBE-NODEPORTS"),
    "kubernetes service nodeports; NOTE: this must be the last rule in this chain",
  ),
)

/** Size limit of the per-Service cache. Many machines compute rules for the same Services. */
const rulesCacheMax = 20_000
const rulesCache = new Map<string, ServiceRules>()
const tablesCache = new Map<string, Tables>()
const tablesCacheMax = 100

/**
 * The netfilter rules that implement Services on a machine. Pure and memoized by its inputs, so machines with the same
 * inputs share one result. Upstream: syncProxyRules in pkg/proxy/iptables.
 */
export function tablesFor(services: readonly ServiceWithSlices[], place: Place): Tables {
  const keys = services.map((each) => keyOf(each, place))
  const key = keys.join("\n")
  const known = tablesCache.get(key)
  if (known) return known
  const own = services.map((each, i) =>
    cachedIn(rulesCache, rulesCacheMax, keys[i] ?? "", () => rulesOfService(each, place)),
  )
  const nat = joined([
    hooks.nat,
    { "KUBE-SERVICES": [], "KUBE-NODEPORTS": [], [canary]: [] },
    ...own.map((part) => part.nat),
  ])
  const filter = joined([
    hooks.filter,
    { "KUBE-SERVICES": [], "KUBE-EXTERNAL-SERVICES": [], "KUBE-NODEPORTS": [], [canary]: [] },
    ...own.map((part) => part.filter),
  ])
  return cachedIn(tablesCache, tablesCacheMax, key, () =>
    deepFreeze({
      nat: { ...nat, "KUBE-SERVICES": [...(nat["KUBE-SERVICES"] ?? []), nodePorts] },
      filter,
      mangle: { [canary]: [] },
    }),
  )
}

/** The cache key for a Service's rules. It includes the node only if the Service has a Local traffic policy. */
function keyOf({ service, slices }: ServiceWithSlices, { node, clusterCidr }: Place): string {
  const { spec } = service
  const isLocal = spec?.externalTrafficPolicy === "Local" || spec?.internalTrafficPolicy === "Local"
  // Include a hash of the content, because two branches of a simulation's history may have different objects with the
  // same `resourceVersion`.
  const read = [service, ...slices].map(
    (object) => `${object.metadata.uid}@${object.metadata.resourceVersion} ${hashValue(object)}`,
  )
  return `${clusterCidr} ${isLocal ? node : ""} ${read.join(" ")}`
}

function cachedIn<T>(cache: Map<string, T>, max: number, key: string, make: () => T): T {
  const known = cache.get(key)
  if (known) return known
  if (cache.size >= max) cache.clear()
  const made = make()
  cache.set(key, made)
  return made
}

export function joined(all: readonly Chains[]): Chains {
  const chains: Record<string, Rule[]> = {}
  for (const some of all) for (const [name, rules] of Object.entries(some)) (chains[name] ??= []).push(...rules)
  return chains
}

const rulesOfService = ({ service, slices }: ServiceWithSlices, place: Place): ServiceRules => {
  const ports = portsOf(service, slices).map((port) => rulesOfPort(port, place))
  return deepFreeze({ nat: joined(ports.map(({ nat }) => nat)), filter: joined(ports.map(({ filter }) => filter)) })
}

/**
 * What to do with a packet that has no endpoint to go to. It is rejected if the Service has no endpoints at all, and
 * dropped if it has some (`hasAny`) but none on this node under a Local traffic policy.
 */
const refusal = (hasAny: boolean): { readonly target: Target; readonly why: string } =>
  hasAny
    ? { target: drop as Target, why: "has no local endpoints" }
    : { target: reject as Target, why: "has no endpoints" }

function rulesOfPort(port: ServicePort, { node, clusterCidr }: Place): ServiceRules {
  const { name, protocol, clusterIP, nodePort } = port
  const all = servingOf(port.endpoints)
  const local = servingOf(port.endpoints, node)
  const nat: Record<string, Rule[]> = {}
  const filter: Record<string, Rule[]> = {}
  const append = (table: Record<string, Rule[]>, chain: string, ...rules: readonly Rule[]): void =>
    void (table[chain] ??= []).push(...rules)
  const matchAddress = (address: string): Match => ({ protocol, destination: `${address}/32`, port: port.port })
  const [clusterChain, localChain, externalChain] = [
    serviceChain("SVC", name, protocol),
    serviceChain("SVL", name, protocol),
    serviceChain("EXT", name, protocol),
  ]
  const internalChain = port.internalLocal ? localChain : clusterChain
  const hasInternalEndpoints = (port.internalLocal ? local : all).length > 0
  const innerRefusal = refusal(all.length > 0)
  if (hasInternalEndpoints)
    append(nat, "KUBE-SERVICES", rule(matchAddress(clusterIP), jump(internalChain), `${name} cluster IP`))
  else
    append(filter, "KUBE-SERVICES", rule(matchAddress(clusterIP), innerRefusal.target, `${name} ${innerRefusal.why}`))

  const hasExternalEndpoints = (port.externalLocal ? local : all).length > 0
  const outerRefusal = refusal(all.length > 0)
  const isExternal = nodePort > 0 || port.externalIPs.length > 0 || port.loadBalancerIPs.length > 0
  for (const [addresses, what] of [
    [port.externalIPs, "external IP"],
    [port.loadBalancerIPs, "loadbalancer IP"],
  ] as const) {
    for (const address of addresses) {
      if (all.length > 0)
        append(nat, "KUBE-SERVICES", rule(matchAddress(address), jump(externalChain), `${name} ${what}`))
      if (!hasExternalEndpoints)
        append(
          filter,
          "KUBE-EXTERNAL-SERVICES",
          rule(matchAddress(address), outerRefusal.target, `${name} ${outerRefusal.why}`),
        )
    }
  }
  if (nodePort > 0) {
    if (all.length > 0) append(nat, "KUBE-NODEPORTS", rule({ protocol, port: nodePort }, jump(externalChain), name))
    if (!hasExternalEndpoints)
      append(
        filter,
        "KUBE-EXTERNAL-SERVICES",
        rule({ destinationLocal: true, protocol, port: nodePort }, outerRefusal.target, `${name} ${outerRefusal.why}`),
      )
  }
  if (port.healthCheckNodePort > 0)
    append(
      filter,
      "KUBE-NODEPORTS",
      rule({ protocol: "tcp", port: port.healthCheckNodePort }, accept as Target, `${name} health check node port`),
    )

  if (isExternal && all.length > 0) {
    if (!port.externalLocal)
      append(nat, externalChain, rule({}, mark as Target, `masquerade traffic for ${name} external destinations`))
    else {
      append(
        nat,
        externalChain,
        rule({ source: clusterCidr }, jump(clusterChain), `pod traffic for ${name} external destinations`),
      )
      append(
        nat,
        externalChain,
        rule({ sourceLocal: true }, mark as Target, `masquerade LOCAL traffic for ${name} external destinations`),
      )
      append(
        nat,
        externalChain,
        rule({ sourceLocal: true }, jump(clusterChain), `route LOCAL traffic for ${name} external destinations`),
      )
    }
    if (hasExternalEndpoints) append(nat, externalChain, rule({}, jump(port.externalLocal ? localChain : clusterChain)))
  }

  const usesAll = all.length > 0 && (!port.internalLocal || isExternal)
  const usesLocal = local.length > 0 && (port.internalLocal || port.externalLocal)
  const masquerade = rule({ ...matchAddress(clusterIP), notSource: clusterCidr }, mark as Target, `${name} cluster IP`)
  for (const [chain, endpoints, isUsed] of [
    [clusterChain, all, usesAll],
    [localChain, local, usesLocal],
  ] as const) {
    if (isUsed)
      append(
        nat,
        chain,
        ...(hasInternalEndpoints && chain === internalChain ? [masquerade] : []),
        ...balancingRules(port, endpoints),
      )
  }
  for (const endpoint of new Set([...(usesAll ? all : []), ...(usesLocal ? local : [])]))
    append(nat, chainOf(port, endpoint), ...endpointRules(port, endpoint))
  return { nat, filter }
}

export const chainOf = ({ name, protocol }: ServicePort, { address, port }: Endpoint): string =>
  endpointChain(name, protocol, `${address}:${port}`)

/** With session affinity, a client returns to its previous endpoint. Otherwise each endpoint is equally likely. */
export function balancingRules(port: ServicePort, endpoints: readonly Endpoint[]): readonly Rule[] {
  const seconds = port.affinitySeconds
  const comment = ({ address, port: own }: Endpoint): string => `${port.name} -> ${address}:${own}`
  const affinityRules =
    seconds === undefined
      ? []
      : endpoints.map((endpoint) =>
          rule(
            { recent: { name: chainOf(port, endpoint), seconds } },
            jump(chainOf(port, endpoint)),
            comment(endpoint),
          ),
        )
  return [
    ...affinityRules,
    ...endpoints.map((endpoint, i) =>
      rule(
        i < endpoints.length - 1 ? { probability: 1 / (endpoints.length - i) } : {},
        jump(chainOf(port, endpoint)),
        comment(endpoint),
      ),
    ),
  ]
}

/** The rules of an endpoint chain: masquerade hairpin traffic, then DNAT to the endpoint. */
export function endpointRules(port: ServicePort, { address, port: own, ...endpoint }: Endpoint): readonly Rule[] {
  const hairpin = rule({ source: `${address}/32` }, mark as Target, port.name)
  const dnat = rule({ protocol: port.protocol }, { type: "dnat", address, port: own }, port.name)
  return [
    hairpin,
    port.affinitySeconds === undefined
      ? dnat
      : { ...dnat, remember: chainOf(port, { address, port: own, ...endpoint }) },
  ]
}
