import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from "node:http"
import { failure, timeout, tooManyRequests, unauthorized } from "../../core/api/status.ts"
import { unreachable } from "../../core/base/assert.ts"
import type { Status } from "../../core/api/meta.ts"
import type { GatewayOutput } from "../../world/cluster/gateway.ts"
import type { HttpRequest, HttpResponse } from "../../machine/net/http.ts"
import type { NetError } from "../../machine/net/sockets.ts"
import { sendResponse, wireHeaders } from "./response.ts"
import { readBody, type RequestBody } from "./request-body.ts"
import type { Limits } from "./limits.ts"
import type { LiveCluster } from "./live-cluster.ts"
import { jsonOfProtobuf, protobufType } from "./protobuf/object.ts"
import { wantsDocument } from "./protobuf/openapi.ts"
import { jsonText } from "./json-encoding.ts"
import { refuseUpgrade, serveUpgrade, type Upgrade } from "./streaming/upgrade.ts"
import { clusterAuthorization } from "./token.ts"

/**
 * How long a client has to read the last data before it is disconnected, when the server shuts down or the client sent
 * too much.
 */
const lingerMillis = 500

/**
 * Bridges HTTP and the simulation: each client request becomes an input, and the resulting outputs become the response.
 */
export class RequestHandler {
  readonly #cluster: LiveCluster
  readonly #limits: Limits
  readonly #token: string
  /** Open streams, each with its number of unread bytes. */
  readonly #streams = new Map<ServerResponse, number>()
  #heldBytes = 0
  #unreadBytes = 0

  constructor(cluster: LiveCluster, limits: Limits, token: string) {
    this.#token = token
    this.#cluster = cluster
    this.#limits = limits
  }

  /** Bytes of request bodies and responses that are buffered. */
  get heldBytes(): number {
    return this.#heldBytes
  }

  /** Stream bytes that clients have not read yet. */
  get unreadBytes(): number {
    return this.#unreadBytes
  }

  /** Handles one client request. */
  async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    // An error here only means that this client is gone.
    request.on("error", () => {})
    response.on("error", () => {})
    const { bodyBytes, heldBytes, open } = this.#limits
    if (this.#cluster.open >= open || this.#heldBytes > heldBytes) return this.#respond(request, response, tooMany)
    let received: RequestBody
    try {
      received = await readBody(request, bodyBytes, (bytes) => (this.#heldBytes += bytes) <= heldBytes)
    } catch {
      return void response.destroy()
    }
    if (response.destroyed) return
    if (received === "no room" || "bytesAtLeast" in received) hangUpAfter(request, response)
    if (received === "no room") return this.#respond(request, response, tooMany)
    if (!this.#admitToken(request)) return this.#respond(request, response, responseOf(unauthorized()))
    const id = this.#cluster.request(requestOf(request, received), (output) =>
      this.#onOutput(id, request, response, output),
    )
    // Cancel the request if the client disconnects early.
    response.on("close", () => this.#cluster.cancel(id))
  }

  /** A request to switch to WebSocket or SPDY. */
  upgrade(upgrade: Upgrade): void {
    const { request, socket } = upgrade
    socket.on("error", () => socket.destroy())
    if (this.#cluster.open >= this.#limits.open) return refuseUpgrade(socket, tooMany)
    if (!this.#admitToken(request)) return refuseUpgrade(socket, responseOf(unauthorized()))
    serveUpgrade(this.#cluster, this.#limits, upgrade, requestOf(request, { bytes: Buffer.alloc(0) }))
  }

  /**
   * Replaces the client's bearer token with the one that the simulated API server knows. Returns false if the client's
   * token is not accepted.
   */
  #admitToken({ headers }: IncomingMessage): boolean {
    if (headers.authorization === undefined) return true
    headers.authorization = clusterAuthorization(headers.authorization, this.#token)
    return headers.authorization !== undefined
  }

  /** Ends all open streams, and briefly waits for their clients to read the end. */
  async close(): Promise<void> {
    const ended = [...this.#streams.keys()].map(
      (stream) => new Promise((resolve) => stream.on("close", resolve).end(resolve)),
    )
    await Promise.race([Promise.all(ended), new Promise((resolve) => setTimeout(resolve, lingerMillis))])
  }

  async #respond(request: IncomingMessage, response: ServerResponse, reply: HttpResponse): Promise<void> {
    try {
      const bytes = await sendResponse(request, response, reply)
      this.#heldBytes += bytes
      response.on("close", () => (this.#heldBytes -= bytes))
    } catch {
      response.destroy()
    }
  }

  #onOutput(id: number, request: IncomingMessage, response: ServerResponse, output: GatewayOutput): void {
    if (response.destroyed) return
    switch (output.type) {
      case "http/head":
        return output.more
          ? this.#open(response, output.response)
          : void this.#respond(request, response, output.response)
      case "http/chunk":
        for (const item of output.items) response.write(typeof item === "string" ? item : `${jsonText(item)}\n`)
        if (!this.#isTooSlow(response)) return
        this.#cluster.cancel(id)
        return void response.destroy()
      case "http/end":
        return void response.end()
      case "http/failed":
        // After a stream has started, the only way to signal an error is to break it.
        return response.headersSent
          ? void response.destroy()
          : void this.#respond(request, response, refusalFor(output.error))
      default:
        return unreachable(output)
    }
  }

  #open(response: ServerResponse, { status, headers }: HttpResponse): void {
    this.#streams.set(response, 0)
    response.on("drain", () => this.#noteBacklog(response, 0))
    response.on("close", () => {
      this.#noteBacklog(response, 0)
      this.#streams.delete(response)
    })
    response.writeHead(status, wireHeaders(headers))
    response.flushHeaders()
  }

  #noteBacklog(response: ServerResponse, bytes: number): void {
    this.#unreadBytes += bytes - (this.#streams.get(response) ?? 0)
    this.#streams.set(response, bytes)
  }

  /** Whether a stream's backlog exceeds its limit, or exceeds an equal share while the total is over its limit. */
  #isTooSlow(response: ServerResponse): boolean {
    const bytes = response.writableLength
    this.#noteBacklog(response, bytes)
    const { backlogBytes, heldBytes } = this.#limits
    return bytes > backlogBytes || (this.#unreadBytes > heldBytes && bytes * this.#streams.size > heldBytes)
  }
}

/**
 * Converts a request for the simulation. The body stays text for the API server to parse, because it may be empty or
 * not JSON. The simulation has no protobuf, so protobuf bodies are converted to JSON. If that fails, the body is passed
 * on as text and the API server rejects it.
 */
function requestOf(
  { method = "GET", url = "/", headers }: IncomingMessage,
  received: Exclude<RequestBody, string>,
): Omit<HttpRequest, "user"> {
  const common = { method: method as HttpRequest["method"], path: url.startsWith("/") ? url : `/${url}` }
  if ("bytesAtLeast" in received)
    return { ...common, headers: { ...forwardedHeaders(headers), "content-length": String(received.bytesAtLeast) } }
  if (received.bytes.length === 0) return { ...common, headers: forwardedHeaders(headers) }
  const translated = headers["content-type"]?.startsWith(protobufType) ? jsonOfProtobuf(received.bytes) : undefined
  if (translated !== undefined)
    return {
      ...common,
      headers: { ...forwardedHeaders(headers), "content-type": "application/json" },
      body: translated,
    }
  return { ...common, headers: forwardedHeaders(headers), body: received.bytes.toString("utf8") }
}

/** Hop-by-hop headers, and those that this server handles itself. */
const localHeaders: readonly string[] = [
  "connection",
  "keep-alive",
  "transfer-encoding",
  "te",
  "trailer",
  "expect",
  "host",
  "accept-encoding",
]

function forwardedHeaders(headers: IncomingHttpHeaders): Readonly<Record<string, string>> {
  const forwarded: Record<string, string> = {}
  for (const name in headers) {
    const value = headers[name]
    if (name === "accept" && wantsDocument(headers.accept)) forwarded[name] = "application/json"
    else if (value !== undefined && !localHeaders.includes(name))
      forwarded[name] = typeof value === "string" ? value : value.join(", ")
  }
  return forwarded
}

const responseOf = (status: Status): HttpResponse => {
  const { code = 500, details } = status
  const seconds = details?.retryAfterSeconds
  return {
    status: code,
    headers: {
      "content-type": "application/json",
      ...(seconds === undefined ? {} : { "retry-after": String(seconds) }),
    },
    body: status,
  }
}

const tooMany = responseOf(tooManyRequests("Too many requests, please try again later.", 1))

/** The error that a proxy returns when the API server does not respond. */
const refusalFor = ({ code, message }: NetError): HttpResponse =>
  responseOf(
    code === "deadline" ? timeout(message) : failure(503, "ServiceUnavailable", message, { retryAfterSeconds: 1 }),
  )

/**
 * Disconnects a client that sent too much, shortly after its response has been sent. Until then the rest of its upload
 * is read and discarded, because a client that is blocked on sending would not read the error.
 */
function hangUpAfter(request: IncomingMessage, response: ServerResponse): void {
  response.setHeader("connection", "close")
  request.resume()
  response.on("finish", () => setTimeout(() => request.destroy(), lingerMillis).unref())
}
