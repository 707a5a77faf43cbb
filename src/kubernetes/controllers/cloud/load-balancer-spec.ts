import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import { instanceNameOf } from "../../cloud/instances.ts"
import type { LoadBalancerSpec } from "../../cloud/load-balancer.ts"
import { hasTaint, toBeDeletedKey, type Node } from "./nodes.ts"

const excludeLabel = "node.kubernetes.io/exclude-from-external-load-balancers"
const sourceRangesAnnotation = "service.beta.kubernetes.io/load-balancer-source-ranges"
/** The strings that Go's ParseBool reads as false. */
const falseValues = ["0", "f", "F", "false", "False", "FALSE"]
/** kube-proxy's own health endpoint. */
const proxyHealthPort = 10_256

/** A Service with a class belongs to another implementation. */
export const wantsLoadBalancer = ({ spec, metadata }: Service): boolean =>
  spec?.type === "LoadBalancer" && spec.loadBalancerClass === undefined && metadata.deletionTimestamp === undefined

/** Upstream: DefaultLoadBalancerName. */
export const loadBalancerName = ({ metadata }: Service): string =>
  `a${(metadata.uid ?? "").replaceAll("-", "")}`.slice(0, 32)

/** Readiness does not matter: that is left to the load balancer's health checks. Upstream: stableNodeSetPredicates. */
export function isTarget(node: Node | undefined): boolean {
  if (!node || node.metadata.deletionTimestamp !== undefined || hasTaint(node, toBeDeletedKey)) return false
  const excluded = node.metadata.labels?.[excludeLabel]
  const isIncluded = excluded === undefined || falseValues.includes(excluded)
  return isIncluded && instanceNameOf(node.spec?.providerID ?? "") !== undefined
}

/** The part of a load balancer that follows from its Service. */
export function specOf({ metadata, spec = {} }: Service): Omit<LoadBalancerSpec, "instances"> {
  const annotated = metadata.annotations?.[sourceRangesAnnotation]?.split(",") ?? []
  const ranges = spec.loadBalancerSourceRanges?.length ? spec.loadBalancerSourceRanges : annotated
  return {
    service: `${metadata.namespace}/${metadata.name}`,
    ...(spec.loadBalancerIP ? { requestedAddress: spec.loadBalancerIP } : {}),
    listeners: (spec.ports ?? []).map(({ protocol = "TCP", port, nodePort = 0 }) => ({
      protocol: protocol.toLowerCase(),
      port,
      nodePort,
    })),
    healthCheckPort: spec.healthCheckNodePort || proxyHealthPort,
    sourceRanges: ranges.map((range) => range.trim()).filter((range) => range !== ""),
  }
}
