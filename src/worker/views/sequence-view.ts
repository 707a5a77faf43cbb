import { minutes, never, seconds, type Micros } from "../../core/base/time.ts"
import { isPacket } from "../../machine/net/sockets.ts"
import type { Input } from "../../core/sim/recording.ts"
import { eventId, outside, type ActorId, type Event, type EventId } from "../../core/sim/types.ts"
import { lineOfInput } from "../../teaching/why/lines/inputs.ts"
import { localOf, type History } from "../history/history.ts"
import type { SequenceMessage, SequenceView } from "../protocol/diagram.ts"
import type { ShardedWorld } from "../shards/sharded-world.ts"
import { criMessageOf } from "./cri-message.ts"
import { labelOf } from "../observers/message-label.ts"
import { MessageTap } from "../observers/message-tap.ts"
import { SilencedNodes } from "./silenced-nodes.ts"

const actionsMax = 50
const messagesMax = 800
/** More are traced than listed, so that routine messages do not displace late effects. */
const tracedMax = 5_000
/** Effects later than this after the action are not listed. It allows for the default toleration of five minutes. */
const horizon = minutes(10)
/** Probes go on for ever, and what they find later than this is rarely the action's doing. */
const probeHorizon = seconds(60)
/** A long replay is spread over several frames. */
const eventsPerFrame = 5_000
const messageTypes: Readonly<Record<string, SequenceMessage["type"]>> = {
  request: "request",
  response: "response",
  chunk: "watch",
}

/** Lists the messages that one action caused, by replaying it in a copy of the cluster. */
export class SequenceTracer {
  #replay: Replay | undefined
  #inputs: readonly Input[] = []

  async view(history: History, requested: number | undefined, turn: () => Promise<void>): Promise<SequenceView> {
    const { inputs, id } = history.branch
    const hostName = (host: number): string => history.local.kernel.hosts[host - 1]?.spec.name ?? ""
    const actions = inputs
      .filter(isAction)
      .slice(-actionsMax)
      .map((input) => ({ number: input.number, at: input.at, line: lineOfInput(input, hostName) }))
    const action =
      actions.find(({ number }) => number === requested) ??
      actions.findLast(({ line }) => line.interesting) ??
      actions.at(-1)
    const input = inputs.find(({ number }) => number === action?.number)
    if (!action || !input) return { actions, action: undefined, messages: [], truncated: false }
    if (this.#replay?.action.number !== action.number || this.#inputs.at(-1) !== inputs.at(-1)) {
      this.close()
      this.#inputs = inputs
      this.#replay = new Replay(await history.scratch(id, (action.at - 1) as Micros, turn), input, inputs)
    }
    return { actions, action: action.number, ...(await this.#replay.runTo(history.end)) }
  }

  close(): void {
    this.#replay?.engine.close()
    this.#replay = undefined
  }
}

/** Scenario inputs are left out: they would reveal hidden faults. */
const isAction = ({ body: { type } }: Input): boolean =>
  type === "terminal/line" || type === "terminal/edited" || !/^(play|traffic|terminal|browser)\//.test(type)

type Described = Omit<SequenceMessage, "id" | "sentAt">

class Replay {
  readonly engine: ShardedWorld
  readonly action: Input
  readonly #tap: MessageTap
  readonly #messages: SequenceMessage[] = []
  /** For each message, the index of the one before it in its chain of causes. */
  readonly #previous: number[] = []
  /** Every event that descends from the action, with the index of the last message on the way to it. */
  readonly #effects = new Map<EventId, number>()
  /**
   * The effects that come through a periodic probe, and the time of the last. The kernel does not follow them, but it
   * takes several probes to find what an action broke.
   */
  readonly #probeEffects = new Set<EventId>()
  #probedUntil = 0
  readonly #silenced: SilencedNodes
  /** The effects of missing heartbeats, which the kernel does not follow either. */
  readonly #silenceEffects = new Set<EventId>()
  /** The first node that starts or stops a Pod. Its CRI calls are essential, as an example of what every node does. */
  #exampleNode: string | undefined

  constructor(engine: ShardedWorld, action: Input, inputs: readonly Input[]) {
    this.engine = engine
    this.action = action
    const { kernel } = localOf(engine)
    this.#tap = new MessageTap(kernel)
    this.#effects.set(eventId(outside, action.number), -1)
    this.#silenced = new SilencedNodes(kernel, action, inputs)
    kernel.observer = {
      sent: (event, now, sender) => this.#record(event, now, sender?.id),
      handled: (event) => this.#silenced.noteHandled(event, this.#effects.has(eventId(event.from, event.seq))),
      explained: (event, evidence) => {
        if (!this.#silenced.explains(evidence)) return
        this.#effects.set(event, -1)
        this.#silenceEffects.add(event)
      },
    }
  }

  async runTo(end: Micros): Promise<Pick<SequenceView, "messages" | "truncated">> {
    const { engine, action } = this
    const until = Math.min(end, action.at + horizon) as Micros
    const budget = engine.eventsHandled + eventsPerFrame
    const isFull = (): boolean => this.#messages.length >= tracedMax
    const isQuiet = (): boolean =>
      this.#silenced.isEmpty &&
      engine.now > Math.max(action.at, this.#probedUntil) &&
      localOf(engine).kernel.followedAt === never
    while (!isFull() && !isQuiet() && engine.eventsHandled < budget && (await engine.advance(until, 200)));
    // Only the first shard is observed, so a cluster that runs in two workers lacks its nodes' messages.
    return {
      messages: listed(this.#messages),
      truncated: this.#messages.length > messagesMax || engine.shards.length > 1,
    }
  }

  #record(event: Event, sentAt: Micros, sender: ActorId | undefined): void {
    const causes = [event.cause, ...(event.parts ?? [])]
    const previous = causes.map((cause) => this.#effects.get(cause)).find((index) => index !== undefined)
    if (previous === undefined) return
    const id = eventId(event.from, event.seq)
    if (causes.some((cause) => this.#silenceEffects.has(cause))) this.#silenceEffects.add(id)
    else if (!event.followed) {
      if (sentAt > this.action.at + probeHorizon) return
      const isProbe = event.body.type === "probe/turn" || event.body.type === "probe/late"
      if (!isProbe && !causes.some((cause) => this.#probeEffects.has(cause))) return
      this.#probeEffects.add(id)
      this.#probedUntil = Math.max(this.#probedUntil, event.at)
    }
    this.#effects.set(id, previous)
    const described = this.#describePacket(event) ?? this.#describeCriCall(event, sender)
    if (!described) return
    const message = { ...described, id, sentAt }
    const triggerIndex = this.#triggerOf(message.from, previous)
    const trigger = this.#messages[triggerIndex]
    if (isPacket(event.body)) message.essential = isEssential(message, trigger)
    if (message.essential && trigger?.type === "watch") this.#messages[triggerIndex] = { ...trigger, essential: true }
    this.#effects.set(id, this.#messages.length)
    this.#previous.push(previous)
    this.#messages.push(message)
  }

  #describePacket({ body, to }: Event): Described | undefined {
    const type = isPacket(body) ? messageTypes[body.frame.type] : undefined
    if (!isPacket(body) || !type) return undefined
    return {
      from: this.#tap.endOf(body.source),
      to: this.#tap.endOf(to),
      label: labelOf(body.frame),
      type,
      essential: false,
    }
  }

  #describeCriCall({ body, to }: Event, sender: ActorId | undefined): Described | undefined {
    const call = criMessageOf(body)
    if (!call || sender === undefined) return undefined
    const { type, label, unit, isLifecycle } = call
    const from = this.#tap.endOf(sender)
    const [node] = from.split("/")
    if (isLifecycle) this.#exampleNode ??= node
    const essential = isLifecycle && node === this.#exampleNode
    return { from, to: unit ? `${node}/${unit}` : this.#tap.endOf(to), label, type, essential }
  }

  /** The request or watch event that a component is working on. Responses to its own requests do not count. */
  #triggerOf(component: string, from: number): number {
    let index = from
    for (let message = this.#messages[index]; message; message = this.#messages[index]) {
      if (message.to === component && message.type !== "response") break
      index = this.#previous[index] ?? -1
    }
    return index
  }
}

/** The essential messages, and as many of the first others as there is room for. */
function listed(messages: readonly SequenceMessage[]): readonly SequenceMessage[] {
  const kept = new Set(messages.toSorted((a, b) => Number(b.essential) - Number(a.essential)).slice(0, messagesMax))
  return messages.filter((message) => kept.has(message))
}

function isEssential({ from, to, label, type }: SequenceMessage, trigger: SequenceMessage | undefined): boolean {
  // The user's own requests are shown in full, down to etcd, as an example of what every request does.
  if (from.startsWith("laptop/")) return !label.includes(" /")
  if (to.startsWith("laptop/")) return trigger?.essential === true
  if (label === "txn") return trigger?.from.startsWith("laptop/") === true
  if (type === "response") return trigger?.essential === true && Number.parseInt(label, 10) >= 400
  const isBookkeeping = /^\w+ (events|serviceaccounts\/token|endpoints\b|(?!pods|nodes)\w+\/status)/.test(label)
  return /^(POST|PUT|PATCH|DELETE) /.test(label) && !isBookkeeping
}
