import type { ApiObject } from "../../../core/api/meta.ts"
import { parseAddress } from "../../../core/base/cidr.ts"
import type { DnsResponse, DnsQuery } from "../../../machine/net/resolver.ts"
import type { EndpointSlice, Service } from "../kube-proxy/services.ts"

/** The data from which cluster DNS answers. */
export interface Zone {
  /** The cluster domain, such as "cluster.local". */
  readonly domain: string
  /** TTL of answers, in seconds. */
  readonly ttl: number
  readonly service: (namespace: string, name: string) => Service | undefined
  readonly slices: (namespace: string, service: string) => readonly EndpointSlice[]
  readonly namespaceExists: (name: string) => boolean
  readonly services: () => readonly Service[]
}

/** The part of a zone that the option `namespaces` exposes. */
export function limitedTo(namespaces: readonly string[] | undefined, zone: Zone): Zone {
  if (!namespaces) return zone
  return {
    ...zone,
    service: (namespace, name) => (namespaces.includes(namespace) ? zone.service(namespace, name) : undefined),
    namespaceExists: (name) => namespaces.includes(name) && zone.namespaceExists(name),
    services: () => zone.services().filter(({ metadata }) => namespaces.includes(metadata.namespace ?? "")),
  }
}

/** TTL of negative answers in seconds, as in CoreDNS's SOA record. */
const negativeTtl = 5

/** Maximum length of a CNAME chain. */
const cnameChainMax = 8

type Found = readonly string[] | "no such name" | { readonly name: string }

/**
 * Answers a DNS query for a cluster name, or returns undefined if the name lies outside the cluster. `leads` holds the
 * CNAME targets followed so far. Upstream: the DNS specification of kubernetes/dns, version 1.1.0.
 */
export function answerOf(question: DnsQuery, zone: Zone, leads: readonly string[] = []): DnsResponse | undefined {
  const name = question.name.toLowerCase()
  if (name.endsWith(reverse)) return reverseLookup(question, zone)
  if (name !== zone.domain && !name.endsWith(`.${zone.domain}`)) return undefined
  const labels = name
    .slice(0, -zone.domain.length - 1)
    .split(".")
    .reverse()
  const [kind = "", namespace = "", ...reversed] = labels
  const rest = reversed.toReversed()
  const found: Found =
    name === zone.domain
      ? []
      : kind === "svc"
        ? inService(zone, namespace, rest)
        : kind === "pod"
          ? inPods(zone, namespace, rest)
          : "no such name"
  const { id } = question
  if (found === "no such name") return { id, name: question.name, code: "NXDOMAIN", ttl: negativeTtl, addresses: [] }
  const services =
    question.type === "SRV" && kind === "svc" && !("name" in found) ? serviceRecords(zone, namespace, rest) : []
  if (services.length > 0) return { id, name: question.name, code: "NOERROR", ttl: zone.ttl, addresses: [], services }
  if (!("name" in found))
    return {
      id,
      name: question.name,
      code: "NOERROR",
      ttl: found.length > 0 ? zone.ttl : negativeTtl,
      addresses: question.type === "A" ? found : [],
    }
  // A CNAME target outside the cluster is not resolved here.
  const all = [...leads, found.name]
  const targetAnswer = all.length < cnameChainMax ? answerOf({ ...question, name: found.name }, zone, all) : undefined
  return {
    id,
    name: question.name,
    code: "NOERROR",
    ttl: zone.ttl,
    leads: targetAnswer?.leads ?? all,
    addresses: targetAnswer?.addresses ?? [],
    ...(targetAnswer?.services ? { services: targetAnswer.services } : {}),
  }
}

const reverse = ".in-addr.arpa"

/**
 * Answers a reverse lookup, such as "10.0.96.10.in-addr.arpa". Returns undefined if the address is not the cluster IP
 * of any Service, because it may then lie outside the cluster.
 */
function reverseLookup({ id, name }: DnsQuery, zone: Zone): DnsResponse | undefined {
  const address = name.slice(0, -reverse.length).split(".").reverse().join(".")
  const service = zone.services().find(({ spec }) => spec?.clusterIP === address)
  return (
    service && {
      id,
      name,
      code: "NOERROR",
      ttl: zone.ttl,
      leads: [`${service.metadata.name}.${service.metadata.namespace}.svc.${zone.domain}`],
      addresses: [],
    }
  )
}

/**
 * Resolves a name under "NAMESPACE.svc". `name` holds the DNS labels before the namespace, which identify a Service or
 * one of its hosts or ports.
 */
function inService(zone: Zone, namespace: string, name: readonly string[]): Found {
  if (name.length === 0) return zone.namespaceExists(namespace) ? [] : "no such name"
  const service = zone.service(namespace, name.at(-1) ?? "")
  if (!service) return "no such name"
  const { clusterIP = "", type, ports = [] } = service.spec ?? {}
  if (type === "ExternalName")
    return name.length === 1 ? { name: (service.spec?.externalName ?? "").replace(/\.$/, "") } : "no such name"
  const port = name.length === 3 && name[0]?.startsWith("_") && name[1]?.startsWith("_") ? name : undefined
  if (port) return ports.some((each) => namesPort(port, each)) ? [] : "no such name"
  if (name.length > 2 || clusterIP === "") return "no such name"
  if (name.length === 1 && clusterIP !== "None") return [clusterIP]
  // Endpoints have their own DNS names whether or not the Service is headless. A headless Service without ready
  // endpoints has no record.
  const hosts = readyOf(service, zone.slices(namespace, service.metadata.name)).filter(
    (host) => name.length === 1 || labelOf(host) === name[0],
  )
  return hosts.length > 0 ? [...new Set(hosts.map(({ address }) => address))] : "no such name"
}

/**
 * The SRV records of "SERVICE" or "HOST.SERVICE" (every port) and of "_PORT._PROTOCOL.SERVICE". A headless Service has
 * one for each ready endpoint, with the Pod's port. The records share a weight of 100.
 */
function serviceRecords(zone: Zone, namespace: string, name: readonly string[]): readonly string[] {
  const service = zone.service(namespace, name.at(-1) ?? "")
  if (!service) return []
  const domain = `${service.metadata.name}.${namespace}.svc.${zone.domain}`
  const host = name.length === 2 ? name[0] : undefined
  const targets =
    service.spec?.clusterIP === "None" || host !== undefined
      ? zone.slices(namespace, service.metadata.name).flatMap((slice) =>
          readyOf(service, [slice])
            .map(labelOf)
            .filter((label) => host === undefined || label === host)
            .map((label) => ({ target: `${label}.${domain}`, ports: slice.ports ?? [] })),
        )
      : [{ target: domain, ports: service.spec?.ports ?? [] }]
  const records = new Set(
    targets.flatMap(({ target, ports }) =>
      ports.filter((port) => name.length < 3 || namesPort(name, port)).map(({ port }) => `${port} ${target}`),
    ),
  )
  const weight = Math.max(1, Math.floor(100 / records.size))
  return [...records].map((record) => `0 ${weight} ${record}`)
}

const namesPort = (
  labels: readonly string[],
  { name, protocol = "TCP" }: { readonly name?: string; readonly protocol?: string },
): boolean => labels[0] === `_${name}` && labels[1] === `_${protocol.toLowerCase()}`

const labelOf = ({ address, hostname }: Host): string => hostname ?? address.replaceAll(".", "-")

interface Host {
  readonly address: string
  readonly hostname: string | undefined
}

const publishes = (service: Service): boolean =>
  (service.spec as { readonly publishNotReadyAddresses?: boolean } | undefined)?.publishNotReadyAddresses ?? false

function readyOf(service: Service, slices: readonly EndpointSlice[]): readonly Host[] {
  return slices.flatMap(({ endpoints = [] }) =>
    endpoints.flatMap((endpoint): readonly Host[] => {
      const [address] = endpoint.addresses
      if (address === undefined || !(publishes(service) || (endpoint.conditions?.ready ?? true))) return []
      return [{ address, hostname: (endpoint as { readonly hostname?: string }).hostname }]
    }),
  )
}

/** Resolves "10-244-1-2.default.pod" to the address in the name without checking for a Pod, like `pods insecure`. */
function inPods(zone: Zone, namespace: string, name: readonly string[]): Found {
  if (!zone.namespaceExists(namespace)) return "no such name"
  if (name.length === 0) return []
  const address = name.join(".").replaceAll("-", ".")
  return name.length === 1 && parseAddress(address)?.family === 4 ? [address] : "no such name"
}

/** The "namespace/name" of the Service that an EndpointSlice belongs to. */
export const serviceOf = ({ metadata }: ApiObject): string =>
  `${metadata.namespace}/${metadata.labels?.["kubernetes.io/service-name"]}`
