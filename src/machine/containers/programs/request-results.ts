import type { DnsResponse } from "../../net/resolver.ts"
import type { NetError } from "../../net/sockets.ts"
import { errnoOf, isLoopbackName, type Call, type CallResult, type Lookup } from "./calls.ts"
import type { Outcome } from "./contract.ts"

/** An HTTP GET with curl's output and errors or, with an empty `path`, a check of a port with those of `nc -zv`. */
export interface Get {
  readonly type: "get"
  readonly host: string
  readonly port: number
  readonly path: string
  readonly hostHeader?: string
  readonly limitMicros?: number
  /** Printed after the body, with `%{http_code}` replaced by the status. */
  readonly suffix?: string
  /** Whether an HTTP error status counts as a failure. */
  readonly fail?: boolean
}

export type RequestSpec = Get | Call | Lookup

/** A command's network request and its progress. */
export interface RequestProgress {
  readonly spec: RequestSpec
  /** The resolved address. */
  readonly address: string
  /**
   * The names that were tried, such as the host with each search domain, and did not resolve, with their DNS response
   * codes.
   */
  readonly missed: readonly Pick<DnsResponse, "name" | "code">[]
  /** Set once the handshake has succeeded. Only a call with `connectLimitMicros` learns that. */
  readonly wasConnected?: true
}

/** How a request of a command ended. */
export type RequestOutcome =
  | { readonly type: "resolved"; readonly server: string; readonly answer: DnsResponse }
  /** The name did not resolve. `server` is the name server that responded, if any. */
  | { readonly type: "unresolved"; readonly server: string | undefined }
  /** It timed out, during DNS resolution or afterwards. */
  | { readonly type: "late"; readonly resolving: boolean }
  | { readonly type: "failed"; readonly why: NetError["code"] }
  | { readonly type: "got"; readonly result: Outcome["result"] }
  /** A call that only resolves an address has finished. */
  | { readonly type: "addressed" }

/** A command's exit code and output. */
export interface CommandOutput {
  readonly code: number
  readonly output: string
  readonly errors: string
  /** The result of a {@link Call}, which prints nothing. */
  readonly called?: CallResult
}

/** Formats a request's result as its command would. */
export function formatOutcome(request: RequestProgress, end: RequestOutcome, waitedMicros: number): CommandOutput {
  const { spec } = request
  if (spec.type !== "get") return { ...prints(""), called: resultOf(request, end) }
  return spec.path === "" ? portCheck(request, spec, end) : curl(spec, end, waitedMicros)
}

function resultOf({ address, spec, missed, wasConnected }: RequestProgress, end: RequestOutcome): CallResult {
  if (end.type === "resolved") return { type: "done", address, response: { ...end, type: "dns" } }
  const last = missed.at(-1)
  if (spec.type === "resolve" && end.type === "unresolved" && end.server !== undefined && last) {
    const answer = { ...last, id: 0, ttl: 0, addresses: [] }
    return { type: "done", address, response: { type: "dns", server: end.server, answer } }
  }
  if (end.type === "unresolved" || (end.type === "late" && end.resolving))
    return { type: "failed", address, why: "unresolved" }
  if (end.type === "late") return { type: "failed", address, why: "timeout", ...(wasConnected && { wasConnected }) }
  if (end.type === "failed") return { type: "failed", address, why: end.why }
  const response = end.type === "got" ? end.result : undefined
  return {
    type: "done",
    address,
    ...(response?.type === "http" || response?.type === "reply" || response?.type === "said" ? { response } : {}),
  }
}

const fails = (code: number, errors: string): CommandOutput => ({ code, output: "", errors })
const prints = (output: string): CommandOutput => ({ code: 0, output, errors: "" })

/**
 * The destination address to print. It is 127.0.0.1 for a loopback host, although the request goes to the Pod's own
 * address.
 */
const seen = ({ spec, address }: RequestProgress): string => (isLoopbackName(spec.host) ? "127.0.0.1" : address)

function curl(spec: Get, end: RequestOutcome, waitedMicros: number): CommandOutput {
  const waitedMillis = Math.floor(waitedMicros / 1_000)
  const curlError = (code: number, words: string): CommandOutput => fails(code, `curl: (${code}) ${words}\n`)
  const cannot = `Failed to connect to ${spec.host} port ${spec.port} after ${waitedMillis} ms: Could not connect to server`
  if (end.type === "got") {
    const [status, body] = end.result.type === "http" ? [end.result.status, end.result.body] : [500, ""]
    const suffix = (spec.suffix ?? "").replaceAll("%{http_code}", String(status))
    return spec.fail && status >= 400
      ? { ...curlError(22, `The requested URL returned error: ${status}`), output: suffix }
      : prints(body + suffix)
  }
  if (end.type === "late")
    return curlError(
      28,
      end.resolving
        ? `Resolving timed out after ${waitedMillis} milliseconds`
        : spec.limitMicros === undefined
          ? cannot
          : `Connection timed out after ${waitedMillis} milliseconds`,
    )
  if (end.type !== "failed") return curlError(6, `Could not resolve host: ${spec.host}`)
  return end.why === "reset" ? curlError(56, "Recv failure: Connection reset by peer") : curlError(7, cannot)
}

function portCheck(request: RequestProgress, { host, port }: Get, end: RequestOutcome): CommandOutput {
  const place = `${host} (${seen(request)}:${port})`
  const result = resultOf(request, end)
  if (result.type === "done") return { code: 0, output: "", errors: `${place} open\n` }
  if (result.why === "unresolved") return fails(1, `nc: bad address '${host}'\n`)
  return fails(1, result.why === "refused" ? "" : `nc: ${place}: ${errnoOf(result.why).text}\n`)
}
