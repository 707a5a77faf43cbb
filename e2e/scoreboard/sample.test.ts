import { expect, test } from "vitest"
import { readQuickJs } from "../../src/cli/quickjs.ts"
import { provideQuickJs } from "../../src/machine/javascript/binary.ts"
import { casesOfCourse, sampleOf } from "./cases.ts"
import { courseTasks } from "./course.ts"
import { caseText } from "./print.ts"
import { score, type Scored } from "./score.ts"

// The seed is fixed, so that this fails because of a change, and not because of a commit's luck.
const seed = 1
const size = 27

test("no mistake in a sample of the scoreboard gets a false message, and most are named @slow", async () => {
  provideQuickJs(readQuickJs)
  const tasks = courseTasks()
  const failed: Scored[] = []
  for await (const result of score(tasks, sampleOf(casesOfCourse(tasks), seed, size))) {
    expect(result).not.toHaveProperty("isError")
    if ("outcome" in result && result.outcome !== "accepted") failed.push(result)
  }
  expect(failed.filter(({ outcome }) => outcome === "false").map(caseText)).toEqual([])
  expect(failed.filter(({ outcome }) => outcome === "named").length).toBeGreaterThan(failed.length * 0.6)
}, 600_000)
