import { parseInstant } from "../../core/base/instant.ts"
import { unreachable } from "../../core/base/assert.ts"
import { textAt } from "../../core/base/json-path.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { servedAt } from "../../world/cluster/observe.ts"
import { storedKey } from "../../world/cluster/etcd-keys.ts"
import { withEvidence, type Step, type Trace } from "../../core/sim/causes.ts"
import type { EventId } from "../../core/sim/types.ts"
import type { HistoryRequest, HistoryQuery } from "../../teaching/why/history-requests.ts"
import type { Question, Explanation } from "../../teaching/why/contract.ts"
import type { Change } from "../../teaching/why/ledger.ts"
import { clusterSnapshot } from "../../teaching/why/not/snapshot.ts"
import { diagnose } from "../../teaching/why/not/diagnose.ts"
import { explain } from "../../teaching/why/explain.ts"
import { localOf, type History } from "./history.ts"
import type { ShardedWorld } from "../shards/sharded-world.ts"
import { recordWrites, type RecordedWrites } from "./write-listener.ts"
import type { ScenarioRuns } from "./scenario-runs.ts"
import type { ScenarioRunView } from "../protocol/scenario.ts"

/** A span of the past whose writes and causes were recorded. */
interface RecordedSpan extends RecordedWrites {
  trace(event: EventId, at: Micros): Promise<Trace>
}

/** The length of the first span that is replayed. Each further span is twice as long. */
const firstSpanMicros = seconds(20)
/** The number of events to replay before yielding to other tasks. */
const eventsPerYield = 200

/**
 * Answers "why?" questions about the current time. Writes and causes are already recorded since the user last moved to
 * another time (a seek). Anything earlier is found by replaying it in temporary copies of the simulation (scratch
 * worlds), which do not affect the current one.
 */
export class CausalQuery {
  readonly #history: History
  readonly #scenarioRuns: ScenarioRuns
  /** Yields to other pending tasks. */
  readonly #yieldToTasks: () => Promise<void>
  /** The writes recorded in the current world. */
  readonly #recordedWrites: () => RecordedWrites

  constructor(
    history: History,
    scenarioRuns: ScenarioRuns,
    recordedWrites: () => RecordedWrites,
    turn: () => Promise<void>,
  ) {
    this.#history = history
    this.#scenarioRuns = scenarioRuns
    this.#recordedWrites = recordedWrites
    this.#yieldToTasks = turn
  }

  /**
   * Explains a question. Returns undefined if nothing is known about it, or if a seek happens before the explanation is
   * complete.
   */
  async explain(question: Question): Promise<Explanation | undefined> {
    const { kernel } = this.#history.local
    const past = new QueryState(this.#history, this.#scenarioRuns.view, this.#recordedWrites(), this.#yieldToTasks)
    try {
      const facts = {
        nameOf: (host: number) => kernel.hosts[host - 1]?.spec.name ?? "",
        epochMicros: kernel.setup.epochMicros,
      }
      const explanation = await past.run(explain(question, facts))
      return this.#history.local.kernel === kernel ? explanation : undefined
    } catch (error) {
      // If a seek has replaced the world, ignore the error, because the branch being replayed may have been deleted.
      if (this.#history.local.kernel !== kernel) return undefined
      throw error
    } finally {
      past.close()
    }
  }
}

/** The recorded spans for one query. They extend backwards in time as the query needs them. */
class QueryState {
  readonly #history: History
  readonly #scenarioRun: ScenarioRunView | undefined
  readonly #branch: number
  readonly #yieldToTasks: () => Promise<void>
  /** The spans, newest first and without gaps: each one ends at the time when the newer one before it begins. */
  readonly #spans: RecordedSpan[]
  readonly #worlds: ShardedWorld[] = []

  constructor(
    history: History,
    scenarioRun: ScenarioRunView | undefined,
    live: RecordedWrites,
    turn: () => Promise<void>,
  ) {
    this.#history = history
    this.#scenarioRun = scenarioRun
    this.#branch = history.branch.id
    this.#yieldToTasks = turn
    this.#spans = [{ ...live, trace: (event, at) => history.trace(event, at) }]
  }

  async run<T>(explanation: HistoryQuery<T>): Promise<T> {
    let turn = explanation.next()
    while (!turn.done) turn = explanation.next(await this.#resolve(turn.value))
    return turn.value
  }

  close(): void {
    for (const world of this.#worlds) world.close()
  }

  async #resolve(request: HistoryRequest): Promise<unknown> {
    switch (request.type) {
      case "trace":
        return this.#trace(request.event, request.at)
      case "wrote":
        return sorted(this.#spans.flatMap(({ ledger }) => request.events.flatMap((event) => ledger.byEvent(event))))
      case "revision":
        return this.#spans
          .map(({ ledger }) => ledger.byRevision(request.revision))
          .find((change) => change !== undefined)
      case "changes":
        return this.#changes(request.key)
      case "waits":
        // Pass no machines while a scenario hides its faults, because their real state would reveal them.
        return diagnose(
          request.key,
          clusterSnapshot(this.#history.local.kernel, this.#scenarioRun?.hides ? [] : await this.#history.machines()),
        )
      case "play":
        return this.#scenarioRun
      case "inputs":
        return this.#history.branch.inputs.filter(({ at }) => at <= this.#history.now)
      default:
        return unreachable(request)
    }
  }

  /**
   * Traces an event's causes back through the recorded spans. If the event was sent before all of them, as a long timer
   * may be, earlier spans are replayed until it is found.
   */
  async #trace(event: EventId, at: Micros): Promise<Trace> {
    const steps: Step[] = []
    let rest: Trace["rest"] = { event, at, evidence: [] }
    for (let i = 0; rest && i < this.#spans.length; i++) {
      const part: Trace | undefined = await this.#spans[i]?.trace(rest.event, rest.at)
      if (part && part.steps.length > 0) {
        steps.push(...withEvidence(rest.evidence, part.steps))
        rest = part.rest
        // The event was handled in this span but sent earlier. Keep the evidence that its handler recorded here.
      } else rest = { ...rest, evidence: [...rest.evidence, ...(part?.rest?.evidence ?? [])] }
      // The event was sent before any recorded span, so replay an earlier one.
      if (steps.length === 0 && i === this.#spans.length - 1) await this.#replayEarlierSpan(rest?.at ?? at)
    }
    return { steps, rest }
  }

  /** The recorded changes of an object. They go back to its creation if it still exists and has a creationTimestamp. */
  async #changes(key: string): Promise<readonly Change[]> {
    const known = (): readonly Change[] => sorted(this.#spans.flatMap(({ ledger }) => ledger.byKey(key)))
    const object = servedAt(this.#history.local.kernel, storedKey(key))
    const createdAt = object && parseInstant(textAt(object, "metadata", "creationTimestamp"))
    if (createdAt === undefined || known().some(({ what }) => what === "made")) return known()
    const at = (createdAt - this.#history.local.kernel.setup.epochMicros) as Micros
    if (at <= this.#oldest) await this.#replayEarlierSpan(at)
    return known()
  }

  get #oldest(): Micros {
    return this.#spans.at(-1)?.from ?? (0 as Micros)
  }

  /**
   * Replays and records the span of the past before the oldest recorded one. The span starts before `at`, and its
   * minimum length doubles with each replay.
   */
  async #replayEarlierSpan(at: Micros): Promise<void> {
    const until = this.#oldest
    if (until === 0) return
    const spanMicros = firstSpanMicros * 2 ** this.#worlds.length
    const from = Math.max(0, Math.min(until - spanMicros, at - firstSpanMicros)) as Micros
    const world = await this.#history.scratch(this.#branch, from, this.#yieldToTasks)
    this.#worlds.push(world)
    const { ledger } = recordWrites(localOf(world), from)
    while (await world.advance(until, eventsPerYield)) await this.#yieldToTasks()
    this.#spans.push({ from, ledger, trace: (event, when) => world.trace(event, when) })
  }
}

const sorted = (changes: readonly Change[]): readonly Change[] => [
  ...new Map(changes.toSorted((a, b) => a.revision - b.revision).map((change) => [change.revision, change])).values(),
]
