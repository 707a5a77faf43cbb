import { expect, test } from "vitest"
import { noProgress } from "../../../teaching/lessons/progress.ts"
import { hasMuchWorkSince } from "./offer-backup.ts"
import { notStarted } from "./progress.ts"

const backedUpAt = 100
const lesson = (tasks: number, earnedAt: number) => ({
  ...notStarted,
  earnedAt,
  earned: Object.fromEntries(Array.from({ length: tasks }, (_, i) => [`check:${i}`, "cluster"])),
})
const run = { assignment: "drill", scenario: "drill", draw: "", startedAt: 1, number: 1 }

test.each([
  ["two tasks", false, { a: lesson(2, 101) }, []],
  ["three tasks in two lessons", true, { a: lesson(2, 101), b: lesson(1, 102) }, []],
  ["a lesson from before the backup", false, { a: lesson(6, 99), b: lesson(1, 102) }, []],
  ["a run that has ended since", true, {}, [{ ...run, endedAt: 101 }]],
  ["an unfinished run and an earlier one", false, {}, [run, { ...run, endedAt: 99 }]],
])("whether %s need a backup: %s", (_, expected, journeys, runs) => {
  expect(hasMuchWorkSince(backedUpAt, { ...noProgress, journeys }, runs)).toBe(expected)
})
