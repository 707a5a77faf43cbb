import type { IService } from "kubernetes-models/v1"
import type { Served } from "../../../../core/api/meta.ts"
import { fromMap, matches, selectorText } from "../../../../core/api/selectors.ts"
import type { GraphKind } from "../contract.ts"
import { podKey } from "../object-index.ts"

export const service: GraphKind<Served<IService>> = {
  kind: "Service",
  plural: "services",
  role: "service",
  describe({ spec = {}, status }, index, { key, namespace, summary, endpoints = [], nonPodAddresses = [] }) {
    if (spec.type === "ExternalName") return { status: `CNAME ${spec.externalName}` }
    if (key === "services/default/kubernetes")
      return { status: { say: "apiServer", about: { address: nonPodAddresses.join(", ") } }, address: summary }
    const selector = fromMap(spec.selector ?? {})
    const pods = index.podsIn(namespace)
    const selected = selector.length > 0 ? pods.filter(({ metadata }) => matches(selector, metadata.labels)) : []
    // Requests follow the EndpointSlices, which can lag behind the selector.
    const ready = new Set(endpoints.filter((endpoint) => endpoint.ready).map(({ pod }) => pod))
    const targets = new Set([...ready, ...selected.map(podKey).sort()].filter((pod) => index.all.has(pod)))
    const count = ready.size + nonPodAddresses.length
    const [external] = status?.loadBalancer?.ingress ?? []
    const ports = [portsOf(spec, external?.ip ?? external?.hostname), ...restrictionsOf(spec)].join(" · ")
    return {
      look: count > 0 ? "ready" : "failed",
      status: { say: "endpoints", about: { count } },
      detail: selector.length > 0 ? { say: "selector", about: { ports, selector: selectorText(selector) } } : ports,
      problem: count > 0 ? undefined : { say: "noReadyEndpoints" },
      address: summary,
      isExposed: spec.type === "NodePort" || spec.type === "LoadBalancer",
      hasLocalPolicy: spec.externalTrafficPolicy === "Local" || spec.internalTrafficPolicy === "Local",
      references: [...targets].map((pod) => ({ key: pod, type: "selects", inactive: !ready.has(pod) })),
    }
  },
}

function portsOf({ type, clusterIP, ports = [] }: NonNullable<IService["spec"]>, externalAddress = ""): string {
  const mappings = ports.map(
    ({ port, targetPort = port, nodePort, protocol = "TCP" }) =>
      `:${port}${protocol === "TCP" ? "" : `/${protocol}`}${nodePort ? ` (node :${nodePort})` : ""} → ${targetPort}`,
  )
  return `${clusterIP === "None" ? "Headless" : type} ${externalAddress}${mappings.join(", ")}`.trim()
}

/** The fields that limit who can connect, or which Pods a node uses. */
function restrictionsOf(spec: NonNullable<IService["spec"]>): readonly string[] {
  const policies = (["externalTrafficPolicy", "internalTrafficPolicy"] as const).filter(
    (name) => spec[name] === "Local",
  )
  const ranges = spec.loadBalancerSourceRanges ?? []
  return [
    ...policies.map((name) => `${name}: Local`),
    ...(ranges.length > 0 ? [`loadBalancerSourceRanges: ${ranges.join(", ")}`] : []),
  ]
}
