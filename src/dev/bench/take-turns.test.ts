import { expect, test } from "vitest"
import { takeTurns } from "./take-turns.ts"

test("gives equal work equal figures on a computer that gets slower", () => {
  let slowness = 0
  const work = () => ({ value: ++slowness, beside: { doubled: 2 * slowness } })
  const expected = { value: 2.5, beside: { doubled: 5 } }
  expect(takeTurns(2, work, work)).toEqual([expected, expected])
})

test("keeps the figures of the two sides apart", () => {
  expect(
    takeTurns(
      3,
      () => ({ value: 1 }),
      () => ({ value: 7 }),
    ),
  ).toMatchObject([{ value: 1 }, { value: 7 }])
})
