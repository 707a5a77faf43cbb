// How `RecordedPast` joins the parts of a causal chain that were recorded in different spans.
import { expect, test, vi } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { stepsMax, type Step, type Trace } from "../../core/sim/causes.ts"
import type { EventId } from "../../core/sim/types.ts"
import type { History } from "./history.ts"
import type { KeptSpans } from "./kept-spans.ts"
import { RecordedPast } from "./recorded-past.ts"

const at = seconds(1)
const step = (event: number, ...evidence: readonly string[]): Step =>
  ({ event, at, evidence: evidence.map((say) => ({ say, read: [] })) }) as unknown as Step
const part = (steps: readonly Step[], rest?: Step): Trace => ({ steps, rest })

/** Each part is the answer of a one-second span, newest first. The oldest span starts at 0. */
function pastOf(...parts: readonly Trace[]) {
  const spans = parts.map((each, i) => ({
    after: seconds(parts.length - i - 1),
    until: seconds(parts.length - i),
    causes: { trace: vi.fn<() => Trace>(() => each) },
  }))
  const [current, ...earlier] = spans
  const local = { recordWrites: () => ({ completeAfter: current?.after }) }
  const history = { ...current?.causes, now: current?.until, branch: {}, local } as unknown as History
  const kept = { endingAt: () => earlier.shift() } as unknown as KeptSpans
  const past = new RecordedPast(history, kept, () => Promise.resolve())
  return { spans, trace: (event: number) => past.trace(event as EventId, at) }
}

test("each span continues the chain within its own period, until the chain ends", async () => {
  const { spans, trace } = pastOf(part([step(3)], step(2)), part([step(2), step(1)]), part([]))
  expect(await trace(3)).toEqual(part([step(3), step(2), step(1)]))
  expect(spans.map(({ causes }) => causes.trace.mock.calls)).toEqual([
    [[3, at, { after: seconds(2), until: seconds(3) }]],
    [[2, at, { after: seconds(1), until: seconds(2) }]],
    [],
  ])
})

test("an event has the evidence from all spans, newest first and without duplicates", async () => {
  const { trace } = pastOf(
    part([step(3)], step(2, "bound")),
    part([], step(2, "retried")),
    part([step(2, "retried", "queued"), step(1)]),
  )
  expect(await trace(3)).toEqual(part([step(3), step(2, "bound", "retried", "queued"), step(1)]))
})

test("a trace that ran out of spans continues with its evidence, and any other starts again", async () => {
  const unfinished = part([step(3)], step(2, "bound"))
  const { trace } = pastOf(unfinished)
  expect(await trace(3)).toEqual(unfinished)
  expect(await trace(2)).toEqual(part([], step(2, "bound")))
  expect(await trace(3)).toEqual(unfinished)
})

test("a trace stops at the maximum length, and the next one starts at the newest span", async () => {
  const longest = part(
    Array.from({ length: stepsMax }, () => step(3)),
    step(2),
  )
  const { spans, trace } = pastOf(longest, part([step(2)]))
  expect(await trace(3)).toEqual(longest)
  await trace(2)
  expect(spans.map(({ causes }) => causes.trace.mock.calls.length)).toEqual([2, 0])
})
