import { parseAddress } from "../../../core/base/cidr.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { aaaaQueryOf, type AaaaQuery } from "../../net/address-families.ts"
import type { LocalPayload } from "../../net/local.ts"
import {
  attempts,
  candidatesOf,
  hasRecords,
  inHosts,
  parseResolvConf,
  isMusl,
  timeoutSeconds,
  type DnsResponse,
  type DnsQuery,
  type RecordType,
  type ResolverConfig,
} from "../../net/resolver.ts"
import type { NetError } from "../../net/sockets.ts"
import type { TlsHello, TlsReply, WebRequest, WebResponse } from "../../net/web.ts"
import type { Flow } from "../../../core/sim/flows.ts"
import { readFile, type Effect } from "../effects.ts"
import type { RpcEffect } from "../rpc.ts"
import type { ProtocolRequest } from "../../net/exchange.ts"

/**
 * The payload of an exchange, which is one TCP request and its response: a connection attempt, an HTTP request or a
 * request in another protocol.
 */
export type ExchangePayload = TlsHello | WebRequest | ProtocolRequest

/**
 * The effects that network programs, such as curl, dig and ssh, can yield in addition to the general {@link Effect}s.
 */
export type NetworkEffect =
  | RpcEffect
  | {
      readonly type: "exchange"
      readonly address: string
      readonly port: number
      readonly words: ExchangePayload
      readonly withinMicros: Micros
    }
  /**
   * Sends a ping. The result is "refused" if the host replied (a ping is simulated as a datagram that the host
   * refuses), "rejected" if a firewall rule blocked it, or "late" on timeout.
   */
  | { readonly type: "echo"; readonly address: string; readonly withinMicros: Micros }
  /** Sends text over UDP. The result is the reply, with its `text`, or why there is none. */
  | {
      readonly type: "datagram"
      readonly address: string
      readonly port: number
      readonly text: string
      readonly withinMicros: Micros
    }
  /** Sends a DNS query. The result is the {@link DnsResponse}, or why there is none. */
  | {
      readonly type: "question"
      readonly server: string
      readonly name: string
      readonly record: RecordType
      readonly withAaaa?: boolean
      readonly withinMicros: Micros
    }
  /** The result is whether this machine's lookups ask for AAAA records too. */
  | { readonly type: "asks for AAAA" }
  /** Calls the process that listens on one of the machine's Unix sockets. Without a response, the result is "late". */
  | {
      readonly type: "local"
      readonly binding: string
      readonly words: LocalPayload
      readonly withinMicros: Micros
    }
  /** Requests a machine-specific operation through `Machine.perform`, such as starting a systemd unit. */
  | { readonly type: "operation"; readonly operation: string; readonly args: readonly unknown[] }
  /** Waits for text on standard input. The result is null at its end. */
  | { readonly type: "input" }
  /** The result is a {@link ProcessEnvironment}. */
  | { readonly type: "environment" }
  /** Starts a machine's ssh server, if it is not running. */
  | { readonly type: "activate ssh"; readonly address: string }

export interface ProcessEnvironment {
  readonly directory: string
  readonly env: Readonly<Record<string, string>>
  /** Whether standard output goes to the screen of a user's shell. */
  readonly writesTerminal: boolean
}

/** The result of an exchange. */
export type ExchangeResult =
  | ({ readonly type: string; readonly text?: string } & Partial<Omit<WebResponse, "type">> & Pick<TlsReply, "tls">)
  | { readonly error: NetError }

export type NetworkRun<T> = Flow<Effect | NetworkEffect, T>

/**
 * The result of a DNS lookup, with the server and name queried. If no name in the search list exists, this is the last
 * response.
 */
export interface Resolved {
  readonly server: string
  readonly name: string
  readonly answer: DnsResponse | "refused" | "rejected" | "late"
  /** The responses without records, one for each name that was tried. */
  readonly missed: readonly DnsResponse[]
}

const text = (file: unknown): string => (typeof file === "string" ? file : "")

export interface LookupOptions {
  /** Replaces the servers in /etc/resolv.conf. */
  readonly server?: string | undefined
  readonly limit?: Micros | undefined
  /** Without it, the lookup asks for the addresses of both families. */
  readonly record?: RecordType | undefined
  readonly overTcp?: boolean
  readonly usesLibc?: boolean
}

/** Whether a lookup of this host's addresses includes AAAA records. A reverse lookup has none. */
export function* includesAaaa(host: string): NetworkRun<boolean> {
  return !parseAddress(host) && !/\.arpa\.?$/.test(host) && (yield { type: "asks for AAAA" }) === true
}

function* aaaaQueryFor(host: string, config: ResolverConfig, options: LookupOptions): NetworkRun<AaaaQuery> {
  if (options.record || !(yield* includesAaaa(host))) return "never"
  return options.usesLibc && config.aaaa ? aaaaQueryOf(config, text(yield* readFile("/etc/os-release"))) : "parallel"
}

/** Resolves a name according to the machine's /etc/resolv.conf, or with the given server. */
export function* resolve(host: string, options: LookupOptions): NetworkRun<Resolved> {
  const { server: onlyServer, limit, record = "A", overTcp, usesLibc } = options
  const deadline = limit === undefined ? Infinity : ((yield { type: "now" }) as Micros) + limit
  const config = parseResolvConf(text(yield* readFile("/etc/resolv.conf")))
  const servers = onlyServer === undefined ? config.servers : [onlyServer]
  const aaaa = yield* aaaaQueryFor(host, config, options)
  const withAaaa = aaaa === "parallel"
  const missed: DnsResponse[] = []
  let last: Resolved = { server: servers[0] ?? "127.0.0.1", name: host, answer: "refused", missed }
  for (const name of candidatesOf(host, config)) {
    for (let tries = 0; tries < (config.attempts ?? attempts) * servers.length; tries++) {
      const server = servers[tries % servers.length] as string
      const left = limit === undefined ? Infinity : deadline - ((yield { type: "now" }) as Micros)
      if (left <= 0) return last
      const withinMicros = Math.min(left, seconds(config.timeoutSeconds ?? timeoutSeconds)) as Micros
      const answer = overTcp
        ? yield* queryOverTcp(server, { id: 0, name, type: record }, withinMicros)
        : ((yield { type: "question", server, name, record, withAaaa, withinMicros }) as Resolved["answer"])
      last = { server, name, answer, missed }
      if (typeof answer !== "object") continue
      if (aaaa === "afterwards") yield { type: "question", server, name, record: "AAAA", withinMicros }
      break
    }
    // Stop at the first name that has records. Also stop if no server responded, since a query for the next name would
    // fail in the same way.
    if (typeof last.answer === "string" || hasRecords(last.answer)) return last
    missed.push(last.answer)
    const hasSearchNext = name === host && missed.length === 1 && config.search.length > 0
    if (usesLibc && hasSearchNext && isMusl(text(yield* readFile("/etc/os-release")))) break
  }
  return last
}

function* queryOverTcp(address: string, message: DnsQuery, withinMicros: Micros): NetworkRun<Resolved["answer"]> {
  const words: ExchangePayload = { type: "container/request", protocol: "dns", message }
  const got = (yield { type: "exchange", address, port: 53, words, withinMicros }) as
    | { readonly message?: DnsResponse }
    | "late"
  return got === "late" ? got : (got.message ?? "refused")
}

/** A host's address: the host itself if it is an IP address, or else from /etc/hosts or DNS. */
export function* addressOf(host: string, limit?: Micros, onlyIpv4 = false): NetworkRun<string | undefined> {
  if (host === "localhost") return "127.0.0.1"
  if (parseAddress(host)?.family === 4) return host
  const known = inHosts(text(yield* readFile("/etc/hosts")), host)
  if (known !== undefined) return known
  const { answer } = yield* resolve(host, { limit, record: onlyIpv4 ? "A" : undefined, usesLibc: true })
  return typeof answer === "object" ? answer.addresses[0] : undefined
}
