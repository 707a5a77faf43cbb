import type { IEndpointSlice } from "kubernetes-models/discovery.k8s.io/v1"
import type { INetworkPolicy, INetworkPolicyPeer } from "kubernetes-models/networking.k8s.io/v1"
import type { IEndpoints, IService } from "kubernetes-models/v1"
import { addressWarnings, cidrWarnings } from "../rules/addresses.ts"

const when = (condition: unknown, warning: string): string[] => (condition ? [warning] : [])

export function serviceWarnings({ metadata, spec = {} }: IService): string[] {
  const { type, clusterIPs = [], externalIPs = [], loadBalancerIP = "", loadBalancerSourceRanges = [] } = spec
  const isHeadless = type === "ClusterIP" && spec.clusterIP === "None"
  const isAlias = type === "ExternalName"
  const hasExternalIps = externalIPs.length > 0
  return [
    ...when(
      metadata?.annotations?.["service.kubernetes.io/topology-aware-hints"] !== undefined,
      "annotation service.kubernetes.io/topology-aware-hints is deprecated, please use service.kubernetes.io/topology-mode instead",
    ),
    ...clusterIPs.flatMap((ip, i) => addressWarnings(`spec.clusterIPs[${i}]`, ip)),
    ...when(isHeadless && loadBalancerIP, "spec.loadBalancerIP is ignored for headless services"),
    ...when(isHeadless && hasExternalIps, "spec.externalIPs is ignored for headless services"),
    ...when(isHeadless && spec.sessionAffinity !== "None", "spec.SessionAffinity is ignored for headless services"),
    ...externalIPs.flatMap((ip, i) => addressWarnings(`spec.externalIPs[${i}]`, ip)),
    ...when(
      hasExternalIps && !isHeadless && !isAlias,
      "spec.externalIPs is deprecated and may no longer be implemented in some clusters",
    ),
    ...addressWarnings("spec.loadBalancerIP", loadBalancerIP),
    ...loadBalancerSourceRanges.flatMap((cidr, i) => cidrWarnings(`spec.loadBalancerSourceRanges[${i}]`, cidr)),
    ...when(isAlias && hasExternalIps, 'spec.externalIPs is ignored when spec.type is "ExternalName"'),
    ...when(!isAlias && spec.externalName, 'spec.externalName is ignored when spec.type is not "ExternalName"'),
    ...when(
      spec.trafficDistribution === "PreferClose",
      'spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"',
    ),
  ]
}

export function endpointsWarnings({ metadata, subsets = [] }: IEndpoints): string[] {
  if (metadata?.labels?.["endpoints.kubernetes.io/managed-by"] === "endpoint-controller") return []
  return subsets.flatMap((subset, i) =>
    (["addresses", "notReadyAddresses"] as const).flatMap((list) =>
      (subset[list] ?? []).flatMap(({ ip }, j) => addressWarnings(`subsets[${i}].${list}[${j}].ip`, ip)),
    ),
  )
}

export function endpointSliceWarnings({ addressType, endpoints = [] }: IEndpointSlice, old: unknown): string[] {
  if (addressType === "FQDN") return when(!old, "spec.addressType: FQDN endpoints are deprecated")
  // After validation, only IPv6 addresses can have more than one spelling.
  return (addressType === "IPv6" ? endpoints : []).flatMap(({ addresses }, i) =>
    addresses.flatMap((ip, j) => addressWarnings(`endpoints[${i}].addresses[${j}]`, ip)),
  )
}

export function networkPolicyWarnings({ spec }: INetworkPolicy): string[] {
  const ofPeers = (peers: readonly INetworkPolicyPeer[] | undefined, path: string): string[] =>
    (peers ?? []).flatMap(({ ipBlock }, i) => [
      ...cidrWarnings(`${path}[${i}].ipBlock.cidr`, ipBlock?.cidr ?? ""),
      ...(ipBlock?.except ?? []).flatMap((cidr, j) => cidrWarnings(`${path}[${i}].ipBlock.except[${j}]`, cidr)),
    ])
  return [
    ...(spec?.ingress ?? []).flatMap(({ from }, i) => ofPeers(from, `spec.ingress[${i}].from`)),
    ...(spec?.egress ?? []).flatMap(({ to }, i) => ofPeers(to, `spec.egress[${i}].to`)),
  ]
}
