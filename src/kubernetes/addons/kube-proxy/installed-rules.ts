import { deepFreeze } from "../../../core/base/freeze.ts"
import type { Chains, Rule, Tables } from "../../../machine/net/netfilter.ts"

/** An empty chain that kube-proxy creates only to detect a flush. If it is missing, the tables were flushed. */
export const canary = "KUBE-PROXY-CANARY"

/** The chains that every sync rewrites. */
const alwaysWritten: readonly string[] = [
  "KUBE-SERVICES",
  "KUBE-EXTERNAL-SERVICES",
  "KUBE-NODEPORTS",
  "KUBE-FORWARD",
  "KUBE-PROXY-FIREWALL",
  "KUBE-POSTROUTING",
  "KUBE-MARK-MASQ",
]

/**
 * Merges kube-proxy's desired rules into tables that were edited by hand, keeping the chains that kube-proxy does not
 * own. The jumps from the built-in chains, and the chains of unchanged Services, are restored only if `full` is set.
 * Upstream: syncProxyRules.
 */
export function mergeTables(
  found: Tables,
  desired: Tables,
  previousDesired: Tables | undefined,
  full: boolean,
): Tables {
  const merged = (found: Chains = {}, desired: Chains = {}, before: Chains = {}): Chains => {
    const foreign = Object.entries(found).filter(([name]) => !name.startsWith("KUBE-") && !Object.hasOwn(desired, name))
    const own = Object.entries(desired).flatMap(([name, rules]): readonly (readonly [string, readonly Rule[]])[] => {
      const existing = Object.hasOwn(found, name) ? found[name] : undefined
      if (!name.startsWith("KUBE-")) return [[name, full ? withJumps(existing ?? [], rules) : (existing ?? [])]]
      const isUnchanged = !full && !alwaysWritten.includes(name) && same(rules, before[name])
      return isUnchanged ? (existing ? [[name, existing]] : []) : [[name, rules]]
    })
    return Object.fromEntries([...foreign, ...own])
  }
  const { policies } = found
  const left: Tables = {
    nat: merged(found.nat, desired.nat, previousDesired?.nat),
    filter: merged(found.filter, desired.filter, previousDesired?.filter),
    mangle: merged(found.mangle, desired.mangle, previousDesired?.mangle),
    ...(policies ? { policies } : {}),
  }
  // If the merge equals `desired`, return that object itself, so that machines share one copy again.
  return same(left, desired) ? desired : deepFreeze(left)
}

const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

/** Prepends the jump rules that are missing. */
const withJumps = (existing: readonly Rule[], jumps: readonly Rule[]): readonly Rule[] => [
  ...jumps.filter((jump) => !existing.some((rule) => same(rule, jump))),
  ...existing,
]
