import type { BrowserState } from "../../../commands/browser/browser.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { Actor, Host } from "../../../core/sim/host.ts"
import type { ActorId, Body } from "../../../core/sim/types.ts"
import type { Departure } from "../../../machine/net/packet-tap.ts"
import type { Journey } from "../../protocol/visits.ts"
import type { ConnectionTrace } from "./connection-trace.ts"
import { isTlsHello } from "./payloads.ts"
import { networkOn } from "../../../world/cluster/service-rules.ts"

export type Sender =
  | { readonly type: "users"; readonly flow: string }
  | { readonly type: "pod"; readonly address: string }
  | { readonly type: "browser" | "terminal" }

/** A request that is being followed. */
export interface FollowedRequest {
  readonly id: number
  readonly sender: Sender
  readonly sentAt: Micros
  /** Undefined if it was never sent, because its DNS lookup failed. */
  readonly trace: ConnectionTrace | undefined
  /** The name that a Pod could not resolve. */
  readonly name?: string | undefined
  readonly outcome: Journey["outcome"]
  /** When its client gave up or was answered. Until then, when it was sent. */
  readonly endedAt: Micros
}

interface Entry extends Omit<FollowedRequest, "trace" | "outcome" | "endedAt"> {
  trace: ConnectionTrace | undefined
  /** What the client has made of it. */
  verdict?: "served" | "lost" | "unknown"
  concludedAt?: Micros
}

/** The calls of one Pod to one address, or to a name that did not resolve, since the last frame. */
export interface CallCount {
  readonly source: string
  readonly to?: { readonly address: string; readonly port: number }
  readonly name?: string | undefined
  count: number
}

/**
 * The requests of one sender that are followed in a second of the viewer's time. All Pods share that number, in equal
 * parts for each Pod and address. Otherwise the first calls of each request would take every turn.
 */
const perSecondMax = 12
/** So many may follow each other at once, as random arrivals do. */
const burstMax = 4
const callBurstMax = 2
const entriesMax = 160
const silentSpan = seconds(2)
/** After this long without a reader, as in a hidden tab, no more requests are followed. */
const unreadSpanMax = seconds(10)
/** How long a request is followed. Both are longer than the timeouts of the users, the browser and a connection. */
const timeouts = { terminal: seconds(135), other: seconds(35) }

/** Whether it has failed in a way that its client is told of. After any other, it waits, and may send its packet again. */
export const isReported = ({ state, failure }: ConnectionTrace): boolean =>
  state === "failed" && ["refused", "reset", "closed", "unreachable"].includes(failure)

const tagOf = ({ payload }: Departure): string => (payload as { readonly tag?: string } | undefined)?.tag ?? ""

/** Whether it asks a server for something, unlike a DNS query, a TLS handshake or a probe. */
const isRequest = ({ flow, payload }: Departure): boolean =>
  flow !== 0 && ["container/get", "container/request"].includes((payload as Partial<Body> | undefined)?.type ?? "")

/** Whether it only opens a connection, which is all that a stand-in asks of a database. */
const isConnection = ({ flow, payload }: Departure): boolean =>
  flow !== 0 && (payload as Partial<Body> | undefined)?.type === "container/connect" && !isTlsHello(payload)

/**
 * Follows requests from their start to their outcome, for the diagram. `PacketCapture` offers it each request, and it
 * takes as many as a viewer can see at the current speed. The reader calls `take` for each frame.
 */
export class JourneyLog {
  /** Simulated seconds per second. */
  speed = 1
  /** By client and tag. */
  readonly #open = new Map<string, Entry>()
  /** When each sender has its next turn. */
  readonly #turns = new Map<string, number>()
  /** When each Pod and address has its next turn. Those that have long been silent are dropped. */
  readonly #callTurns = new Map<string, number>()
  #counts = new Map<string, CallCount>()
  #ended: Entry[] = []
  #nextId = 1
  #takenAt = Infinity
  /** The browser's latest page load. Only its first request is a visit; the rest are for style sheets and images. */
  #load = 0

  /** Follows a request if it is its sender's turn. Only then does it call `traceOf`, and return the result. */
  offer(
    now: Micros,
    host: Host,
    actor: Actor,
    departure: Departure,
    traceOf: () => ConnectionTrace,
  ): ConnectionTrace | undefined {
    if (!isRequest(departure) && !isConnection(departure)) return undefined
    const key = `${actor.id} ${tagOf(departure)}`
    const sender = this.#senderOf(host, actor, departure)
    if (!sender || (sender.type !== "pod" && !isRequest(departure))) return undefined
    const known = this.#open.get(key)
    // Users repeat a request whose kept connection was reset. Other clients reuse a tag for their next request.
    if (known && sender.type === "users") return (known.trace = traceOf())
    if (known) this.#end(key, known)
    // A new page load abandons the one before it.
    if (sender.type === "browser")
      for (const [other, entry] of this.#open) if (entry.sender.type === "browser") this.#end(other, entry)
    if (!this.#takesTurn(now, sender, { to: departure.to })) return undefined
    const trace = traceOf()
    this.#open.set(key, { id: this.#nextId++, sender, sentAt: now, trace })
    return trace
  }

  /** A client has accepted an answer, or has given up. */
  conclude(now: Micros, client: ActorId, tag: string, verdict: NonNullable<Entry["verdict"]>): void {
    const key = `${client} ${tag}`
    const entry = this.#open.get(key)
    if (!entry) return
    entry.verdict = verdict
    entry.concludedAt = now
    this.#end(key, entry)
  }

  /** A request has failed at its DNS lookup. */
  addUnsent(now: Micros, sender: Sender, name?: string): void {
    if (!this.#takesTurn(now, sender, { name })) return
    this.#addEnded({ id: this.#nextId++, sender, sentAt: now, trace: undefined, name, verdict: "lost" })
  }

  /** Notices the timeouts of commands, of the browser and of programs in containers. */
  onEvent(now: Micros, client: ActorId, body: Body): void {
    if (body.type === "network/late") this.conclude(now, client, String(body.id), "lost")
    else if (body.type === "request/late") this.conclude(now, client, `request/${body.process}`, "lost")
  }

  /** The requests that have ended since the last call, and those that are waiting somewhere, oldest first. */
  take(now: Micros): readonly FollowedRequest[] {
    this.#takenAt = now
    for (const [call, turn] of this.#callTurns) if (now - turn > silentSpan * this.speed) this.#callTurns.delete(call)
    const waiting: FollowedRequest[] = []
    for (const [key, entry] of this.#open) {
      // The users' client has its own rules, and always concludes.
      const isOver = entry.sender.type !== "users" && outcomeOf(entry) !== "unknown"
      if (isOver || now - entry.sentAt > timeouts[entry.sender.type === "terminal" ? "terminal" : "other"])
        this.#end(key, entry)
      else if (entry.trace?.state !== "travelling" || entry.trace.attempts > 1)
        waiting.push({ ...entry, outcome: "waiting", endedAt: entry.sentAt })
    }
    const ended = this.#ended.map((entry): FollowedRequest => ({
      ...entry,
      outcome: outcomeOf(entry),
      endedAt: entry.concludedAt ?? entry.trace?.answeredAt ?? entry.sentAt,
    }))
    this.#ended = []
    return [...ended, ...waiting].toSorted((a, b) => a.id - b.id)
  }

  /** Every call between Pods since the last time, whether or not it was followed. */
  takeCounts(): readonly CallCount[] {
    const counts = [...this.#counts.values()]
    this.#counts = new Map()
    return counts
  }

  #end(key: string, entry: Entry): void {
    this.#open.delete(key)
    this.#addEnded(entry)
  }

  #addEnded(entry: Entry): void {
    if (this.#ended.push(entry) > entriesMax) this.#ended.shift()
  }

  #senderOf(host: Host, { program, state }: Actor, departure: Departure): Sender | undefined {
    if (program === "traffic") return { type: "users", flow: tagOf(departure).replace(/\/\d+$/, "") }
    if (program === "browser") {
      const { loads } = state as BrowserState
      const isFirst = this.#load !== loads
      this.#load = loads
      return isFirst ? { type: "browser" } : undefined
    }
    // The checks of goals and the scrapes of metrics are no part of the application.
    if (program === "scenario-agent" || program === "prometheus") return undefined
    if (host.spec.facts["role"] === "laptop") return program === "terminal" ? { type: "terminal" } : undefined
    const isCall = networkOn(host)?.interfaces.has(departure.source) && departure.to.address !== departure.source
    return isCall ? { type: "pod", address: departure.source } : undefined
  }

  #takesTurn(now: Micros, sender: Sender, destination: Pick<CallCount, "to" | "name">): boolean {
    // The learner's own commands are counted from here, so none is left out.
    if (sender.type === "terminal") return true
    if (now - this.#takenAt > unreadSpanMax * this.speed) return false
    const interval = (seconds(1) * this.speed) / perSecondMax
    if (sender.type === "pod") return this.#takesCallTurn(now, interval, { source: sender.address, ...destination })
    if (this.#open.size >= entriesMax) return false
    const name = sender.type === "users" ? `users ${sender.flow}` : sender.type
    const turn = Math.max(this.#turns.get(name) ?? -Infinity, now - (burstMax - 1) * interval)
    if (turn > now) return false
    this.#turns.set(name, turn + interval)
    return true
  }

  #takesCallTurn(now: Micros, interval: number, call: Omit<CallCount, "count">): boolean {
    const key = `${call.source} ${call.to?.address ?? call.name}`
    const counted = this.#counts.get(key) ?? { ...call, count: 0 }
    this.#counts.set(key, counted)
    counted.count++
    const share = interval * Math.max(1, this.#callTurns.size)
    // One request can make several calls to an address, of which only the last fails.
    const turn = Math.max(this.#callTurns.get(key) ?? -Infinity, now - (callBurstMax - 1) * share)
    if (turn > now || this.#open.size >= entriesMax) return false
    this.#callTurns.set(key, turn + share)
    return true
  }
}

function outcomeOf({ sender, verdict, trace }: Entry): "served" | "lost" | "unknown" {
  if (verdict) return verdict
  // Between programs, a status such as 404 is an ordinary answer.
  const isExpected = sender.type === "pod" && trace?.reply?.result.startsWith("4")
  if (trace?.state === "answered") return trace.reply?.isError && !isExpected ? "lost" : "served"
  return trace && isReported(trace) ? "lost" : "unknown"
}
