import { expect, test } from "vitest"
import { mergeProgress, noProgress, readProgress, withLostWork, type LessonRecord, type Progress } from "./progress.ts"

function lesson(cluster: string, stepsDone: number, fields: Partial<LessonRecord> = {}): LessonRecord {
  const past = Object.fromEntries(Array.from({ length: stepsDone }, (_, i) => [i, "done" as const]))
  return { cluster, attempts: 1, lasted: {}, hints: {}, walk: { open: 0, past, guesses: {}, values: {} }, ...fields }
}
const result = (passed: boolean, points: number, endedAt = 1) => ({ passed, points, pointsMax: 9, endedAt })
const recap = (name: string, prediction: string, askedAt: number) => ({
  lesson: name,
  prediction,
  remembered: 0,
  dueAt: 9,
  askedAt,
})
const merged = (own: Partial<Progress>, other: Partial<Progress>): Progress =>
  mergeProgress({ ...noProgress, ...own }, { ...noProgress, ...other })
const read = (fields: object) => readProgress(JSON.stringify({ ...noProgress, ...fields }))

test("every field is read back", () => {
  const walk = {
    open: 2,
    past: { 0: "done", 100: "skipped" },
    guesses: { "a-b": "c" },
    values: { 1: { "a\n+ b": "x".repeat(2_000) } },
  } as const
  const pods = lesson("a", 0, {
    walk,
    steps: ["a"],
    script: "b",
    setup: "c",
    lasted: { 1: 5 },
    hints: { a: 0 },
    checkpoint: { at: 1, branch: 2 },
    openedAt: 3,
    doneAt: 4,
  })
  const progress = {
    version: 2,
    journeys: { pods },
    recaps: [recap("a", "b", 1)],
    scenarios: { a: { ...result(false, 0), seconds: 5 } },
  }
  expect(read({ ...progress, clusters: [1] })).toEqual({ progress, problems: [], isComplete: true, clusters: [1] })
})

test.each([
  [{ version: 3 }, /newer release/, ["good"]],
  [{ badges: [] }, /^badges: unknown field/, ["good"]],
  [{ recaps: null }, /^recaps: must be/, ["good"]],
  [{ journeys: { good: lesson("", 0), bad: { ...lesson("", 0), stars: 1, attempts: -1 } } }, /bad.attempts/, ["good"]],
])("a problem is reported, and the rest is kept (%#)", (fields, problem, kept) => {
  const outcome = read({ journeys: { good: lesson("", 0) }, ...fields })
  expect(outcome).toHaveProperty("problems", expect.arrayContaining([expect.stringMatching(problem)]))
  expect(outcome).toHaveProperty("progress.journeys", Object.fromEntries(kept.map((name) => [name, lesson("", 0)])))
  expect(outcome).toHaveProperty("isComplete", false)
})

test("a lesson keeps a field that a later release has added", () => {
  const journeys = { newer: { ...lesson("", 0), stars: 1 } }
  expect(read({ journeys })).toMatchObject({
    progress: { journeys },
    problems: [expect.stringContaining("unknown field")],
    isComplete: true,
  })
})

test.each([{ version: "2" }, { journeys: [] }])("a file with %j is refused", (fields) => {
  expect(read(fields)).toEqual({ error: "it is not a progress file" })
})

test.each([
  [lesson("own", 1), lesson("other", 1), lesson("own", 1)],
  [lesson("own", 2), lesson("other", 1, { doneAt: 5 }), lesson("own", 2, { doneAt: 5 })],
  [lesson("own", 1, { doneAt: 3 }), lesson("other", 2, { doneAt: 5 }), lesson("other", 2, { doneAt: 3 })],
])("a merge keeps the furthest place, and any completion (%#)", (own, other, expected) => {
  expect(merged({ journeys: { a: own } }, { journeys: { a: other } }).journeys).toEqual({ a: expected })
})

test.each([
  [result(true, 1), result(false, 8), "own"],
  [result(false, 8), result(true, 1), "other"],
  [result(true, 1), result(true, 2), "other"],
  [result(true, 1), result(true, 1, 2), "own"],
] as const)("of the results %j and %j, a merge keeps the %s", (own, other, kept) => {
  expect(merged({ scenarios: { a: own } }, { scenarios: { a: other } }).scenarios).toEqual({ a: { own, other }[kept] })
})

test("a merge keeps the latest recap of each prediction", () => {
  const { recaps } = merged(
    { recaps: [recap("a", "x", 1), recap("a", "y", 4), recap("b", "x", 5)] },
    { recaps: [recap("a", "x", 2), recap("a", "y", 3)] },
  )
  expect(recaps.map(({ askedAt }) => askedAt)).toEqual([2, 4, 5])
})

const earning = (tasks: readonly string[], fields: Partial<LessonRecord> = {}): Progress => ({
  ...noProgress,
  journeys: {
    pods: lesson("c", 0, { earned: Object.fromEntries(tasks.map((id) => [`check:${id}`, "c"])), ...fields }),
  },
})

test.each([
  ["a", 1],
  ["b", 9],
])("merged with later work on the task %s, a lesson was earned at %d in either order", (task, earnedAt) => {
  const [early, late] = [earning(["a"], { earnedAt: 1, doneAt: 2 }), earning([task], { earnedAt: 9, doneAt: 9 })]
  for (const { journeys } of [merged(early, late), merged(late, early)])
    expect(journeys["pods"]).toMatchObject({ earnedAt, doneAt: 2 })
})

test("repairing a lost write keeps what only the other tab earned", () => {
  expect(withLostWork(earning(["a"]), earning(["b"]), "c")).toEqual(earning(["a", "b"]))
})
