import { seconds, type Micros } from "../../core/base/time.ts"
import { stepsMax, withEvidence, type Step, type Trace } from "../../core/sim/causes.ts"
import type { EventId } from "../../core/sim/types.ts"
import { JoinedLedger, type LedgerPart } from "../../teaching/why/joined-ledger.ts"
import { etcdRevision } from "../../world/cluster/observe.ts"
import type { Shard } from "../shards/shard.ts"
import type { ShardedWorld } from "../shards/sharded-world.ts"
import type { Branch } from "./branches.ts"
import { localOf, type History } from "./history.ts"
import type { KeptSpans } from "./kept-spans.ts"

/** A period whose writes and causes were recorded. */
interface Span extends LedgerPart {
  readonly causes: Pick<Shard, "trace">
}

/** The least length of the first span that is replayed. It doubles with each further one. */
const firstReplayMicros = seconds(20)

/** Keeps the records of a world that is about to close, unless it is so large that it needs a second worker's memory. */
export function keepRecords(world: ShardedWorld, kept: KeptSpans): void {
  if (world.shards.length > 1) return
  const local = localOf(world)
  const { ledger, completeAfter } = local.recordWrites()
  // After a single step, some events of the current microsecond may be left.
  const until = Math.min(world.now, world.nextAt - 1) as Micros
  kept.add({ after: completeAfter, until, ledger, causes: local.causes, inputs: world.inputs })
}

/**
 * The causes and writes before the current time, for one question. They extend backwards as the question needs them,
 * with kept records or else by replaying in a temporary copy of the simulation (a scratch world).
 */
export class RecordedPast {
  readonly #history: History
  readonly #branch: Branch
  readonly #kept: KeptSpans
  readonly #yieldToTasks: () => Promise<void>
  /** Newest first and without gaps. */
  readonly #spans: Span[]
  readonly #worlds: ShardedWorld[] = []
  /** Where the last trace ran out of spans. Its evidence is only right if the next trace continues from there. */
  #unfinished: { readonly rest: Trace["rest"]; readonly spanIndex: number } | undefined

  constructor(history: History, kept: KeptSpans, yieldToTasks: () => Promise<void>) {
    const { ledger, completeAfter } = history.local.recordWrites()
    this.#history = history
    this.#branch = history.branch
    this.#kept = kept
    this.#yieldToTasks = yieldToTasks
    this.#spans = [{ after: completeAfter, until: history.now, ledger, causes: history }]
    this.#addKeptSpans()
  }

  /** The time after which everything is recorded. */
  get start(): Micros {
    return (this.#spans.at(-1) as Span).after
  }

  get ledger(): JoinedLedger {
    return new JoinedLedger(this.#spans)
  }

  /** Traces an event's causes as far as they are recorded. It replays only to find the event itself. */
  async trace(event: EventId, at: Micros): Promise<Trace> {
    const continued = this.#unfinished?.rest?.event === event ? this.#unfinished : undefined
    const steps: Step[] = []
    let rest: Trace["rest"] = continued?.rest ?? { event, at, evidence: [] }
    let spanIndex = continued?.spanIndex ?? 0
    for (; rest && steps.length < stepsMax; spanIndex++) {
      if (steps.length === 0 && spanIndex === this.#spans.length) await this.extend(at)
      const span = this.#spans[spanIndex]
      if (!span) break
      const part: Trace = await span.causes.trace(rest.event, rest.at, { after: span.after, until: span.until })
      steps.push(...withEvidence(rest.evidence, part.steps))
      if (part.steps.length > 0) rest = part.rest
      // The event was sent before this span. Keep the evidence that its handler may have recorded here.
      else rest = { ...rest, evidence: [...rest.evidence, ...(part.rest?.evidence ?? [])] }
    }
    this.#unfinished = steps.length < stepsMax ? { rest, spanIndex } : undefined
    return { steps, rest }
  }

  /** Replays one more span, back to before `at` or to the end of a kept one. Does nothing if `start` is 0. */
  async extend(at: Micros): Promise<void> {
    const until = this.start
    if (until === 0) return
    const desired = Math.min(until - firstReplayMicros * 2 ** this.#worlds.length, at - firstReplayMicros)
    const keptUntil = this.#kept.lastEndBefore(this.#branch.inputs, until)
    const world = await this.#scratchBefore(Math.max(desired, keptUntil) as Micros)
    this.#worlds.push(world)
    const { ledger, completeAfter } = localOf(world).recordWrites()
    await this.#history.advanceScratch(world, this.#branch, until, this.#yieldToTasks)
    keepRecords(world, this.#kept)
    this.#spans.push({ after: Math.max(completeAfter, keptUntil) as Micros, until, ledger, causes: world })
    this.#addKeptSpans()
  }

  close(): void {
    for (const world of this.#worlds) world.close()
  }

  #addKeptSpans(): void {
    const next = (): Span | undefined => this.#kept.endingAt(this.#branch.inputs, this.start)
    for (let span = next(); span; span = next()) this.#spans.push(span)
  }

  /** A scratch world at the last checkpoint up to `at` from which writes can be recorded. That needs etcd's revision. */
  async #scratchBefore(at: Micros): Promise<ShardedWorld> {
    const from = this.#history.lastCheckpointAt(this.#branch, at)
    const world = await this.#history.scratch(this.#branch.id, from, this.#yieldToTasks)
    if (from === 0 || etcdRevision(localOf(world).kernel) > 0) return world
    world.close()
    return this.#scratchBefore((from - 1) as Micros)
  }
}
