import { parseInstant } from "../../base/instant.ts"
import { unreachable } from "../../base/assert.ts"
import { textAt } from "../../base/json-path.ts"
import { seconds, type Micros } from "../../base/time.ts"
import { servedAt } from "../../cluster/observe.ts"
import { storedKey } from "../../cluster/store-keys.ts"
import { withEvidence, type Step, type Trace } from "../../sim/causes.ts"
import type { EventId } from "../../sim/types.ts"
import type { Ask, Telling } from "../../why/asks.ts"
import type { Question, Story } from "../../why/contract.ts"
import type { Change } from "../../why/ledger.ts"
import { seenIn } from "../../why/not/seen.ts"
import { waitsOf } from "../../why/not/waits.ts"
import { storyOf } from "../../why/story.ts"
import { localOf, type Chronicle } from "./history.ts"
import type { Engine } from "../shards/sharded-world.ts"
import { listen, type Heard } from "./write-listener.ts"
import type { Playbill } from "./scenario-runs.ts"
import type { PlayView } from "../../protocol/scenario.ts"

/** A span of the past whose writes and causes were recorded. */
interface Memory extends Heard {
  trace(event: EventId, at: Micros): Promise<Trace>
}

/** The length of the first span that is replayed. Each further span is twice as long. */
const stretchMicros = seconds(20)
/** The number of events to replay before yielding to other tasks. */
const eventsPerTurn = 200

/**
 * Answers "why?" questions about the current time. Everything since the last seek is already recorded. Anything earlier
 * is found by replaying it in scratch worlds, which do not affect the current one.
 */
export class Historian {
  readonly #chronicle: Chronicle
  readonly #playbill: Playbill
  /** Yields to other pending tasks. */
  readonly #turn: () => Promise<void>
  /** The writes recorded in the current world. */
  readonly #heard: () => Heard

  constructor(chronicle: Chronicle, playbill: Playbill, heard: () => Heard, turn: () => Promise<void>) {
    this.#chronicle = chronicle
    this.#playbill = playbill
    this.#heard = heard
    this.#turn = turn
  }

  /**
   * Explains a question. Returns undefined if nothing is known about it, or if a seek happens before the explanation is
   * complete.
   */
  async tell(question: Question): Promise<Story | undefined> {
    const { kernel } = this.#chronicle.local
    const past = new Recollection(this.#chronicle, this.#playbill.view, this.#heard(), this.#turn)
    try {
      const scene = {
        nameOf: (host: number) => kernel.hosts[host - 1]?.spec.name ?? "",
        epochMicros: kernel.setup.epochMicros,
      }
      const story = await past.tell(storyOf(question, scene))
      return this.#chronicle.local.kernel === kernel ? story : undefined
    } catch (error) {
      // The branch may have been deleted in the meantime.
      if (this.#chronicle.local.kernel !== kernel) return undefined
      throw error
    } finally {
      past.close()
    }
  }
}

/** The recorded spans for one query. They extend backwards in time as the query needs them. */
class Recollection {
  readonly #chronicle: Chronicle
  readonly #play: PlayView | undefined
  readonly #branch: number
  readonly #turn: () => Promise<void>
  /** Newest first. Each span ends where the previous element begins. */
  readonly #memories: Memory[]
  readonly #worlds: Engine[] = []

  constructor(chronicle: Chronicle, play: PlayView | undefined, live: Heard, turn: () => Promise<void>) {
    this.#chronicle = chronicle
    this.#play = play
    this.#branch = chronicle.branch.id
    this.#turn = turn
    this.#memories = [{ ...live, trace: (event, at) => chronicle.trace(event, at) }]
  }

  async tell<T>(story: Telling<T>): Promise<T> {
    let turn = story.next()
    while (!turn.done) turn = story.next(await this.#answer(turn.value))
    return turn.value
  }

  close(): void {
    for (const world of this.#worlds) world.close()
  }

  async #answer(ask: Ask): Promise<unknown> {
    switch (ask.type) {
      case "trace":
        return this.#trace(ask.event, ask.at)
      case "wrote":
        return sorted(this.#memories.flatMap(({ ledger }) => ask.events.flatMap((event) => ledger.byEvent(event))))
      case "revision":
        return this.#memories
          .map(({ ledger }) => ledger.byRevision(ask.revision))
          .find((change) => change !== undefined)
      case "changes":
        return this.#changes(ask.key)
      case "waits":
        // The machines' real state would reveal faults that the scenario hides.
        return waitsOf(
          ask.key,
          seenIn(this.#chronicle.local.kernel, this.#play?.hides ? [] : await this.#chronicle.machines()),
        )
      case "play":
        return this.#play
      case "inputs":
        return this.#chronicle.branch.inputs.filter(({ at }) => at <= this.#chronicle.now)
      default:
        return unreachable(ask)
    }
  }

  /**
   * Traces an event's causes as far back as possible. An event sent long before it was due is searched for in ever
   * earlier spans.
   */
  async #trace(event: EventId, at: Micros): Promise<Trace> {
    const steps: Step[] = []
    let rest: Trace["rest"] = { event, at, evidence: [] }
    for (let i = 0; rest && i < this.#memories.length; i++) {
      const part: Trace | undefined = await this.#memories[i]?.trace(rest.event, rest.at)
      if (part && part.steps.length > 0) {
        steps.push(...withEvidence(rest.evidence, part.steps))
        rest = part.rest
        // The event was handled in this span but sent earlier. Keep the evidence that its handler recorded here.
      } else rest = { ...rest, evidence: [...rest.evidence, ...(part?.rest?.evidence ?? [])] }
      // The event was sent before any recorded span, so replay an earlier one.
      if (steps.length === 0 && i === this.#memories.length - 1) await this.#remember(rest?.at ?? at)
    }
    return { steps, rest }
  }

  /** The recorded changes of an object. They go back to its creation if it still exists and has a creationTimestamp. */
  async #changes(key: string): Promise<readonly Change[]> {
    const known = (): readonly Change[] => sorted(this.#memories.flatMap(({ ledger }) => ledger.byKey(key)))
    const object = servedAt(this.#chronicle.local.kernel, storedKey(key))
    const made = object && parseInstant(textAt(object, "metadata", "creationTimestamp"))
    if (made === undefined || known().some(({ what }) => what === "made")) return known()
    const at = (made - this.#chronicle.local.kernel.setup.epochMicros) as Micros
    if (at <= this.#oldest) await this.#remember(at)
    return known()
  }

  get #oldest(): Micros {
    return this.#memories.at(-1)?.from ?? (0 as Micros)
  }

  /** Replays an earlier span of the past that contains `at` and is longer than the previous ones. */
  async #remember(at: Micros): Promise<void> {
    const until = this.#oldest
    if (until === 0) return
    const stretch = stretchMicros * 2 ** this.#worlds.length
    const from = Math.max(0, Math.min(until - stretch, at - stretchMicros)) as Micros
    const world = await this.#chronicle.scratch(this.#branch, from, this.#turn)
    this.#worlds.push(world)
    const { ledger } = listen(localOf(world), from)
    while (await world.advance(until, eventsPerTurn)) await this.#turn()
    this.#memories.push({ from, ledger, trace: (event, when) => world.trace(event, when) })
  }
}

const sorted = (changes: readonly Change[]): readonly Change[] => [
  ...new Map(changes.toSorted((a, b) => a.revision - b.revision).map((change) => [change.revision, change])).values(),
]
