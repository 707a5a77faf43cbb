// Pairs each client connection with a connection to a server, and relays messages in order until either breaks.
import { minutes, plus } from "../../core/base/time.ts"
import {
  cancel,
  end,
  hangUp,
  push,
  respond,
  stream,
  upload,
  type Delivery,
  type Handle,
  type Reply,
} from "../../machine/net/rpc.ts"
import { dial, type NetError } from "../../machine/net/sockets.ts"
import type { Backend, Listener, Server } from "./settings.ts"
import { clientsOf, isUp, type Pair, type Proxy, type ProxyState } from "./state.ts"

export interface RelayTag {
  readonly type: "relayed"
  readonly client: Handle
}

export interface ConnectTimer {
  readonly type: "balancer/connect"
  readonly client: string
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    haproxyRelay: ConnectTimer
  }
}

/** So long that it has no effect: clients and servers have their own timeouts for a response. */
const headTimeout = minutes(60)

/** What Go reports when its TLS handshake gets HAProxy's "400 Bad request". */
const httpResponseError: NetError = { code: "tls", message: "http: server gave HTTP response to HTTPS client" }

const keyOf = ({ connection, stream: number }: Handle): string => `${connection}/${number}`

export function onRequest(proxy: Proxy, client: Handle, payload: unknown): void {
  const pair = proxy.state.pairs.get(client.connection) ?? accept(proxy, client.connection)
  if (pair) relay(proxy, client, payload, pair.connection)
}

export function onClientData(
  { state, context }: Proxy,
  delivery: Extract<Delivery, { type: "upload" | "cancelled" }>,
): void {
  const relayed = state.open.get(keyOf(delivery.handle))
  if (!relayed) return
  if (delivery.type === "upload") return upload(context, state.net, relayed.server, delivery.items)
  state.open.delete(keyOf(delivery.handle))
  cancel(context, state.net, relayed.server)
}

export function onServerReply({ state, context }: Proxy, { client }: RelayTag, reply: Reply): void {
  if (reply.type === "chunk") return push(context, state.net, client, reply.items)
  if (reply.type === "response") respond(context, state.net, client, reply.payload, reply.more ? "more" : "done")
  else if (reply.type === "ended") end(context, state.net, client)
  // The remaining case is "failed". If the connection broke, the "broken" delivery that follows cleans up.
  else return
  if (reply.type === "ended" || !reply.more) state.open.delete(keyOf(client))
}

function relay({ state, context }: Proxy, client: Handle, payload: unknown, connection: string): void {
  const tag: RelayTag = { type: "relayed", client }
  const server = stream(context, state.net, connection, payload, Object.freeze(tag), headTimeout)
  state.open.set(keyOf(client), Object.freeze({ client, server, payload }))
}

/** A connection gets its server at its first request. */
function accept(proxy: Proxy, id: string): Pair | undefined {
  const { state, context } = proxy
  const connection = state.net.connections.get(id)
  const listener = state.settings.listeners.find(({ port }) => port === connection?.port)
  if (!connection || !listener || listener.mode === "http") {
    hangUp(context, state.net, id, listener && httpResponseError)
    return undefined
  }
  const client = `${connection.client.address}:${connection.client.port}`
  return connect(proxy, id, { listener, client, server: "", tries: 0 })
}

const backendOf = ({ settings }: ProxyState, { backend }: Listener): Backend | undefined =>
  settings.backends.find(({ name }) => name === backend)

/** The servers that may get a connection, in order of preference. A backup counts only if no other server is up. */
function candidates(state: ProxyState, { name, servers, balance }: Backend, client: string): readonly Server[] {
  const usable = servers.filter((server) => server.weight > 0 && isUp(state, server))
  const active = usable.filter(({ backup }) => !backup)
  if (active.length === 0) return usable.slice(0, 1)
  const from = (list: readonly Server[], first: number): readonly Server[] => [
    ...list.slice(first),
    ...list.slice(0, first),
  ]
  if (balance === "first") return active
  if (balance === "source") return from(active, Number(/(\d+):/.exec(client)?.[1] ?? 0) % active.length)
  const inTurn = from(servers, state.turns.get(name) ?? 0).filter((server) => active.includes(server))
  return balance === "leastconn"
    ? inTurn.toSorted((a, b) => clientsOf(state, a).length - clientsOf(state, b).length)
    : inTurn
}

/** Makes the next attempt to connect a client to a server. Closes the client's connection if none is up. */
function connect(proxy: Proxy, id: string, previous: Omit<Pair, "connection">): Pair | undefined {
  const { state, context } = proxy
  const { listener, client, tries } = previous
  const backend = backendOf(state, listener)
  const servers = backend ? candidates(state, backend, client) : []
  const isPreferred = (server: Server): boolean => (server.id === previous.server) !== backend?.redispatch
  const server = (tries > 0 ? servers.find(isPreferred) : undefined) ?? servers[0]
  if (!backend || !server) {
    const missing = `${listener.backend || listener.frontend}/<NOSRV>`
    if (tries === 0) proxy.log.connection(context, { ...previous, server: missing }, "SC")
    closeClient(proxy, id, "SC")
    return undefined
  }
  state.turns.set(backend.name, (backend.servers.indexOf(server) + 1) % backend.servers.length)
  // TLS passes through: the handshake is between the client and the server.
  const tls = state.net.connections.get(id)?.tls
  const connection = dial(context, state.net, server.address, server.port || listener.port, undefined, tls)
  const pair: Pair = Object.freeze({ connection, listener, client, server: server.id, tries: tries + 1 })
  state.pairs.set(id, pair)
  state.clientOf.set(connection, id)
  const timer: ConnectTimer = { type: "balancer/connect", client: id }
  context.timer(`connect/${id}`, plus(context.now, backend.connectTimeout), timer)
  return pair
}

export function onConnectTimeout(proxy: Proxy, { client }: ConnectTimer): void {
  const pair = proxy.state.pairs.get(client)
  if (pair && proxy.state.net.connections.get(pair.connection)?.state === "opening") retry(proxy, client, pair, "sC")
}

/** The server received nothing, so all pending requests are sent again. */
function retry(proxy: Proxy, client: string, failed: Pair, termination: string): void {
  const { state, context } = proxy
  state.clientOf.delete(failed.connection)
  hangUp(context, state.net, failed.connection)
  if (failed.tries > (backendOf(state, failed.listener)?.retries ?? 0)) return closeClient(proxy, client, termination)
  const pending = state.open.values(`${client}/`, `${client}0`).toSorted((a, b) => a.client.stream - b.client.stream)
  const pair = connect(proxy, client, failed)
  if (pair) for (const each of pending) relay(proxy, each.client, each.payload, pair.connection)
}

const connectErrors: readonly NetError["code"][] = ["refused", "unreachable"]

export function onRelayBroken(proxy: Proxy, connection: string, error: NetError): void {
  const client = proxy.state.clientOf.get(connection)
  const pair = client === undefined ? undefined : proxy.state.pairs.get(client)
  if (client !== undefined && pair && connectErrors.includes(error.code)) return retry(proxy, client, pair, "SC")
  const termination = error.code === "closed" ? "--" : client === undefined ? "CD" : "SD"
  closeClient(proxy, client ?? connection, termination, error.code === "tls" ? error : undefined)
}

/** Closes a client's connection and its backend connection, if any. */
export function closeClient(
  { state, context, log }: Proxy,
  client: string,
  termination: string,
  error?: NetError,
): void {
  const pair = state.pairs.get(client)
  if (pair) {
    state.pairs.delete(client)
    state.clientOf.delete(pair.connection)
    hangUp(context, state.net, pair.connection)
    log.connection(context, pair, termination)
  }
  context.cancel(`connect/${client}`)
  for (const key of state.open.keys(`${client}/`, `${client}0`)) state.open.delete(key)
  hangUp(context, state.net, client, error)
}
