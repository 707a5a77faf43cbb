// Upstream has nothing like this. Simulated users get the Service rules of a control plane node (shared-rules.ts), where
// a Service with `internalTrafficPolicy: Local` seldom has an endpoint. They stand for client Pods on all workers, so
// each of their connections to such a Service picks a worker, and then follows that worker's rule.
import { deepFreeze } from "../../../core/base/freeze.ts"
import type { Chains, Rule, Tables } from "../../../machine/net/netfilter.ts"
import { serviceChain } from "./chain-names.ts"
import { portsOf, servingOf, type ServicePort } from "./services.ts"
import { balancingRules, chainOf, endpointRules, joined, jump, rule, type ServiceWithSlices } from "./tables.ts"

/** The rules that go before those of the control plane node. Undefined if its own rules are right for the users. */
export function userRulesFor(services: readonly ServiceWithSlices[], workers: readonly string[]): Tables | undefined {
  const ports = services
    .filter(({ service }) => service.spec?.internalTrafficPolicy === "Local")
    .flatMap(({ service, slices }) => portsOf(service, slices))
    .filter(({ endpoints }) => servingOf(endpoints).length > 0)
  if (ports.length === 0 || workers.length === 0) return undefined
  // A packet that has no endpoint on its worker still has the cluster IP when it reaches the filter table.
  const drops = ports.map((port) => rule(matchOf(port), { type: "drop" }, `${port.name} has no local endpoints`))
  return deepFreeze({ nat: joined(ports.flatMap((port) => natOf(port, workers))), filter: { "KUBE-SERVICES": drops } })
}

const matchOf = ({ protocol, clusterIP, port }: ServicePort): Rule["match"] => ({
  protocol,
  destination: `${clusterIP}/32`,
  port,
})

function natOf(port: ServicePort, workers: readonly string[]): readonly Chains[] {
  const chainOn = (node: string): string => serviceChain("SVL", `${port.name}@${node}`, port.protocol)
  const choiceChain = chainOn("users")
  const choices = workers.map((node, i) =>
    rule(i < workers.length - 1 ? { probability: 1 / (workers.length - i) } : {}, jump(chainOn(node))),
  )
  return [
    { "KUBE-SERVICES": [rule(matchOf(port), jump(choiceChain), `${port.name} cluster IP`)] },
    { [choiceChain]: [rule({}, jump("KUBE-MARK-MASQ")), ...choices] },
    ...workers.flatMap((node) => {
      const local = servingOf(port.endpoints, node)
      return [
        { [chainOn(node)]: [...balancingRules(port, local), rule({}, { type: "accept" })] },
        ...local.map((endpoint) => ({ [chainOf(port, endpoint)]: endpointRules(port, endpoint) })),
      ]
    }),
  ]
}
