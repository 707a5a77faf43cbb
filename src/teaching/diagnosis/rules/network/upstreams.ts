// The Services that a Pod's configuration names, and what would stop its connections to them.
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { nameOf, textAt } from "../../../../core/base/json-path.ts"
import type { Reason } from "../../../why/contract.ts"
import { reason, type DiagnosisContext } from "../../rule.ts"
import { dataOf, sourceOf, variablesOf } from "../../facts/environment.ts"
import { brokenTunnels, forwardingOff, missingRoutes, staleRules } from "../node/node-network.ts"
import { isServing, podKey, selectedBy, serviceAt, serviceKey, targetPortOn, type Service } from "../../facts/pods.ts"

export const dnsService = "services/kube-system/kube-dns"

/** A host name in a Pod's configuration that can only be a Service's. */
export interface Upstream {
  readonly host: string
  readonly port: number | undefined
  readonly name: string
  readonly namespace: string
  /** The variable or ConfigMap that has the name. */
  readonly origin: string
}

const url = /\b(?<scheme>[a-z]+):\/\/(?:[^\s/@]+@)?(?<host>[a-z][a-z\d.-]*)(?::(?<port>\d+))?(?=[/\s,;"']|$)/g
/** In other URLs, such as gs://bucket or file://path, what follows the scheme need not be a host. */
const networkScheme = /^(https?|wss?|grpcs?|tcp|udp|amqps?|mongodb|mysql|mariadb|nats|postgres(ql)?|rediss?)$/
const hostList = /(?:^|,)\s*(?<host>[a-z][a-z\d.-]*)(?::(?<port>\d+))?(?:\/[^,]*)?(?=,|$)/g
const topLevelDomain = /^([a-z]{2,3}|example|info|internal|invalid|local|localhost|test)$/
const hostVariable = /(^|_)(HOST|ADDR|ADDRESS|UPSTREAMS?|CALLS)$/

/** The URLs in the flags of cluster components are identifiers and their own addresses. */
export const hasUpstreams = (namespace: string | undefined): boolean => namespace !== "kube-system"

/** The upstreams in a Pod's variables, commands and mounted ConfigMaps. */
export function upstreamsOf(pod: Pod, ctx: DiagnosisContext): readonly Upstream[] {
  if (!hasUpstreams(pod.metadata.namespace)) return []
  const texts = [...(pod.spec.initContainers ?? []), ...pod.spec.containers].flatMap((container) => {
    const effective = new Map(variablesOf(pod, container, ctx).map(({ name, value }) => [name, value]))
    const command = [...(container.command ?? []), ...(container.args ?? [])].join(" ")
    return [...effective, [`the command of ${container.name}`, command] as const]
  })
  const proxied = (pod.spec.volumes ?? []).flatMap(({ configMap }) => {
    const source = sourceOf(pod, configMap?.name, undefined)
    // A name that nginx's configuration defines as an upstream block is not a host.
    const files = source ? [...dataOf(source, ctx).values()].filter((text) => !/\bupstream\s/.test(text)) : []
    return files.map(
      (text) => [`ConfigMap ${source?.name}`, text.match(/^[^#\n]*proxy_pass .*/gm)?.join("\n") ?? ""] as const,
    )
  })
  return [...texts, ...proxied].flatMap(([origin, text]) =>
    [...text.matchAll(hostVariable.test(origin) && !text.includes("://") ? hostList : url)].flatMap(
      ({ groups = {} }) => {
        const { scheme, host = "", port = scheme === "http" ? "80" : undefined } = groups
        const service = scheme === undefined || networkScheme.test(scheme) ? serviceNamedBy(host, pod, ctx) : undefined
        return service ? [{ ...service, host, port: port === undefined ? undefined : Number(port), origin }] : []
      },
    ),
  )
}

/** Undefined for a name that may be outside the cluster, or that is not resolved through DNS. */
export function serviceNamedBy(
  host: string,
  { metadata, spec }: Pod,
  ctx: DiagnosisContext,
): Pick<Upstream, "name" | "namespace"> | undefined {
  if (
    host === "localhost" ||
    host === metadata.name ||
    ctx.object(`nodes/${host}`) ||
    spec.hostAliases?.some(({ hostnames }) => hostnames?.includes(host))
  )
    return undefined
  const [name = "", namespace = metadata.namespace ?? "", ...rest] = host.replace(/\.$/, "").split(".")
  if (rest.length > 0) return rest[0] === "svc" ? { name, namespace } : undefined
  // The Pod's own search domains may complete a short name that the cluster's do not.
  if (spec.dnsConfig?.searches?.length && !ctx.object(`services/${namespace}/${name}`)) return undefined
  // "db-0.db" is a Pod of a headless Service, and "example.com" is not in the cluster.
  const isNamespace = ctx.object(`namespaces/${namespace}`) !== undefined
  const isOwnName = ctx.object(`services/${metadata.namespace}/${namespace}`) === undefined || isNamespace
  const hasNamesake = !topLevelDomain.test(namespace) && ctx.list("services").some((each) => nameOf(each) === name)
  return isOwnName && (isNamespace || hasNamesake) ? { name, namespace } : undefined
}

/** Why a Pod cannot resolve or reach an upstream. */
export function upstreamProblems(pod: Pod, upstream: Upstream, ctx: DiagnosisContext): readonly Reason[] {
  const { name, namespace, host, origin, port } = upstream
  const about = { pod: pod.metadata.name, host, origin, service: name, namespace }
  const service = serviceAt(ctx, `services/${namespace}/${name}`)
  if (!service) {
    const other = textAt(
      ctx.list("services").find((each) => nameOf(each) === name),
      "metadata",
      "namespace",
    )
    return [reason("not/upstream-unknown", { ...about, other, context: other === "" ? "" : "elsewhere" }, podKey(pod))]
  }
  const ports = (service.spec?.ports ?? []).map((each) => each.port)
  const isProxied = service.spec?.type !== "ExternalName" && service.spec?.clusterIP !== "None"
  if (isProxied && port !== undefined && !ports.includes(port))
    return [reason("not/upstream-port", { ...about, port, ports: ports.join(", ") }, podKey(pod))]
  const hasEndpoints = selectedBy(ctx, service).some(isServing)
  const reasons = ctx.blockersOf(serviceKey(service))
  return [
    ...resolverProblems(pod, ctx),
    ...pathProblems(pod, service, port, ctx),
    ...(reasons.length > 0
      ? [
          reason("not/upstream", { service: name, origin, context: hasEndpoints ? "" : "down" }, serviceKey(service), {
            reasons,
          }),
        ]
      : []),
  ]
}

export function resolverProblems(pod: Pod, ctx: DiagnosisContext): readonly Reason[] {
  const { dnsPolicy = "ClusterFirst", hostNetwork, dnsConfig } = pod.spec
  const dns = serviceAt(ctx, dnsService)
  const usesClusterDns =
    dnsPolicy === "None"
      ? dnsConfig?.nameservers?.includes(dns?.spec?.clusterIP ?? "")
      : dnsPolicy === "ClusterFirstWithHostNet" || (dnsPolicy === "ClusterFirst" && !hostNetwork)
  if (!usesClusterDns) {
    const context = dnsPolicy === "ClusterFirst" ? "hostNetwork" : ""
    return [reason("not/dns-policy", { pod: pod.metadata.name, policy: dnsPolicy, context }, podKey(pod))]
  }
  const [server, expected] = [ctx.runtime?.nameServer(pod), dns?.spec?.clusterIP]
  if (dnsPolicy !== "None" && server && expected && server !== expected) {
    const about = { pod: pod.metadata.name, node: pod.spec.nodeName ?? "", server, expected }
    return [reason("not/name-server", about, podKey(pod))]
  }
  return [...clusterDnsProblems(ctx), ...(dns ? pathProblems(pod, dns, 53, ctx) : [])]
}

/** Why no Service's name resolves. */
export function clusterDnsProblems(ctx: DiagnosisContext): readonly Reason[] {
  const dns = serviceAt(ctx, dnsService)
  if (!dns) return []
  const key = "configmaps/kube-system/coredns"
  const corefile = textAt(ctx.object(key), "data", "Corefile")
  // Without zones of its own, the plugin serves those of its server block.
  const servesCluster = /^[^#\n]*\bkubernetes(\s*(\{|$)|[^#\n]*\scluster\.local\.?(\s|$))/m.test(corefile)
  return [
    ...(selectedBy(ctx, dns).some(isServing)
      ? []
      : [reason("not/dns-down", {}, dnsService, { reasons: ctx.blockersOf(dnsService) })]),
    ...(corefile === "" || servesCluster ? [] : [reason("not/corefile", {}, key)]),
  ]
}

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
    return [reason("not/no-local-endpoint", about, serviceKey(service))]
  const [drop] = endpoints.flatMap((endpoint) => {
    const target = used && targetPortOn(endpoint, used)
    return (
      (target === undefined ? undefined : ctx.runtime?.policyDrop(pod, endpoint, used?.protocol ?? "TCP", target)) ?? []
    )
  })
  const context = serviceKey(service) === dnsService ? "dns" : (drop?.direction ?? "")
  const policy = `networkpolicies/${drop?.pod.split("/")[0]}/${drop?.policies[0]}`
  return [
    ...(drop ? [reason("not/policy", { ...about, policies: drop.policies.join(", "), context }, policy)] : []),
    ...staleRules(node, service, ctx),
    ...missingRoutes(node, endpoints, ctx),
    ...forwardingOff([node, ...endpoints.map(({ spec }) => spec.nodeName ?? "")], ctx),
    ...brokenTunnels(node, endpoints, ctx),
  ]
}
