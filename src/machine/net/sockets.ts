import { Table } from "../../core/base/table.ts"
import { millis, seconds, type Micros } from "../../core/base/time.ts"
import { hostOf, type ActorId, type Body, type Context, type EventId, type HostId } from "../../core/sim/types.ts"
import { newFlow, ownAddress, sourcePortOf, type Endpoint } from "./host-network.ts"
import { noteFlow } from "./conntrack.ts"
import type { PacketHeader } from "./packet-header.ts"
import { stackOf } from "./places.ts"
import { sampleLink } from "./rules.ts"
import { acceptsEstablished, routePacket } from "./routing.ts"
import type { ClientTls, ServerTls } from "./tls.ts"

/** Why a connection or call failed, with the message that a Go client would print. */
export type NetError = {
  readonly code: "refused" | "timeout" | "reset" | "lost" | "deadline" | "closed" | "unreachable" | "tls"
  readonly message: string
  /** The server's certificate, at the end of a connection with `handshakeOnly`. */
  readonly certificate?: string
}

/** The unit of data on a connection. `stream` numbers the client's calls, as in HTTP/2. */
export type Frame =
  | { readonly type: "open"; readonly passage: PacketHeader; readonly tls?: ClientTls }
  /**
   * `via` lists the hosts that apply NAT between the client and the server, starting with the one nearest to the
   * client.
   */
  | { readonly type: "accept"; readonly via: readonly HostId[] }
  | { readonly type: "request"; readonly stream: number; readonly payload: unknown }
  | { readonly type: "response"; readonly stream: number; readonly payload: unknown; readonly more?: true }
  | { readonly type: "chunk"; readonly stream: number; readonly items: readonly unknown[] }
  /** Data from the client of a stream to its server. */
  | { readonly type: "upload"; readonly stream: number; readonly items: readonly unknown[] }
  | { readonly type: "end"; readonly stream: number }
  | { readonly type: "cancel"; readonly stream: number }
  | { readonly type: "ping" | "pong" }
  | { readonly type: "close"; readonly error: NetError }

/** A frame in flight. */
export interface Packet {
  readonly type: "packet"
  readonly connection: string
  readonly source: ActorId
  readonly sourceIncarnation: number
  readonly sentAt: Micros
  readonly frame: Frame
}

/**
 * One end of a connection, which delivers frames in order and exactly once, or breaks. Updates replace the record in
 * its table.
 */
export interface Connection {
  readonly id: string
  readonly role: "client" | "server"
  readonly state: "opening" | "open"
  readonly address: string
  readonly port: number
  /** The conntrack flow number on the client's host. 0 at the server's end. */
  readonly flow: number
  /** The client's address and the destination after NAT, as seen from this end. */
  readonly client: SocketAddress
  readonly target: SocketAddress
  /**
   * `via` lists the intermediate hosts that apply NAT, nearest first. `forwardedFlow` is the connection's conntrack
   * flow number on those hosts.
   */
  readonly via: readonly HostId[]
  readonly forwardedFlow: number
  /**
   * Set once a netfilter rule has dropped an incoming frame. Later frames are dropped too, because TCP delivers in
   * order.
   */
  readonly inputDropped?: true
  /** The client's TLS settings from the handshake. */
  readonly tls?: ClientTls
  readonly peer: ActorId
  readonly peerIncarnation: number
  /** When a frame was last read and sent, with a precision of {@link activityPrecision}. */
  readonly lastReadAt: Micros
  readonly lastSentAt: Micros
  /** Later frames must arrive after this time, because TCP preserves order despite jitter. */
  readonly arrivalFloor: Micros
  /**
   * The frames that wait because the connection is still opening or the network drops them, each with the events that
   * caused it. `retries` is the number of retransmissions so far.
   */
  readonly blocked: readonly Blocked[]
  readonly retries: number
}

type SocketAddress = Pick<Endpoint, "address" | "port">

export interface Blocked {
  readonly frame: Frame
  readonly causes: readonly EventId[]
}

/** A frame being forwarded through intermediate hosts. */
export interface ForwardedPacket {
  readonly type: "passing"
  readonly packet: Packet
  readonly for: ActorId
  readonly incarnation: number
  readonly flow: number
  /** The intermediate hosts that remain after the one that receives this message. */
  readonly via: readonly HostId[]
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    sockets: Packet | ForwardedPacket
  }
}

/** An outstanding call, on the client's side. */
export interface Call {
  readonly connection: string
  readonly stream: number
  readonly tag: unknown
  readonly streaming: boolean
}

/** A process's network state, stored in the `net` field of its state. */
export interface Sockets {
  next: number
  /** The next stream number, shared by all connections. */
  nextStream: number
  readonly connections: Table<string, Connection>
  /** Outstanding calls, by stream number. */
  readonly calls: Table<number, Call>
  /** Requests that this process serves, by connection and stream. */
  readonly serving: Table<string, number>
  /** The TLS settings of the ports that this process serves. Frozen. */
  tls?: Readonly<Record<number, ServerTls>>
}

/**
 * Makes a port check new connections with a TLS handshake. When a handshake fails, the client's calls fail with the
 * code "tls". The server gets a "broken" delivery with the same code and the server-side error message.
 */
export function serveTls(net: Sockets, port: number, tls: ServerTls): void {
  net.tls = Object.freeze({ ...net.tls, [port]: Object.freeze(tls) })
}

export const noSockets = (): Sockets => ({
  next: 1,
  nextStream: 1,
  connections: new Table(),
  calls: new Table(),
  serving: new Table(),
})

/**
 * The error for a dial timeout. If `address` is a host name instead of an IP address, the error reports a DNS timeout.
 * `dial` does not resolve names, so dialling one always times out.
 */
export const dialTimeoutOf = ({ address, port }: Pick<Connection, "address" | "port">): NetError => ({
  code: "timeout",
  message: /^[\d.]*$/.test(address)
    ? `dial tcp ${address}:${port}: i/o timeout`
    : `dial tcp: lookup ${address}: i/o timeout`,
})

export const isPacket = (body: Body): body is Packet => body.type === "packet"

/** The connect timeout of Go's default HTTP transport. */
const dialTimeout = seconds(30)
/** client-go's HTTP/2 health check: a ping after 30 s without a frame, with a 15 s timeout. */
export const pingAfter = seconds(30)
export const pingTimeout = seconds(15)
/** The precision of a connection's activity timestamps, so that its record is not replaced for every frame. */
export const activityPrecision = millis(500)
/**
 * How long a server keeps a silent connection. It matches Go's TCP keep-alive: 15 s idle, then 9 probes 15 s apart. A
 * live client sends a ping long before that.
 */
export const serverIdleMax = seconds(150)
/**
 * How long a dial takes to fail: `rejectedMicros` if a local netfilter rule rejects it, and `unreachableMicros` if the
 * address is on-link but unused.
 */
const rejectedMicros = 40
const unreachableMicros = seconds(3)
/** TCP's initial retransmission timeout. It doubles up to `retryMax`. */
export const retryFirst = millis(200)
const retryMax = seconds(120)
/** TCP's initial SYN retransmission timeout. It doubles with each retry. */
const synFirst = seconds(1)
/** Linux gives up after 15 retransmissions. */
const retriesMax = 15
/** The number of blocked frames at which a connection breaks. */
const blockedMax = 1_000

/**
 * Starts connecting to a port, through this host's rules and routes, and returns the connection's ID. Calls made in the
 * meantime are queued. The connection may fail later with "refused", "unreachable", "timeout" or "tls". `source` is the
 * dialling Pod's address, and defaults to the host's.
 */
export function dial(
  context: Context,
  net: Sockets,
  address: string,
  port: number,
  source?: string,
  tls?: ClientTls,
): string {
  const id = `${context.self}.${context.incarnation}.${net.next++}`
  const flow = newFlow(context)
  const own = source ?? ownAddress(context)
  const route = routePacket(context, flow, own, { protocol: "tcp", address, port })
  const target = route.type === "to" ? { address: route.to.address, port: route.to.port } : { address, port }
  const peer = route.type === "to" ? stackOf(route.host) : (0 as ActorId)
  put(net, {
    id,
    role: "client",
    state: "opening",
    address,
    port,
    flow,
    client: { address: route.type === "to" ? route.source : own, port: sourcePortOf(flow) },
    target,
    via: [],
    forwardedFlow: flow,
    ...(tls ? { tls: Object.freeze({ serverName: address, ...tls }) } : {}),
    peer,
    peerIncarnation: 0,
    lastReadAt: context.now,
    lastSentAt: context.now,
    arrivalFloor: 0 as Micros,
    blocked: [],
    retries: 0,
  })
  context.timer(`dial/${id}`, (context.now + dialTimeout) as Micros, { type: "net/dial", connection: id })
  if (route.type === "to") sendSyn(context, net, id)
  else if (route.type !== "lost")
    context.timer(
      `dial/${id}`,
      (context.now + (route.type === "rejected" ? rejectedMicros : unreachableMicros)) as Micros,
      { type: `net/${route.type}`, connection: id },
    )
  return id
}

/** Sends the SYN, and retransmits it after 1, 3, 7 … s until there is a reply, as TCP does. */
function sendSyn(context: Context, net: Sockets, id: string): void {
  const connection = net.connections.get(id)
  if (!connection) return
  const { client, target, flow, tls } = connection
  post(context, connection, {
    type: "open",
    ...(tls ? { tls } : {}),
    passage: {
      to: { protocol: "tcp", ...target },
      client: client.address,
      flow,
      incarnation: context.incarnation,
      via: [],
    },
  })
  put(net, { ...connection, retries: connection.retries + 1 })
  context.timer(`retry/${id}`, (context.now + synFirst * (1 << Math.min(connection.retries, 6))) as Micros, {
    type: "net/retry",
    connection: id,
  })
}

export function put(net: Sockets, connection: Connection): void {
  net.connections.set(connection.id, connection)
}

/**
 * Sends a frame. The frame is queued instead if the connection is still opening, earlier frames are waiting, or the
 * network drops it.
 */
export function transmit(context: Context, net: Sockets, id: string, frame: Frame): void {
  const connection = net.connections.get(id)
  if (!connection) return
  if (connection.blocked.length > 0 || connection.state === "opening") return holdBack(context, net, connection, frame)
  const arrival = post(context, connection, frame)
  if (arrival !== undefined) {
    // Skip updating the record for most frames within one host. Latency there is constant, so frames cannot be
    // reordered and `arrivalFloor` is not needed.
    const isSameHost = connection.via.length === 0 && hostOf(connection.peer) === context.host
    if (!isSameHost || context.now >= connection.lastSentAt + activityPrecision)
      put(net, { ...connection, arrivalFloor: arrival, lastSentAt: context.now })
    return
  }
  put(net, { ...connection, blocked: [blockedNow(context, frame)], retries: 0 })
  armRetry(context, connection.id, 0)
}

const blockedNow = ({ causes }: Context, frame: Frame): Blocked => Object.freeze({ frame, causes })

function holdBack(context: Context, net: Sockets, connection: Connection, frame: Frame): void {
  const full = connection.state === "open" && connection.blocked.length >= blockedMax
  put(net, {
    ...connection,
    blocked: [...connection.blocked, blockedNow(context, frame)],
    retries: full ? retriesMax : connection.retries,
  })
  if (full)
    context.timer(`retry/${connection.id}`, (context.now + 1) as Micros, {
      type: "net/retry",
      connection: connection.id,
    })
}

/** Retransmits the blocked frames that the network now allows. Gives up after TCP's retry limit. */
export function retry(context: Context, net: Sockets, id: string): "open" | "given up" {
  const connection = net.connections.get(id)
  if (!connection) return "open"
  let { arrivalFloor } = connection
  if (connection.state === "opening") {
    sendSyn(context, net, id)
    return "open"
  }
  for (let sent = 0; sent < connection.blocked.length; sent++) {
    const arrival = postBlocked(context, { ...connection, arrivalFloor }, connection.blocked[sent] as Blocked)
    if (arrival !== undefined) {
      arrivalFloor = arrival
      continue
    }
    const retries = sent > 0 ? 0 : connection.retries + 1
    if (retries > retriesMax) return "given up"
    put(net, { ...connection, arrivalFloor, blocked: connection.blocked.slice(sent), retries })
    armRetry(context, id, retries)
    return "open"
  }
  put(net, { ...connection, arrivalFloor, blocked: [], retries: 0 })
  return "open"
}

/**
 * Sends a blocked frame. The simulator records the events that first produced the frame as its causes, instead of the
 * retry timer.
 */
function postBlocked(context: Context, connection: Connection, { frame, causes }: Blocked): Micros | undefined {
  let arrival: Micros | undefined
  context.onBehalf(causes, () => (arrival = post(context, connection, frame)))
  return arrival
}

function armRetry(context: Context, id: string, retries: number): void {
  const wait = Math.min(retryMax, retryFirst * (1 << Math.min(retries, 20)))
  context.timer(`retry/${id}`, (context.now + wait) as Micros, { type: "net/retry", connection: id })
}

/**
 * Sends one frame and returns its arrival time, or undefined if it is dropped. Each lost attempt adds a retransmission
 * delay.
 */
function post(context: Context, connection: Connection, frame: Frame): Micros | undefined {
  const packet: Packet = {
    type: "packet",
    connection: connection.id,
    source: context.self,
    sourceIncarnation: context.incarnation,
    sentAt: context.now,
    frame,
  }
  const { role, client, target, via, peer, peerIncarnation, forwardedFlow } = connection
  const next = via[0]
  const isClient = role === "client"
  const verdict =
    frame.type === "open" || acceptsEstablished(context, true, isClient ? client : target, isClient ? target : client)
      ? sampleLink(
          context,
          next ?? hostOf(peer),
          isClient ? [client.address, target.address, target.port] : [target.address, client.address],
          frame,
        )
      : undefined
  if (verdict?.type !== "pass") {
    context.lost(peer, packet)
    return undefined
  }
  const resent = verdict.losses === 0 ? 0 : retryFirst * ((1 << verdict.losses) - 1)
  const at = Math.max(context.now + verdict.micros + resent, connection.arrivalFloor + 1) as Micros
  if (next === undefined) context.send(peer, peerIncarnation, at, packet)
  else
    context.send(stackOf(next), 0, at, {
      type: "passing",
      packet,
      for: peer,
      incarnation: peerIncarnation,
      flow: forwardedFlow,
      via: via.slice(1),
    } satisfies ForwardedPacket)
  return at
}

/**
 * Sends a close or reset directly, without a connection record: for example for a refused connection, or one whose
 * process has exited. The network may drop it.
 */
export function sendClose(
  stack: Context,
  connection: string,
  to: ActorId,
  incarnation: number,
  error: NetError,
  notBefore = 0 as Micros,
): void {
  const verdict = sampleLink(stack, hostOf(to))
  if (verdict.type === "drop") return
  const packet: Packet = {
    type: "packet",
    connection,
    source: stack.self,
    sourceIncarnation: 0,
    sentAt: stack.now,
    frame: { type: "close", error },
  }
  stack.send(to, incarnation, Math.max(stack.now + verdict.micros, notBefore) as Micros, packet)
}

/** Closes the connections of a process that has exited, as the operating system does. */
export function closeAll(stack: Context, net: Sockets): void {
  const error: NetError = { code: "closed", message: "EOF" }
  for (const { id, peer, peerIncarnation, state, arrivalFloor, flow } of net.connections.values()) {
    noteFlow(stack, flow, "over")
    // The close arrives after all frames sent earlier.
    if (state === "open") sendClose(stack, id, peer, peerIncarnation, error, (arrivalFloor + 1) as Micros)
  }
}
