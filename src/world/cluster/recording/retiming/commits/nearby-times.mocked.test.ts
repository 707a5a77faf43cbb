import { expect, test, vi } from "vitest"
import { tryNearbyTimes } from "./nearby-times.ts"

vi.mock("./made-commit.ts", () => ({ redraft: () => undefined, versionAt: (_: unknown, seconds: number) => seconds }))

const commit = (expectedSeconds: number, source = "clock", waitedSeconds = 0) => ({
  expectedSeconds,
  source,
  waitedSeconds,
})
const timesOf = (weightMax: number, ...chain: readonly object[]) =>
  Array.from(tryNearbyTimes(chain as never, new Map(), weightMax), ([, seconds]) => seconds)

test("a commit is tried at its expected time, then around it, and at the time without the replay's waits", () => {
  expect(timesOf(6, commit(100, "clock", -30))).toEqual([100, 99, 101, 70, 98, 102])
})

test("the next commit first moves like the one before it, within the weight that is left", () => {
  expect(timesOf(2, commit(100), commit(200))).toEqual([100, 200, 199, 99, 199])
})

test("a commit that follows an input moves only at a high weight", () => {
  expect(timesOf(31, commit(100, "input"))).toEqual([100])
  expect(timesOf(64, commit(100, "input"))).toEqual([100, 99, 101])
})
