import { deepFreeze } from "../../core/base/freeze.ts"
import type { Json } from "../../core/base/json.ts"
import { Table } from "../../core/base/table.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import type { HttpRequest, HttpResponse, User } from "../../machine/net/http.ts"
import { call, cancelWhere, hangUp, receive, stream, type Delivery, type Reply } from "../../machine/net/rpc.ts"
import { dial, type NetError, type Sockets } from "../../machine/net/sockets.ts"
import type { Body, Context, EventId } from "../../core/sim/types.ts"
import { userOfCertificate, type Credentials } from "../../machine/config/kubeconfig.ts"
import type { ClientTls } from "../../machine/net/tls.ts"
import { denialIn, type RequestFailure } from "./failures.ts"

/**
 * The identity and rate limit for API requests. Each controller has its own requester, but all requesters in a process
 * share one connection.
 */
export interface Requester {
  /** The User-Agent, which also names the field manager. Defaults to `name`. */
  readonly program?: string
  readonly name: string
  readonly user: User
  /** A bearer token, which the API server uses instead of `user`. */
  readonly token?: string
  /** The sustained rate (`Infinity` for no limit) and the burst size. */
  readonly qps: number
  readonly burst: number
}

/** Creates a requester. It is frozen so that actor states can share it. */
export const requester = (fields: Requester): Requester =>
  deepFreeze({ ...fields, user: { ...fields.user, groups: [...fields.user.groups] } })

/** A process's API server client, stored as plain data in its state. */
export interface ApiClient {
  /** Server addresses. The port defaults to 6443. */
  readonly servers: readonly string[]
  /** The client's Pod IP, or undefined for a host process. */
  readonly source: string | undefined
  /** Whether client-side rate limits apply. */
  readonly limited: boolean
  /** The credentials from the component's kubeconfig, if it has read one. The object is frozen. */
  identity?: Identity
  /**
   * The latest request to the API server that failed on the network or was denied. Any response other than a denial
   * clears it. It is tracked only if `identity` is set.
   */
  failure?: RequestFailure | undefined
  tried: number
  /** The ID of the open connection to the API server, or "" if there is none. */
  connection: string
  /** The open connections to other servers, by `RequestOptions.server`. */
  otherConnections?: Table<string, string>
  nextWaiting: number
  /**
   * Each requester's token bucket, by requester name: the number of tokens at a given time. The number is negative
   * while waiting requests have reserved future tokens.
   */
  readonly budgets: Table<string, readonly [tokens: number, at: Micros]>
  /** Requests waiting for a rate-limit token or a Retry-After delay. */
  readonly waiting: Table<number, { readonly pending: PendingRequest; readonly cause: EventId }>
}

export interface Identity extends Credentials {
  /**
   * The user name that the component's requesters have by default. Requests with this name are sent as the kubeconfig's
   * user instead.
   */
  readonly replaces: string
}

/**
 * Returns a copy of the client that connects and authenticates with `credentials` from a kubeconfig. Without
 * credentials, returns the client unchanged.
 */
export const withCredentials = (client: ApiClient, credentials: Credentials | undefined, { name }: User): ApiClient =>
  credentials ? { ...client, identity: Object.freeze({ ...credentials, replaces: name }) } : client

/**
 * Makes the client authenticate with `certificate` instead of a token, and closes its connection so that the next
 * request opens a new one. Does nothing if the client has no `identity`.
 */
export function switchToCertificate(context: Context, net: Sockets, client: ApiClient, certificate: string): void {
  if (!client.identity) return
  const { token: _replaced, ...identity } = client.identity
  client.identity = deepFreeze({
    ...identity,
    tls: { ...identity.tls, certificate },
    user: userOfCertificate(certificate),
  })
  hangUp(context, net, client.connection)
  client.connection = ""
}

const userOf = ({ identity }: ApiClient, { user }: Requester): User =>
  identity?.replaces === user.name ? identity.user : user

const bearerOf = ({ identity }: ApiClient): { readonly authorization?: string } | undefined =>
  identity?.token === undefined ? undefined : { authorization: `Bearer ${identity.token}` }

/** A request in flight, with everything needed to retry it. */
interface PendingRequest {
  readonly asker: Requester
  readonly request: HttpRequest
  readonly tag: unknown
  readonly timeout: Micros
  readonly streaming: boolean
  readonly attempt: number
  /**
   * Whether a rate-limit token was reserved for this attempt before it began to wait. If not, it reserves one when the
   * wait ends.
   */
  readonly paid: boolean
  readonly server?: string
}

export interface RequestOptions {
  readonly method: HttpRequest["method"]
  readonly path: string
  readonly body?: Json
  readonly contentType?: string
  readonly timeout?: Micros
  /** "ADDRESS:PORT" of a server other than the API server, such as the cloud's. */
  readonly server?: string
}

/** A response, watch events, the end of a watch, or a network failure. The tag identifies the request. */
export type ApiReply =
  | { readonly type: "answer"; readonly tag: unknown; readonly response: HttpResponse }
  | { readonly type: "events"; readonly tag: unknown; readonly items: readonly unknown[] }
  | { readonly type: "ended"; readonly tag: unknown }
  | { readonly type: "failed"; readonly tag: unknown; readonly error: NetError }

interface ClientTimer {
  readonly type: "client/send"
  readonly waiting: number
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    apiClient: ClientTimer
  }
}

const apiServerPort = 6443
/**
 * The default request timeout. client-go sets none, so this is a little longer than the 60 s after which the API
 * server's handlers time out.
 */
const timeoutDefault = seconds(64)
/** client-go retries a response with Retry-After at most ten times. */
const attemptsMax = 11

export const apiClient = (servers: readonly string[], limited = true, source?: string): ApiClient => ({
  limited,
  source,
  servers: Object.freeze([...servers]),
  tried: 0,
  connection: "",
  nextWaiting: 1,
  budgets: new Table(),
  waiting: new Table(),
})

/** Sends a request as soon as the requester's rate limit allows. The reply carries `tag`. */
export function sendRequest(
  context: Context,
  net: Sockets,
  client: ApiClient,
  requester: Requester,
  { method, path, body, contentType, timeout, server }: RequestOptions,
  tag: unknown,
): void {
  const headers = {
    accept: "application/json",
    "user-agent": requester.program ?? requester.name,
    ...bearerOf(client),
    ...authorizationOf(requester),
    ...(body === undefined ? {} : { "content-type": contentType ?? "application/json" }),
  }
  const request: HttpRequest = deepFreeze({
    method,
    path,
    headers,
    user: userOf(client, requester),
    ...(body === undefined ? {} : { body }),
  })
  throttle(context, net, client, {
    asker: requester,
    request,
    tag,
    timeout: timeout ?? timeoutDefault,
    streaming: false,
    ...(server === undefined ? {} : { server }),
    attempt: 1,
    paid: false,
  })
}

const authorizationOf = ({ token }: Requester): HttpRequest["headers"] =>
  token === undefined ? {} : { authorization: `Bearer ${token}` }

function dialServer(context: Context, net: Sockets, client: ApiClient, server: string, tls?: ClientTls): string {
  const [address = "", port = apiServerPort] = server.split(":")
  return dial(context, net, address, Number(port), client.source, tls)
}

/**
 * Returns the open connection to `server`, or to the API server if `server` is undefined. Opens one if there is none.
 */
function connectionTo(context: Context, net: Sockets, client: ApiClient, server: string | undefined): string {
  if (server === undefined) {
    client.connection ||= dialServer(
      context,
      net,
      client,
      client.servers[client.tried++ % client.servers.length] ?? "",
      client.identity?.tls,
    )
    return client.connection
  }
  const open = (client.otherConnections ??= new Table()).get(server)
  if (open !== undefined && net.connections.has(open)) return open
  const connection = dialServer(context, net, client, server)
  client.otherConnections.set(server, connection)
  return connection
}

/** Opens a watch. It yields an "answer" with the response head, then "events" until "ended" or "failed". */
export function watch(
  context: Context,
  net: Sockets,
  client: ApiClient,
  requester: Requester,
  path: string,
  tag: unknown,
  headers?: HttpRequest["headers"],
): void {
  const request: HttpRequest = deepFreeze({
    method: "GET",
    path,
    headers: {
      ...headers,
      accept: "application/json",
      "user-agent": requester.program ?? requester.name,
      ...bearerOf(client),
      ...authorizationOf(requester),
    },
    user: userOf(client, requester),
  })
  throttle(context, net, client, {
    asker: requester,
    request,
    tag,
    timeout: timeoutDefault,
    streaming: true,
    attempt: 1,
    paid: false,
  })
}

/** Cancels the watches whose tag matches. They produce no further replies. */
export function unwatch(context: Context, net: Sockets, client: ApiClient, matches: (tag: unknown) => boolean): void {
  for (const [number, { pending }] of client.waiting.clone().entries())
    if (matches(pending.tag)) client.waiting.delete(number)
  cancelWhere(context, net, (tag) => isPendingRequest(tag) && matches(tag.tag))
}

/**
 * Handles this client's timer or a network event, and returns undefined for any other event. `replies` belong to this
 * client's requests. `others` are the remaining deliveries, such as incoming requests.
 */
export function receiveReplies(
  context: Context,
  net: Sockets,
  client: ApiClient,
  body: Body,
): { readonly replies: readonly ApiReply[]; readonly others: readonly Delivery[] } | undefined {
  if (body.type === "client/send") {
    sendWaiting(context, net, client, body.waiting)
    return { replies: [], others: [] }
  }
  const deliveries = receive(context, net, body)
  if (!deliveries) return undefined
  const replies: ApiReply[] = []
  const others: Delivery[] = []
  for (const delivery of deliveries) {
    if (delivery.type === "broken" && delivery.connection === client.connection) client.connection = ""
    else if ("tag" in delivery && isPendingRequest(delivery.tag))
      replies.push(...repliesOf(context, client, delivery, delivery.tag))
    else others.push(delivery)
  }
  return { replies, others }
}

const isPendingRequest = (tag: unknown): tag is PendingRequest =>
  typeof tag === "object" && tag !== null && "asker" in tag

function repliesOf(context: Context, client: ApiClient, delivery: Reply, pending: PendingRequest): ApiReply[] {
  const { tag } = pending
  if (client.identity && pending.server === undefined) noteOutcome(client, delivery, pending)
  switch (delivery.type) {
    case "response": {
      const response = delivery.payload as HttpResponse
      const retryAfter = response.headers["retry-after"]
      if (
        retryAfter === undefined ||
        pending.attempt >= attemptsMax ||
        (response.status !== 429 && response.status < 500)
      )
        return [{ type: "answer", tag, response }]
      wait(context, client, { ...pending, attempt: pending.attempt + 1, paid: false }, seconds(Number(retryAfter)))
      return []
    }
    case "chunk":
      return [{ type: "events", tag, items: delivery.items }]
    case "ended":
      return [{ type: "ended", tag }]
    default:
      return [{ type: "failed", tag, error: delivery.error }]
  }
}

function noteOutcome(
  client: ApiClient,
  delivery: Reply,
  { asker: { name }, request: { method, path } }: PendingRequest,
): void {
  if (delivery.type === "failed")
    client.failure = Object.freeze({
      requester: name,
      method,
      message: delivery.error.message,
      url: `${client.identity?.url}${path}`,
    })
  if (delivery.type !== "response") return
  const message = denialIn(delivery.payload as HttpResponse)
  client.failure = message === undefined ? undefined : Object.freeze({ requester: name, method, message })
}

function throttle(context: Context, net: Sockets, client: ApiClient, pending: PendingRequest): void {
  const delay = reserve(client, pending.asker, context.now)
  if (delay === 0) send(context, net, client, pending)
  else wait(context, client, { ...pending, paid: true }, delay)
}

/** Reserves a token from the requester's bucket, and returns the wait until it is available. */
function reserve(client: ApiClient, { name, qps, burst }: Requester, now: Micros): Micros {
  if (!client.limited || qps === Infinity) return 0 as Micros
  const [tokens, at] = client.budgets.get(name) ?? [burst, now]
  const left = Math.min(burst, tokens + ((now - at) * qps) / 1_000_000) - 1
  client.budgets.set(name, [left, now] as const)
  return (left >= 0 ? 0 : Math.ceil((-left * 1_000_000) / qps)) as Micros
}

function wait(context: Context, client: ApiClient, pending: PendingRequest, delay: Micros): void {
  const number = client.nextWaiting++
  client.waiting.set(number, { pending, cause: context.cause })
  const timer: ClientTimer = { type: "client/send", waiting: number }
  context.timer(`client/${number}`, (context.now + Math.max(1, delay)) as Micros, timer)
}

function sendWaiting(context: Context, net: Sockets, client: ApiClient, number: number): void {
  const waiting = client.waiting.get(number)
  if (!waiting) return
  const { pending, cause } = waiting
  client.waiting.delete(number)
  // The simulator records the cause of every message. Use the event that first issued the request, or the response that
  // led to this retry, instead of this timer.
  context.onBehalf(cause, () => (pending.paid ? send : throttle)(context, net, client, pending))
}

function send(context: Context, net: Sockets, client: ApiClient, pending: PendingRequest): void {
  const begin = pending.streaming ? stream : call
  begin(context, net, connectionTo(context, net, client, pending.server), pending.request, pending, pending.timeout)
}
