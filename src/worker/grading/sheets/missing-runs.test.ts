import { expect, test } from "vitest"
import { countingRuns, drawOf } from "./attempts.ts"
import { lacksRunToGrade, withMissingRuns } from "./missing-runs.ts"

const assignment = { id: "drill", kind: "drill", seed: 1, attempts: 3 }
const draw = drawOf(assignment as never, "Ada")
const run = (more: object) => ({ assignment: "drill", draw, startedAt: 10, ...more })
const ended = (points: number) => run({ inputs: 4, endedAt: 20, score: { points, pointsMax: 4 } })
const missing = (number: number) => `attempt ${number} was counted, but no file has its run`

function rowWith(runs: readonly object[], points?: number, terms: object = {}) {
  const work = points === undefined ? [] : [{ assignment: "drill", points, pointsMax: 4, flags: [], notes: [] }]
  const student = { name: "Ada", runs, clusters: [] }
  return withMissingRuns({ work, flags: [] } as never, { ...assignment, ...terms } as never, student as never, [])
}

test.each([
  [run({}), "its start was interrupted before a task was shown"],
  [run({ inputs: 4 }), "it was left unfinished"],
  [ended(3), "it ended with 3 of 4"],
])("without graded work, the missing run %j flags the student", (record, fate) => {
  expect(rowWith([record])).toMatchObject({
    flags: [`drill: ${missing(1)} (by the student's browser, ${fate})`],
    attemptsWithoutRun: [{ assignment: "drill", attempt: 1 }],
  })
})

test.each([
  [ended(3), 2, "flags"],
  [ended(2), 2, "notes"],
  [ended(0), 0, "flags"],
  [run({ inputs: 4, score: { points: 1, pointsMax: 4 } }), 3, "flags"],
  [run({ inputs: 4 }), 4, "notes"],
])("the missing run %j, beside work with %i points, is among the %s", (record, points, list) => {
  expect(rowWith([record], points).work).toMatchObject([
    { flags: [], notes: [], [list]: [expect.stringContaining(missing(1))] },
  ])
})

test.each([
  [ended(0), false],
  [ended(1), true],
  [run({ inputs: 4, score: { points: 0, pointsMax: 4 } }), true],
])("whether the missing run %j may have points is %s", (record, expected) => {
  expect(lacksRunToGrade(assignment as never, { name: "Ada", runs: [record], clusters: [] } as never, [])).toBe(
    expected,
  )
})

test("a gap in the numbers is a missing run, up to the limit of attempts", () => {
  const numbers = (record: object, terms = {}) =>
    rowWith([run(record)], 1, terms).attemptsWithoutRun?.map(({ attempt }) => attempt)
  expect(numbers({ number: 3 })).toEqual([1, 2, 3])
  expect(numbers({ number: 9 })).toEqual([1, 2, 3])
  expect(numbers({ number: 3 }, { attempts: undefined })).toEqual([3])
  expect(numbers({ number: 3, sawAnswer: true })).toBeUndefined()
})

test("practice runs are no attempts", () => {
  const runs = [1, 2, 3, 4].map((startedAt) => run({ startedAt }))
  const counting = (counts: string) => countingRuns({ assignment: { ...assignment, counts }, runs } as never, draw)
  expect([counting("best"), counting("last")]).toEqual([runs.slice(0, 3), [runs[2]]])
})
