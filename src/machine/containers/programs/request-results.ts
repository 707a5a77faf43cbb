import type { DnsResponse } from "../../net/resolver.ts"
import type { NetError } from "../../net/sockets.ts"
import { statusLine } from "../../net/web.ts"
import { isLoopbackName, type Call, type CallResult, type Lookup } from "./calls.ts"
import type { ContainerCommandResult, Get } from "./commands/contract.ts"
import type { Outcome } from "./contract.ts"

export type RequestSpec = Extract<ContainerCommandResult, { readonly type: "get" | "resolve" }> | Call | Lookup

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
  if (spec.type === "call" || "raw" in spec) return { ...prints(""), called: resultOf(request, end) }
  if (spec.type === "resolve") return nslookup(request, end)
  return spec.client === "nc" ? nc(request, spec, end) : curl(spec, end, waitedMicros)
}

function resultOf({ address, spec, missed }: RequestProgress, end: RequestOutcome): CallResult {
  if (end.type === "resolved") return { type: "done", address, response: { ...end, type: "dns" } }
  const last = missed.at(-1)
  if (spec.type === "resolve" && end.type === "unresolved" && end.server !== undefined && last) {
    const answer = { ...last, id: 0, ttl: 0, addresses: [] }
    return { type: "done", address, response: { type: "dns", server: end.server, answer } }
  }
  if (end.type === "unresolved" || (end.type === "late" && end.resolving))
    return { type: "failed", address, why: "unresolved" }
  if (end.type === "late" || end.type === "failed")
    return { type: "failed", address, why: end.type === "late" ? "timeout" : end.why }
  const response = end.type === "got" ? end.result : undefined
  return {
    type: "done",
    address,
    ...(response?.type === "http" || response?.type === "reply" || response?.type === "said" ? { response } : {}),
  }
}

const fails = (code: number, errors: string): CommandOutput => ({ code, output: "", errors })
const prints = (output: string, code = 0): CommandOutput => ({ code, output, errors: "" })

function nslookup({ missed, spec: { host } }: RequestProgress, end: RequestOutcome): CommandOutput {
  const server = end.type === "resolved" || end.type === "unresolved" ? end.server : undefined
  if (server === undefined) return prints(";; connection timed out; no servers could be reached\n\n", 1)
  const head = `Server:\t\t${server}\nAddress:\t${server}:53\n\n`
  if (end.type !== "resolved")
    return prints(
      `${head}${missed.map(({ name, code }) => `** server can't find ${name}: ${code === "NOERROR" ? "No answer" : code}\n\n`).join("")}`,
      1,
    )
  const { name, addresses, leads = [], services = [] } = end.answer
  if (name.endsWith(".arpa")) return prints(`${head}${name}\tname = ${leads[0] ?? host}\n\n`)
  const chain = leads.map((each, i) => `${leads[i - 1] ?? name}\tcanonical name = ${each}\n`).join("")
  const located = services.map((each) => `${leads.at(-1) ?? name}\tservice = ${each}\n`).join("")
  return prints(
    `${head}${chain}${located}${addresses.map((each) => `Name:\t${leads.at(-1) ?? name}\nAddress: ${each}\n`).join("")}\n`,
  )
}

/**
 * The destination address to print. It is 127.0.0.1 for a loopback host, although the request goes to the Pod's own
 * address.
 */
const seen = ({ spec, address }: RequestProgress): string => (isLoopbackName(spec.host) ? "127.0.0.1" : address)

function curl(spec: Get, end: RequestOutcome, waitedMicros: number): CommandOutput {
  const waitedMillis = Math.floor(waitedMicros / 1_000)
  const curlError = (code: number, words: string): CommandOutput =>
    fails(code, spec.quiet ? "" : `curl: (${code}) ${words}\n`)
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

/** Formats the result of `nc`, which reports a refused connection only with -vv. */
function nc(
  request: RequestProgress,
  { host, port, path, quiet, fail, sends }: Get,
  end: RequestOutcome,
): CommandOutput {
  const place = `${host} (${seen(request)}:${port})`
  if (end.type === "unresolved" || (end.type === "late" && end.resolving))
    return fails(1, `nc: bad address '${host}'\n`)
  // UDP has no connection that could time out, so nc prints nothing and succeeds.
  if (end.type === "late" && sends?.type === "udp") return prints("")
  if (end.type === "got" && end.result.type === "said") return prints(end.result.text)
  if (end.type === "late") return fails(1, quiet ? "" : `nc: ${place}: Connection timed out\n`)
  if (end.type === "failed")
    return fails(
      1,
      (end.why === "refused" && !fail) || quiet
        ? ""
        : `nc: ${place}: ${end.why === "refused" ? "Connection refused" : end.why === "reset" ? "Connection reset by peer" : "No route to host"}\n`,
    )
  const text =
    end.type === "got" && end.result.type === "http" && (path !== "" || sends)
      ? `HTTP/1.1 ${statusLine(end.result.status)}\r\nContent-Length: ${end.result.body.length}\r\nConnection: close\r\n\r\n${end.result.body}`
      : ""
  return { code: 0, output: text, errors: quiet ? "" : `${place} open\n` }
}
