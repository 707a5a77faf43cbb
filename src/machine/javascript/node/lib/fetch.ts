import { Buffer, textOf } from "./buffer.ts"
import EventEmitter from "./events.ts"
import { api, send, type HttpResponse } from "./http.ts"
import { timers } from "./loop.ts"
import { addUnsimulated, notSimulated } from "./system.ts"
import { URL, URLSearchParams } from "./url.ts"

type HeadersInit = Iterable<readonly [string, unknown]> | Readonly<Record<string, unknown>>

interface RequestInit {
  readonly method?: string
  readonly headers?: HeadersInit
  readonly body?: string | Uint8Array | URLSearchParams | undefined
  readonly signal?: AbortSignal
  readonly redirect?: string
}

class Headers extends Map<string, string | null> {
  constructor(from: HeadersInit = {}) {
    super()
    for (const [name, value] of Symbol.iterator in from ? from : Object.entries(from)) this.append(name, value)
  }

  override get(name: string): string | null {
    return super.get(name.toLowerCase()) ?? null
  }

  override has(name: string): boolean {
    return super.has(name.toLowerCase())
  }

  override set(name: string, value: unknown): this {
    return super.set(name.toLowerCase(), String(value))
  }

  append(name: string, value: unknown): void {
    this.set(name, this.has(name) ? `${this.get(name)}, ${String(value)}` : value)
  }

  override delete(name: string): boolean {
    return super.delete(name.toLowerCase())
  }
}

class Response {
  #body: string

  constructor(
    body = "",
    {
      status = 200,
      statusText = "",
      headers,
    }: { status?: number; statusText?: string | undefined; headers?: HeadersInit } = {},
  ) {
    this.#body = body
    Object.assign(this, { status, statusText, headers: new Headers(headers), ok: status >= 200 && status < 300 })
  }

  get body(): never {
    throw notSimulated("Streaming a response's body")
  }

  async text(): Promise<string> {
    return this.#body
  }

  async json(): Promise<unknown> {
    return JSON.parse(this.#body)
  }

  async arrayBuffer(): Promise<ArrayBuffer> {
    return Buffer.from(this.#body, "stored").buffer
  }
}
addUnsimulated(Response.prototype, "Response.", "blob formData clone")

class AbortSignal extends EventEmitter {
  aborted = false
  reason: unknown

  static timeout(millis: number): AbortSignal {
    const controller = new AbortController()
    const reason = new DOMException("The operation was aborted due to timeout", "TimeoutError")
    timers.setTimeout(() => controller.abort(reason), millis).unref()
    return controller.signal
  }

  addEventListener(name: string, listener: () => void): void {
    this.on(name, listener)
  }

  removeEventListener(name: string, listener: () => void): void {
    this.off(name, listener)
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason
  }
}

class AbortController {
  signal = new AbortSignal()

  abort(reason = new DOMException("This operation was aborted", "AbortError")): void {
    if (!this.signal.aborted) Object.assign(this.signal, { aborted: true, reason }).emit("abort", { type: "abort" })
  }
}

const redirectsMax = 20

function exchange(
  { protocol, hostname, port, pathname, search }: URL,
  { method = "GET", headers: given, body, signal }: RequestInit,
): Promise<HttpResponse> {
  const headers: Record<string, string | null> = {
    accept: "*/*",
    "user-agent": "node",
    ...Object.fromEntries(new Headers(given)),
  }
  const isForm = body instanceof URLSearchParams
  if (body != null)
    headers["content-type"] ??= `${isForm ? "application/x-www-form-urlencoded" : "text/plain"};charset=UTF-8`
  const text = body instanceof Uint8Array ? textOf(body) : String(body ?? "")
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted()
    const request = {
      protocol,
      hostname,
      port,
      path: pathname + search,
      method: method.toUpperCase(),
      headers,
      body: text,
    }
    const abandon = send(request, (result) =>
      result instanceof Error ? reject(new TypeError("fetch failed", { cause: result })) : resolve(result),
    )
    signal?.once("abort", () => abandon() && reject(signal.reason))
  })
}

async function fetch(input: string | URL, given: RequestInit = {}): Promise<Response> {
  if (!URL.canParse(input)) throw new TypeError(`Failed to parse URL from ${String(input)}`)
  let [url, options] = [new URL(input), given]
  for (let redirects = 0; redirects <= redirectsMax; redirects++) {
    const { status, headers, body } = await exchange(url, options)
    if (![301, 302, 303, 307, 308].includes(status) || !headers["location"] || options.redirect === "manual") {
      const response = new Response(body, { status, statusText: api.STATUS_CODES[status], headers })
      return Object.assign(response, { url: url.href, redirected: redirects > 0 })
    }
    url = new URL(headers["location"], url)
    if (status < 307) options = { ...options, method: "GET", body: undefined }
  }
  throw new TypeError("fetch failed", { cause: new Error("redirect count exceeded") })
}

export const fetchGlobals = { fetch, Headers, Response, AbortController, AbortSignal }
