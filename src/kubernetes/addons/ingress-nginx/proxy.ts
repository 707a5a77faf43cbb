// Passes a request to the endpoints of its backend until one try ends it. The result is compared with a real nginx
// in world/cluster/ingress-failures.test.ts.
import { deepFreeze } from "../../../core/base/freeze.ts"
import type { Context } from "../../../core/sim/types.ts"
import { respondToRequest, writeOutput, type Outcome } from "../../../machine/containers/programs/contract.ts"
import {
  describeFailure,
  mayTryAgain,
  statusOfFailure,
  type FailedTry,
} from "../../../machine/containers/programs/nginx/next-upstream.ts"
import { sendDatagram } from "../../../machine/net/datagram.ts"
import {
  exchange,
  retryOpen,
  type ExchangeConnected,
  type ExchangeFailed,
  type RetryOpen,
} from "../../../machine/net/exchange.ts"
import { isPublicName, type DnsResponse } from "../../../machine/net/resolver.ts"
import type { WebRequest, WebResponse } from "../../../machine/net/web.ts"
import { affinityOf, withSessionCookie } from "./affinity.ts"
import { nextEndpoint } from "./balancer.ts"
import { externalBackendOf, withResponse } from "./external-name.ts"
import type { Ingress } from "./ingress.ts"
import { accessLine, clientOf, errorLine } from "./log.ts"
import { countRequest } from "./metrics.ts"
import { proxySettingsOf } from "./proxy-settings.ts"
import type { Get, IngressState, ProxiedRequest, RoutedRequest } from "./state.ts"
import { armTimeout, cancelTimeout, type UpstreamTimeout } from "./timeouts.ts"

export const page = (status: number, title: string): WebResponse => ({
  type: "http",
  status,
  body: `<html>\r\n<head><title>${status} ${title}</title></head>\r\n<body>\r\n<center><h1>${status} ${title}</h1></center>\r\n<hr><center>nginx</center>\r\n</body>\r\n</html>\r\n`,
})

const noEndpoints = (): WebResponse => page(503, "Service Temporarily Unavailable")

/** `annotated` is the Ingress whose annotations apply. */
export function beginProxying(state: IngressState, context: Context, routed: RoutedRequest, annotated: Ingress): void {
  const { request, route } = routed
  const affinity = affinityOf(annotated, request)
  const external = externalBackendOf(context, state.config, state.services.cache.get(route.service), route.port)
  const settings = proxySettingsOf(annotated)
  send(state, context, state.next++, {
    ...routed,
    settings,
    ...(external && { external }),
    ...(affinity && { affinity }),
  })
}

/** The request fields forwarded to the backend, besides the path. */
function forwarded(request: Get): Omit<WebRequest, "type" | "path"> {
  const { method = "GET", headers, body, tls, agent, client, host } = request
  return {
    agent,
    client,
    method,
    headers: { ...headers, "x-forwarded-for": clientOf(request), "x-forwarded-proto": tls ? "https" : "http" },
    ...(host === undefined ? {} : { host }),
    ...(body === undefined ? {} : { body }),
  }
}

/** Begins the next try, or the next query for the address of an ExternalName Service. */
function send(state: IngressState, context: Context, number: number, proxied: ProxiedRequest): void {
  const { request, route, tried, external, settings } = proxied
  const [name] = external?.candidates ?? []
  if (external && name !== undefined) {
    state.proxied.set(number, deepFreeze(proxied))
    sendDatagram(context, external.nameServer, 53, Object.freeze({ id: number, name, type: "A" }), state.config.address)
    return armTimeout(context, number, settings.connectMax)
  }
  const chosen = nextEndpoint(state, proxied)
  if (!chosen) return end(state, context, number, proxied, noEndpoints())
  const endpoint = { address: chosen.address, port: chosen.port }
  const tag = `${number}/${tried.length + 1}`
  state.proxied.set(number, deepFreeze({ ...proxied, isConnected: false, tried: [...tried, endpoint] }))
  exchange(
    context,
    state.config.address,
    { protocol: "tcp", ...endpoint },
    { type: "container/get", tag, path: route.path, ...forwarded(request), wantsConnected: true },
    request.passage?.steps !== undefined,
  )
  armTimeout(context, number, settings.connectMax)
}

export function onResolved(state: IngressState, context: Context, response: DnsResponse): void {
  const proxied = state.proxied.get(response.id)
  if (proxied?.external?.candidates[0] !== response.name) return
  if (response.code === "SERVFAIL" && isPublicName(response.name)) {
    const body = `Orrery: the internet is not simulated, so ${response.name} has no address here\n`
    return end(state, context, response.id, proxied, { type: "http", status: 503, body })
  }
  send(state, context, response.id, { ...proxied, external: withResponse(proxied.external, response) })
}

interface CurrentTry {
  readonly number: number
  readonly proxied: ProxiedRequest
}

/** Undefined if the tag is that of a try on which the controller has given up. */
function currentTry(state: IngressState, tag: string): CurrentTry | undefined {
  const [number, count] = tag.split("/")
  const proxied = state.proxied.get(Number(number))
  return proxied?.tried.length === Number(count) ? { number: Number(number), proxied } : undefined
}

/** The socket of an abandoned try is closed, so its request never arrives late. */
export function onSynLost(state: IngressState, context: Context, retry: RetryOpen): void {
  if (currentTry(state, retry.ask.tag)) retryOpen(context, retry)
}

export function onConnected(state: IngressState, context: Context, { tag }: ExchangeConnected): void {
  const current = currentTry(state, tag)
  if (!current || current.proxied.isConnected) return
  const { number, proxied } = current
  state.proxied.set(number, deepFreeze({ ...proxied, isConnected: true }))
  armTimeout(context, number, proxied.settings.readMax)
}

export function onResponse(state: IngressState, context: Context, { tag, result }: Outcome): void {
  const current = currentTry(state, tag)
  if (!current) return
  const { number, proxied } = current
  if (result.type === "http") endTry(state, context, number, proxied, result.status, result)
  else end(state, context, number, proxied, result)
}

export function onFailure(state: IngressState, context: Context, { tag, error }: ExchangeFailed): void {
  const current = currentTry(state, tag)
  if (!current) return
  failTry(state, context, current.number, current.proxied, { why: error.code, wasConnected: error.code === "reset" })
}

export function onTimeout(state: IngressState, context: Context, { number }: UpstreamTimeout): void {
  const proxied = state.proxied.get(number)
  if (!proxied) return
  if (proxied.external?.candidates.length) end(state, context, number, proxied, noEndpoints())
  else failTry(state, context, number, proxied, { why: "timeout", wasConnected: proxied.isConnected === true })
}

function failTry(
  state: IngressState,
  context: Context,
  number: number,
  proxied: ProxiedRequest,
  failure: FailedTry,
): void {
  writeOutput(context, state.config, errorLine(number, describeFailure(failure), proxied))
  const status = statusOfFailure(failure)
  endTry(state, context, number, proxied, failure, page(status, status === 504 ? "Gateway Time-out" : "Bad Gateway"))
}

/** `response` goes to the client unless there is another try. */
function endTry(
  state: IngressState,
  context: Context,
  number: number,
  proxied: ProxiedRequest,
  outcome: FailedTry | number,
  response: WebResponse,
): void {
  const { request, tried, statuses, receivedAt, settings } = proxied
  const ended = { ...proxied, statuses: [...statuses, response.status] }
  const isTooLate = settings.retryMax > 0 && context.now >= receivedAt + settings.retryMax
  const isExhausted = isTooLate || tried.length >= settings.triesMax
  if (!isExhausted && mayTryAgain(settings.conditions, request.method ?? "GET", outcome))
    send(state, context, number, ended)
  else end(state, context, number, ended, response)
}

function end(
  state: IngressState,
  context: Context,
  number: number,
  proxied: ProxiedRequest,
  result: Outcome["result"],
): void {
  state.proxied.delete(number)
  cancelTimeout(context, number)
  const { request, affinity, tried } = proxied
  const endpoint = tried.at(-1)
  if (result.type !== "http") respondToRequest(context, request, result)
  else answer(state, context, proxied, affinity && endpoint ? withSessionCookie(result, affinity, endpoint) : result)
}

/** Counts, logs and sends a response. Like the real default server, the controller logs only requests that match a rule. */
export function answer(state: IngressState, context: Context, routed: RoutedRequest, response: WebResponse): void {
  const { request, route, receivedAt } = routed
  if (state.flags["enable-metrics"] === "true")
    countRequest(state.counts, route, request.method ?? "GET", response.status, context.now - receivedAt)
  writeOutput(context, state.config, accessLine(routed, response))
  respondToRequest(context, request, response)
}
