// A request and a response each travel as one message, so bodies are not streamed and connections are not kept alive.
import type { CallResult, HeaderFields, Reply, RequestEvent } from "../protocol.ts"
import { textOf } from "./buffer.ts"
import EventEmitter from "./events.ts"
import * as loop from "./loop.ts"
import Readable from "./readable.ts"
import { call, codedError, emit, notSimulated, popCallback, type Callback } from "./system.ts"
import { URL } from "./url.ts"

type HeaderValue = string | number | readonly string[]

export interface HttpResponse {
  readonly status: number
  readonly headers: HeaderFields
  readonly body: string
}

interface Target {
  readonly protocol?: string | undefined
  readonly hostname: string
  readonly port?: string | number | undefined
  readonly path: string
  readonly method: string
}

interface RequestOptions extends Partial<Target> {
  readonly host?: string
  readonly headers?: Readonly<Record<string, HeaderValue>>
  readonly timeout?: number
}

/** Filled in when the process starts. */
const STATUS_CODES: Record<number, string> = {}
/** The listening servers, by port. */
const servers = new Map<number, Server>()

export class IncomingMessage extends Readable {
  declare method: string
  declare url: string
  declare headers: HeaderFields
  declare socket: { readonly remoteAddress: string }
  httpVersion = "1.1"
  complete = true

  constructor(body: string, fields: object) {
    super(() => body)
    Object.assign(this, fields)
  }
}

abstract class OutgoingMessage extends EventEmitter {
  #headers: Record<string, HeaderValue> = Object.create(null)
  #body = ""
  headersSent = false
  writableEnded = false

  abstract _send(headers: HeaderFields, body: string): void

  setHeader(name: string, value: HeaderValue | undefined): this {
    if (this.headersSent)
      throw codedError("ERR_HTTP_HEADERS_SENT", "Cannot set headers after they are sent to the client")
    if (value === undefined)
      throw codedError("ERR_HTTP_INVALID_HEADER_VALUE", `Invalid value "undefined" for header "${name}"`, TypeError)
    this.#headers[name.toLowerCase()] = value
    return this
  }

  getHeader(name: string): HeaderValue | undefined {
    return this.#headers[name.toLowerCase()]
  }

  getHeaders(): Record<string, HeaderValue> {
    return { ...this.#headers }
  }

  hasHeader(name: string): boolean {
    return name.toLowerCase() in this.#headers
  }

  removeHeader(name: string): void {
    delete this.#headers[name.toLowerCase()]
  }

  write(chunk: unknown): boolean {
    if (this.writableEnded)
      loop.nextTick(() => this.emit("error", codedError("ERR_STREAM_WRITE_AFTER_END", "write after end")))
    this.#body += textOf(chunk)
    this.headersSent = true
    return true
  }

  end(...args: unknown[]): this {
    const callback = popCallback(args)
    if (callback) this.once("finish", callback)
    if (args[0]) this.write(args[0])
    if (this.writableEnded) return this
    this.writableEnded = this.headersSent = true
    const headers: Record<string, string> = {}
    for (const name in this.#headers) headers[name] = [this.#headers[name]].flat().join(", ")
    this._send(headers, this.#body)
    loop.nextTick(() => this.emit("finish"))
    return this
  }
}

export class ServerResponse extends OutgoingMessage {
  #finish: (reply: Reply) => void
  readonly req: IncomingMessage
  statusCode = 200

  constructor(req: IncomingMessage, finish: (reply: Reply) => void) {
    super()
    this.req = req
    this.#finish = finish
  }

  writeHead(status: number, ...rest: (string | Record<string, HeaderValue>)[]): this {
    if (this.headersSent)
      throw codedError("ERR_HTTP_HEADERS_SENT", "Cannot write headers after they are sent to the client")
    this.statusCode = status
    const headers = rest.at(-1)
    if (typeof headers === "object") for (const [name, value] of Object.entries(headers)) this.setHeader(name, value)
    this.headersSent = true
    return this
  }

  destroy(): void {
    this.#finish({ type: "reset" })
  }

  _send(headers: HeaderFields, body: string): void {
    const status = Number(this.statusCode)
    if (!(status >= 100 && status <= 999))
      throw codedError("ERR_HTTP_INVALID_STATUS_CODE", `Invalid status code: ${this.statusCode}`, RangeError)
    const isEmpty = this.req.method === "HEAD" || status === 204 || status === 304
    this.#finish({ type: "respond", status, headers, body: isEmpty ? "" : body })
    this.once("finish", () => loop.nextTick(() => this.emit("close")))
  }
}

const bindErrors: Readonly<Record<string, readonly [errno: number, text: string]>> = {
  EADDRINUSE: [-98, "address already in use"],
  EACCES: [-13, "permission denied"],
  EADDRNOTAVAIL: [-99, "address not available"],
}

interface Address {
  readonly address: string
  readonly family: string
  readonly port: number
}

class Server extends EventEmitter {
  #address: Address | null = null
  /** The responses in progress. */
  #open = new Set<ServerResponse>()
  #isClosing = false

  get listening(): boolean {
    return this.#address !== null
  }

  address(): Address | null {
    return this.#address
  }

  listen(...args: unknown[]): this {
    const callback = popCallback(args)
    if (callback) this.once("listening", callback)
    const options: { port?: unknown; host?: unknown } =
      typeof args[0] === "object" && args[0] !== null ? args[0] : { port: args[0], host: args[1] }
    const port = Number(options.port ?? 0)
    if (typeof options.port === "string" && Number.isNaN(port))
      throw notSimulated(`Listening on the Unix socket "${options.port}"`)
    if (!(Number.isInteger(port) && port >= 0 && port < 65536))
      throw codedError("ERR_SOCKET_BAD_PORT", `options.port should be >= 0 and < 65536. Received ${port}.`, RangeError)
    const address = options.host === "localhost" ? "127.0.0.1" : typeof options.host === "string" ? options.host : "::"
    const { problem: code, value } = call<number>({ type: "listen", port, address })
    if (code) {
      const [errno, text] = bindErrors[code] ?? [-22, "invalid argument"]
      const error = codedError(code, `listen ${code}: ${text} ${address}:${port}`)
      loop.nextTick(() => this.emit("error", Object.assign(error, { errno, syscall: "listen", address, port })))
      return this
    }
    this.#address = { address, family: address.includes(":") ? "IPv6" : "IPv4", port: value }
    servers.set(value, this)
    loop.handles.add(this)
    loop.nextTick(() => this.emit("listening"))
    return this
  }

  /** Refuses new connections, and emits "close" when the requests in progress have their responses. */
  close(callback?: Callback): this {
    const error = this.listening ? undefined : codedError("ERR_SERVER_NOT_RUNNING", "Server is not running.")
    if (callback) this.once("close", () => callback(error))
    if (this.#address) {
      call({ type: "unlisten", port: this.#address.port })
      loop.handles.delete(this)
    }
    this.#address = null
    this.#isClosing = true
    this.#closeIfIdle()
    return this
  }

  #closeIfIdle(): void {
    if (!this.#isClosing || this.#open.size > 0) return
    this.#isClosing = false
    loop.timers.setImmediate(() => this.emit("close"))
  }

  closeAllConnections(): void {
    for (const response of this.#open) response.destroy()
  }

  closeIdleConnections(): void {}

  getConnections(callback: Callback): void {
    loop.nextTick(callback, null, this.#open.size)
  }

  unref(): this {
    loop.handles.delete(this)
    return this
  }

  _accept({ id, port, method, url, headers, body, client }: RequestEvent): void {
    const remoteAddress = this.#address?.address === "::" ? `::ffff:${client}` : client
    const socket = { remoteAddress, localPort: port, destroy: () => response.destroy() }
    const request = new IncomingMessage(body, { method, url, headers, socket, connection: socket })
    const response: ServerResponse = new ServerResponse(request, (message) => {
      if (!this.#open.delete(response)) return
      loop.handles.delete(response)
      emit({ ...message, id })
      this.#closeIfIdle()
    })
    this.#open.add(response)
    loop.handles.add(response)
    this.emit("request", request, response)
  }
}

const connectErrors: Readonly<Record<string, readonly [code: string, errno: number]>> = {
  refused: ["ECONNREFUSED", -111],
  timeout: ["ETIMEDOUT", -110],
  unreachable: ["EHOSTUNREACH", -113],
}

/** The error for a failed call. */
export function networkError({ why = "", address }: CallResult, hostname: string, port: number): Error {
  if (why === "unresolved") {
    const error = codedError("ENOTFOUND", `getaddrinfo ENOTFOUND ${hostname}`)
    return Object.assign(error, { errno: -3008, syscall: "getaddrinfo", hostname })
  }
  if (!connectErrors[why]) return codedError("ECONNRESET", "socket hang up")
  const [code, errno] = connectErrors[why]
  const target = hostname === "localhost" || hostname.startsWith("127.") ? "127.0.0.1" : address
  return Object.assign(new Error(`connect ${code} ${target}:${port}`), {
    errno,
    code,
    syscall: "connect",
    address: target,
    port,
  })
}

/** Sends an HTTP request, and calls back with an error or the response. Returns a function that abandons it. */
export function send(
  {
    protocol = "http:",
    hostname,
    port,
    path,
    method,
    headers,
    body,
  }: Target & { readonly headers: object; readonly body: string },
  callback: (result: Error | HttpResponse) => void,
): () => boolean {
  if (protocol !== "http:") throw notSimulated(`A request over ${protocol.slice(0, -1)}`)
  const target = Number(port || 80)
  return loop.send(hostname, target, { protocol: "http", method, path, headers, body }, (result) => {
    if (result.response?.type === "http") callback({ headers: {}, ...result.response })
    else callback(networkError(result, hostname, target))
  })
}

class ClientRequest extends OutgoingMessage {
  #options: RequestOptions
  #abandon: (() => boolean) | undefined
  #timer: loop.Timeout | undefined

  constructor(options: RequestOptions) {
    super()
    this.#options = options
    for (const [name, value] of Object.entries(options.headers ?? {})) this.setHeader(name, value)
    if (options.timeout) this.setTimeout(options.timeout)
  }

  setTimeout(millis: number, callback?: Callback): this {
    if (callback) this.once("timeout", callback)
    this.#timer?.close()
    this.#timer = loop.timers.setTimeout(() => this.emit("timeout"), millis).unref()
    return this
  }

  destroy(error = codedError("ECONNRESET", "socket hang up")): void {
    if (this.#abandon?.()) loop.nextTick(() => this.emit("error", error))
  }

  _send(headers: HeaderFields, body: string): void {
    const { protocol, host = "localhost", hostname = host, port, path = "/", method = "GET" } = this.#options
    this.#abandon = send({ protocol, hostname, port, path, method, headers, body }, (response) => {
      this.#timer?.close()
      if (response instanceof Error) return void this.emit("error", response)
      const fields = {
        statusCode: response.status,
        statusMessage: STATUS_CODES[response.status],
        headers: response.headers,
      }
      this.emit("response", new IncomingMessage(response.body, fields))
    })
  }
}

function request(...args: unknown[]): ClientRequest {
  const callback = popCallback(args)
  const url = typeof args[0] === "string" || args[0] instanceof URL ? new URL(args.shift() as string | URL) : undefined
  const target = url && {
    protocol: url.protocol,
    hostname: url.hostname,
    port: url.port,
    path: url.pathname + url.search,
  }
  const outgoing = new ClientRequest({ ...target, ...(args[0] as RequestOptions | undefined) })
  return callback ? outgoing.once("response", callback) : outgoing
}

function createServer(...args: unknown[]): Server {
  const listener = popCallback(args)
  return listener ? new Server().on("request", listener) : new Server()
}

export const api = {
  STATUS_CODES,
  METHODS: ["DELETE", "GET", "HEAD", "OPTIONS", "PATCH", "POST", "PUT"],
  Agent: class Agent {},
  Server,
  ServerResponse,
  IncomingMessage,
  createServer,
  request,
  get: (...args: unknown[]) => request(...args).end(),
}

export const onRequest = (event: RequestEvent): void => servers.get(event.port)?._accept(event)
