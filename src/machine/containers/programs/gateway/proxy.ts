// The data plane of one Gateway. It gets its configuration from the controller and keeps the last one that it got.
import { isValidFor } from "../../../../core/api/x509/server-certificates.ts"
import { hashString } from "../../../../core/base/hash.ts"
import { seconds } from "../../../../core/base/time.ts"
import { withoutPort, type WebRequest, type WebResponse } from "../../../net/web.ts"
import { stamps } from "../../logs.ts"
import type { CallResult } from "../calls.ts"
import { http, portOf, type Handler, type IncomingHttp, type Server } from "../servers/handler.ts"
import { configApi, proxyHealthPort, type Filter, type ProxyConfig, type ProxyEndpoint } from "./config.ts"
import { filterRequest, filterResponse, redirectOf } from "./filters.ts"
import { listenerFor, ruleFor } from "./routing.ts"

interface Memory {
  readonly config: ProxyConfig
  /** Empty until the first configuration arrives. */
  readonly version: string
  readonly connected: boolean
  readonly terminating: boolean
}

/** A request in flight, with the data needed for its response and log line. */
interface Proxied {
  readonly type: "proxied"
  readonly request: IncomingHttp
  readonly route: string
  readonly upstream: string
  readonly filters: readonly Filter[]
}

type Tag = Proxied | { readonly type: "poll" | "mirror" | "exit" }
type Proxy = Server<Memory, Tag>

const defaultTimeout = seconds(15)
const pollTimeout = seconds(configApi.holdSeconds + 10)
const firstPollTimeout = seconds(5)
const retryAfter = seconds(3)
/** It keeps serving while it is removed from its Service's endpoints. */
const drainTime = seconds(5)

export const gatewayProxy: Handler<Memory, Tag> = {
  start(server) {
    const { GATEWAY, CONTROLLER } = server.config.env
    server.memory = { config: { listeners: [] }, version: "", connected: false, terminating: false }
    if (!GATEWAY || !CONTROLLER)
      return server.exit(1, "GATEWAY and CONTROLLER must be set. The Gateway controller creates this Pod.\n")
    if (server.listen([proxyHealthPort])) return server.exit(1, addressInUse(proxyHealthPort))
    poll(server)
  },
  accepts: ({ memory }, request) =>
    portOf(request) === proxyHealthPort || memory.config.listeners.some(({ port }) => port === portOf(request)),
  handshake({ memory: { config } }, port, serverName) {
    if (!usesTls(config, port)) return "plain HTTP"
    const certificates = listenerFor(config, port, serverName)?.certificates ?? []
    const certificate = certificates.find((pem) => isValidFor(pem, serverName)) ?? certificates[0]
    return certificate === undefined ? "unknown name" : { certificate }
  },
  http(server, request) {
    const { version, terminating } = server.memory
    if (portOf(request) !== proxyHealthPort) return route(server, request)
    server.respond(request, version === "" || terminating ? http(503, "not ready\n") : http(200, "ok\n"))
  },
  called(server, tag, result) {
    if (tag.type === "poll") configure(server, result)
    else if (tag.type === "proxied") finish(server, tag, responseOf(result))
  },
  timer: (server, tag) => (tag.type === "exit" ? server.exit(0) : poll(server)),
  terminate(server) {
    server.memory = { ...server.memory, terminating: true }
    server.after("exit", drainTime, { type: "exit" })
  },
}

const addressInUse = (port: number): string => `listen tcp :${port}: bind: address already in use\n`

const usesTls = ({ listeners }: ProxyConfig, port: number): boolean =>
  listeners.some((listener) => listener.port === port && listener.certificates)

function poll(server: Proxy): void {
  const { GATEWAY, CONTROLLER: host = "" } = server.config.env
  const { version, connected } = server.memory
  // Without a version the controller answers at once, so a connection that is lost is noticed sooner.
  const path = `/config?gateway=${GATEWAY}&version=${connected ? version : ""}`
  const request: WebRequest = { type: "container/get", path, agent: "gateway-proxy", client: "" }
  const limitMicros = connected ? pollTimeout : firstPollTimeout
  server.call({ type: "call", host, port: configApi.port, limitMicros, request }, { type: "poll" })
}

function configure(server: Proxy, result: CallResult): void {
  const { memory } = server
  const response = responseOf(result)
  if (response.status === 304) return poll(server)
  const version = response.headers?.["x-config-version"]
  if (version === undefined) {
    const why = result.type === "failed" ? result.why : response.body.trim()
    if (memory.connected || server.uptimeMicros <= firstPollTimeout + retryAfter)
      server.log(`[${stamps.milli}] cannot get the configuration from the controller (${why}); retrying\n`)
    server.memory = { ...memory, connected: false }
    return server.after("poll", retryAfter, { type: "poll" })
  }
  const config = JSON.parse(response.body) as ProxyConfig
  const taken = server.listen(config.listeners.map(({ port }) => port))
  if (taken) return server.exit(1, addressInUse(taken))
  server.memory = { ...memory, config, version, connected: true }
  const routes = new Set(config.listeners.flatMap((listener) => listener.routes.map(({ name }) => name)))
  server.log(`[${stamps.milli}] configuration loaded: listeners=${config.listeners.length} routes=${routes.size}\n`)
  poll(server)
}

function responseOf(result: CallResult): WebResponse {
  if (result.type === "done")
    return result.response?.type === "http" ? result.response : http(502, "the backend does not speak HTTP\n")
  return result.why === "timeout"
    ? http(504, "upstream request timeout\n")
    : http(503, `upstream connect error: ${result.why}\n`)
}

function route(server: Proxy, request: IncomingHttp): void {
  const { config } = server.memory
  const port = portOf(request)
  const host = withoutPort(request.host ?? server.config.address).toLowerCase()
  const unrouted: Proxied = { type: "proxied", request, route: "-", upstream: "-", filters: [] }
  if (usesTls(config, port) && !request.tls)
    return finish(server, unrouted, http(400, "Client sent an HTTP request to an HTTPS server.\n"))
  const listener = listenerFor(config, port, host)
  const matched = listener && ruleFor(listener, host, request)
  const chosen = matched && { object: matched.route, rule: `matches: ${JSON.stringify(matched.match)}` }
  server.reportRoute({ kind: "HTTPRoute", host, path: request.path, request, ...chosen })
  if (!matched) return finish(server, unrouted, http(404, "no route matches this request\n"))

  const { rule, match } = matched
  const chance = (purpose: string): number =>
    (hashString(`${purpose} ${server.config.container} ${server.now} ${request.tag}`) >>> 0) / 2 ** 32
  const backend = byWeight(rule.backends, chance("backend"))
  const filters = [...rule.filters, ...(backend?.filters ?? [])]
  const routed: Proxied = { ...unrouted, route: matched.route, filters }
  const redirect = filters.find(({ requestRedirect }) => requestRedirect)?.requestRedirect
  if (redirect) return finish(server, routed, redirectOf({ ...request, host }, redirect, match, port))
  if (!backend?.endpoints) return finish(server, routed, http(500, "the route has no valid backend\n"))

  const onward = filterRequest(forwarded(server, request), filters, match)
  const limitMicros = rule.timeoutMicros ?? defaultTimeout
  const anyOf = (endpoints: readonly ProxyEndpoint[]): ProxyEndpoint | undefined =>
    endpoints[Math.floor(chance("endpoint") * endpoints.length)]
  const send = (to: ProxyEndpoint, tag: Tag): void =>
    server.call(
      { type: "call", host: to.address, port: to.port, request: onward, ...(limitMicros > 0 ? { limitMicros } : {}) },
      tag,
    )
  for (const { share, endpoints } of rule.mirrors) {
    const mirror = chance("mirror") < share ? anyOf(endpoints) : undefined
    if (mirror) send(mirror, { type: "mirror" })
  }
  const endpoint = anyOf(backend.endpoints)
  if (endpoint) send(endpoint, { ...routed, upstream: `${endpoint.address}:${endpoint.port}` })
  else finish(server, routed, http(503, "no healthy upstream\n"))
}

/** `chance` is at least 0 and below 1. */
function byWeight<T extends { readonly weight: number }>(choices: readonly T[], chance: number): T | undefined {
  let left = chance * choices.reduce((sum, { weight }) => sum + weight, 0)
  return choices.find(({ weight }) => (left -= weight) < 0)
}

function forwarded(server: Proxy, request: IncomingHttp): WebRequest {
  const { path, agent, host, method = "GET", body, tls } = request
  const chain = [request.headers?.["x-forwarded-for"], server.clientOf(request)].filter(Boolean).join(", ")
  return {
    type: "container/get",
    client: server.config.address,
    path,
    agent,
    method,
    headers: { ...request.headers, "x-forwarded-for": chain, "x-forwarded-proto": tls ? "https" : "http" },
    ...(host === undefined ? {} : { host }),
    ...(body === undefined ? {} : { body }),
  }
}

function finish(server: Proxy, { request, route: name, upstream, filters }: Proxied, response: WebResponse): void {
  const line = `"${request.method ?? "GET"} ${request.path}" ${response.status}`
  server.log(`[${stamps.milli}] ${line} host=${request.host ?? "-"} route=${name} upstream=${upstream}\n`)
  server.respond(request, filterResponse(response, filters))
}
