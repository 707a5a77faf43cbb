// The machine of the simulated users is not a node. To reach cluster IPs, it uses the Service rules of a control plane
// node, because scenarios stop and remove workers and the users must outlast that.
import { plus } from "../../core/base/time.ts"
import type { Context, HostId } from "../../core/sim/types.ts"
import { networkOf } from "./host-network.ts"
import type { LocalNotification } from "./local.ts"
import type { Chains, Rule, Tables } from "./netfilter.ts"
import { fabricOf, factOf, latencyBetween, stackOf } from "./places.ts"

/** The process that binds this name on the users' machine receives the rules. */
export const sharedRulesNotice = "notice/shared-rules"

interface SharedRules extends LocalNotification {
  readonly type: "tables/shared"
  readonly tables: Tables
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    sharedRules: SharedRules
  }
}

export const usesSharedRules = (context: Context): boolean => factOf(context, "role") === "users"

/**
 * On a control plane node, gives the users a copy of kube-proxy's current chains. The copy stands for being on that
 * node, so no network fault affects it. With several such nodes, the latest copy counts.
 */
export function shareRules(context: Context): void {
  if (factOf(context, "role") !== "control-plane") return
  const users = (context.machines.findIndex(({ spec }) => spec.facts["role"] === "users") + 1) as HostId
  if (users === 0) return
  const { nat, filter } = networkOf(context).tables
  const tables = { nat: proxyChainsOf(nat), filter: proxyChainsOf(filter) }
  const { typical } = latencyBetween(fabricOf(context), context.host, users)
  const shared: SharedRules = { type: "tables/shared", binding: sharedRulesNotice, tables }
  context.send(stackOf(users), 0, plus(context.now, typical), shared)
}

const isProxyChain = (name: string): boolean => name.startsWith("KUBE-")
const jumpsToProxy = ({ target }: Rule): boolean => target.type === "jump" && isProxyChain(target.chain)

const proxyChainsOf = (chains: Chains): Chains =>
  Object.fromEntries(
    Object.entries(chains).map(([name, rules]) => [name, isProxyChain(name) ? rules : rules.filter(jumpsToProxy)]),
  )
