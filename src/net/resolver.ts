import { parseAddress } from "../base/cidr.ts"
import { isObject, type Json, type JsonObject } from "../base/json.ts"

/** The Service of a cluster's DNS, and the domain that it answers for: the kubelets' --cluster-dns and --cluster-domain. */
export const clusterDns = Object.freeze({ address: "10.96.0.10", domain: "cluster.local" })

/** What /etc/resolv.conf says (resolv.conf(5)). */
export interface ResolverConfig {
  readonly servers: readonly string[]
  readonly search: readonly string[]
  /** A name with fewer dots is tried with the search list first. */
  readonly ndots: number
}

/** Linux asks each server twice, and waits five seconds for each answer. */
export const attempts = 2
export const patienceSeconds = 5
const serversMax = 3
const ndotsMax = 15

export function parseResolvConf(text: string): ResolverConfig {
  const lines = text.split("\n").map((line) => line.trim().split(/\s+/))
  const all = (key: string): readonly string[] =>
    lines.filter(([first]) => first === key).flatMap(([, ...rest]) => rest)
  const ndots = all("options").flatMap((option) => (/^ndots:\d+$/.test(option) ? [Number(option.slice(6))] : []))
  return {
    servers: all("nameserver").slice(0, serversMax),
    search: lines.findLast(([first]) => first === "search")?.slice(1) ?? [],
    ndots: Math.min(ndotsMax, ndots.at(-1) ?? 1),
  }
}

/** The names that are asked for one after the other, until one is there. Of an address its own name is asked for. */
export function candidatesOf(name: string, { search, ndots }: ResolverConfig): readonly string[] {
  if (parseAddress(name)?.family === 4) return [`${name.split(".").toReversed().join(".")}.in-addr.arpa`]
  if (name.endsWith(".")) return [name.slice(0, -1)]
  const searched = search.map((domain) => `${name}.${domain}`)
  return name.split(".").length - 1 >= ndots ? [name, ...searched] : [...searched, name]
}

/** The address that /etc/hosts gives a name. */
export function inHosts(text: string, name: string): string | undefined {
  for (const line of text.split("\n")) {
    const [address, ...names] = line.replace(/#.*/, "").trim().split(/\s+/)
    if (address && parseAddress(address)?.family === 4 && names.includes(name)) return address
  }
  return undefined
}

/** The cluster has no IPv6 addresses, so AAAA finds none. */
export type RecordType = "A" | "AAAA" | "CNAME" | "SRV"

/** A question, as the payload of a datagram. */
export interface Question extends JsonObject {
  readonly id: number
  readonly name: string
  readonly type: RecordType | "PTR" | "HINFO"
  /** How many servers have forwarded it. Real queries do not say; this only ends forwarding loops. */
  readonly hops?: number
}

/** Its answer. An empty one of a name that is there is NOERROR, too. */
export interface Answer extends JsonObject {
  readonly id: number
  readonly name: string
  readonly code: "NOERROR" | "NXDOMAIN" | "SERVFAIL" | "REFUSED"
  /** Seconds. */
  readonly ttl: number
  /** The names that it leads to, one behind the other: another one that it stands for (CNAME), or whose address it is (PTR). */
  readonly leads?: readonly string[]
  readonly addresses: readonly string[]
  /** SRV records, each as "PRIORITY WEIGHT PORT TARGET" without the final dot. */
  readonly services?: readonly string[]
}

/** Whether a resolver stops at this answer, instead of trying the next search domain. */
export const hasRecords = ({ addresses, leads, services }: Answer): boolean =>
  addresses.length > 0 || leads !== undefined || services !== undefined

export const isAnswer = (payload: Json): payload is Answer =>
  isObject(payload) && typeof payload["code"] === "string" && Array.isArray(payload["addresses"])

export const isQuestion = (payload: Json): payload is Question =>
  isObject(payload) &&
  typeof payload["name"] === "string" &&
  typeof payload["type"] === "string" &&
  payload["code"] === undefined

/** The name server in the nodes' /etc/resolv.conf. The host `internet` answers at this address. */
export const nodeResolver = "10.0.0.2"

/** Names under the usual top-level domains, except those reserved for examples, which lessons give to their Ingresses. */
export const isPublicName = (host: string): boolean =>
  /\.(com|org|net|io|edu|gov|sh|ch|de|uk)\.?$/.test(host) && !/(^|\.)example\./.test(host)
