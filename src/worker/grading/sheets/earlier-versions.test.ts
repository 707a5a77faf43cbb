import { expect, test } from "vitest"
import { outOfTen, verifiedWork } from "../../fixtures/written-work.ts"
import { sawMore, versionsInUse, withAccepted } from "./earlier-versions.ts"
import { replayNotes } from "./replay-notes.ts"

const saw = (points: number, version = "v1") => verifiedWork(5, { earlier: { version, ...outOfTen(points) } })

test.each([
  [{ points: 3, pointsMax: 4, passed: false }, true],
  [{ points: 6, pointsMax: 20, passed: true }, false],
  [{ points: 1, pointsMax: 2, passed: false }, false],
  [{ points: 1, pointsMax: 2, passed: true }, true],
])("%j is better than failing with 5 of 10: %s", (score, expected) => {
  expect(sawMore(verifiedWork(5, { earlier: { version: "v1", ...score } }))).toBe(expected)
})

const counted = "counted as the student saw it; your version gives 5 of 10"

test.each([
  [10, ["quiz@v2", "dns"], 5, ["to count 10 of 10, accept the earlier version quiz@v1"]],
  [10, ["quiz@v1"], 10, [counted]],
  [10, ["quiz"], 10, [counted, expect.stringContaining("you accept every version")]],
  [2, ["quiz@v1"], 5, []],
])("if the student saw %i points, accepting %j gives %i", (seen, accepted, points, notes) => {
  expect(withAccepted(saw(seen), accepted)).toMatchObject({ ...outOfTen(points), notes })
})

test("versions count each student once, and those that cost the most students come first", () => {
  const work = [
    [saw(1), saw(1, "v2")],
    [saw(1, "v2"), verifiedWork(1)],
    [saw(9, "v3"), saw(8, "v3")],
  ]
  expect(versionsInUse(work, ["quiz@v2"])).toEqual([
    { assignment: "quiz", id: "quiz@v3", students: 1, sawMore: 1, isAccepted: false },
    { assignment: "quiz", id: "quiz@v2", students: 2, sawMore: 0, isAccepted: true },
    { assignment: "quiz", id: "quiz@v1", students: 1, sawMore: 0, isAccepted: false },
  ])
})

test("the notes name the first three differences, and both scores if those differ", () => {
  const differences = ["A", "B", "C", "D"].map((subject) => ({ subject, recorded: "x\n y", replayed: "z" }))
  const listed = ["A", "B", "C"].map((subject) => `the replay differs at ${subject}: recorded "x y", replayed "z"`)
  expect(replayNotes({ ...outOfTen(4), recordedPoints: 4, differences: differences.slice(0, 3) })).toEqual(listed)
  expect(replayNotes({ ...outOfTen(4), recordedPoints: 0, differences })).toEqual([
    "the student's file shows 0 of 10, and the replay gives 4",
    ...listed,
    "the replay differs in 4 outcomes in all",
  ])
})
