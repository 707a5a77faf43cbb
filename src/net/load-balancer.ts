import { deepFreeze } from "../base/freeze.ts"
import { Table } from "../base/table.ts"
import { minutes, plus, seconds, type Micros } from "../base/time.ts"
import type { Body, Context, Program } from "../sim/types.ts"
import type { HttpRequest, HttpResponse } from "./http.ts"
import {
  call,
  cancel,
  end,
  hangUp,
  listen,
  push,
  receive,
  respond,
  stream,
  upload,
  type Delivery,
  type Handle,
} from "./rpc.ts"
import { dial, noSockets, type NetError, type Sockets } from "./sockets.ts"

interface LoadBalancerConfig {
  readonly port: number
  /** The addresses of the backend servers. */
  readonly servers: readonly string[]
}

interface LoadBalancerState {
  readonly net: Sockets
  readonly port: number
  readonly servers: readonly string[]
  /** Each server's health score. See {@link isUp}. */
  health: readonly number[]
  /** The next server in round-robin order. */
  turn: number
  /** Backend connections, by client connection. */
  readonly pairs: Table<string, Pair>
  /** Client connections, by backend connection. */
  readonly clientOf: Table<string, string>
  /** Requests in flight, by client connection and stream. */
  readonly open: Table<string, Relayed>
  /** The index of the server being checked, by the ID of the health check's connection. */
  readonly checks: Table<string, number>
}

interface Pair {
  readonly connection: string
  readonly server: number
  /** The number of connection attempts so far. */
  readonly tries: number
}

interface Relayed {
  readonly client: Handle
  readonly server: Handle
  readonly payload: unknown
}

type Tag =
  | { readonly type: "relayed"; readonly client: Handle }
  | { readonly type: "check"; readonly connection: string }

type TimerBody =
  | { readonly type: "balancer/check"; readonly server: number }
  | { readonly type: "balancer/check-connect"; readonly connection: string }
  | { readonly type: "balancer/connect"; readonly client: string }

// `checkEvery`, `rise` and `fall` are HAProxy's defaults for `inter`, `rise` and `fall`, which kubeadm's high
// availability guide keeps. The timeouts and `triesMax` come from that guide.
const checkEvery = seconds(2)
const rise = 2
const fall = 3
const checkTimeout = seconds(10)
const connectTimeout = seconds(5)
const triesMax = 2
/**
 * The timeout for the start of a backend's response. It is so long that it has no effect, because clients and servers
 * have their own timeouts.
 */
const headTimeout = minutes(60)

const check: HttpRequest = deepFreeze({
  method: "GET",
  path: "/readyz",
  headers: {},
  user: { name: "system:anonymous", groups: ["system:unauthenticated"] },
})

/**
 * A TCP load balancer like HAProxy. It pairs each client connection with a connection to a healthy server (`GET
 * /readyz`), chosen round-robin, and relays messages in order until either breaks. If no server is healthy, it closes a
 * connection at its first request. If a server refuses the connection or does not accept it within five seconds, the
 * load balancer tries the next one, once. An open connection stays on its server even if that server becomes unhealthy.
 */
export const loadBalancer: Program<LoadBalancerState> = {
  name: "haproxy",
  start(context, config) {
    const { port, servers } = config as unknown as LoadBalancerConfig
    if (!listen(context, port)) context.exit(1)
    servers.forEach((_, i) =>
      armCheck(context, i, plus(context.now, Math.max(1, Math.floor((checkEvery * i) / servers.length)) as Micros)),
    )
    return {
      net: noSockets(),
      port,
      servers: deepFreeze([...servers]),
      health: Object.freeze(servers.map(() => rise)),
      turn: 0,
      pairs: new Table(),
      clientOf: new Table(),
      open: new Table(),
      checks: new Table(),
    }
  },
  handle(state, body, context) {
    const deliveries = receive(context, state.net, body)
    if (!deliveries) return onTimer(state, context, body as TimerBody & Body)
    for (const delivery of deliveries) onDelivery(state, context, delivery)
  },
}

/**
 * A server is up while its health is at least `rise`. It starts at `rise`, so failing the first check takes it down.
 * After that, `fall` failures take it down and `rise` successes bring it back.
 */
const isUp = (health: number): boolean => health >= rise

/** A server's health after a check. */
export function healthAfter(health: number, healthy: boolean): number {
  if (healthy) return isUp(health + 1) ? rise + fall - 1 : health + 1
  return health > rise ? health - 1 : 0
}

const keyOf = ({ connection, stream: number }: Handle): string => `${connection}/${number}`

function onTimer(state: LoadBalancerState, context: Context, body: TimerBody): void {
  const isOpening = (connection: string): boolean => state.net.connections.get(connection)?.state === "opening"
  if (body.type === "balancer/check") return beginCheck(state, context, body.server)
  if (body.type === "balancer/check-connect")
    return isOpening(body.connection) ? onChecked(state, context, body.connection, false) : undefined
  const pair = state.pairs.get(body.client)
  if (pair && isOpening(pair.connection)) redial(state, context, body.client, pair)
}

const armCheck = (context: Context, server: number, at: Micros): void =>
  context.backgroundTimer(`check/${server}`, at, { type: "balancer/check", server } as Body)

function beginCheck(state: LoadBalancerState, context: Context, server: number): void {
  const connection = dial(context, state.net, state.servers[server] ?? "", state.port)
  state.checks.set(connection, server)
  const tag: Tag = { type: "check", connection }
  call(context, state.net, connection, check, Object.freeze(tag), checkTimeout)
  // If the connection is still not open after one check interval, the check fails.
  context.backgroundTimer(`check-connect/${server}`, plus(context.now, checkEvery), {
    type: "balancer/check-connect",
    connection,
  } as Body)
}

function onChecked(state: LoadBalancerState, context: Context, connection: string, healthy: boolean): void {
  const server = state.checks.get(connection)
  if (server === undefined) return
  state.checks.delete(connection)
  hangUp(context, state.net, connection)
  state.health = Object.freeze(state.health.map((health, i) => (i === server ? healthAfter(health, healthy) : health)))
  context.cancel(`check-connect/${server}`)
  armCheck(context, server, plus(context.now, checkEvery))
}

function onDelivery(state: LoadBalancerState, context: Context, delivery: Delivery): void {
  const { net } = state
  if (delivery.type === "broken") return onBroken(state, context, delivery.connection, delivery.error)
  if (delivery.type === "request") return onRequest(state, context, delivery.handle, delivery.payload)
  if (delivery.type === "upload" || delivery.type === "cancelled") {
    const relayed = state.open.get(keyOf(delivery.handle))
    if (!relayed) return
    if (delivery.type === "upload") return upload(context, net, relayed.server, delivery.items)
    state.open.delete(keyOf(delivery.handle))
    return cancel(context, net, relayed.server)
  }
  const tag = delivery.tag as Tag
  if (tag.type === "check")
    return onChecked(
      state,
      context,
      tag.connection,
      delivery.type === "response" && (delivery.payload as HttpResponse).status === 200,
    )
  if (delivery.type === "chunk") return push(context, net, tag.client, delivery.items)
  if (delivery.type === "response") respond(context, net, tag.client, delivery.payload, delivery.more ? "more" : "done")
  else if (delivery.type === "ended") end(context, net, tag.client)
  // The remaining case is "failed". If the connection broke, the "broken" delivery that follows cleans up.
  else return
  if (delivery.type === "ended" || !delivery.more) state.open.delete(keyOf(tag.client))
}

function onRequest(state: LoadBalancerState, context: Context, client: Handle, payload: unknown): void {
  const pair = state.pairs.get(client.connection) ?? connect(state, context, client.connection, 1)
  if (pair) relay(state, context, client, payload, pair.connection)
}

function relay(state: LoadBalancerState, context: Context, client: Handle, payload: unknown, connection: string): void {
  const tag: Tag = { type: "relayed", client }
  const server = stream(context, state.net, connection, payload, Object.freeze(tag), headTimeout)
  state.open.set(keyOf(client), Object.freeze({ client, server, payload }))
}

/**
 * Connects a client to the next healthy server, preferring one other than `avoided`. Closes the client's connection if
 * none is healthy.
 */
function connect(
  state: LoadBalancerState,
  context: Context,
  client: string,
  tries: number,
  avoided?: number,
): Pair | undefined {
  const { servers, health } = state
  const turns = servers.map((_, i) => (state.turn + i) % servers.length)
  const healthy = turns.filter((i) => isUp(health[i] ?? 0))
  const chosen = healthy.find((i) => i !== avoided) ?? healthy[0]
  if (chosen === undefined) {
    close(state, context, client)
    return undefined
  }
  state.turn = (chosen + 1) % servers.length
  // TLS passes through: the handshake is between the client and the server.
  const tls = state.net.connections.get(client)?.tls
  const pair: Pair = Object.freeze({
    connection: dial(context, state.net, servers[chosen] ?? "", state.port, undefined, tls),
    server: chosen,
    tries,
  })
  state.pairs.set(client, pair)
  state.clientOf.set(pair.connection, client)
  context.timer(`connect/${client}`, plus(context.now, connectTimeout), { type: "balancer/connect", client } as Body)
  return pair
}

/**
 * Retries on the next server after a failed connection attempt. The first server received nothing, so all pending
 * requests are resent.
 */
function redial(state: LoadBalancerState, context: Context, client: string, { connection, server, tries }: Pair): void {
  state.clientOf.delete(connection)
  hangUp(context, state.net, connection)
  if (tries >= triesMax) return close(state, context, client)
  const pending = state.open.values(`${client}/`, `${client}0`).toSorted((a, b) => a.client.stream - b.client.stream)
  const pair = connect(state, context, client, tries + 1, server)
  if (pair) for (const each of pending) relay(state, context, each.client, each.payload, pair.connection)
}

const connectErrors: readonly NetError["code"][] = ["refused", "unreachable"]

function onBroken(state: LoadBalancerState, context: Context, connection: string, error: NetError): void {
  if (state.checks.has(connection)) return onChecked(state, context, connection, false)
  const client = state.clientOf.get(connection)
  const pair = client === undefined ? undefined : state.pairs.get(client)
  if (client !== undefined && pair && connectErrors.includes(error.code)) return redial(state, context, client, pair)
  close(state, context, client ?? connection, error.code === "tls" ? error : undefined)
}

/** Closes a client's connection and its backend connection, if any. */
function close(state: LoadBalancerState, context: Context, client: string, error?: NetError): void {
  const pair = state.pairs.get(client)
  if (pair) {
    state.pairs.delete(client)
    state.clientOf.delete(pair.connection)
    hangUp(context, state.net, pair.connection)
  }
  context.cancel(`connect/${client}`)
  for (const key of state.open.keys(`${client}/`, `${client}0`)) state.open.delete(key)
  hangUp(context, state.net, client, error)
}
