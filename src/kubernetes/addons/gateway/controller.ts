// The Gateway controller's process: it watches the API, reconciles, and serves each proxy its configuration.
import { deepFreeze } from "../../../core/base/freeze.ts"
import { fingerprint } from "../../../core/base/hash.ts"
import { formatTime, instantAt, type Instant } from "../../../core/base/instant.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { isObject } from "../../../core/base/json.ts"
import { Table } from "../../../core/base/table.ts"
import { millis, plus, seconds, type Micros } from "../../../core/base/time.ts"
import {
  apiClient,
  sendRequest,
  requester,
  receiveReplies,
  type ApiClient,
  type Requester,
  type ApiReply,
} from "../../client/api-client.ts"
import {
  isForInformer,
  startInformer,
  onInformerInput,
  informer,
  type Informer,
  type Watched,
} from "../../client/informer.ts"
import { withRoutingLag } from "../routing-lag.ts"
import { stamps } from "../../../machine/containers/logs.ts"
import {
  respondToRequest,
  portBinding,
  writeOutput,
  type ProcessConfig,
} from "../../../machine/containers/programs/contract.ts"
import { configApi } from "../../../machine/containers/programs/gateway/config.ts"
import {
  http,
  parameterOf,
  splitTarget,
  type IncomingHttp,
} from "../../../machine/containers/programs/servers/handler.ts"
import type { HttpResponse } from "../../../machine/net/http.ts"
import { noSockets, type Sockets } from "../../../machine/net/sockets.ts"
import type { Body, Context, Program } from "../../../core/sim/types.ts"
import { gatewayNameLabel } from "./data-plane.ts"
import { reconcile } from "./reconcile.ts"
import { controllerPlace, gatewayGroup, type Snapshot } from "./types.ts"

interface ControllerState {
  readonly config: ProcessConfig
  readonly net: Sockets
  readonly client: ApiClient
  readonly asker: Requester
  readonly informers: Readonly<Record<string, Informer>>
  /** By Gateway, as JSON. */
  readonly configs: Table<string, { readonly version: string; readonly text: string }>
  /** Polls that wait for a change. The fabric resets them when the process ends. */
  readonly unanswered: Table<number, IncomingHttp>
  nextPoll: number
  /** The writes in flight. No reconcile pass starts until they finish. */
  writing: number
  stale: boolean
  /** Passes in a row in which a write failed. */
  failures: number
  failed: boolean
}

interface PollExpired {
  readonly type: "gateway/poll-expired"
  readonly poll: number
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    gatewayController: PollExpired | { readonly type: typeof syncTimer }
  }
}

const watched: readonly (Watched & { readonly plural: keyof Snapshot })[] = [
  { group: gatewayGroup, version: "v1", plural: "gatewayclasses", namespaced: false },
  { group: gatewayGroup, version: "v1", plural: "gateways", namespaced: true },
  { group: gatewayGroup, version: "v1", plural: "httproutes", namespaced: true },
  { group: gatewayGroup, version: "v1beta1", plural: "referencegrants", namespaced: true },
  { group: "", version: "v1", plural: "services", namespaced: true },
  { group: "", version: "v1", plural: "secrets", namespaced: true, fieldSelector: "type=kubernetes.io/tls" },
  { group: "", version: "v1", plural: "namespaces", namespaced: false },
  { group: "discovery.k8s.io", version: "v1", plural: "endpointslices", namespaced: true },
  { group: "apps", version: "v1", plural: "deployments", namespaced: true, labelSelector: gatewayNameLabel },
]

const syncTimer = "gateway/sync"
/** Changes within this time share one pass. */
const syncDelay = millis(50)
/** The wait after a failed write doubles from a second to about a minute. */
const doublingsMax = 6

export const gatewayController: Program<ControllerState, ProcessConfig> = {
  name: "gateway-controller",
  start(context, config) {
    const { namespace, name } = controllerPlace
    const user = {
      name: `system:serviceaccount:${namespace}:${name}`,
      groups: ["system:serviceaccounts", `system:serviceaccounts:${namespace}`, "system:authenticated"],
    }
    const own = requester({ name, user, qps: 20, burst: 30 })
    const { KUBERNETES_SERVICE_HOST: host = "", KUBERNETES_SERVICE_PORT: port = "443" } = config.env
    const state: ControllerState = {
      config,
      net: noSockets(),
      client: apiClient([`${host}:${port}`], true, config.address),
      asker: own,
      informers: Object.fromEntries(
        watched.map((each) => [each.plural, informer(each.plural, deepFreeze(withRoutingLag(context, each)), own)]),
      ),
      configs: new Table(),
      unanswered: new Table(),
      nextPoll: 1,
      writing: 0,
      stale: false,
      failures: 0,
      failed: false,
    }
    context.bind(portBinding(config.address, configApi.port))
    log(state, context, "starting the Gateway controller")
    for (const each of Object.values(state.informers)) startInformer(context, state.net, state.client, each)
    return state
  },
  handle(state, body, context) {
    if (body.type === syncTimer) return sync(state, context)
    if (body.type === "container/get") return onPoll(state, context, body)
    if (body.type === "gateway/poll-expired") return release(state, context, body.poll)
    const events = receiveReplies(context, state.net, state.client, body)?.replies ?? []
    for (const each of events) if (typeof each.tag === "string") onWritten(state, context, each, each.tag)
    for (const each of [...events, body]) onWatch(state, context, each)
    const isDue = state.stale && state.writing === 0 && isGatewayControllerReady(state)
    if (isDue && (context.armed(syncTimer) ?? Infinity) > context.now + syncDelay) schedule(context, syncDelay)
  },
}

export const isGatewayControllerReady = ({ informers }: ControllerState): boolean =>
  Object.values(informers).every(({ synced }) => synced)

const log = ({ config }: ControllerState, context: Context, text: string): void =>
  writeOutput(context, config, `[${stamps.milli}] ${text}\n`)

const statusField = ({ body }: HttpResponse, name: string): string => (isObject(body) ? textAt(body, name) : "")

const schedule = (context: Context, delay: number): void =>
  context.timer(syncTimer, plus(context.now, delay as Micros), { type: syncTimer })

function onWatch(state: ControllerState, context: Context, what: ApiReply | Body): void {
  const source = Object.values(state.informers).find((each) => isForInformer(each, what))
  if (!source) return
  const events = what as ApiReply
  if (events.type === "answer" && events.response.status >= 400)
    log(state, context, `failed to watch ${source.name}: ${statusField(events.response, "message")}`)
  const wasSynced = source.synced
  const changes = onInformerInput(context, state.net, state.client, source, what)
  if (changes.length > 0 || source.synced !== wasSynced) state.stale = true
}

function sync(state: ControllerState, context: Context): void {
  const caches = Object.entries(state.informers).map(([plural, { cache }]) => [plural, cache.values()])
  const now = formatTime(instantAt(context.epochMicros as Instant, context.now))
  const { writes, configs } = reconcile(Object.fromEntries(caches) as Snapshot, now)
  state.stale = false
  state.failed = false
  state.writing = writes.length
  for (const write of writes)
    sendRequest(context, state.net, state.client, state.asker, write, `${write.method} ${write.path}`)
  for (const key of state.configs.keys()) if (!configs.has(key)) state.configs.delete(key)
  for (const [key, config] of configs) {
    const text = JSON.stringify(config)
    if (state.configs.get(key)?.text === text) continue
    state.configs.set(key, Object.freeze({ version: fingerprint(text, 1), text }))
    log(state, context, `new configuration for Gateway ${key}`)
    for (const [poll, request] of state.unanswered.clone().entries())
      if (parameter(request, "gateway") === key) release(state, context, poll)
  }
}

function onWritten(state: ControllerState, context: Context, events: ApiReply, request: string): void {
  const response = events.type === "answer" ? events.response : undefined
  if (!response || response.status >= 400) state.failed = true
  // A conflict only means that the cache was behind.
  if (response && response.status >= 400 && statusField(response, "reason") !== "Conflict")
    log(state, context, `${request} failed: ${statusField(response, "message")}`)
  if (--state.writing > 0) return
  state.failures = state.failed ? state.failures + 1 : 0
  if (state.failed) schedule(context, seconds(1 << Math.min(state.failures - 1, doublingsMax)))
}

const parameter = ({ path }: IncomingHttp, name: string): string => parameterOf(splitTarget(path)[1], name)

function onPoll(state: ControllerState, context: Context, request: IncomingHttp): void {
  if (state.configs.get(parameter(request, "gateway"))?.version !== parameter(request, "version"))
    return sendConfig(state, context, request)
  const expired: PollExpired = { type: "gateway/poll-expired", poll: state.nextPoll++ }
  state.unanswered.set(expired.poll, deepFreeze(request))
  context.backgroundTimer(`poll/${expired.poll}`, plus(context.now, seconds(configApi.holdSeconds)), expired)
}

function release(state: ControllerState, context: Context, poll: number): void {
  const request = state.unanswered.get(poll)
  state.unanswered.delete(poll)
  context.cancel(`poll/${poll}`)
  if (request) sendConfig(state, context, request)
}

function sendConfig({ configs }: ControllerState, context: Context, request: IncomingHttp): void {
  const config = configs.get(parameter(request, "gateway"))
  if (!config) return respondToRequest(context, request, http(404, "unknown Gateway\n"))
  const isSame = config.version === parameter(request, "version")
  respondToRequest(
    context,
    request,
    isSame ? http(304, "") : http(200, config.text, { "x-config-version": config.version }),
  )
}
