import { parseAddress } from "../../../core/base/cidr.ts"
import type { Micros } from "../../../core/base/time.ts"
import { aaaaQueryOf } from "../../net/address-families.ts"
import type { LocalPayload } from "../../net/local.ts"
import {
  candidatesOf,
  hasRecords,
  inHosts,
  parseResolvConf,
  muslAccepts,
  roundsOf,
  type QueryRound,
  type DnsResponse,
  type DnsQuery,
  type RecordType,
} from "../../net/resolver.ts"
import type { NetError } from "../../net/sockets.ts"
import type { TlsHello, TlsReply, WebRequest, WebResponse } from "../../net/web.ts"
import type { Flow } from "../../../core/sim/flows.ts"
import { readFile, type Effect } from "../effects.ts"
import type { RpcEffect } from "../rpc.ts"
import type { ProtocolRequest } from "../../net/exchange.ts"
import { isUnprivileged, type Credentials } from "../../shell/permissions.ts"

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
  /** Sends a DNS query to each server. The result is the first {@link DnsResponse}, or why there is none. */
  | {
      readonly type: "question"
      readonly servers: readonly string[]
      /** Set if it keeps the ID of the previous query, so that a late response to that one counts. */
      readonly continues?: boolean
      readonly name: string
      readonly record: RecordType
      readonly withAaaa?: boolean
      readonly withinMicros: Micros
    }
  /** The result is whether this machine's lookups ask for AAAA records too. */
  | { readonly type: "asks for AAAA" }
  /** The result is the directory that stand-ins read, or null if they make no calls. */
  | { readonly type: "directory" }
  /** The result is true if the program's C library is musl. */
  | { readonly type: "has musl" }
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

export interface ProcessEnvironment extends Credentials {
  /** The user whose ssh key it has, or null. Root if absent. */
  readonly sshUser?: "root" | "learner" | null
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

/** Resolves a name according to the machine's /etc/resolv.conf, or with the given server. */
export function* resolve(host: string, options: LookupOptions): NetworkRun<Resolved> {
  const { server: onlyServer, limit, record = "A", overTcp, usesLibc = false } = options
  const deadline = limit === undefined ? Infinity : ((yield { type: "now" }) as Micros) + limit
  const config = parseResolvConf(text(yield* readFile("/etc/resolv.conf")))
  const servers = onlyServer === undefined ? config.servers : [onlyServer]
  const isMusl = usesLibc && (yield { type: "has musl" }) === true
  const hasOneType = options.record !== undefined || !(yield* includesAaaa(host))
  const aaaa = hasOneType ? "never" : usesLibc ? aaaaQueryOf(config, isMusl) : "parallel"
  const missed: DnsResponse[] = []
  let last: Resolved = { server: servers[0] ?? "127.0.0.1", name: host, answer: "refused", missed }
  for (const name of candidatesOf(host, config, isMusl)) {
    const question: Question = { type: "question", name, record, withAaaa: aaaa === "parallel" }
    for (const [index, round] of roundsOf(servers, config, isMusl).entries()) {
      const [server] = round.servers
      const left = limit === undefined ? Infinity : deadline - ((yield { type: "now" }) as Micros)
      if (left <= 0 || server === undefined) return last
      const withinMicros = Math.min(left, round.waitMicros) as Micros
      let answer: Resolved["answer"]
      if (overTcp) answer = yield* queryOverTcp(server, { id: 0, name, type: record }, withinMicros)
      else if (isMusl) answer = yield* queryAsMusl({ ...question, continues: index > 0 }, round, withinMicros)
      else answer = (yield { ...question, servers: [server], withinMicros }) as Resolved["answer"]
      last = { server, name, answer, missed }
      if (typeof answer !== "object") continue
      if (aaaa === "afterwards") yield { ...question, servers: [server], record: "AAAA", withinMicros }
      break
    }
    // Stop at the first name that has records. Also stop if no server responded, since a query for the next name would
    // fail in the same way.
    if (typeof last.answer === "string" || hasRecords(last.answer)) return last
    missed.push(last.answer)
  }
  return last
}

type Question = Omit<Extract<NetworkEffect, { readonly type: "question" }>, "servers" | "withinMicros">

/** Waits out the round, unless a server gives a response that musl accepts. */
function* queryAsMusl(
  question: Question,
  { servers }: QueryRound,
  withinMicros: Micros,
): NetworkRun<Resolved["answer"]> {
  const until = ((yield { type: "now" }) as Micros) + withinMicros
  let answer = (yield { ...question, servers, withinMicros }) as Resolved["answer"]
  while (answer !== "late" && (typeof answer === "string" || !muslAccepts(answer))) {
    const left = (until - ((yield { type: "now" }) as Micros)) as Micros
    answer = (yield { ...question, servers: [], continues: true, withinMicros: left }) as Resolved["answer"]
  }
  return answer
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
  if (host === "localhost" || host === "0.0.0.0") return "127.0.0.1"
  if (parseAddress(host)?.family === 4) return host
  const known = inHosts(text(yield* readFile("/etc/hosts")), host)
  if (known !== undefined) return known
  const { answer } = yield* resolve(host, { limit, record: onlyIpv4 ? "A" : undefined, usesLibc: true })
  return typeof answer === "object" ? answer.addresses[0] : undefined
}

/** Whether the program runs as a user other than root. */
export function* runsUnprivileged(): NetworkRun<boolean> {
  return isUnprivileged((yield { type: "environment" }) as ProcessEnvironment)
}
