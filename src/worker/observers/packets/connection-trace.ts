import type { Micros } from "../../../core/base/time.ts"
import { sourcePortOf, type Endpoint } from "../../../machine/net/host-network.ts"
import type {
  Decapsulation,
  Departure,
  Encapsulation,
  ProxyDecision,
  RoutingLog,
} from "../../../machine/net/packet-tap.ts"
import type { RoutingResult } from "../../../machine/net/routing-result.ts"
import type { LinkOutcome } from "../../../machine/net/rules.ts"
import type { OuterHeader } from "../../../machine/net/vxlan-device.ts"
import type { PacketAddresses, PathHop, PathPlace } from "../../protocol/request-path.ts"
import type { Actor, Host } from "../../../core/sim/host.ts"
import type { ActorId, EventId, HostId } from "../../../core/sim/types.ts"
import type { HttpRequest } from "../../../machine/net/http.ts"
import type { AuditedRequest } from "../../../teaching/diagnosis/facts/audit.ts"
import { describeReply, describeRequest, type Reply } from "./payloads.ts"
import { attachmentOf, placeOn, socketOwner, uplinkOf } from "./places.ts"
import { routingHops, socketText, type HopDraft } from "./routing-hops.ts"
import { decapsulationHop, encapsulationHops, outerAddresses } from "./tunnel-hops.ts"

/** So many hops mean a loop. */
const hopsMax = 120
/** A server's further connections are not recorded. A call can take five: one for each search domain, and its own. */
const upstreamsMax = 250

const reversed = ({ source, destination }: PacketAddresses): PacketAddresses => ({
  source: destination,
  destination: source,
})

/** An API request that a server has sent in order to answer its own client. */
export interface ApiCall {
  readonly event: EventId
  readonly request: HttpRequest
  /** Set once that client has its answer. */
  audited?: AuditedRequest | undefined
  /** For the subresource `proxy`: the API server's connection to the Pod. */
  backend?: ConnectionTrace
}

/** The hops of one connection or datagram and its reply, recorded as they happen. */
export class ConnectionTrace {
  readonly id: string
  readonly at: Micros
  readonly departure: Departure
  readonly client: ActorId
  readonly clientPlace: PathPlace
  /** Its hops, and the connections that its server opened in order to answer it. */
  entries: (PathHop | ConnectionTrace)[] = []
  readonly apiCalls: ApiCall[] = []
  attempts = 1
  state: "travelling" | "serving" | "returning" | "answered" | "failed" = "travelling"
  server: ActorId | undefined
  reply: Reply | undefined
  /** Why it failed, such as "refused". */
  failure = ""
  answeredAt: Micros | undefined
  /** Set if its server is a proxy. */
  proxyDecision: ProxyDecision | undefined
  #source: string
  #to: Endpoint
  #addresses: PacketAddresses
  /** The addresses with which the packet entered each host that rewrote it. */
  #rewritten = new Map<HostId, PacketAddresses>()
  /** The host that has the packet or last sent it, and whether it has routed it. */
  #host: Host
  #upstreams = 0
  #isRouted = false
  /** Set while the packet is in a tunnel. */
  #outer: OuterHeader | undefined
  #serverPlace: PathPlace | undefined
  /** The places that the packet has passed since its last hop. */
  #through: PathPlace[] = []
  /** Restores the trace to the point before and after the client's host routed the packet. */
  readonly #rewind: { start: () => void; routed?: () => void }

  /** A probe has the flow number 0: it is delivered directly, and has no source port. */
  constructor(at: Micros, host: Host, actor: Actor, departure: Departure) {
    const { flow, source, to, payload, reused } = departure
    this.id = `${actor.id}-${at}-${flow}-${socketText(to)}`
    this.at = at
    this.departure = departure
    this.client = actor.id
    this.#host = host
    this.#source = source
    this.#to = to
    this.#addresses = { source: this.#withPort(source), destination: socketText(to) }
    this.clientPlace = socketOwner(host, source, actor)
    const kind = this.#isProbe ? "sendProbe" : reused ? "sendReused" : "send"
    this.#add(at, { kind, place: this.clientPlace, about: { what: describeRequest(payload, to) } })
    const attachment = to.address === source ? undefined : attachmentOf(host, source)
    if (attachment) {
      this.#add(at, { kind: "vethOut", place: attachment.veth })
      this.#add(at, { kind: "bridgeOut", place: attachment.bridge })
    }
    this.#rewind = { start: this.#savePoint() }
  }

  /** The Pod or process that received it. */
  get serverPlace(): PathPlace | undefined {
    return this.#serverPlace
  }

  get #isProbe(): boolean {
    return this.departure.flow === 0
  }

  /** Forgets the previous attempt, except for what connection tracking keeps. */
  retry(keepsRoute: boolean): void {
    const rewind = (keepsRoute && this.#rewind.routed) || this.#rewind.start
    rewind()
    this.attempts++
  }

  routed(now: Micros, host: Host, log: RoutingLog, result: RoutingResult): void {
    const hops = routingHops({ host, source: this.#source, to: this.#to, log, result })
    // A host routes a packet again when it delivers it to itself. That is shown only if it changes something.
    const shown = this.#isRouted ? hops.filter(({ failure, rewrites }) => failure ?? rewrites) : hops
    for (const hop of shown) {
      if (hop.rewrites && hop.kind !== "routeTunnel" && !this.#rewritten.has(host.id))
        this.#rewritten.set(host.id, this.#addresses)
      this.#add(now, hop)
    }
    this.#isRouted = true
    if (result.type === "to") [this.#source, this.#to] = [result.source, result.to]
    this.#rewind.routed ??= this.#savePoint()
  }

  /** The server, or its host, sends a reply. */
  replied(now: Micros, host: Host, body: object): void {
    const reply = describeReply(body, this.#to)
    const place = this.#serverPlace ?? socketOwner(host, this.#to.address, undefined)
    if (reply.type === "reset") return this.#add(now, { kind: "reset", place, failure: reply.result })
    if (!this.#serverPlace) this.#enterPod(now, host)
    if (reply.type === "refused") {
      // A program that refuses a request stands for one that does not listen on the port.
      const last = this.entries.at(-1)
      if (last && "kind" in last && last.kind === "socket") this.entries.pop()
      return this.#add(now, { kind: "noSocket", place, about: { socket: socketText(this.#to) }, failure: "refused" })
    }
    this.reply = reply
    this.state = "returning"
    this.#addresses = reversed(this.#addresses)
    this.#add(now, { kind: "respond", place, about: { what: reply.text } })
    const attachment = this.#isDirect ? undefined : attachmentOf(host, this.#to.address)
    if (attachment) this.#through.push(attachment.veth, attachment.bridge)
    this.#undoNat(now, host)
  }

  encapsulated(now: Micros, host: Host, encapsulation: Encapsulation): void {
    this.#outer = encapsulation.outer
    for (const hop of encapsulationHops(host, encapsulation)) this.#add(now, hop)
  }

  /** Returns whether the packet goes on. */
  decapsulated(now: Micros, host: Host, result: Decapsulation): boolean {
    if (!this.#outer) return false
    this.#add(now, decapsulationHop(host, this.#outer, result))
    this.#outer = undefined
    return result === "delivered"
  }

  lost(now: Micros, from: Host, to: Host, by: LinkOutcome): void {
    const about = { host: to.spec.name, fault: by.type === "drop" ? by.rule : "" }
    const place = from.id === to.id ? (attachmentOf(from, this.#to.address)?.bridge ?? uplinkOf(from)) : uplinkOf(from)
    this.#add(now, { kind: by.type === "drop" ? "linkFault" : "linkLoss", place, about, failure: "dropped" })
  }

  /** The packet reaches a host. `actor` is the process that it is for, if it has one there. */
  arrived(now: Micros, host: Host, actor: Actor | undefined, isRelayed: boolean): void {
    // This is a duplicate.
    if (this.state === "answered") return
    // A frozen machine or process has resumed.
    if (this.state === "failed") this.state = this.reply ? "returning" : "travelling"
    if (this.entries.length - this.#upstreams >= hopsMax)
      return this.#add(now, { kind: "loop", place: uplinkOf(host), failure: "loop" })
    if (host.id !== this.#host.id) {
      this.#through.push(uplinkOf(this.#host))
      const about = { from: this.#host.spec.name, host: host.spec.name }
      this.#host = host
      this.#isRouted = false
      if (host.condition === "up") this.#add(now, { kind: "link", place: uplinkOf(host), about })
    }
    if (host.condition !== "up") {
      const kind = host.condition === "down" ? "hostDown" : "hostHung"
      return this.#add(now, { kind, place: uplinkOf(host), about: { host: host.spec.name }, failure: "no reply" })
    }
    if (this.#outer) return
    if (this.state === "returning") {
      this.#undoNat(now, host)
      if (!isRelayed) this.#receive(now, host, actor)
    } else if (actor) this.#deliver(now, host, actor)
  }

  proxied(now: Micros, decision: ProxyDecision): void {
    if (!this.#serverPlace) return
    const { kind, host, path, object, rule } = (this.proxyDecision = decision)
    this.#add(now, {
      kind: object === undefined ? "proxyNoRule" : "proxyRule",
      place: this.#serverPlace,
      about: { kind, host, path, object: object ?? "" },
      rules: rule === undefined ? [] : [rule],
    })
  }

  /** Adds a connection that the server opened. Returns false if there are too many. */
  addUpstream(upstream: ConnectionTrace): boolean {
    if (this.#upstreams >= upstreamsMax) return false
    this.#upstreams++
    this.entries.push(upstream)
    return true
  }

  /** Whether the packet passes no interface between its client and its server. */
  get #isDirect(): boolean {
    return this.#isProbe || this.departure.source === this.departure.to.address
  }

  #deliver(now: Micros, host: Host, actor: Actor): void {
    const place = socketOwner(host, this.#to.address, actor)
    const about = { process: actor.name, socket: socketText(this.#to) }
    if (!this.#serverPlace) this.#enterPod(now, host)
    this.#serverPlace = place
    this.server = actor.id
    if (actor.condition === "hung") return this.#add(now, { kind: "processHung", place, about, failure: "no reply" })
    this.state = "serving"
    this.#add(now, { kind: "socket", place, about })
  }

  #enterPod(now: Micros, host: Host): void {
    const attachment = this.#isDirect ? undefined : attachmentOf(host, this.#to.address)
    if (!attachment) return
    this.#add(now, { kind: "bridgeIn", place: attachment.bridge, about: { address: this.#to.address } })
    this.#add(now, { kind: "vethIn", place: attachment.veth, about: { pod: attachment.pod.name } })
  }

  #undoNat(now: Micros, host: Host): void {
    const original = this.#rewritten.get(host.id)
    if (!original) return
    this.#rewritten.delete(host.id)
    const place =
      host.spec.facts["role"] === "cloud"
        ? placeOn(host, "balancer", "", original.destination.replace(/:\d+$/, ""))
        : placeOn(host, "rules")
    this.#add(now, { kind: "unnat", place }, reversed(original))
  }

  #receive(now: Micros, host: Host, actor: Actor | undefined): void {
    const attachment = this.#isDirect ? undefined : attachmentOf(host, this.departure.source)
    if (attachment) this.#through.push(attachment.bridge, attachment.veth)
    if (!actor) return this.#add(now, { kind: "clientGone", place: this.clientPlace, failure: "reset" })
    const about = { what: this.reply?.text ?? "", millis: ((now - this.at) / 1_000).toFixed(1) }
    this.#add(now, { kind: "receive", place: this.clientPlace, about })
    this.state = "answered"
    this.answeredAt = now
  }

  #add(
    at: Micros,
    { kind, place, about = {}, rules = [], rewrites, failure }: HopDraft,
    replaced?: PacketAddresses,
  ): void {
    const before = this.#addresses
    const after = replaced ?? {
      source: rewrites?.source === undefined ? before.source : this.#withPort(rewrites.source),
      destination: rewrites?.destination ?? before.destination,
    }
    const [through, isReply, failed] = [this.#through, this.state === "returning", failure !== undefined]
    const outer = this.#outer && { outer: outerAddresses(this.#outer) }
    this.entries.push({ kind, at, place, through, before, after, ...outer, about, rules, isReply, failed })
    this.#addresses = after
    this.#through = []
    if (failure === undefined) return
    this.state = "failed"
    this.failure = failure
  }

  #withPort(address: string): string {
    const { flow, to } = this.departure
    return this.#isProbe ? address : socketText({ protocol: to.protocol, address, port: sourcePortOf(flow) })
  }

  #savePoint(): () => void {
    const [{ length }, source, to, addresses] = [this.entries, this.#source, this.#to, this.#addresses]
    const [rewritten, host, isRouted] = [new Map(this.#rewritten), this.#host, this.#isRouted]
    return () => {
      this.entries = this.entries.slice(0, length)
      this.state = "travelling"
      this.#source = source
      this.#to = to
      this.#addresses = addresses
      this.#rewritten = new Map(rewritten)
      this.#host = host
      this.#isRouted = isRouted
      this.#outer = undefined
    }
  }
}
