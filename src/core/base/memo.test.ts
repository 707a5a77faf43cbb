import { expect, test } from "vitest"
import { memoised } from "./memo.ts"

test("computes each key once, unless it is too long or the cache was cleared", () => {
  const computed: number[] = []
  const remembering = memoised((text) => computed.push(text.length), 2)
  for (const length of [1, 2, 1, 5_000, 5_000, 2, 3, 1]) remembering("x".repeat(length))
  expect(computed).toEqual([1, 2, 5_000, 5_000, 3, 1])
})
