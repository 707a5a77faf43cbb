import { expect, test } from "vitest"
import { runRecord, saveOf, saveStarting } from "../../fixtures/written-work.ts"
import type { RunRecord } from "../../protocol/class-sheet.ts"
import { mergeRunRecords, readRunRecords, unreadableRunRecords } from "./run-records.ts"
import { continues, isVersionOf, lessonIn, scenarioNameIn, supersedes } from "./runs.ts"

const branches = (...ids: readonly number[]) => ({ branches: ids.map((id) => ({ id, inputs: [{ id }] })) })

test.each([
  ["more commands", true, true, saveOf("ab"), saveOf("a", 9)],
  ["fewer commands", false, false, saveOf("a", 9), saveOf("ab")],
  ["other commands", false, false, saveOf("acd"), saveOf("ab")],
  ["the same commands and time", true, true, saveOf("a"), saveOf("a")],
  ["less time", true, false, saveOf("a"), saveOf("a", 2)],
  ["a new branch", true, true, branches(2, 1), branches(1)],
  ["a deleted branch", false, false, branches(1), branches(1, 2)],
  ["equal contents of an unknown format", true, true, { packed: "a" }, { packed: "a" }],
  ["other contents of an unknown format", false, false, { packed: "ab" }, { packed: "a" }],
])("a save with %s continues another (%s), and replaces it (%s)", (_, isContinued, isReplaced, later, earlier) => {
  expect([continues(later, earlier), supersedes(later, earlier)]).toEqual([isContinued, isReplaced])
})

test.each([
  [{ saved: {}, activity: "scenario/dns/7" }, "dns", ""],
  [{ saved: {}, activity: "exam/quiz" }, "quiz", ""],
  [{ saved: { sitting: { scenario: "final" } }, activity: "exam/quiz" }, "final", ""],
  [{ saved: saveStarting({ script: { lesson: "lab" } }), activity: "lesson/labs/one" }, "", "labs/one"],
  [{ saved: saveStarting({ script: { lesson: "pods" } }) }, "", "pods"],
])("a cluster names its scenario or its lesson (%#)", (cluster, scenario, lesson) => {
  expect([scenarioNameIn(cluster), lessonIn(cluster)]).toEqual([scenario, lesson])
})

test.each([
  ["quiz", "Other", true],
  ["final", "Quiz", false],
  ["", "Quiz", true],
  ["", "Other", false],
])("a run with the name %j and the title %j is of the quiz: %s", (name, title, expected) => {
  expect(isVersionOf({ name, script: { title } }, { name: "quiz", script: { title: "Quiz" } })).toBe(expected)
})

test("a log keeps unknown fields, but neither damaged records nor a claim about the answer", () => {
  const damaged = [null, runRecord({ hintDebt: -1 }), runRecord({ hints: { first: 1 } }), { assignment: "quiz" }]
  const log = [{ ...runRecord(), sawAnswer: false, added: 1 }, ...damaged]
  expect(readRunRecords(log)).toEqual([{ ...runRecord(), added: 1 }])
  expect(unreadableRunRecords(log)).toEqual(damaged)
  expect(readRunRecords({})).toEqual([])
})

test("a log keeps its latest 5,000 records", () => {
  const read = readRunRecords(Array.from({ length: 5_001 }, (_, startedAt) => runRecord({ startedAt })))
  expect([read.length, read[0]?.startedAt]).toEqual([5_000, 1])
})

const inputs = (count: number) => ({ inputs: { count, hash: "" } })

test.each<[string, Partial<RunRecord>, Partial<RunRecord>, Partial<RunRecord>]>([
  ["the one that has ended", { endedAt: 200 }, inputs(9), { endedAt: 200 }],
  ["the one that ended first", { endedAt: 200 }, { endedAt: 300, ...inputs(9) }, { endedAt: 200 }],
  ["the one with more inputs", inputs(2), inputs(1), inputs(2)],
  ["the hints of both", { hints: { 0: 1 } }, { hints: { 1: 2 } }, { hints: { 0: 1, 1: 2 } }],
  ["the first sight of the answer", { answerSeenAt: 5 }, { answerSeenAt: 9 }, { answerSeenAt: 5 }],
])("two records of a run merge to %s, in either order", (_, a, b, merged) => {
  expect(mergeRunRecords([runRecord(a)], [runRecord(b)])).toEqual([runRecord(merged)])
  expect(mergeRunRecords([runRecord(b)], [runRecord(a)])).toEqual([runRecord(merged)])
})

test("the later list wins a tie, and other runs stay apart", () => {
  const later = [runRecord({ hintDebt: 1 }), runRecord({ startedAt: 200 }), runRecord({ assignment: "dns" })]
  expect(mergeRunRecords([runRecord()], later)).toEqual(later)
})
