import { describe, expect, test } from "vitest"
import durations from "../../config/test-durations.json" with { type: "json" }
import { alwaysSampled, budgetSeconds, durationsToStore, sampleFiles, secondsOf } from "./test-sample.ts"
import { filesWithSlowTests } from "./test-files.ts"

const files = filesWithSlowTests()
const samples = Array.from({ length: 600 }, (_, seed) => sampleFiles(files, files, { seed, durations, changed: [] }))

test("every sample has the fixed files, and fills the budget without exceeding it", () => {
  for (const sample of samples) {
    expect(alwaysSampled.filter((path) => !sample.includes(path))).toEqual([])
    const drawn = sample.filter((path) => !alwaysSampled.includes(path))
    const seconds = drawn.reduce((sum, path) => sum + secondsOf(path, durations), 0)
    expect(seconds).toBeLessThanOrEqual(budgetSeconds)
    expect(seconds).toBeGreaterThan(0.9 * budgetSeconds)
  }
})

test("every file with slow tests is in some sample, unless it would take half of the budget", () => {
  const sampled = new Set(samples.flat())
  expect(files.filter((path) => !sampled.has(path) && secondsOf(path, durations) < budgetSeconds / 2)).toEqual([])
})

test("a seed chooses the same files, in whatever order the system lists them", () => {
  expect(sampleFiles(files.toReversed(), files, { seed: 7, durations, changed: [] })).toEqual(samples[7])
})

describe("after a change", () => {
  const testsIn = (folder: string, length: number) => Array.from({ length }, (_, i) => `${folder}/${i}.test.ts`)
  const near = testsIn("src/near", 3)
  const slow = [
    ...near,
    ...testsIn("src/far", 2_000),
    ...["share", "quiz", "exam"].map((name) => `e2e/${name}.spec.ts`),
  ]
  // Six files fit in the budget, and four of them are chosen for the changes.
  const sixths = Object.fromEntries(slow.map((path) => [path, budgetSeconds / 6]))
  const sampleAfter = (...changed: string[]) =>
    sampleFiles(slow, [...slow, "src/near/quick/code.test.ts"], { seed: 1, durations: sixths, changed })
  const notFar = (sample: readonly string[]) => sample.filter((path) => !path.startsWith("src/far/"))

  test("the tests beside it run, within the budget", () => {
    expect(notFar(sampleAfter("src/near/code.ts"))).toEqual(near)
    expect(sampleAfter("src/near/code.ts", "src/far/code.ts")).toHaveLength(6)
  })

  test("the tests of the folder above run if its own folder has none", () => {
    expect(notFar(sampleAfter("src/near/untested/code.ts"))).toEqual(near)
    expect(sampleAfter("src/near/quick/code.ts")).toEqual(sampleAfter())
  })

  test("changed tests and browser tests that are named after it run too, the latest change first", () => {
    const sample = sampleAfter("src/ui/share/panel.tsx", "src/near/code.ts", "e2e/quiz.spec.ts")
    expect(notFar(sample)).toEqual(["e2e/share.spec.ts", ...near])
    expect(notFar(sampleAfter("e2e/quiz.spec.ts", "src/ui/exam.tsx"))).toEqual(["e2e/exam.spec.ts", "e2e/quiz.spec.ts"])
  })
})

test("stored durations are sorted and rounded up, and omit short unit tests", () => {
  const stored = durationsToStore({ "c.test.ts": 9.2, "b.test.ts": 0.5, "a.spec.ts": 0.5 })
  expect(JSON.stringify(stored)).toBe('{"a.spec.ts":1,"c.test.ts":10}')
})
