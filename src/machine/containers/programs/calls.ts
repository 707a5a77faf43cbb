// One request that a program sends over the network, with a structured result.
import type { Json } from "../../../core/base/json.ts"
import type { ProtocolRequest } from "../../net/exchange.ts"
import type { DnsResponse } from "../../net/resolver.ts"
import type { NetError } from "../../net/sockets.ts"
import type { WebRequest, WebResponse } from "../../net/web.ts"

export interface ProtocolReply {
  readonly type: "reply"
  readonly message: Json
}

/** One UDP datagram of text. The call ends with the first reply. */
export interface TextDatagram {
  readonly type: "udp"
  readonly text: string
}

/** Resolves a host and sends it a request. Without a request it only resolves the host. An HTTP request gets the Host header of its target, unless it has one. */
export interface Call {
  readonly type: "call"
  readonly host: string
  readonly port: number
  readonly request?: WebRequest | ProtocolRequest | TextDatagram | { readonly type: "container/connect" }
  readonly limitMicros?: number
  /** A separate limit for resolving and connecting. `limitMicros` then counts from the end of the handshake. */
  readonly connectLimitMicros?: number
  /** Set by programs in Go, whose resolver behaves like glibc's in any image. */
  readonly ownResolver?: true
}

/** Linux sends a connection to 0.0.0.0 to the loopback interface. */
export const isLoopbackName = (host: string): boolean =>
  host === "localhost" || host === "0.0.0.0" || host.startsWith("127.")

/** Queries a name server and returns its response, including an error response. */
export interface Lookup {
  readonly type: "resolve"
  readonly host: string
  readonly server?: string
  /** Without it, the lookup asks for addresses as the C library does. */
  readonly record?: "A" | "SRV"
}

export interface DnsReply {
  readonly type: "dns"
  readonly server: string
  readonly answer: DnsResponse
}

const delayMicrosMax = 365 * 24 * 3_600_000_000

/** Converts a user-supplied delay to one that a timer accepts. */
export const delayOf = (micros: number): number => Math.min(Math.max(1, Math.round(micros) || 1), delayMicrosMax)

/** Converts user-supplied seconds to microseconds. Returns `usual` unless they are a positive number. */
export const microsOf = (text: string | undefined, usual: number): number =>
  Number(text) > 0 ? delayOf(Number(text) * 1_000_000) : usual

export type CallFailure = "unresolved" | "timeout" | NetError["code"]

export type CallResult = { readonly address: string } & (
  | {
      readonly type: "done"
      readonly response?: WebResponse | ProtocolReply | DnsReply | { readonly type: "said"; readonly text: string }
    }
  | { readonly type: "failed"; readonly why: CallFailure; readonly wasConnected?: true }
)

/** The C library's number and message for a failed connection. */
export function errnoOf(why: CallFailure): { readonly errno: number; readonly text: string } {
  if (why === "refused") return { errno: 111, text: "Connection refused" }
  if (why === "unreachable") return { errno: 113, text: "No route to host" }
  if (why === "timeout") return { errno: 110, text: "Connection timed out" }
  return { errno: 104, text: "Connection reset by peer" }
}

/** The message of a reply in the caller's own protocol. Undefined if another kind of server responded. */
export const replyIn = <T>(result: CallResult): T | undefined =>
  result.type === "done" && result.response?.type === "reply" ? (result.response.message as T) : undefined

/** The status with which a simulated server answers HTTP if it speaks another protocol. */
export const otherProtocol = 501

export const deadlineExceeded = "context deadline exceeded"

/** Why a call brought no HTTP response, in the words of Go's client. */
export function callError(result: CallResult, { host, port }: Pick<Call, "host" | "port">): string {
  if (result.type === "done") return "EOF"
  if (result.why === "unresolved") return `dial tcp: lookup ${host}: no such host`
  if (result.why === "timeout") return deadlineExceeded
  const address = isLoopbackName(host) ? "127.0.0.1" : result.address
  return `dial tcp ${address}:${port}: connect: ${errnoOf(result.why).text.toLowerCase()}`
}
