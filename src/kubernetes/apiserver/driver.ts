import { instant } from "../../core/base/instant.ts"
import type { Status, WatchEvent } from "../../core/api/meta.ts"
import { first } from "../../core/api/path.ts"
import { internal, tooLargeResourceVersion, tooManyRequests } from "../../core/api/status.ts"
import { unreachable } from "../../core/base/assert.ts"
import { plus, seconds, type Micros } from "../../core/base/time.ts"
import { uuid } from "../../core/base/uuid.ts"
import { resume, type FlowDriver, type FlowRecord } from "../../core/sim/flows.ts"
import { nothing, type Context } from "../../core/sim/types.ts"
import { etcdResponseOf, sendEtcdRequest as askStore, isError, type EtcdError } from "../etcd/client.ts"
import type { LeaseId } from "../etcd/key-value.ts"
import type { Delivery } from "../../machine/net/rpc.ts"
import type { EtcdResponses } from "../etcd/protocol.ts"
import { isUsedOnNode } from "./access/node-graph.ts"
import { undecryptable, type RequestStep } from "./access/steps.ts"
import type { ServerCall, CachedList, UnaryEtcdRequest } from "./server-calls.ts"
import { objectsFrom } from "./cache/cache.ts"
import { openWatch } from "./cache/open-watch.ts"
import { freshnessTimeout } from "./config.ts"
import type { HandlerResult, ServedArgs, Server } from "./exchange.ts"
import { localWebhooksFact, toLocalWebhook } from "./admission/dynamic/local-webhook.ts"
import { toBackend } from "./nodes/backend.ts"
import { scrapeKubelet } from "./nodes/kubelet.ts"
import { join, toKubelet } from "./nodes/proxy.ts"
import { startChildFlows, finishChildFlow, kubeletFlow, removalFlow } from "./child-flows.ts"
import { serveRequest } from "./pipeline.ts"
import { removeOne, type RemovalArgs } from "./verbs/delete-collection.ts"
import { completeRequest } from "./respond.ts"
import { prefixOfKey, withDefined } from "./resources.ts"
import type { ApiServerState } from "./state.ts"
import { etcdFailure } from "./etcd-failure.ts"
import { metricsText } from "./prometheus.ts"
import { podRoomOf } from "./pod-limit.ts"
import { selectedPlugins } from "./admission/selection.ts"
import { conversionFlow, convertChanges, onChangesConverted, type ConversionArgs } from "./cache/convert-events.ts"
import { keyOfValue, storedPrefixOf } from "./encryption/ciphers.ts"
import { encryptPuts, unreadableIn, unreadableUnder } from "./encryption/storage.ts"
import { requestWork } from "./load/queue.ts"

export type ApiDriver = FlowDriver<ServerCall, ApiServerState>

/**
 * Routes an etcd response to the flow that made the request. A flow is the generator that serves one API request (see
 * `core/sim/flows.ts`).
 */
export interface EtcdTag {
  readonly type: "store"
  readonly flow: number
  /** Whether the request was for an etcd lease, which makes Event objects expire. */
  readonly lease: boolean
}

export const requestFlow = "request"

/** Receives the status code of a loopback request, which the server sends to itself. */
export type OnLoopbackResponse = (state: ApiServerState, context: Context, task: string, code: number) => void

/**
 * Maximum number of calls that one flow may make. It is high because a Service with thousands of node ports makes a
 * call to pick each one at random.
 */
const resultsMax = 5_000

/** Creates the driver that runs this server's flows. */
export function driverOf(server: Server, onLoopbackResponse: OnLoopbackResponse): ApiDriver {
  const end = (state: ApiServerState, context: Context, flow: number, result: unknown): void => {
    if (finishChildFlow(driver, state, context, flow, result)) return
    const own = completeRequest(state, context, flow, result as HandlerResult | Status)
    if (own) onLoopbackResponse(state, context, own.task, own.code)
  }
  const driver: ApiDriver = {
    bodies: {
      [requestFlow]: (args: ServedArgs) => serveRequest(serverFor(server, args), args),
      [removalFlow]: (args: RemovalArgs) => removeOne(serverFor(server, args.served), args),
      [kubeletFlow]: scrapeKubelet,
      [conversionFlow]: (args: ConversionArgs) => convertChanges(server.resources, args),
    },
    flows: ({ flows }) => flows,
    request: (state, context, flow, ask) => handleCall(driver, server, state, context, flow, ask),
    done: (state, context, flow, { name, args }: FlowRecord, result) =>
      name === conversionFlow
        ? onChangesConverted(state, context, server.resources, args as ConversionArgs, result as WatchEvent[] | Status)
        : end(state, context, flow, result),
    resultsMax,
    onLimitExceeded: (state, context, flow) =>
      end(state, context, flow, internal(`the request was aborted after ${resultsMax} steps`)),
  }
  return driver
}

/** The admission plugins and resources that apply to one request. */
const serverFor = (server: Server, { definitions, config }: ServedArgs): Server => ({
  admission: config.admission ? selectedPlugins(config.admission) : server.admission,
  resources: withDefined(server.resources, definitions),
})

function handleCall(
  driver: ApiDriver,
  server: Server,
  state: ApiServerState,
  context: Context,
  flow: number,
  call: ServerCall,
): { readonly now: unknown } | "later" {
  switch (call.type) {
    case "etcd":
      return sendToEtcd(state, context, flow, encrypted(state, context, flow, call.request), false)
    case "work":
      return requestWork(state, context, flow, call.cost)
    case "cached":
      return { now: state.caches[prefixOfKey(call.key) ?? ""]?.objects.get(call.key) ?? null }
    case "cached list": {
      const error = unreadableUnder(state, call.from)
      const list: CachedList = {
        ...(error && { error }),
        revision: state.feed.revision,
        objects: objectsFrom(state.caches[prefixOfKey(call.from) ?? ""], call.from),
      }
      return { now: list }
    }
    case "unreadable":
      return { now: unreadableUnder(state, call.from) ?? null }
    case "cache revision":
      return { now: state.feed.revision }
    case "until":
      return isFresh(state, call.revision) ? { now: null } : waitUntil(state, context, flow, call.revision)
    case "pod room":
      return { now: podRoomOf(state.caches) }
    case "policy":
      return { now: state.access.policy }
    case "used on node":
      return { now: isUsedOnNode(state.podsByNode, state.caches, call.reference) }
    case "step":
      noteStep(state, flow, call.step)
      return { now: null }
    case "metrics":
      return { now: metricsText(state, withDefined(server.resources, state.definitions)) }
    case "instant":
      return { now: instant(context.epochMicros + context.now) }
    case "explain":
      context.because(call.evidence)
      return { now: null }
    case "uid":
      return { now: drawUid(context) }
    case "event lease":
      return leaseFor(state, context, flow)
    case "remove all":
      return startChildFlows(
        driver,
        state,
        context,
        flow,
        removalFlow,
        call.removals.map((removal) => ({ removal })),
      )
    case "ask all":
      return startChildFlows(
        driver,
        state,
        context,
        flow,
        kubeletFlow,
        call.kubelets.map((kubelet) => ({ kubelet, path: call.path })),
      )
    case "kubelet":
      return toKubelet(state, context, flow, call)
    case "backend":
      return toBackend(context, flow, call)
    case "local webhooks":
      return { now: context.machines[context.host - 1]?.spec.facts[localWebhooksFact] ?? null }
    case "local webhook":
      return toLocalWebhook(context, flow, call.id, call.request)
    case "join":
      join(state, context, flow, call.head)
      return { now: null }
    case "watch":
      openWatch(state, context, withDefined(server.resources, state.definitions), flow, call.plan, call.initial)
      return { now: null }
    default:
      return unreachable(call)
  }
}

/** A UID made of 128 bits from the server's random stream. */
export function drawUid(context: Context): string {
  const word = (): number => context.draw("uid", 2 ** 32)
  return uuid([word(), word(), word(), word()])
}

function encrypted(state: ApiServerState, context: Context, flow: number, request: UnaryEtcdRequest): UnaryEtcdRequest {
  if (!state.config.encryption || request.type !== "txn") return request
  const success = encryptPuts(state, context, request.success)
  const [key] = success.flatMap((operation) => (operation.type === "put" && keyOfValue(operation.value)) || [])
  if (key)
    noteStep(state, flow, { stage: "storage", by: "Encryption", outcome: "changed", detail: storedPrefixOf(key) })
  return { ...request, success }
}

function sendToEtcd(
  state: ApiServerState,
  context: Context,
  flow: number,
  request: Parameters<typeof askStore>[3],
  lease: boolean,
): "later" {
  const tag: EtcdTag = { type: "store", flow, lease }
  askStore(context, state.net, state.etcd, request, tag, etcdTimeout(state, flow))
  return "later"
}

/**
 * How long a request waits for etcd: the client's `timeout` parameter, limited to between one and ten seconds, or ten
 * seconds by default. etcd itself gives up after seven.
 */
function etcdTimeout({ origins, parentOf }: ApiServerState, flow: number): Micros {
  const info = origins.get(parentOf.get(flow) ?? flow)?.info
  const text = info && first(info.query, "timeout")
  const match = text === undefined ? null : /^(\d+)s$/.exec(text)
  return seconds(match ? Math.max(1, Math.min(Number(match[1]), 10)) : 10)
}

/** Resumes a flow with etcd's response or a network error. */
export function onEtcdResponse(
  driver: ApiDriver,
  state: ApiServerState,
  context: Context,
  tag: EtcdTag,
  delivery: Extract<Delivery, { type: "response" | "failed" }>,
): void {
  const response = etcdResponseOf(delivery)
  if (!tag.lease) {
    noteRevision(state, tag.flow, response)
    const refused = isError(response) ? undefined : unreadableIn(state, context, response)
    if (refused) noteStep(state, tag.flow, undecryptable(refused.error))
    return resume(driver, state, context, tag.flow, refused ?? response)
  }
  if (isError(response)) return resume(driver, state, context, tag.flow, etcdFailure(response))
  const { id } = response as EtcdResponses["lease/grant"]
  state.eventLease.id = id
  state.eventLease.grantedAt = context.now
  state.eventLease.attached = 1
  resume(driver, state, context, tag.flow, id)
}

/**
 * Maximum number of authorization and admission decisions in an audit entry. A write that is retried or covers a
 * collection can produce any number, and the newest are kept.
 */
const stepsMax = 40

function noteStep({ origins, parentOf }: ApiServerState, child: number, step: RequestStep): void {
  const flow = parentOf.get(child) ?? child
  const origin = origins.get(flow)
  if (!origin) return
  const others = origin.steps.filter(
    ({ by, detail, outcome }) => by !== step.by || detail !== step.detail || outcome !== step.outcome,
  )
  origins.set(flow, { ...origin, steps: [...others.slice(1 - stepsMax), step] })
}

/** Records the revision of a write for the request's audit entry. */
function noteRevision(
  { origins, parentOf }: ApiServerState,
  child: number,
  response: EtcdResponses[keyof EtcdResponses] | EtcdError,
): void {
  const flow = parentOf.get(child) ?? child
  const origin = origins.get(flow)
  if (!origin || isError(response) || !("succeeded" in response) || !response.succeeded) return
  if (response.responses.every(({ type }) => type === "range")) return
  origins.set(flow, { ...origin, revisions: [...origin.revisions, response.header.revision] })
}

/**
 * Event objects expire through an etcd lease. One lease is reused for `leaseReuseMicros`, for at most
 * `leaseAttachedMax` Events (upstream's lease manager).
 */
const leaseReuseMicros = seconds(60)
const leaseAttachedMax = 1_000

function leaseFor(state: ApiServerState, context: Context, flow: number): { readonly now: LeaseId } | "later" {
  const { eventLease, config } = state
  if (
    eventLease.id !== 0 &&
    context.now < eventLease.grantedAt + leaseReuseMicros &&
    eventLease.attached < leaseAttachedMax
  ) {
    eventLease.attached++
    return { now: eventLease.id }
  }
  return sendToEtcd(
    state,
    context,
    flow,
    { type: "lease/grant", ttlSeconds: config.eventTtlSeconds + leaseReuseMicros / 1_000_000 },
    true,
  )
}

const isFresh = ({ feed }: ApiServerState, revision: number): boolean => feed.filled && feed.revision >= revision

function waitUntil(state: ApiServerState, context: Context, flow: number, revision: number): "later" {
  state.waiting.set(flow, revision)
  context.timer(`until/${flow}`, plus(context.now, freshnessTimeout), { type: "apiserver/until", flow })
  return "later"
}

/** Resumes the flows whose awaited revision the caches have now reached. */
export function onProgress(driver: ApiDriver, state: ApiServerState, context: Context): void {
  if (state.waiting.size === 0) return
  for (const flow of state.waiting.keys()) {
    if (!isFresh(state, state.waiting.get(flow) ?? 0)) continue
    state.waiting.delete(flow)
    context.cancel(`until/${flow}`)
    onBehalfOfRequest(state, context, flow, () => resume(driver, state, context, flow, null))
  }
}

/** Runs `act` with the flow's request recorded as its cause, instead of the etcd watch event that is being handled. */
function onBehalfOfRequest(
  { origins, parentOf }: ApiServerState,
  context: Context,
  flow: number,
  act: () => void,
): void {
  context.onBehalf(origins.get(parentOf.get(flow) ?? flow)?.cause ?? nothing, act)
}

/** Fails a flow that timed out waiting for the caches. */
export function onCacheWaitTimeout(driver: ApiDriver, state: ApiServerState, context: Context, flow: number): void {
  const revision = state.waiting.get(flow)
  if (revision === undefined) return
  state.waiting.delete(flow)
  const { filled, revision: reached } = state.feed
  resume(
    driver,
    state,
    context,
    flow,
    filled ? tooLargeResourceVersion(revision, reached) : tooManyRequests("storage is (re)initializing", 1),
  )
}
