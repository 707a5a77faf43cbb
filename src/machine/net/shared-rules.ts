// The machine of the simulated users is not a node. To reach cluster IPs, it uses the Service rules of a control plane
// node, because scenarios stop and remove workers and the users must outlast that.
import { plus } from "../../core/base/time.ts"
import type { Context, HostId } from "../../core/sim/types.ts"
import { networkOf } from "./host-network.ts"
import type { LocalNotification } from "./local.ts"
import { tablesNotice } from "./manual-changes.ts"
import type { Chains, Rule, Tables } from "./netfilter.ts"
import { fabricOf, factOf, latencyBetween, stackOf } from "./places.ts"

/** The process that binds this name on the users' machine receives the rules. */
export const sharedRulesNotice = "notice/shared-rules"

interface SharedRules extends LocalNotification {
  readonly type: "tables/shared"
  readonly tables: Tables
}

interface RulesRequested extends LocalNotification {
  readonly type: "tables/requested"
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    sharedRules: SharedRules | RulesRequested
  }
}

export const usesSharedRules = (context: Context): boolean => factOf(context, "role") === "users"

const hostsWithRole = ({ machines }: Context, role: string): readonly HostId[] =>
  machines.flatMap(({ spec }, i) => (spec.facts["role"] === role ? [(i + 1) as HostId] : []))

/** The copy stands for being on that node, so no network fault affects it. */
function notify(context: Context, host: HostId, notice: SharedRules | RulesRequested): void {
  const { typical } = latencyBetween(fabricOf(context), context.host, host)
  context.send(stackOf(host), 0, plus(context.now, typical), notice)
}

export function askForRules(context: Context): void {
  for (const host of hostsWithRole(context, "control-plane"))
    notify(context, host, { type: "tables/requested", binding: tablesNotice })
}

/**
 * On a control plane node, gives the users a copy of kube-proxy's chains. With several such nodes the latest copy counts,
 * so it is the `desired` one: an edit by hand on one of them must not fail every user. The rules in `first` go
 * before the node's own.
 */
export function shareRules(context: Context, desired: Tables | undefined, first?: Tables): void {
  if (!desired || factOf(context, "role") !== "control-plane") return
  const isOnlyOne = hostsWithRole(context, "control-plane").length === 1
  const { nat, filter } = isOnlyOne ? networkOf(context).tables : desired
  const tables = {
    nat: prepended(proxyChainsOf(nat), first?.nat),
    filter: prepended(proxyChainsOf(filter), first?.filter),
  }
  for (const host of hostsWithRole(context, "users"))
    notify(context, host, { type: "tables/shared", binding: sharedRulesNotice, tables })
}

/** The workers whose Pods the users stand for. Empty on a machine that shares no rules. */
export const workersOfUsers = (context: Context): readonly string[] =>
  factOf(context, "role") === "control-plane"
    ? context.machines.flatMap(({ spec, removed }) => (spec.facts["role"] === "worker" && !removed ? [spec.name] : []))
    : []

const prepended = (chains: Chains, first: Chains = {}): Chains => ({
  ...chains,
  ...Object.fromEntries(Object.entries(first).map(([name, rules]) => [name, [...rules, ...(chains[name] ?? [])]])),
})

const isProxyChain = (name: string): boolean => name.startsWith("KUBE-")
const jumpsToProxy = ({ target }: Rule): boolean => target.type === "jump" && isProxyChain(target.chain)

const proxyChainsOf = (chains: Chains): Chains =>
  Object.fromEntries(
    Object.entries(chains).map(([name, rules]) => [name, isProxyChain(name) ? rules : rules.filter(jumpsToProxy)]),
  )
