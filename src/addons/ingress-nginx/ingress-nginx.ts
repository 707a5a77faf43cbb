import { certificateIn } from "../../api/x509/server-certificates.ts"
import type { JsonObject } from "../../base/json.ts"
import type { Result } from "../../base/result.ts"
import { stamps } from "../../containers/logs.ts"
import { goFlags } from "../../containers/programs/tools/options.ts"
import type { TlsReply, WebRequest, WebResponse } from "../../net/web.ts"
import { Table } from "../../base/table.ts"
import { deepFreeze } from "../../base/freeze.ts"
import { nextOnGrid, plus, seconds, type Micros } from "../../base/time.ts"
import { apiClient, ask, asker, hear, type ApiClient, type Asker } from "../../client/api-client.ts"
import { concerns, follow, hearInformer, informer, objectsOf, type Informer } from "../../client/informer.ts"
import { exchange, openAgain, type ExchangeFailed, type OpenAgain } from "../../net/exchange.ts"
import { noSockets, type Sockets } from "../../net/sockets.ts"
import type { Body, Context, Impaired, Program } from "../../sim/types.ts"
import { serviceOf } from "../coredns/records.ts"
import {
  answerAsk,
  isProcessAsk,
  portBinding,
  say,
  type Outcome,
  type PortAsk,
  type ProcessAsk,
  type ProcessConfig,
} from "../../containers/programs/contract.ts"
import type { Endpoint, EndpointSlice, Service } from "../kube-proxy/services.ts"
import { endpointsOf } from "../service-endpoints.ts"
import { certificateFor, fakeCertificate, redirectsToHttps } from "./tls.ts"
import { routeOf, type Ingress, type Route } from "./routes.ts"

type Get = ProcessAsk & Extract<PortAsk, { readonly type: "container/get" }>

/** A client request that is being proxied to a Pod. */
interface Passing {
  readonly asked: Get
  readonly route: Route
  /** Endpoints that did not respond. */
  readonly tried: readonly string[]
}

interface IngressState {
  readonly config: ProcessConfig
  readonly net: Sockets
  readonly client: ApiClient
  readonly asker: Asker
  readonly startedAt: Micros
  readonly ingresses: Informer
  readonly classes: Informer
  readonly services: Informer
  readonly slices: Informer
  readonly secrets: Informer
  /** The certificate warnings that were logged last. */
  warnings?: readonly string[]
  next: number
  /** Whether an injected fault makes the health check fail. */
  failing: boolean
  readonly passing: Table<number, Passing>
}

const httpPort = 80
const httpsPort = 443
/** `--healthz-port` */
const healthPort = 10254
/** nginx's `proxy_connect_timeout`, and the maximum number of endpoints to try. */
const connectMax = seconds(5)
const triesMax = 3
/** Interval between updates of the addresses in each Ingress's status. */
const statusPeriod = seconds(60)
/** The controller's own Service. Its endpoints are the addresses at which the controller is reachable. */
const ownService = "ingress-nginx/ingress-nginx-controller"
const controllerName = "k8s.io/ingress-nginx"

/**
 * The ingress-nginx controller. An Ingress has no effect without a controller. It watches Ingresses, Services and their
 * endpoints, and like the real one proxies each request directly to a Pod, bypassing the cluster IP.
 *
 * https://kubernetes.github.io/ingress-nginx/how-it-works/
 */
export const ingressNginx: Program<IngressState> = {
  name: "ingress-nginx",
  start(context, config) {
    const own = config as unknown as ProcessConfig
    const user = asker({
      name: "ingress-nginx",
      user: {
        name: "system:serviceaccount:ingress-nginx:ingress-nginx",
        groups: ["system:serviceaccounts", "system:authenticated"],
      },
      qps: 5,
      burst: 10,
    })
    const { KUBERNETES_SERVICE_HOST: host = "", KUBERNETES_SERVICE_PORT: port = "443" } = own.env
    const watched = (group: string, plural: string, namespaced = true): Informer =>
      informer(plural, { group, version: "v1", plural, namespaced }, user)
    const state: IngressState = {
      config: own,
      net: noSockets(),
      client: apiClient([`${host}:${port}`], true, own.address),
      asker: user,
      startedAt: context.now,
      next: 1,
      failing: false,
      passing: new Table(),
      ingresses: watched("networking.k8s.io", "ingresses"),
      classes: watched("networking.k8s.io", "ingressclasses", false),
      services: watched("", "services"),
      slices: watched("discovery.k8s.io", "endpointslices"),
      secrets: watched("", "secrets"),
    }
    const free = [httpPort, healthPort, httpsPort].every((each) => context.bind(portBinding(own.address, each)))
    say(
      context,
      own,
      free ? "NGINX Ingress controller\n" : `listen tcp ${own.address}:${httpPort}: bind: address already in use\n`,
    )
    if (!free) context.timer("exit", plus(context.now, 1 as Micros), { type: "ingress/exit" })
    else for (const each of informersOf(state)) follow(context, state.net, state.client, each)
    return state
  },
  handle(state, body, context) {
    if (body.type === "ingress/exit") return context.exit(1)
    if (body.type === "process/impaired") return void (state.failing = (body as Impaired).failing)
    if (body.type === "ingress/status") return tellAddresses(state, context)
    if (body.type === "ingress/late") return passOn(state, context, (body as Late).number)
    if (body.type === "container/outcome")
      return answered(state, context, (body as Outcome).tag, (body as Outcome).result)
    if (body.type === "exchange/failed") return passOn(state, context, Number((body as ExchangeFailed).tag))
    if (body.type === "exchange/again") return void openAgain(context, body as OpenAgain)
    if (isProcessAsk(body)) return onAsk(state, context, body)
    const heard = hear(context, state.net, state.client, body)?.heard ?? []
    for (const own of informersOf(state))
      for (const each of [...heard, body]) {
        if (!concerns(own, each)) continue
        hearInformer(context, state.net, state.client, own, each)
        if (own !== state.services && own !== state.slices) warnOfCertificates(state, context)
      }
    if (context.armed("status") === undefined && wantAddresses(state).length > 0)
      context.round("status", nextOnGrid(state.startedAt, statusPeriod, context.now), { type: "ingress/status" })
  },
}

interface Late extends Body {
  readonly type: "ingress/late"
  readonly number: number
}

const informersOf = ({ ingresses, classes, services, slices, secrets }: IngressState): readonly Informer[] => [
  ingresses,
  classes,
  services,
  slices,
  secrets,
]

const certificateOf = (state: IngressState, host: string): Result<string> | undefined =>
  certificateFor(ownIngresses(state), host, (key) => state.secrets.cache.get(key))

function warnOfCertificates(state: IngressState, context: Context): void {
  if (!state.secrets.synced) return
  const hosts = ownIngresses(state).flatMap(({ spec }) => (spec?.rules ?? []).flatMap(({ host }) => host ?? []))
  const warnings = [...new Set(hosts)].flatMap((host) => {
    const certificate = certificateOf(state, host)
    return certificate?.ok === false ? certificate.error : []
  })
  for (const warning of warnings)
    if (!state.warnings?.includes(warning)) say(context, state.config, `[${stamps.milli}] Warning: ${warning}\n`)
  state.warnings = Object.freeze(warnings)
}

const isHttps = ({ binding }: PortAsk): boolean => binding.endsWith(`:${httpsPort}`)

function handshake(state: IngressState, context: Context, serverName: string): NonNullable<TlsReply["tls"]> {
  const own = certificateOf(state, serverName)
  if (own?.ok) return { certificate: own.value }
  const secret = state.secrets.cache.get(goFlags(state.config.argv)["default-ssl-certificate"] ?? "")
  const usual = secret && certificateIn(secret as unknown as JsonObject)
  return { certificate: usual?.ok ? usual.value : fakeCertificate(context.epochMicros + state.startedAt) }
}

/** The request fields forwarded to the backend, besides the path and the host. */
const forwarded = ({ method = "GET", headers, body, tls, passage, client }: Get): Partial<WebRequest> => ({
  method,
  headers: { ...headers, "x-forwarded-for": passage?.client ?? client, "x-forwarded-proto": tls ? "https" : "http" },
  ...(body === undefined ? {} : { body }),
})

function onAsk(state: IngressState, context: Context, asked: ProcessAsk): void {
  if (asked.type === "container/exec")
    return answerAsk(context, asked, {
      type: "exited",
      code: 126,
      output: `exec: "${asked.argv[0] ?? ""}": not simulated in this image\n`,
    })
  if (asked.type === "container/connect") {
    if (asked.serverName === undefined) return answerAsk(context, asked, { type: "connected" })
    const tls = isHttps(asked) ? handshake(state, context, asked.serverName) : "plain HTTP"
    return answerAsk(context, asked, { type: "connected", tls })
  }
  if (asked.type !== "container/get") return
  if (asked.binding.endsWith(`:${healthPort}`))
    return answerAsk(
      context,
      asked,
      !state.failing && informersOf(state).every(({ synced }) => synced)
        ? { type: "http", status: 200, body: "ok" }
        : { type: "http", status: 500, body: "not synced\n" },
    )
  if (isHttps(asked) && !asked.tls)
    return answerAsk(context, asked, page(400, "The plain HTTP request was sent to HTTPS port"))
  const route = routeOf(ownIngresses(state), asked.host ?? "", asked.path)
  if (!route) return answerAsk(context, asked, page(404, "Not Found"))
  const { host = "", path, tls } = asked
  if (!tls && redirectsToHttps(route.ingress, certificateOf(state, host) !== undefined)) {
    const headers = { location: `https://${host}${path}` }
    return answerAsk(context, asked, { ...page(308, "Permanent Redirect"), headers })
  }
  const number = state.next++
  state.passing.set(number, deepFreeze({ asked, route, tried: [] }))
  send(state, context, number)
}

/** The Ingresses whose class belongs to this controller, by `ingressClassName` or the legacy annotation. */
function ownIngresses({ ingresses, classes }: IngressState): readonly Ingress[] {
  const own = objectsOf<ClassObject>(classes)
    .filter(({ spec }) => spec?.controller === controllerName)
    .map(({ metadata }) => metadata.name)
  return objectsOf<Ingress>(ingresses).filter(({ spec, metadata }) =>
    own.includes(spec?.ingressClassName ?? metadata.annotations?.["kubernetes.io/ingress.class"] ?? ""),
  )
}

type ClassObject = Ingress & { readonly spec?: { readonly controller?: string } }

/** Sends a request to the next untried endpoint, round robin. */
function send(state: IngressState, context: Context, number: number): void {
  const passing = state.passing.get(number)
  if (!passing) return
  const { asked, route, tried } = passing
  const endpoints = backendsOf(state, route.service, route.port).filter(
    (endpoint) => !tried.includes(placeOf(endpoint)),
  )
  const endpoint = endpoints[number % Math.max(1, endpoints.length)]
  if (!endpoint)
    return end(
      state,
      context,
      number,
      tried.length === 0 ? page(503, "Service Temporarily Unavailable") : page(502, "Bad Gateway"),
    )
  state.passing.set(number, deepFreeze({ ...passing, tried: [...tried, placeOf(endpoint)] }))
  exchange(
    context,
    state.config.address,
    { protocol: "tcp", address: endpoint.address, port: endpoint.port },
    {
      type: "container/get",
      tag: String(number),
      path: route.path,
      agent: asked.agent,
      client: asked.client,
      host: asked.host,
      ...forwarded(asked),
    } as Body & { readonly tag: string },
    asked.passage?.steps !== undefined,
  )
  const late: Late = { type: "ingress/late", number }
  context.round(`late/${number}`, plus(context.now, connectMax), late)
}

const placeOf = ({ address, port }: Endpoint): string => `${address}:${port}`

function backendsOf({ services, slices }: IngressState, name: string, port: number | string): readonly Endpoint[] {
  const service = services.cache.get(name) as Service | undefined
  return (service && endpointsOf(service, objectsOf<EndpointSlice>(slices), port)) ?? []
}

/** Retries with another endpoint after one failed to respond. */
function passOn(state: IngressState, context: Context, number: number): void {
  context.cancel(`late/${number}`)
  const passing = state.passing.get(number)
  if (!passing) return
  if (passing.tried.length < triesMax) send(state, context, number)
  else end(state, context, number, page(504, "Gateway Time-out"))
}

const answered = (state: IngressState, context: Context, tag: string, result: Outcome["result"]): void =>
  end(state, context, Number(tag), result)

function end(state: IngressState, context: Context, number: number, result: Outcome["result"]): void {
  const passing = state.passing.get(number)
  if (!passing) return
  state.passing.delete(number)
  context.cancel(`late/${number}`)
  answerAsk(context, passing.asked, result)
}

const page = (status: number, title: string): WebResponse => ({
  type: "http",
  status,
  body: `<html>\r\n<head><title>${status} ${title}</title></head>\r\n<body>\r\n<center><h1>${status} ${title}</h1></center>\r\n<hr><center>nginx</center>\r\n</body>\r\n</html>\r\n`,
})

const addressesOf = (state: IngressState): readonly { readonly ip: string }[] =>
  [
    ...new Set(
      objectsOf<EndpointSlice>(state.slices)
        .filter((slice) => serviceOf(slice) === ownService)
        .flatMap(({ endpoints = [] }) =>
          endpoints.flatMap(({ addresses, conditions }) => (conditions?.ready === false ? [] : addresses)),
        ),
    ),
  ]
    .sort()
    .map((ip) => ({ ip }))

/** The Ingresses whose status does not list the controller's current addresses. */
function wantAddresses(state: IngressState): readonly Ingress[] {
  const text = JSON.stringify(addressesOf(state))
  return ownIngresses(state).filter(({ status }) => JSON.stringify(status?.loadBalancer?.ingress ?? []) !== text)
}

function tellAddresses(state: IngressState, context: Context): void {
  const body = { status: { loadBalancer: { ingress: addressesOf(state) } } }
  for (const { metadata } of wantAddresses(state))
    ask(
      context,
      state.net,
      state.client,
      state.asker,
      {
        method: "PATCH",
        path: `/apis/networking.k8s.io/v1/namespaces/${metadata.namespace}/ingresses/${metadata.name}/status`,
        body,
        contentType: "application/merge-patch+json",
      },
      "status",
    )
}
