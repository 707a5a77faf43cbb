import type { DnsResponse } from "../../net/resolver.ts"
import type { NetError } from "../../net/sockets.ts"
import { statusLine } from "../../net/web.ts"
import type { FileSystem } from "../files/filesystem.ts"
import type { Call, CallResult, Lookup } from "./calls.ts"
import type { ContainerCommandResult, Get, Ping } from "./commands/contract.ts"
import { argvOf } from "./commands/ping.ts"
import type { Outcome } from "./contract.ts"

export type RequestSpec = Extract<ContainerCommandResult, { readonly type: "get" | "ping" | "resolve" }> | Call | Lookup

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
  /** The host replied to a ping, or a call that only resolves an address has finished. */
  | { readonly type: "echoed" }

/** A command's exit code and output. */
export interface CommandOutput {
  readonly code: number
  readonly output: string
  readonly errors: string
  /** After printing the output, continue as this command after a delay. */
  readonly again?: { readonly micros: number; readonly argv: readonly string[] }
  /** The result of a {@link Call}, which prints nothing. */
  readonly called?: CallResult
}

interface FormatContext {
  readonly files: FileSystem
  readonly waitedMicros: number
}

/** Formats a request's result as its command would, and saves the response body if requested. */
export function formatOutcome(request: RequestProgress, end: RequestOutcome, ctx: FormatContext): CommandOutput {
  const { spec } = request
  if (spec.type === "call" || "raw" in spec) return { ...prints(""), called: resultOf(request, end) }
  if (spec.type === "resolve") return nslookup(request, end)
  if (spec.type === "ping") return pinged(request, spec, end, ctx)
  if (spec.client === "nc") return nc(request, spec, end)
  return curl(spec, end, ctx)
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
const seen = ({ spec, address }: RequestProgress): string =>
  spec.host === "localhost" || spec.host.startsWith("127.") ? "127.0.0.1" : address

function curl(spec: Get, end: RequestOutcome, { files, waitedMicros }: FormatContext): CommandOutput {
  const waitedMillis = Math.floor(waitedMicros / 1_000)
  const curlError = (code: number, words: string): CommandOutput =>
    fails(code, spec.quiet ? "" : `curl: (${code}) ${words}\n`)
  const cannot = `Failed to connect to ${spec.host} port ${spec.port} after ${waitedMillis} ms: Could not connect to server`
  if (end.type === "got")
    return page(end, spec, files, ({ status, after }) =>
      spec.fail && status >= 400
        ? { ...curlError(22, `The requested URL returned error: ${status}`), output: after }
        : undefined,
    )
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

/**
 * Writes the response body to the file `spec.into` or to standard output, unless `failure` returns an error for the
 * status. By default, curl prints the body for any status.
 */
function page(
  { result }: Extract<RequestOutcome, { readonly type: "got" }>,
  spec: Get,
  files: FileSystem,
  failure: (got: { readonly status: number; readonly after: string }) => CommandOutput | undefined,
): CommandOutput {
  const [status, body] = result.type === "http" ? [result.status, result.body] : [500, ""]
  const after = (spec.suffix ?? "").replaceAll("%{http_code}", String(status)).replaceAll("\\n", "\n")
  const failed = failure({ status, after })
  if (failed) return failed
  if (spec.into === "-") return prints(body + after)
  const problem = spec.into === "/dev/null" ? undefined : files.write(spec.into, body)
  return problem === undefined ? prints(after) : fails(1, `${spec.client}: can't open '${spec.into}': ${problem}\n`)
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

const second = 1_000_000
const millisOf = (micros: number): string => (micros / 1_000).toFixed(3)
/** The maximum number of round-trip times that one `ping` command keeps. The oldest are dropped first. */
const timesMax = 1_000

/**
 * Prints the result of one ping, and schedules the next for a second after this one was sent. After the last, prints
 * the statistics. The first call only prints the heading.
 */
function pinged(
  { address }: RequestProgress,
  spec: Ping,
  end: RequestOutcome,
  { waitedMicros }: FormatContext,
): CommandOutput {
  const { host, before, count } = spec
  if (end.type === "unresolved" || (end.type === "late" && end.resolving))
    return fails(1, `ping: bad address '${host}'\n`)
  if (!before)
    return {
      ...prints(`PING ${host} (${address}): 56 data bytes\n`),
      again: { micros: 1, argv: argvOf(spec, { address, sent: 0, micros: [] }) },
    }
  const replied = end.type === "echoed"
  const [sent, micros] = [before.sent + 1, replied ? [...before.micros, waitedMicros].slice(-timesMax) : before.micros]
  const line = replied ? `64 bytes from ${address}: seq=${before.sent} ttl=64 time=${millisOf(waitedMicros)} ms\n` : ""
  if (sent < count)
    return {
      ...prints(line),
      again: { micros: Math.max(1, second - waitedMicros), argv: argvOf(spec, { address, sent, micros }) },
    }
  const times =
    micros.length === 0
      ? ""
      : `round-trip min/avg/max = ${[Math.min(...micros), micros.reduce((sum, each) => sum + each, 0) / micros.length, Math.max(...micros)].map(millisOf).join("/")} ms\n`
  return prints(
    `${line}\n--- ${host} ping statistics ---\n${sent} packets transmitted, ${micros.length} packets received, ${Math.round(((sent - micros.length) / sent) * 100)}% packet loss\n${times}`,
    micros.length > 0 ? 0 : 1,
  )
}
