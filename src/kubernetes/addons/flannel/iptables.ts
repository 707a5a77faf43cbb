import type { Chains, Match, Rule, Tables } from "../../../machine/net/netfilter.ts"

/** Appends the jump to a chain of Flannel's, unless it is there, and replaces that chain. */
function withChain(chains: Chains, hook: string, chain: string, comment: string, rules: readonly Rule[]): Chains {
  const existing = chains[hook] ?? []
  const hasJump = existing.some(({ target }) => target.type === "jump" && target.chain === chain)
  const jump: Rule = { match: {}, target: { type: "jump", chain }, comment }
  return {
    ...chains,
    [hook]: hasJump ? existing : [...existing, jump],
    [chain]: rules.map((rule) => ({ ...rule, comment })),
  }
}

const rule = (match: Match, type: "accept" | "return" | "masquerade"): Rule => ({ match, target: { type } })

/**
 * Adds the rules that let Pod traffic be forwarded and, with `--ip-masq`, masquerade what enters or leaves the Pod
 * network. `subnet` is this node's Pod CIDR. Upstream: pkg/trafficmngr/iptables.
 */
export function withFlannelRules(tables: Tables, network: string, subnet: string, masquerades: boolean): Tables {
  const filter = withChain(tables.filter, "FORWARD", "FLANNEL-FWD", "flanneld forward", [
    rule({ source: network }, "accept"),
    rule({ destination: network }, "accept"),
  ])
  if (!masquerades) return { ...tables, filter }
  const nat = withChain(tables.nat, "POSTROUTING", "FLANNEL-POSTRTG", "flanneld masq", [
    rule({ marked: true }, "return"),
    rule({ source: subnet, destination: network }, "return"),
    rule({ source: network, destination: subnet }, "return"),
    rule({ notSource: network, destination: subnet }, "return"),
    rule({ source: network }, "masquerade"),
    rule({ notSource: network, destination: network }, "masquerade"),
  ])
  return { ...tables, filter, nat }
}
