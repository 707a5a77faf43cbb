import { expect, test } from "vitest"
import durations from "../../config/test-durations.json" with { type: "json" }
import { alwaysSampled, budgetSeconds, durationsToStore, sampleFiles, secondsOf } from "./test-sample.ts"
import { filesWithSlowTests } from "./test-tiers.ts"

const files = filesWithSlowTests()
const samples = Array.from({ length: 300 }, (_, seed) => sampleFiles(files, { seed, durations, changed: [] }))

test("every sample has the fixed files, and fills the budget without exceeding it", () => {
  for (const sample of samples) {
    expect(alwaysSampled.filter((path) => !sample.includes(path))).toEqual([])
    const drawn = sample.filter((path) => !alwaysSampled.includes(path))
    const seconds = drawn.reduce((sum, path) => sum + secondsOf(path, durations), 0)
    expect(seconds).toBeLessThanOrEqual(budgetSeconds)
    expect(seconds).toBeGreaterThan(0.9 * budgetSeconds)
  }
})

test("every file with slow tests is in some sample", () => {
  const sampled = new Set(samples.flat())
  expect(files.filter((path) => !sampled.has(path))).toEqual([])
})

test("a seed chooses the same files, in whatever order the system lists them", () => {
  expect(sampleFiles(files.toReversed(), { seed: 7, durations, changed: [] })).toEqual(samples[7])
})

test("a changed test and the tests beside a change come first, but leave room for others", () => {
  const testsIn = (folder: string, length: number) => Array.from({ length }, (_, i) => `${folder}/${i}.test.ts`)
  const all = [...testsIn("near", 20), ...testsIn("far", 2_000)]
  const quarters = Object.fromEntries(all.map((path) => [path, budgetSeconds / 4]))
  const sampleAfter = (path: string) => sampleFiles(all, { seed: 1, durations: quarters, changed: [path] })
  expect(sampleAfter("near/code.ts").map((path) => path.split("/")[0])).toEqual(["far", "far", "near", "near"])
  expect(sampleAfter("far/5.test.ts")).toContain("far/5.test.ts")
})

test("stored durations are sorted and rounded up, and omit short unit tests", () => {
  const stored = durationsToStore({ "c.test.ts": 9.2, "b.test.ts": 0.5, "a.spec.ts": 0.5 })
  expect(JSON.stringify(stored)).toBe('{"a.spec.ts":1,"c.test.ts":10}')
})
