// What `-v=6` and above show: each request and its response. Upstream: client-go's debugging round tripper.
import { goJson } from "../../core/api/go-json.ts"
import { goQuote } from "../../core/api/go-text.ts"
import type { Json } from "../../core/base/json.ts"
import { formatRelease, type Release } from "../../core/base/release.ts"
import { instantNow, printError, type Outcome, type Request, type Run } from "../../machine/command-kit/effects.ts"
import { klogLine, structured } from "../../machine/config/klog.ts"
import { statusLine } from "../../machine/net/web.ts"

/** The verbosity from which each part is logged. */
const levels = { url: 6, requestHeaders: 7, bodies: 8, curl: 9, wholeBodies: 10 }
const processId = 1_204

/** Logs a command's requests to standard error. */
export class RequestLog {
  readonly #level: number
  readonly #userAgent: string

  constructor(level: number, release: Release) {
    this.#level = level
    this.#userAgent = `kubectl/${formatRelease(release)} (linux/amd64)`
  }

  /** Sends a request. The body of a stream is not logged. */
  *send(type: "http" | "watch", request: Request): Run<Outcome> {
    if (this.#level < levels.url) return (yield { type, request }) as Outcome
    yield* this.#logRequest(request)
    const start = yield* instantNow()
    const outcome = (yield { type, request }) as Outcome
    yield* this.#logResponse(request, outcome, Math.floor(((yield* instantNow()) - start) / 1_000))
    if (type === "http" && !("error" in outcome)) yield* this.#logBody("Response Body", outcome.body)
    return outcome
  }

  *#logRequest(request: Request): Run<void> {
    if (this.#level < levels.requestHeaders) return
    yield* this.#logBody("Request Body", request.body ?? "")
    const headers = headerLines({ ...request.headers, "user-agent": this.#userAgent })
    if (this.#level < levels.curl)
      return yield* log(structured("round_trippers.go:527", "Request", targetOf(request)) + block("headers", headers))
    const curl = `curl -v -X${request.method} ${headers.map((line) => ` -H ${goQuote(line)}`).join("")} '${targetOf(request).url}'`
    yield* log(structured("round_trippers.go:527", "Request") + block("curlCommand", [curl]))
  }

  *#logResponse(request: Request, outcome: Outcome, milliseconds: number): Run<void> {
    const status = "error" in outcome ? "" : statusLine(outcome.status)
    const showsTarget = this.#level < levels.requestHeaders || this.#level >= levels.curl
    const line = structured("round_trippers.go:632", "Response", { ...(showsTarget ? targetOf(request) : {}), status })
    const headers =
      this.#level < levels.bodies ? "" : block("headers", headerLines("error" in outcome ? {} : outcome.headers))
    yield* log(`${line}${headers} milliseconds=${milliseconds}`)
  }

  *#logBody(message: string, body: Json): Run<void> {
    if (this.#level < levels.bodies) return
    const text = typeof body === "string" ? body : goJson(body)
    const limit = this.#level >= levels.wholeBodies ? Infinity : this.#level >= levels.curl ? 10_240 : 1_024
    const shown = text.length > limit ? `${text.slice(0, limit)} [truncated ${text.length - limit} chars]` : text
    yield* log(structured("helper.go:113", message, { body: shown }))
  }
}

function* log(text: string): Run<void> {
  yield* printError(`${klogLine("I", yield* instantNow(), processId, text)}\n`)
}

const targetOf = ({ method, endpoint, path }: Request): { readonly verb: string; readonly url: string } => ({
  verb: method,
  url: endpoint.server.replace(/\/$/, "") + path,
})

/** Headers with Go's capitals, and without credentials. */
const headerLines = (headers: Request["headers"]): readonly string[] =>
  Object.entries(headers)
    .map(([name, value]) => {
      const shown = name === "authorization" ? value.replace(/ .*/, " <masked>") : value
      return `${name.replaceAll(/\b[a-z]/g, (letter) => letter.toUpperCase())}: ${shown}`
    })
    .toSorted()

/** A value of several lines, as klog prints it. */
const block = (key: string, lines: readonly string[]): string =>
  lines.length === 0 ? ` ${key}=""` : ` ${key}=<\n${lines.map((line) => `\t${line}\n`).join("")} >`
