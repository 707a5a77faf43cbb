import { Agent as PlainAgent, request as plainRequest, type ClientRequest, type IncomingMessage } from "node:http"
import { Agent, request as secureRequest } from "node:https"
import { gunzipSync } from "node:zlib"
import type { Json } from "../../core/base/json.ts"
import type { Endpoint, Outcome, Request, StreamBatch } from "../../machine/command-kit/effects.ts"
import type { HttpResponse } from "../../machine/net/http.ts"
import { problemOf } from "./problems.ts"
import { hostOf, proxyVariableFor, type Variables } from "./proxy.ts"

/**
 * The timeout for response headers, unless a request has its own. The real kubectl has none for requests that may
 * block, and 32 s for discovery.
 */
const timeoutMillis = 64_000

/** Sends requests over real connections, and holds the one stream that a command may have open. */
export class Transport {
  readonly #agents = new Map<Endpoint, Agent | PlainAgent>()
  readonly #variables: Variables
  #stream: Stream | undefined

  constructor(variables: Variables) {
    this.#variables = variables
  }

  async call(request: Request): Promise<Outcome> {
    try {
      const { response } = await this.#send(request)
      return { ...headOf(response), body: bodyOf(response, await bytesOf(response)) }
    } catch (error) {
      return { error: problemOf(error, request.endpoint.server) }
    }
  }

  /**
   * Opens the stream and returns its headers, or the whole response if the server refuses. Bidirectional streams are
   * always refused, because this transport does not implement them.
   */
  async open(request: Request): Promise<Outcome> {
    const { headers } = request
    try {
      const { sent, response } = await this.#send({
        ...request,
        headers: headers["upgrade"] === undefined ? headers : { ...headers, upgrade: "websocket" },
      })
      if ((response.statusCode ?? 0) >= 400)
        return { ...headOf(response), body: bodyOf(response, await bytesOf(response)) }
      this.#stream = new Stream(sent, response)
      return { ...headOf(response), body: null }
    } catch (error) {
      return { error: problemOf(error, request.endpoint.server) }
    }
  }

  next(withinMillis: number): Promise<StreamBatch> {
    return this.#stream?.next(withinMillis) ?? Promise.resolve("over")
  }

  drop(): null {
    this.#stream?.close()
    this.#stream = undefined
    return null
  }

  close(): void {
    this.drop()
    for (const agent of this.#agents.values()) agent.destroy()
  }

  #send({
    method,
    path,
    headers,
    body,
    endpoint,
    withinMicros,
  }: Request): Promise<{ readonly sent: ClientRequest; readonly response: IncomingMessage }> {
    const url = new URL(endpoint.server)
    const proxy = proxyVariableFor(url, this.#variables)
    if (proxy !== undefined)
      throw new Error(
        `the proxy in ${proxy} is not supported: unset it, add ${hostOf(url)} to NO_PROXY, or use the real kubectl`,
      )
    const text = body === undefined ? undefined : typeof body === "string" ? body : JSON.stringify(body)
    const options = {
      host: hostOf(url),
      port: url.port || (url.protocol === "https:" ? 443 : 80),
      path: url.pathname.replace(/\/$/, "") + path,
      method,
      agent: this.#agentOf(endpoint, url.protocol),
      headers: {
        ...headers,
        "user-agent": "orrery-kubectl/v1.36.3",
        "accept-encoding": "gzip",
        ...(text === undefined ? {} : { "content-length": Buffer.byteLength(text) }),
      },
    }
    return new Promise((resolve, reject) => {
      const sent = url.protocol === "https:" ? secureRequest(options) : plainRequest(options)
      const timeoutMessage =
        withinMicros === undefined
          ? "net/http: timeout awaiting response headers"
          : "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
      sent.setTimeout(withinMicros === undefined ? timeoutMillis : withinMicros / 1_000, () =>
        sent.destroy(new Error(timeoutMessage)),
      )
      sent.on("error", reject)
      sent.on("response", (response) => {
        sent.setTimeout(0)
        resolve({ sent, response })
      })
      sent.end(text)
    })
  }

  #agentOf(endpoint: Endpoint, protocol: string): Agent | PlainAgent {
    const known = this.#agents.get(endpoint)
    if (known) return known
    const { authority, insecure, certificate } = endpoint
    const secure = {
      ...(authority === undefined ? {} : { ca: authority }),
      ...(insecure ? { rejectUnauthorized: false } : {}),
      ...certificate,
    }
    const agent =
      protocol === "https:" ? new Agent({ keepAlive: true, ...secure }) : new PlainAgent({ keepAlive: true })
    this.#agents.set(endpoint, agent)
    return agent
  }
}

const headOf = ({ statusCode = 0, headers }: IncomingMessage): Omit<HttpResponse, "body"> => ({
  status: statusCode,
  headers: Object.fromEntries(
    Object.entries(headers).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, Array.isArray(value) ? value.join(", ") : value]],
    ),
  ),
})

async function bytesOf(response: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = []
  for await (const chunk of response) chunks.push(chunk as Buffer)
  return Buffer.concat(chunks)
}

function bodyOf({ headers }: IncomingMessage, bytes: Buffer): Json {
  const text = (headers["content-encoding"] === "gzip" ? gunzipSync(bytes) : bytes).toString("utf8")
  return (headers["content-type"] ?? "").includes("json") && text !== "" ? (JSON.parse(text) as Json) : text
}

/** Buffers the items of a watch or log stream as they arrive: one JSON event per line, or text. */
class Stream {
  readonly #sent: ClientRequest
  readonly #items: unknown[] = []
  #ended = false
  #wake: () => void = () => {}

  constructor(sent: ClientRequest, response: IncomingMessage) {
    this.#sent = sent
    const isJson = (response.headers["content-type"] ?? "").includes("json")
    let rest = ""
    response.setEncoding("utf8")
    response.on("data", (chunk: string) => {
      const lines = isJson ? (rest + chunk).split("\n") : [chunk]
      if (isJson) rest = lines.pop() ?? ""
      try {
        for (const line of lines.filter(Boolean)) this.#items.push(isJson ? (JSON.parse(line) as unknown) : line)
      } catch {
        // The server or a proxy sent truncated or invalid JSON. That ends the stream, as with Go's decoder.
        this.#ended = true
        sent.destroy()
      }
      this.#wake()
    })
    const end = (): void => {
      this.#ended = true
      this.#wake()
    }
    response.on("end", end).on("error", end).on("close", end)
  }

  async next(withinMillis: number): Promise<StreamBatch> {
    if (this.#items.length === 0 && !this.#ended) {
      // setTimeout allows at most 24 days. A caller that waits longer calls again.
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, Math.min(withinMillis, 2 ** 31 - 1))
        this.#wake = () => {
          clearTimeout(timer)
          resolve()
        }
      })
    }
    if (this.#items.length > 0) return this.#items.splice(0)
    return this.#ended ? "over" : []
  }

  close(): void {
    this.#sent.destroy()
  }
}
