import { requestInfo } from "../../core/api/path.ts"
import { isObject, type Json } from "../../core/base/json.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Outcome } from "../../machine/containers/programs/contract.ts"
import { isDatagram, type Datagram } from "../../machine/net/datagram.ts"
import { isPacket, type Frame as NetFrame, type Packet } from "../../machine/net/sockets.ts"
import type { HttpRequest } from "../../machine/net/http.ts"
import { isExchange, type Exchange, type ExchangeFailed, type RequestPath } from "../../machine/net/exchange.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { hostOf, slotOf, type ActorId, type Body, type Event } from "../../core/sim/types.ts"
import type { Hop } from "../protocol/protocol.ts"
import { labelOf } from "./message-label.ts"

/**
 * The most messages (hops) in one update to the page, since the diagram cannot draw more. Simulated user traffic is
 * limited separately.
 */
const hopsMax = 300
/**
 * `exchangesMax` limits the simulated users' requests and responses in one update, and `failuresMax` limits their
 * failures. The limits are separate, so that heavy traffic hides neither failures nor other hops.
 */
const exchangesMax = 120
const failuresMax = 60
const lostMicros = 1_000

/** Whether an event is a network message between processes. */
export const isMessage = (event: Event): event is Event & { readonly body: Packet | Datagram } =>
  event.from !== 0 && (isPacket(event.body) || isDatagram(event.body))

/** A response to a request over the network, or its failure. */
type ExchangeResponse = (Outcome | ExchangeFailed) & { readonly passed: RequestPath }

const isResponse = (body: Body): body is ExchangeResponse => "passed" in body

function exchangeLabel(body: Exchange | ExchangeResponse): string {
  if (body.type === "exchange/failed") return body.error.code
  if (body.type === "container/outcome") return body.result.type === "http" ? String(body.result.status) : ""
  return body.type === "container/get" ? `${body.method ?? "GET"} ${body.path}` : "GET "
}

/**
 * Collects the messages that a simulation kernel's processes send each other, for the diagram. A message beyond the
 * limits above is not drawn, which does not affect the simulation.
 */
export class MessageTap {
  readonly #kernel: Kernel
  #hops: Hop[] = []
  #losses = 0
  #exchanges = 0
  #failures = 0

  constructor(kernel: Kernel) {
    this.#kernel = kernel
  }

  sent(event: Event, now: Micros): void {
    if (!isMessage(event)) return this.#exchanged(event, now)
    const { at, from, seq, to, body, followed } = event
    this.#add(body.source, to, body, { id: from * 2 ** 32 + seq, sentAt: now, arrivesAt: at, followed, lost: false })
  }

  /** Records a lost message. It is drawn going half way, in the time of a typical hop. */
  lost(from: ActorId, to: ActorId, body: Body, now: Micros): void {
    if (this.#isPrometheus(from)) return
    if (isExchange(body))
      this.#addExchange(hostOf(from), hostOf(to), body, {
        id: -++this.#losses,
        sentAt: now,
        arrivesAt: (now + lostMicros) as Micros,
        followed: false,
        lost: true,
      })
    else if (isPacket(body) || isDatagram(body))
      this.#add(from, to, body, {
        id: -++this.#losses,
        sentAt: now,
        arrivesAt: (now + lostMicros) as Micros,
        followed: false,
        lost: true,
      })
  }

  #add(
    from: ActorId,
    to: ActorId,
    body: Packet | Datagram,
    rest: Pick<Hop, "id" | "sentAt" | "arrivesAt" | "followed" | "lost">,
  ): void {
    if (this.#hops.length - this.#exchanges - this.#failures >= hopsMax) return
    if (!rest.followed && (this.#isPrometheus(from) || this.#isPrometheus(to))) return
    const packet = isPacket(body)
    this.#hops.push({
      ...rest,
      from: this.#hostName(hostOf(from)),
      to: this.#hostName(hostOf(to)),
      fromProcess: this.#processName(from),
      toProcess: this.#processName(to),
      kind: packet ? kindOf(body.frame) : "datagram",
      label: packet ? labelOf(body.frame) : "",
      ...(packet && isHeartbeat(body.frame) ? { heartbeat: true as const } : {}),
    })
  }

  /**
   * Records an event if it is a request of simulated user traffic (an exchange) or the response to one. These are drawn
   * between hosts, not processes.
   */
  #exchanged({ at, from, seq, to, body, followed }: Event, now: Micros): void {
    if (from === 0 || !(isExchange(body) || isResponse(body))) return
    if (!followed && this.#isPrometheus(isExchange(body) ? body.from : to)) return
    this.#addExchange(from, hostOf(to), body, {
      id: from * 2 ** 32 + seq,
      sentAt: now,
      arrivesAt: at,
      followed,
      lost: false,
    })
  }

  #addExchange(
    from: number,
    to: number,
    body: Exchange | ExchangeResponse,
    rest: Pick<Hop, "id" | "sentAt" | "arrivesAt" | "followed" | "lost">,
  ): void {
    const failure = rest.lost || "error" in body
    if (failure ? this.#failures >= failuresMax : this.#exchanges >= exchangesMax) return
    if (failure) this.#failures++
    else this.#exchanges++
    const label = exchangeLabel(body)
    this.#hops.push({
      ...rest,
      from: this.#hostName(from),
      to: this.#hostName(to),
      fromProcess: "",
      toProcess: "",
      kind: isExchange(body) ? "visit" : failure ? "failure" : "answer",
      label,
    })
  }

  /** A message's sender, receiver and kind, regardless of machine. */
  laneOf({ to, body }: Event & { readonly body: Packet | Datagram }): string {
    return `${this.#processName(body.source)} ${this.#processName(to)} ${isPacket(body) ? sortOf(body.frame) : "datagram"}`
  }

  /** A process as "host/process". */
  endOf(actor: ActorId): string {
    return `${this.#hostName(hostOf(actor))}/${this.#processName(actor)}`
  }

  /** The hops since the last call. */
  take(): readonly Hop[] {
    const taken = this.#hops
    this.#hops = []
    this.#exchanges = this.#failures = 0
    return taken
  }

  /** Scrapes never stop and would look like user traffic, so they are not drawn. */
  #isPrometheus(actor: ActorId): boolean {
    return this.#kernel.hosts[hostOf(actor) - 1]?.actors[slotOf(actor)]?.program === "prometheus"
  }

  #hostName(host: number): string {
    return this.#kernel.hosts[host - 1]?.spec.name ?? ""
  }

  #processName(actor: ActorId): string {
    const host = this.#kernel.hosts[hostOf(actor) - 1]
    // If another worker simulates the host, its running processes are unknown here. Its systemd units are known, and
    // take the first process slots in their start order. Static Pods have no fixed slot, so any other slot is assumed
    // to be the API server, the only static Pod that the other worker's hosts talk to.
    const staticPod = host?.spec.fileManaged?.find(({ name }) => name === "kube-apiserver")
    return slotOf(actor) === 0
      ? ""
      : (host?.actors[slotOf(actor)]?.name ?? host?.spec.units[slotOf(actor) - 1]?.name ?? staticPod?.name ?? "")
  }
}

function kindOf(frame: NetFrame): string {
  switch (frame.type) {
    case "request":
    case "response":
      return frame.type
    case "chunk":
      return "watch"
    case "ping":
    case "pong":
      return "ping"
    default:
      return "connection"
  }
}

/** The kind of a network frame. For an API request, this is its verb and resource. */
function sortOf(frame: NetFrame): string {
  if (frame.type !== "request") return kindOf(frame)
  const { method, path } = frame.payload as Partial<HttpRequest>
  if (method === undefined || path === undefined) return labelOf(frame)
  const { verb, resource, subresource, path: all } = requestInfo(method, path)
  return resource === "" ? `${verb} ${all}` : `${verb} ${resource}/${subresource}`
}

/** Whether a frame is a Lease update, an etcd leader's heartbeat, or the response to either. */
function isHeartbeat(frame: NetFrame): boolean {
  if (frame.type !== "request" && frame.type !== "response") return false
  const { type, entries, matches } = frame.payload as {
    readonly type?: string
    readonly entries?: readonly unknown[]
    readonly matches?: boolean
  }
  if (type === "peer/append" ? entries?.length === 0 : matches !== undefined) return true
  const { method, path, body } = frame.payload as {
    readonly method?: string
    readonly path?: string
    readonly body?: Json
  }
  return frame.type === "request"
    ? method === "PUT" && path !== undefined && path.includes("/leases/")
    : isObject(body) && body["kind"] === "Lease"
}
