import { deepFreeze } from "../../base/freeze.ts"
import type { Chains, Rule, Tables } from "../../net/netfilter.ts"

/** A chain that kube-proxy creates but never uses. If it is missing, the tables were flushed. */
export const canary = "KUBE-PROXY-CANARY"

/** The chains that every sync rewrites. */
const always: readonly string[] = [
  "KUBE-SERVICES",
  "KUBE-EXTERNAL-SERVICES",
  "KUBE-NODEPORTS",
  "KUBE-FORWARD",
  "KUBE-PROXY-FIREWALL",
  "KUBE-POSTROUTING",
  "KUBE-MARK-MASQ",
]

/**
 * Merges kube-proxy's desired rules into tables that were edited by hand, keeping the chains that it does not own. Only
 * a full sync restores the jumps from the built-in chains and the chains of unchanged Services. Upstream:
 * syncProxyRules.
 */
export function written(found: Tables, wanted: Tables, wantedBefore: Tables | undefined, full: boolean): Tables {
  const merged = (found: Chains = {}, wanted: Chains = {}, before: Chains = {}): Chains => {
    const foreign = Object.entries(found).filter(([name]) => !name.startsWith("KUBE-") && !Object.hasOwn(wanted, name))
    const own = Object.entries(wanted).flatMap(([name, rules]): readonly (readonly [string, readonly Rule[]])[] => {
      const there = Object.hasOwn(found, name) ? found[name] : undefined
      if (!name.startsWith("KUBE-")) return [[name, full ? withJumps(there ?? [], rules) : (there ?? [])]]
      const isAsBefore = !full && !always.includes(name) && same(rules, before[name])
      return isAsBefore ? (there ? [[name, there]] : []) : [[name, rules]]
    })
    return Object.fromEntries([...foreign, ...own])
  }
  const { policies } = found
  const left: Tables = {
    nat: merged(found.nat, wanted.nat, wantedBefore?.nat),
    filter: merged(found.filter, wanted.filter, wantedBefore?.filter),
    mangle: merged(found.mangle, wanted.mangle, wantedBefore?.mangle),
    ...(policies ? { policies } : {}),
  }
  // Without foreign rules, return the desired tables so that machines share one object again.
  return same(left, wanted) ? wanted : deepFreeze(left)
}

const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

/** Prepends the jump rules that are missing. */
const withJumps = (there: readonly Rule[], jumps: readonly Rule[]): readonly Rule[] => [
  ...jumps.filter((jump) => !there.some((rule) => same(rule, jump))),
  ...there,
]
