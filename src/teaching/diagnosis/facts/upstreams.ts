// The Services that a Pod's configuration names.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { nameOf } from "../../../core/base/json-path.ts"
import type { DiagnosisContext } from "../rule.ts"
import { dataOf, sourceOf, variablesOf } from "./environment.ts"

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
