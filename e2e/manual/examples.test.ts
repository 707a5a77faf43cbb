import { existsSync } from "node:fs"
import { expect, test } from "vitest"
import { allBlocks, blocksIn, titleOf } from "./blocks.ts"
import { exempt, isUnclaimed, testedElsewhere, testsOf } from "./coverage.ts"

for (const [title, check] of testsOf("slow")) test(`${title} @slow`, check)

test("every code block of the manual is tested or exempt @slow", () => {
  const advice = "Add a checker for these blocks, or list them with a reason, in e2e/manual/coverage.ts"
  expect(allBlocks.filter(isUnclaimed).map(titleOf), advice).toEqual([])
})

test.each(["```yaml\nnew: format\n```", "```\nno language\n```", "- In a list:\n\n  ~~~text\n  output\n  ~~~"])(
  "a new kind of block is noticed: %j @slow",
  (markdown) => expect(blocksIn("faults", markdown).map(isUnclaimed)).toEqual([true]),
)

test("the lists of other tests and of exemptions are up to date @slow", () => {
  for (const [file, selectors] of Object.entries(testedElsewhere)) {
    expect(existsSync(file), file).toBe(true)
    for (const selects of selectors) expect(allBlocks.some(selects), file).toBe(true)
  }
  for (const [reason, selectors] of Object.entries(exempt))
    for (const selects of selectors) expect(allBlocks.filter(selects).map(titleOf), reason).toHaveLength(1)
})
