import { parseAddress } from "../../core/base/cidr.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { memoised } from "../../core/base/memo.ts"
import { seconds, type Micros } from "../../core/base/time.ts"

/** The cluster DNS Service's address and domain: the kubelet's --cluster-dns and --cluster-domain. */
export const clusterDns = Object.freeze({ address: "10.96.0.10", domain: "cluster.local" })

/** The contents of /etc/resolv.conf (resolv.conf(5)). */
export interface ResolverConfig {
  readonly servers: readonly string[]
  readonly search: readonly string[]
  /** A name with fewer dots is tried with the search list first. */
  readonly ndots: number
  /** The options `attempts` and `timeout`, if they are set. */
  readonly attempts?: number
  readonly timeoutSeconds?: number
  /** When to ask for AAAA records, if `no-aaaa`, `single-request` or `single-request-reopen` is set. */
  readonly aaaa?: "never" | "afterwards"
}

/** By default, Linux queries each server twice, with a five-second timeout. */
const attempts = 2
export const timeoutSeconds = 5
const serversMax = 3
const ndotsMax = 15
const attemptsMax = 5
const timeoutMax = 30

export const parseResolvConf = memoised((text): ResolverConfig => {
  const lines = text.split("\n").map((line) => line.trim().split(/\s+/))
  const all = (key: string): readonly string[] =>
    lines.filter(([first]) => first === key).flatMap(([, ...rest]) => rest)
  const option = (name: string, max: number): number | undefined => {
    const found = all("options").findLast((each) => each.replace(/:\d+$/, ":") === `${name}:`)
    return found === undefined ? undefined : Math.min(max, Number(found.slice(name.length + 1)))
  }
  const [tries, timeout] = [option("attempts", attemptsMax), option("timeout", timeoutMax)]
  return {
    servers: lines.flatMap(([key, address]) => (key === "nameserver" && address ? address : [])).slice(0, serversMax),
    search: lines.findLast(([first]) => first === "search")?.slice(1) ?? [],
    ndots: option("ndots", ndotsMax) ?? 1,
    ...(tries ? { attempts: tries } : {}),
    ...(timeout ? { timeoutSeconds: timeout } : {}),
    ...(all("options").some((each) => /^single-request(-reopen)?$/.test(each)) && { aaaa: "afterwards" }),
    ...(all("options").includes("no-aaaa") && { aaaa: "never" }),
  }
})

/**
 * The names to query in order until one resolves. An IPv4 address gives its reverse-lookup name. musl never tries the
 * search domains for a name with at least `ndots` dots.
 */
export function candidatesOf(name: string, { search, ndots }: ResolverConfig, isMusl = false): readonly string[] {
  if (parseAddress(name)?.family === 4) return [`${name.split(".").toReversed().join(".")}.in-addr.arpa`]
  if (name.endsWith(".")) return [name.slice(0, -1)]
  const searched = search.map((domain) => `${name}.${domain}`)
  if (name.split(".").length - 1 < ndots) return [...searched, name]
  return isMusl ? [name] : [name, ...searched]
}

/** One sending of a query, and how long the resolver then waits. */
export interface QueryRound {
  readonly servers: readonly string[]
  readonly waitMicros: Micros
}

/**
 * The rounds of a query that gets no answer. glibc asks one server at a time, and gives each the whole timeout. musl
 * asks all servers at once, and divides the timeout among the attempts (res_msend.c). With the defaults and two
 * servers, glibc sends at 0, 5, 10 and 15 seconds and fails at 20. musl sends at 0 and 2.5 seconds and fails at 5.
 */
export function roundsOf(servers: readonly string[], config: ResolverConfig, isMusl: boolean): readonly QueryRound[] {
  const count = config.attempts ?? attempts
  const timeout = seconds(config.timeoutSeconds ?? timeoutSeconds)
  const attempt: readonly QueryRound[] = isMusl
    ? [{ servers, waitMicros: Math.floor(timeout / count) as Micros }]
    : servers.map((server) => ({ servers: [server], waitMicros: timeout }))
  return Array.from({ length: count * attempt.length }, (_, i) => attempt[i % attempt.length] as QueryRound)
}

/**
 * Whether musl stops waiting at this response. It ignores a server's errors, as it does ICMP errors. The real one also
 * repeats the query at once after a SERVFAIL. For a public name, that code means here that the name is not simulated.
 */
export const muslAccepts = ({ code, name }: DnsResponse): boolean =>
  code === "NOERROR" || code === "NXDOMAIN" || (code === "SERVFAIL" && isPublicName(name))

interface HostsEntry {
  readonly address: string
  readonly names: readonly string[]
}

const parseHosts = memoised((text): readonly HostsEntry[] =>
  text.split("\n").flatMap((line) => {
    const [address, ...names] = line.replace(/#.*/, "").trim().split(/\s+/)
    return address && parseAddress(address)?.family === 4 ? [{ address, names }] : []
  }),
)

/** Looks up a name's IPv4 address in /etc/hosts. */
export const inHosts = (text: string, name: string): string | undefined =>
  parseHosts(text).find(({ names }) => names.includes(name))?.address

/** The DNS record types that clients look up. The cluster has no IPv6 addresses, so an AAAA query finds no records. */
export type RecordType = "A" | "AAAA" | "CNAME" | "SRV"

/** A DNS query, sent as a datagram's payload. */
export interface DnsQuery extends JsonObject {
  readonly id: number
  readonly name: string
  readonly type: RecordType | "PTR" | "HINFO"
  /** How many servers have forwarded it. Real queries have no such field; it only ends forwarding loops. */
  readonly hops?: number
  /**
   * Adds an AAAA query for the same name. glibc and musl send both from one socket, so conntrack takes them to the same
   * server, and wait for both answers. Here the two share a message, which halves the events: the server works on each,
   * and returns the A query's answer when it has both.
   */
  readonly withAaaa?: true
}

/** A DNS response. If the name exists but has no records of the requested type, `code` is still NOERROR. */
export interface DnsResponse extends JsonObject {
  readonly id: number
  readonly name: string
  readonly code: "NOERROR" | "NXDOMAIN" | "SERVFAIL" | "REFUSED"
  /** The time to live, in seconds. */
  readonly ttl: number
  /** The names that CNAME or PTR records point to, in order. */
  readonly leads?: readonly string[]
  readonly addresses: readonly string[]
  /** SRV records, each as "PRIORITY WEIGHT PORT TARGET" without the final dot. */
  readonly services?: readonly string[]
}

/** Whether a resolver stops at this answer, instead of trying the next search domain. */
export const hasRecords = ({ addresses, leads, services }: DnsResponse): boolean =>
  addresses.length > 0 || leads !== undefined || services !== undefined

export const isDnsResponse = (payload: Json): payload is DnsResponse =>
  isObject(payload) && typeof payload["code"] === "string" && Array.isArray(payload["addresses"])

export const isDnsQuery = (payload: Json): payload is DnsQuery =>
  isObject(payload) &&
  typeof payload["name"] === "string" &&
  typeof payload["type"] === "string" &&
  payload["code"] === undefined

/** The name server in the nodes' /etc/resolv.conf. The simulated host named `internet` answers at this address. */
export const nodeResolver = "10.0.0.2"

/**
 * Whether a name is on the public internet, judged by its top-level domain. Names such as "shop.example.com" are
 * excluded, because lessons use them for Ingresses.
 */
export const isPublicName = (host: string): boolean =>
  /\.(com|org|net|io|edu|gov|sh|ch|de|uk)\.?$/.test(host) && !/(^|\.)example\./.test(host)
