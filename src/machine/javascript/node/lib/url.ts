import { decodeUtf8 } from "./buffer.ts"
import { normalize, resolve } from "./path.ts"
import { addUnsimulated, codedError } from "./system.ts"

type Pair = readonly [name: string, value: string]

const decode = (text: string): string =>
  text.replaceAll("+", " ").replace(/(%[\da-f]{2})+/gi, (bytes) => decodeUtf8(unescape(bytes)))
const encode = (text: string): string =>
  encodeURIComponent(text)
    .replace(/[!'()~]/g, (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll("%20", "+")

function pairsOf(query: string): Pair[] {
  const fields = query.replace(/^\?/, "").split("&").filter(Boolean)
  return fields.map((field) => {
    const [name = "", ...value] = field.split("=")
    return [decode(name), decode(value.join("="))]
  })
}

export class URLSearchParams {
  #pairs: readonly Pair[]
  #onChange: ((query: string) => void) | undefined

  constructor(
    from: string | Iterable<Pair> | Readonly<Record<string, string>> = "",
    onChange?: (query: string) => void,
  ) {
    const pairs = typeof from === "string" ? pairsOf(from) : Symbol.iterator in from ? from : Object.entries(from)
    this.#pairs = Array.from(pairs, ([name, value]): Pair => [String(name), String(value)])
    this.#onChange = onChange
  }

  #change(pairs: readonly Pair[]): void {
    this.#pairs = pairs
    this.#onChange?.(String(this))
  }

  get size(): number {
    return this.#pairs.length
  }

  getAll(name: string): string[] {
    return this.#pairs.filter(([key]) => key === name).map(([, value]) => value)
  }

  get(name: string): string | null {
    return this.getAll(name)[0] ?? null
  }

  has(name: string): boolean {
    return this.get(name) !== null
  }

  append(name: string, value: unknown): void {
    this.#change([...this.#pairs, [name, String(value)]])
  }

  delete(name: string): void {
    this.#change(this.#pairs.filter(([key]) => key !== name))
  }

  set(name: string, value: unknown): void {
    const first = this.#pairs.findIndex(([key]) => key === name)
    const others = this.#pairs.filter(([key]) => key !== name)
    this.#change(others.toSpliced(first < 0 ? others.length : first, 0, [name, String(value)]))
  }

  sort(): void {
    this.#change(this.#pairs.toSorted(([a], [b]) => Number(a > b) - Number(a < b)))
  }

  forEach(callback: (value: string, key: string, all: this) => void): void {
    for (const [key, value] of this.#pairs) callback(value, key, this)
  }

  keys(): Iterator<string> {
    return this.#pairs.map(([key]) => key).values()
  }

  values(): Iterator<string> {
    return this.#pairs.map(([, value]) => value).values()
  }

  entries(): Iterator<Pair> {
    return this.#pairs.values()
  }

  [Symbol.iterator](): Iterator<Pair> {
    return this.entries()
  }

  toString(): string {
    return this.#pairs.map((pair) => pair.map(encode).join("=")).join("&")
  }
}

const syntax =
  /^([a-z][a-z\d+.-]*:)?(?:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?(\[.*?\]|[^:/?#]*)(?::([^/?#]*))?)?([^?#]*)(\?[^#]*)?(#.*)?$/is
const defaultPorts: Readonly<Record<string, string>> = { "http:": "80", "https:": "443" }
const escaped = (text = ""): string => text.replace(/[^!#-;=?-~]+/g, encodeURIComponent)

export class URL {
  protocol: string
  username: string
  password: string
  hostname: string
  port: string
  pathname: string
  hash: string
  #search = ""
  #parameters: URLSearchParams | undefined

  constructor(input: string | URL, base?: string | URL) {
    const [, protocol, username, password, hostname, port, path = "", search, hash] =
      syntax.exec(String(input).trim()) ?? []
    const from = protocol || base === undefined ? undefined : new URL(base)
    const server = hostname === undefined && from ? from : { username, password, hostname, port }
    this.protocol = (protocol ?? from?.protocol ?? "").toLowerCase()
    const lacksHost = this.protocol in defaultPorts && !/^[^\s<>]+$/.test(server.hostname ?? "")
    if (!this.protocol || lacksHost || !/^\d*$/.test(port ?? "") || Number(port) > 65535)
      throw Object.assign(codedError("ERR_INVALID_URL", "Invalid URL", TypeError), { input: String(input) })
    this.username = server.username ?? ""
    this.password = server.password ?? ""
    this.hostname = server.hostname?.toLowerCase() ?? ""
    this.port = server.port === defaultPorts[this.protocol] ? "" : (server.port ?? "")
    const isRelative = server === from && !path.startsWith("/")
    const whole = isRelative ? (path ? from.pathname.replace(/[^/]*$/, "") + path : from.pathname) : path
    this.pathname = escaped(
      whole.includes("/.") ? normalize(whole) : whole || (this.protocol in defaultPorts ? "/" : ""),
    )
    this.search = search ?? (isRelative && !path ? from.search : "")
    this.hash = escaped(hash)
  }

  static canParse(input: string | URL, base?: string | URL): boolean {
    try {
      return Boolean(new URL(input, base))
    } catch {
      return false
    }
  }

  get search(): string {
    return this.#search
  }

  set search(text: string) {
    this.#search = escaped(text.replace(/^\??/, "?").replace(/^\?$/, ""))
    this.#parameters = undefined
  }

  get searchParams(): URLSearchParams {
    return (this.#parameters ??= new URLSearchParams(this.#search, (query) => (this.#search = query && `?${query}`)))
  }

  get host(): string {
    return this.port ? `${this.hostname}:${this.port}` : this.hostname
  }

  get origin(): string {
    return this.protocol in defaultPorts ? `${this.protocol}//${this.host}` : "null"
  }

  get href(): string {
    const user = this.username + (this.password && `:${this.password}`)
    const server = this.host || this.protocol === "file:" ? `//${user && `${user}@`}${this.host}` : ""
    return this.protocol + server + this.pathname + this.search + this.hash
  }

  toString(): string {
    return this.href
  }

  toJSON(): string {
    return this.href
  }
}

type Fields = Record<string, string | string[]>

export const querystring = {
  parse(text?: string | null): Fields {
    const fields: Fields = Object.create(null)
    for (const [key, value] of pairsOf(text ?? ""))
      fields[key] = fields[key] !== undefined ? [fields[key], value].flat() : value
    return fields
  },
  stringify: (fields: Fields) =>
    Object.entries(fields)
      .flatMap(([key, values]) => [values].flat().map((value) => [key, value].map(encodeURIComponent).join("=")))
      .join("&"),
  escape: encodeURIComponent,
  unescape: decodeURIComponent,
}

/** The legacy `url.parse`. */
function parse(href: string, parsesQuery?: boolean): object {
  const parts = Array.from(syntax.exec(href) ?? [], (part) => part ?? null)
  const [, protocol, , , hostname, port, path, search, hash] = parts
  const pathname = path || (hostname ? "/" : null)
  const query = parsesQuery ? querystring.parse(search) : (search?.slice(1) ?? null)
  const host = port ? `${hostname}:${port}` : hostname
  return {
    protocol,
    host,
    port,
    hostname,
    hash,
    search,
    query,
    pathname,
    path: (pathname ?? "") + (search ?? ""),
    href,
  }
}

export const fileURLToPath = (url: string | URL): string => decodeURIComponent(new URL(url).pathname)

const api = {
  URL,
  URLSearchParams,
  querystring,
  parse,
  fileURLToPath,
  pathToFileURL: (path: string) => new URL(`file://${resolve(path)}`),
}
addUnsimulated(api, "url.", "format resolve domainToASCII urlToHttpOptions")

export default api
