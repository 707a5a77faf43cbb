import { setTables } from "../../machine/net/host-network.ts"
import type { Protocol, Rule } from "../../machine/net/netfilter.ts"
import type { Context } from "../../core/sim/types.ts"
import { addressBlock, healthyTargets, listLoadBalancers, type LoadBalancer, type Target } from "./load-balancer.ts"

/** Packets to a load balancer's address that match no listener are dropped. */
const dropUnmatched: Rule = { match: { destination: addressBlock }, target: { type: "drop" } }

/** Writes the load balancers into the cloud host's netfilter, where they keep working whichever process stops. */
export function installForwarding(context: Context): void {
  const prerouting: Rule[] = []
  const nat: Record<string, readonly Rule[]> = { PREROUTING: prerouting }
  for (const balancer of listLoadBalancers(context.disk)) {
    const healthy = healthyTargets(context.disk, balancer)
    // Like the network load balancers of AWS and Google Cloud, it fails open when no target is healthy.
    const targets = healthy.length > 0 ? healthy : balancer.targets
    for (const listener of balancer.listeners) {
      const chain = `load balancer ${balancer.address}:${listener.port}/${listener.protocol}`
      prerouting.push(...admit(balancer, listener, chain))
      nat[chain] = spread(targets, listener.nodePort)
    }
  }
  setTables(context, { nat, filter: { FORWARD: [dropUnmatched] } })
}

function admit(
  { address, sourceRanges }: LoadBalancer,
  { protocol, port }: LoadBalancer["listeners"][number],
  chain: string,
): readonly Rule[] {
  const match = { protocol: protocol as Protocol, destination: `${address}/32`, port }
  const matches = sourceRanges.length === 0 ? [match] : sourceRanges.map((source) => ({ ...match, source }))
  return matches.map((each) => ({ match: each, target: { type: "jump", chain } }))
}

/** Every target has the same chance. */
const spread = (targets: readonly Target[], port: number): readonly Rule[] =>
  targets.map(({ address }, i) => ({
    match: i < targets.length - 1 ? { probability: 1 / (targets.length - i) } : {},
    target: { type: "dnat", address, port },
  }))
