import { expect, it } from "vitest"
import { micros } from "../../core/base/time.ts"
import { Causes } from "../../core/sim/causes.ts"
import type { Event } from "../../core/sim/types.ts"
import { Ledger } from "../../teaching/why/ledger.ts"
import { KeptSpans, type KeptSpan } from "./kept-spans.ts"

/** A span with an event in every microsecond, and room for 512. */
function spanOf(after: number, until: number): KeptSpan {
  const causes = new Causes(512)
  for (let now = after + 1; now <= until; now++) {
    const event = { at: now + 1, from: 1, seq: now, to: 0, cause: 0, timer: "", body: { type: "host/crash" } }
    causes.sent(event as Event, micros(now), 0, "")
  }
  return { after: micros(after), until: micros(until), causes, ledger: new Ledger(), inputs: [] }
}

it("leaves out the part of a span that later events have evicted", () => {
  const kept = new KeptSpans()
  kept.add(spanOf(0, 1_000))
  expect([1_000, 900, 400].map((until) => kept.endingAt([], micros(until))?.after)).toEqual([0, 511, undefined])
})

it("drops the least recently used span when it is full, and stores no period twice", () => {
  const kept = new KeptSpans()
  const has = (until: number): boolean => kept.endingAt([], micros(until)) !== undefined
  for (const after of [0, 1_000, 2_000, 2_000]) kept.add(spanOf(after, after + 1_000))
  expect(has(1_000)).toBe(true)
  kept.add(spanOf(3_000, 4_000))
  expect([1_000, 2_000, 3_000, 4_000].map(has)).toEqual([true, false, true, true])
})
