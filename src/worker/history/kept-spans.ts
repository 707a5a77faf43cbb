import type { Micros } from "../../core/base/time.ts"
import type { Causes } from "../../core/sim/causes.ts"
import type { Input } from "../../core/sim/recording.ts"
import type { LedgerPart } from "../../teaching/why/joined-ledger.ts"
import { sharedBy } from "./branches.ts"

/** The causes and writes that a world recorded during a period, and the inputs that it had received. */
export interface KeptSpan extends LedgerPart {
  readonly causes: Causes
  readonly inputs: readonly Input[]
}

/** The most that is kept, as a multiple of what one world can record. */
const fullnessMax = 3

/** The records of worlds that have been closed. Each serves any branch for as long as their inputs are the same. */
export class KeptSpans {
  /** The least recently used comes first. */
  #spans: readonly KeptSpan[] = []

  add(span: KeptSpan): void {
    const isKnown = this.#spans.some((kept) => startOf(kept, span.inputs, span.until) <= span.after)
    if (isKnown || span.until <= span.after) return
    this.#spans = [...this.#spans, span]
    while (fullnessOf(this.#spans) > fullnessMax) this.#spans = this.#spans.slice(1)
  }

  /** The longest record of the branch with these inputs that reaches `until`, cut off at that time. */
  endingAt(inputs: readonly Input[], until: Micros): KeptSpan | undefined {
    let longest: KeptSpan | undefined
    let after = until
    for (const span of this.#spans) {
      const start = startOf(span, inputs, until)
      if (start < after) [longest, after] = [span, start]
    }
    if (!longest) return undefined
    this.#spans = [...this.#spans.filter((span) => span !== longest), longest]
    return { ...longest, after, until }
  }

  /** The latest time before `at` at which a record of that branch ends, or 0. */
  lastEndBefore(inputs: readonly Input[], at: Micros): Micros {
    const ends = this.#spans.flatMap((span) => {
      const end = endOf(span, inputs)
      return end < at && startOf(span, inputs, end) < end ? [end] : []
    })
    return Math.max(0, ...ends) as Micros
  }
}

const endOf = (span: KeptSpan, inputs: readonly Input[]): Micros =>
  Math.min(span.until, sharedBy(span.inputs, inputs).until) as Micros

/** Where a span starts if it is cut off at `until`. Returns `until` or later if the span cannot be used. */
function startOf(span: KeptSpan, inputs: readonly Input[], until: Micros): Micros {
  const { after, causes, ledger } = span
  // A later restore of etcd has removed changes that still existed at `until`.
  if (endOf(span, inputs) < until || ledger.restores.some(({ at }) => at > until)) return until
  // Later events may also have evicted records that a run up to `until` would have.
  return until === span.until ? after : (Math.max(after, causes.evictedUntil, ledger.evictedUntil) as Micros)
}

const fullnessOf = (spans: readonly KeptSpan[]): number =>
  spans.reduce((sum, { causes, ledger }) => sum + Math.max(causes.fullness, ledger.fullness), 0)
