import { expect, test } from "vitest"
import { openCatalogue } from "../../../messages/catalogue.ts"
import type { TrafficLane } from "../../../worker/protocol/history.ts"
import { findingOfPair, findingOfRun, type Run } from "./run-finding.ts"

openCatalogue()

type BySecond = Readonly<Record<number, number>>

interface Spec {
  readonly seconds?: number
  readonly origin?: number
  /** Without it, there is no traffic. */
  readonly failed?: BySecond
  readonly ready?: BySecond
  readonly waitingSince?: number
}

function runOf({ seconds = 100, origin = 0, failed, ready = { 0: 3 }, ...waiting }: Spec): Run {
  const points = (values: BySecond): [number, number][] =>
    Object.entries(values).map(([at, count]) => [origin + Number(at), count])
  const extent = { from: origin, until: origin + seconds }
  const failures = points(failed ?? {}).map(([from, count]) => ({ from, until: from + 1, succeeded: 0, failed: count }))
  const total = failures.reduce((sum, each) => sum + each.failed, 0)
  const users: TrafficLane = {
    name: "users",
    succeeded: 500,
    failed: total,
    errors: total > 0 ? { timeout: total } : {},
    counts: [{ ...extent, succeeded: 500, failed: 0 }, ...failures],
    ...waiting,
  }
  const traffic = failed ? [users] : []
  return {
    name: "run",
    origin,
    history: { ...extent, lanes: [], quietLanes: [], actions: [], traffic, readyPods: points(ready) },
  }
}

test.each<[string, Spec, Spec]>([
  ["170 requests failed, now 164", { failed: { 10: 170 } }, { failed: { 10: 164 }, origin: 300.1 }],
  ["1 request failed, now none", { failed: { 10: 1 } }, { failed: {} }],
  ["No requests failed, now 4", { failed: {} }, { failed: { 10: 4 } }],
  ["4 requests failed in each run", { failed: { 10: 4 } }, { failed: { 20: 4 } }],
  ["4 requests failed, now none were sent", { failed: { 10: 4 } }, {}],
  ["No requests were sent, now 4 requests failed", {}, { failed: { 10: 4 } }],
  ["Ready Pods stayed at 3 in each run", { failed: {} }, { failed: {} }],
  ["Ready Pods fell from 3 to 2 for 30 s before, and stayed at 3 this time", { ready: { 0: 3, 10: 2, 40: 3 } }, {}],
  ["The two runs have no time in common here", {}, { seconds: 0 }],
])("two runs: %s", (sentence, first, second) => {
  const finding = findingOfPair(runOf(first), runOf(second))
  expect([finding.sentence, finding.period]).toEqual([sentence, undefined])
})

test("a replay is compared only up to its first request that may still time out", () => {
  const replay = runOf({ seconds: 30, failed: { 10: 4 }, waitingSince: 28 })
  expect(findingOfPair(runOf({ failed: { 10: 5, 29: 2, 50: 20 } }), replay)).toEqual({
    sentence: "5 requests failed, now 4",
    period: "in the first 28 s",
    notes: ["Over all 100 s before: 27 requests failed", "The new run had errors (timed out)"],
  })
})

test("failures after the end of the first run are not hidden", () => {
  const { notes } = findingOfPair(runOf({ seconds: 20, failed: {} }), runOf({ failed: { 50: 9 } }))
  expect(notes).toEqual(["Over all 100 s this time: 9 requests failed", "The new run had errors (timed out)"])
})

test("branches are compared from their fork, by name", () => {
  const first = { ...runOf({ failed: { 5: 7, 30: 2 } }), where: "on a" }
  const second = { ...runOf({ failed: { 5: 7 } }), where: "on b" }
  expect(findingOfPair(first, second, { from: 20, until: 20 }).sentence).toMatch(/not diverged yet/)
  expect(findingOfPair(first, second, { from: 20, until: 80 })).toEqual({
    sentence: "2 requests failed on a, and none on b",
    period: "in 60 s",
    notes: [],
  })
})

test("one run says how its requests failed", () => {
  expect(findingOfRun(runOf({ failed: { 10: 4 } })).sentence).toBe("4 of 504 requests failed (timed out)")
})

test("an inconclusive run does not claim that no request failed", () => {
  const run = runOf({ failed: {} })
  expect(findingOfRun(run).notes).toEqual(["No requests failed"])
  expect(findingOfRun({ ...run, isInconclusive: true }).notes).toEqual([])
})

test.each<[string, BySecond]>([
  ["stayed at 0", {}],
  ["rose from 3 to 5", { 0: 3, 10: 5 }],
  ["rose from 3 to 4 and ended at 3", { 0: 3, 10: 4, 20: 3 }],
  ["rose from 0 to 4 and ended at 3", { 0: 0, 5: 3, 20: 4, 25: 3 }],
  ["rose from 3 to 6", { 0: 3, 10: 4, 11: 3, 20: 6 }],
  ["were below 3 for 25 s (at worst 1)", { 0: 3, 10: 2, 20: 3, 50: 1, 65: 3 }],
  ["fell from 6 to 4 for 10 s", { 0: 3, 10: 6, 20: 4, 30: 6 }],
  ["fell from 3 to 2 for at least 70 s", { 0: 0, 5: 1, 6: 3, 30: 2 }],
])("without traffic, ready Pods %s", (trend, ready) => {
  expect(findingOfRun(runOf({ ready })).sentence).toBe(`Ready Pods ${trend}`)
})
