import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { dnsService, isServing, selectedBy, serviceKey, targetPortOn, type Service } from "../../facts/pods.ts"
import type { DiagnosisContext } from "../../rule.ts"
import { brokenTunnels, forwardingOff, missingRoutes, staleRules } from "../node/node-network.ts"

const noLocalEndpoint = defineCause("not/no-local-endpoint", {
  text: "Service {{service}} has the internalTrafficPolicy Local and no endpoint on {{node}}, so connections from {{pod}} are dropped.",
})
const blockedByPolicy = defineCause("not/policy", {
  text: {
    ingress:
      "A NetworkPolicy blocks connections from {{pod}} to Service {{service}}: no ingress rule of {{policies}} matches that Pod's namespace, labels and the port.",
    egress:
      "A NetworkPolicy blocks connections from {{pod}} to Service {{service}}: no egress rule of {{policies}} allows them.",
    dns: "A NetworkPolicy blocks the DNS queries of {{pod}}: no rule of {{policies}} allows UDP port 53 to CoreDNS.",
  },
})
/** What stops connections from a Pod to a Service's ready endpoints: its node's rules and routes, and NetworkPolicies. */
export function pathProblems(
  pod: Pod,
  service: Service,
  port: number | undefined,
  ctx: DiagnosisContext,
): readonly Reason[] {
  const { nodeName: node } = pod.spec
  const endpoints = selectedBy(ctx, service).filter(isServing)
  const ports = service.spec?.ports ?? []
  const used = port === undefined && ports.length === 1 ? ports[0] : ports.find((each) => each.port === port)
  if (node === undefined || !pod.status.podIP || endpoints.length === 0) return []
  const about = { pod: pod.metadata.name, service: service.metadata.name, node }
  if (service.spec?.internalTrafficPolicy === "Local" && !endpoints.some(({ spec }) => spec.nodeName === node))
    return [noLocalEndpoint(about, serviceKey(service))]
  const [drop] = endpoints.flatMap((endpoint) => {
    const target = used && targetPortOn(endpoint, used)
    return (
      (target === undefined ? undefined : ctx.runtime?.policyDrop(pod, endpoint, used?.protocol ?? "TCP", target)) ?? []
    )
  })
  const context = serviceKey(service) === dnsService ? "dns" : (drop?.direction ?? "")
  const policy = `networkpolicies/${drop?.pod.split("/")[0]}/${drop?.policies[0]}`
  return [
    ...(drop ? [blockedByPolicy({ ...about, policies: drop.policies.join(", "), context }, policy)] : []),
    ...staleRules(node, service, ctx),
    ...missingRoutes(node, endpoints, ctx),
    ...forwardingOff([node, ...endpoints.map(({ spec }) => spec.nodeName ?? "")], ctx),
    ...brokenTunnels(node, endpoints, ctx),
  ]
}
