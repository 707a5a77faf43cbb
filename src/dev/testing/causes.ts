import type { Micros } from "../../core/base/time.ts"
import { isPacket } from "../../machine/net/sockets.ts"
import { eventId, type Event, type EventId, type Evidence } from "../../core/sim/types.ts"
import type { World } from "../../core/sim/world.ts"

interface Handled {
  readonly event: Event
  readonly actor: string
}

/** Records every event that a simulation in a single worker handles, so that tests can follow causal chains. */
export class EventRecorder {
  readonly #handled = new Map<EventId, Handled>()
  readonly #evidenceByEvent = new Map<EventId, Evidence[]>()
  readonly evidence: Evidence[] = []

  constructor(world: World) {
    for (const kernel of world.kernels)
      kernel.observer = {
        handled: (event, actor) => void this.#handled.set(eventId(event.from, event.seq), { event, actor }),
        explained: (event, evidence) => {
          this.evidence.push(evidence)
          this.#evidenceByEvent.set(event, [...(this.#evidenceByEvent.get(event) ?? []), evidence])
        },
      }
  }

  /**
   * The first event whose description (see `describeEvent`) matches, handled at or after `from`. Throws if there is
   * none.
   */
  find(pattern: RegExp, from = 0 as Micros): EventId {
    for (const [id, handled] of this.#handled)
      if (handled.event.at >= from && pattern.test(describeEvent(handled))) return id
    throw new Error(`nothing is like ${pattern}`)
  }

  /** All events whose description matches. */
  all(pattern: RegExp): readonly EventId[] {
    return [...this.#handled].filter(([, handled]) => pattern.test(describeEvent(handled))).map(([id]) => id)
  }

  /** The causal chain of an event, starting with the event itself. */
  chain(event: EventId): readonly string[] {
    const lines: string[] = []
    for (let current = this.#handled.get(event); current; current = this.#handled.get(current.event.cause))
      lines.push(describeEvent(current))
    return lines
  }

  /** The evidence recorded for the decisions that an event caused. */
  evidenceOf(event: EventId): readonly Evidence[] {
    return this.#evidenceByEvent.get(event) ?? []
  }

  timeOf(event: EventId): number {
    return this.#handled.get(event)?.event.at ?? NaN
  }

  causeOf(event: EventId): EventId {
    return this.#handled.get(event)?.event.cause as EventId
  }
}

/** Describes an event and its recipient: a request with its object, or a timer by its name. */
function describeEvent({ event: { body, timer }, actor }: Handled): string {
  if (timer !== "") return `${actor}: timer ${timer.split("/")[0]}`
  if (!isPacket(body)) return `${actor}: ${body.type}`
  const { frame } = body
  if (frame.type !== "request") return `${actor}: ${frame.type}`
  const {
    method,
    path,
    type,
    body: object,
  } = frame.payload as {
    readonly method?: string
    readonly path?: string
    readonly type?: string
    readonly body?: { readonly metadata?: { readonly name?: string; readonly generateName?: string } }
  }
  return `${actor}: ${method ? `${method} ${path} ${method === "POST" ? (object?.metadata?.name ?? object?.metadata?.generateName ?? "") : ""}`.trim() : type}`
}
