import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { Branches } from "./branches.ts"

const time = (key: string, at: number) => ({ key, at: seconds(at), seconds: at })

test("a branch keeps its later commits until it makes others", () => {
  const branches = new Branches()
  const listed = [time("a", 1), time("b", 2)]
  for (const count of [2, 0, 1]) branches.noteCommits(1, listed.slice(0, count))
  expect(branches.get(1).commits).toEqual(listed)
  const others = [time("a", 1), time("c", 3)]
  branches.noteCommits(1, others)
  expect(branches.get(1).commits).toEqual(others)
})
