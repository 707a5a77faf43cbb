// The HTTP client behind curl and wget.
import { problemOf, type CertificateProblem } from "../../../core/api/x509/server-certificates.ts"
import { parseAddress } from "../../../core/base/cidr.ts"
import type { Json } from "../../../core/base/json.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { isPublicName } from "../../net/resolver.ts"
import type { NetError } from "../../net/sockets.ts"
import { hostHeaderOf, noticeHeader, type WebRequest } from "../../net/web.ts"
import { byteLength } from "../../../core/base/binary-text.ts"
import { printError, instantNow, readFile, type Endpoint, type Outcome, type Request } from "../effects.ts"
import { addressOf, type ExchangeResult, type NetworkRun, type ExchangePayload } from "./effects.ts"

export interface Url {
  readonly scheme: string
  readonly host: string
  readonly port: number
  /** With the query. */
  readonly path: string
}

export function parseUrl(text: string): Url | undefined {
  const match = /^(?:(\w+):\/\/)?(\[[\da-fA-F:.]+\]|[^\s/:?#@]+)(?::(\d{1,5}))?([/?][^#]*)?(?:#.*)?$/s.exec(text)
  if (!match) return undefined
  const [, scheme = "http", host = "", port = scheme === "https" ? 443 : 80, path = "/"] = match
  return { scheme, host, port: Number(port), path: path.startsWith("/") ? path : `/${path}` }
}

const originOf = ({ scheme, host, port }: Url): string => `${scheme}://${hostHeaderOf(host, port, scheme === "https")}`

export const urlText = (url: Url): string => originOf(url) + url.path

/** The URL that a response redirects to, if any. */
export function redirectOf(url: Url, { status, headers }: Response): Url | undefined {
  const location = headers["location"]
  if (status < 300 || status >= 400 || location === undefined) return undefined
  const base = location.startsWith("/") ? originOf(url) : urlText(url).replace(/[^/]*$/, "")
  return parseUrl(/^\w+:\/\//.test(location) ? location : base + location)
}

/** Lines like "Name: value", by lower-case name. */
export const parseHeaders = (lines: readonly string[]): Readonly<Record<string, string>> =>
  Object.fromEntries(
    lines.map((line) => {
      const [name = "", value = ""] = line.split(/:(.*)/s)
      return [name.trim().toLowerCase(), value.trim()]
    }),
  )

export const capitalised = (name: string): string => name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase())

export interface Transfer {
  readonly url: Url
  readonly method: string
  readonly headers: Readonly<Record<string, string>>
  readonly body: string | undefined
  readonly limit: Micros | undefined
  /** Used instead of resolving the host. */
  readonly address?: string | undefined
  /** Whether the lookup leaves out the AAAA query. */
  readonly onlyIpv4?: boolean
  /** Whether the server's certificate is accepted. No system trusts a cluster's own authority. */
  readonly trusts: boolean
  /** The certificates to verify the server's against, instead of the system's. */
  readonly authority?: string | undefined
  readonly certificate?: Endpoint["certificate"]
}

export interface Response {
  readonly type: "response"
  readonly address: string
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
  /** The body continues as a stream: a watch or a followed log. */
  readonly streams: boolean
  /** The certificate of a server other than the control plane's. */
  readonly serverCertificate?: string
}

export interface Failure {
  readonly type: "failure"
  readonly address: string
  readonly why: NetError["code"] | "unresolved" | "resolving timed out" | "timed out" | HandshakeFailure
}

type HandshakeFailure = CertificateProblem | "plain HTTP" | "unknown name" | "no certificate"

/** Linux gives up on a connection after about two minutes. */
export const connectTimeout = seconds(130)

export function* transfer(
  requested: Transfer,
  onResolved?: (address: string, at: Micros) => void,
): NetworkRun<Response | Failure> {
  const { url, limit } = requested
  const start = (yield { type: "now" }) as Micros
  const address =
    requested.address ??
    (yield* url.host.startsWith("[") ? insteadOfIpv6(url.host) : addressOf(url.host, limit, requested.onlyIpv4))
  const left = limit === undefined ? undefined : ((limit - (((yield { type: "now" }) as Micros) - start)) as Micros)
  if (left !== undefined && left <= 0) return { type: "failure", address: "", why: "resolving timed out" }
  if (address === undefined) return (yield* download(requested)) ?? { type: "failure", address: "", why: "unresolved" }
  onResolved?.(address, (yield { type: "now" }) as Micros)
  if (url.scheme === "https" && selfSignedPorts.includes(url.port))
    return yield* toSelfSigned({ ...requested, limit: left }, address)
  const send = url.scheme !== "https" ? plainly : isControlPlane(address, url.port) ? overTls : afterHandshake
  return yield* send({ ...requested, limit: left }, address)
}

function* insteadOfIpv6(host: string): NetworkRun<string | undefined> {
  const isLoopback = host === "[::1]"
  const detail = isLoopback
    ? "this request goes to 127.0.0.1. A real server that listens only on IPv4 refuses it"
    : `${host} cannot be reached`
  yield* printError(`Orrery: this cluster does not simulate IPv6, so ${detail}.\n`)
  return isLoopback ? "127.0.0.1" : undefined
}

/** The controller manager and the scheduler make their own serving certificates, which no client trusts. */
export const selfSignedPorts = [10257, 10259]
const controlPlanePorts = [2379, 2380, 6443, 10250, ...selfSignedPorts]
const apiService = "10.96.0.1"

export const isControlPlane = (address: string, port: number): boolean =>
  address === apiService || controlPlanePorts.includes(port)

function* toSelfSigned(requested: Transfer, address: string): NetworkRun<Response | Failure> {
  const response = yield* plainly(requested, address)
  const verifies = !requested.trusts || requested.authority !== undefined
  return response.type === "response" && verifies ? { type: "failure", address, why: "untrusted" } : response
}

/** The handshake and the request are one exchange each, so behind a Service they may reach different Pods. */
function* afterHandshake(requested: Transfer, address: string): NetworkRun<Response | Failure> {
  const { url, trusts, authority } = requested
  const serverName = parseAddress(url.host) ? "" : url.host.toLowerCase()
  const reply = yield* exchanged(requested, address, { type: "container/connect", serverName })
  if ("why" in reply) return reply
  const { tls } = reply
  if (tls === undefined) return yield* overTls(requested, address)
  if (typeof tls === "string") return { type: "failure", address, why: tls }
  const verifies = !trusts || authority !== undefined
  const why = verifies ? problemOf(tls.certificate, url.host, yield* instantNow(), authority) : undefined
  if (why && tls.notice) yield* printError(tls.notice)
  if (why) return { type: "failure", address, why }
  const outcome = yield* plainly(requested, address)
  return outcome.type === "response" ? { ...outcome, serverCertificate: tls.certificate } : outcome
}

function* exchanged(
  { url, limit }: Transfer,
  address: string,
  words: ExchangePayload,
): NetworkRun<Exclude<ExchangeResult, { readonly error: NetError }> | Failure> {
  const withinMicros = limit ?? connectTimeout
  const got = (yield { type: "exchange", address, port: url.port, words, withinMicros }) as ExchangeResult | "late"
  if (got === "late") return { type: "failure", address, why: limit === undefined ? "timeout" : "timed out" }
  return "error" in got ? { type: "failure", address, why: got.error.code } : got
}

/** The simulation has no internet, but on the laptop the page can download a public file. */
function* download({ url, method }: Transfer): NetworkRun<Response | undefined> {
  if (!isPublicName(url.host)) return undefined
  const body = method === "GET" && url.scheme === "https" ? yield* readFile(urlText(url)) : undefined
  if (typeof body === "string") return { type: "response", address: "", status: 200, headers: {}, body, streams: false }
  yield* printError(`Note: the internet is not simulated, so ${url.host} has no address here.\n`)
  return undefined
}

function* plainly(requested: Transfer, address: string): NetworkRun<Response | Failure> {
  const { url, method, headers, body } = requested
  const {
    "user-agent": agent = "",
    host = hostHeaderOf(url.host, url.port, url.scheme === "https"),
    ...others
  } = headers
  const words: WebRequest = {
    type: "container/get",
    path: url.path,
    agent,
    client: "",
    host,
    method,
    headers: others,
    ...(body === undefined ? {} : { body }),
    ...(url.scheme === "https" ? { tls: true } : {}),
  }
  const got = yield* exchanged(requested, address, words)
  if ("why" in got) return got
  // A server that does not speak HTTP closes the connection.
  if (got.status === undefined) return { type: "failure", address, why: "closed" }
  // On standard output, a script would take the notice for data.
  const isNotice = got.headers?.[noticeHeader] !== undefined
  if (isNotice) yield* printError(`Orrery: ${got.body ?? ""}`)
  const text = isNotice ? "" : (got.body ?? "")
  const all = { ...got.headers, "content-length": String(byteLength(text)) }
  return {
    type: "response",
    address,
    status: got.status,
    headers: all,
    body: method === "HEAD" ? "" : text,
    streams: false,
  }
}

/** The handshake reports a rejected certificate with Go's error message. */
function reasonOf({ code, message }: NetError): Failure["why"] {
  if (message.includes("tls: internal error")) return "no certificate"
  if (!message.includes("failed to verify certificate")) return code
  if (message.includes("has expired")) return "expired"
  return /is valid for|not valid for|IP SANs/.test(message) ? "wrong name" : "untrusted"
}

/** A request to the API server or a kubelet. */
function* overTls(
  { url, method, headers, body, limit, trusts, authority, certificate }: Transfer,
  address: string,
): NetworkRun<Response | Failure> {
  const endpoint: Endpoint = {
    server: `https://${address}:${url.port}`,
    serverName: url.host.toLowerCase().replace(/\.$/, ""),
    ...(authority === undefined ? { insecure: true } : { authority }),
    ...(certificate ? { certificate } : {}),
  }
  // A client that rejects the certificate never sends its request, so it only finds out whether the server is there.
  const request: Request = trusts
    ? {
        method: method as Request["method"],
        path: url.path,
        headers,
        endpoint,
        ...(body === undefined ? {} : { body: decoded(body, headers) }),
      }
    : { method: "GET", path: "/version", headers: {}, endpoint }
  const streams = isStream(request.path)
  const outcome = (yield {
    type: streams ? "watch" : "http",
    request: limit ? { ...request, withinMicros: limit } : request,
  }) as Outcome
  if ("error" in outcome) return { type: "failure", address, why: reasonOf(outcome.error) }
  if (!trusts) return { type: "failure", address, why: "untrusted" }
  const { status } = outcome
  return {
    type: "response",
    address,
    status,
    headers: outcome.headers,
    body: bodyText(outcome.body),
    streams: streams && status < 400,
  }
}

export const isStream = (path: string): boolean => /[?&](watch|follow)(=true|=1)?(&|$)/.test(path)

/** The API server indents its JSON for curl, wget and browsers. */
export const bodyText = (body: Json): string =>
  typeof body === "string" ? body : body === null ? "" : JSON.stringify(body, null, 2)

function decoded(body: string, headers: Transfer["headers"]): Json {
  if (!/json/.test(headers["content-type"] ?? "")) return body
  try {
    return JSON.parse(body) as Json
  } catch {
    return body
  }
}
