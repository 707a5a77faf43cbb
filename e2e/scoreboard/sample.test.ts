import { expect, test } from "vitest"
import { readQuickJs } from "../../src/cli/quickjs.ts"
import { provideQuickJs } from "../../src/machine/javascript/binary.ts"
import { checkPicture } from "../../src/ui/stage/diagram/fixtures/picture-faults.ts"
import { casesOfCourse, sampleOf } from "./cases.ts"
import { courseTasks } from "./course.ts"
import { caseText } from "./print.ts"
import { score, type Scored } from "./score.ts"

// The seed is fixed, so that this fails because of a change, and not because of a commit's luck.
const seed = 1
const size = 27

test("no mistake in a sample of the scoreboard gets a false message or a faulty picture, and most are named @slow", async () => {
  provideQuickJs(readQuickJs)
  const tasks = courseTasks()
  const failed: Scored[] = []
  for await (const result of score(tasks, sampleOf(casesOfCourse(tasks), seed, size))) {
    expect(result).not.toHaveProperty("isError")
    if ("outcome" in result && result.outcome !== "accepted") failed.push(result)
  }
  expect(failed.filter(({ outcome }) => outcome === "false").map(caseText)).toEqual([])
  expect(failed.filter(({ outcome }) => outcome === "named").length).toBeGreaterThan(failed.length * 0.6)
  const pictureFaults = await Promise.all(
    failed.map(async ({ id, picture }) =>
      (await checkPicture(picture!)).flatMap(({ device, faults, hidden }) =>
        [...faults, ...hidden.map((card) => `${card} is out of view`)].map(
          (fault) => `${id}, on a ${device}: ${fault}`,
        ),
      ),
    ),
  )
  expect(pictureFaults.flat()).toEqual([])
}, 600_000)
