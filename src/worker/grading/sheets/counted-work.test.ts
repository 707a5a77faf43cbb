import { expect, test } from "vitest"
import type { Terms } from "../../../teaching/lessons/contract.ts"
import type { RunRecord, VerifiedWork } from "../../protocol/class-sheet.ts"
import type { RunAssignment } from "./attempts.ts"
import { countedWork } from "./counted-work.ts"

const stamp = (number: number) => ({ number, startedAt: number * 100 })
const record = (number: number, more: Partial<RunRecord> = {}): RunRecord => ({
  assignment: "drill",
  scenario: "drill",
  draw: "1/zoe",
  ...stamp(number),
  ...more,
})
const work = (number: number, points: number, more: Partial<VerifiedWork> = {}): VerifiedWork => ({
  assignment: "drill",
  attempt: stamp(number),
  points,
  pointsMax: 10,
  passed: points === 10,
  flags: [],
  notes: [],
  steps: [],
  predictions: [],
  fingerprints: [],
  run: undefined,
  ...more,
})

const count = (terms: Terms, all: readonly VerifiedWork[], runs: readonly RunRecord[] = []) =>
  countedWork(
    { id: "drill", kind: "drill", seed: 1, ...terms } as RunAssignment,
    {
      name: "Zoe",
      account: undefined,
      files: [],
      lessons: new Map(),
      results: new Map(),
      runs,
      clusters: [],
      hasUnreadWork: false,
      flags: [],
      notes: [],
    },
    all,
  )

test.each<[Terms, number[]]>([
  [{}, [3, 8, 5]],
  [{ attempts: 2 }, [3, 8]],
  [{ counts: "first" }, [3]],
  [{ counts: "last" }, [5]],
  [{ counts: "last", attempts: 2 }, [8]],
])("under the terms %j, the runs with %j points can count", (terms, expected) => {
  expect(count(terms, [work(1, 3), work(2, 8), work(3, 5)]).map(({ points }) => points)).toEqual(expected)
})

test("the note names the best of the runs that do not count", () => {
  expect(count({ attempts: 1 }, [work(1, 5), work(2, 2), work(3, 9), work(4, 7)])).toMatchObject([
    { points: 5, notes: ["a run with 9 of 10 does not count, because it was attempt 3, and the limit is 1"] },
  ])
})

test("there is no note if a run that counts is as good", () => {
  expect(count({ attempts: 2 }, [work(1, 2), work(2, 8), work(3, 8)]).flatMap(({ notes }) => notes)).toEqual([])
})

test.each<[string, RunRecord, Partial<VerifiedWork>]>([
  ["it was started as practice", record(2, { draw: "" }), {}],
  ["it was started after the student had seen the answer", record(1, { answerSeenAt: 150 }), {}],
  ["its recording has other commands than the attempt had when it ended", record(2), { isAfterAttempt: true }],
  ["a later attempt replaced it", record(3), {}],
])("the only run is shown without points if %s", (why, run, more) => {
  const [shown] = count({ counts: "last" }, [work(2, 10, { diagnosed: true, ...more })], [run])
  expect(shown).toMatchObject({
    points: 0,
    passed: false,
    notes: [`a run with 10 of 10 does not count, because ${why}`],
  })
  expect(shown?.diagnosed).toBeUndefined()
})

test("runs that do not count pass on a wrong diagnosis, and each flag once", () => {
  const flags = ["it was edited"]
  const all = [work(1, 5, { diagnosed: true }), work(2, 1, { flags, diagnosed: false }), work(3, 2, { flags })]
  expect(count({ attempts: 1 }, all)).toMatchObject([
    { diagnosed: false, flags: ["in a run that does not count, it was edited"] },
  ])
})

test.each([
  [8, 5],
  [2, 0],
])("an earlier attempt's hint that costs 3 turns %i points into %i", (before, points) => {
  const runs = [record(1, { hints: { 0: 3 } }), record(2, { hintDebt: 3 })]
  const notes = ["the last attempt counts, which is number 2", expect.stringContaining("at a cost of 3")]
  expect(count({ counts: "last" }, [work(2, before)], runs)).toMatchObject([{ points, notes }])
})

test("a run that did not begin as an attempt keeps its points", () => {
  const { attempt: _attempt, ...unstamped } = work(2, 8)
  expect(count({ attempts: 1 }, [unstamped], [record(1)])).toEqual([unstamped])
})

test("the attempt's number in the recording overrides the one in its record", () => {
  expect(count({ attempts: 1 }, [work(2, 8)], [record(2, { number: 1 })])).toMatchObject([{ points: 0 }])
})
