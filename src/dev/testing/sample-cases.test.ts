import { expect, test } from "vitest"
import { casesOfTurn } from "./sample-cases.ts"

const cases = ["a", "b", "c", "d", "e", "f", "g"]

test("consecutive turns take every case", () => {
  const turns = [40, 41, 42].map((turn) => casesOfTurn(cases, 3, turn))
  expect(turns.map(({ length }) => length)).toEqual([3, 3, 3])
  expect(new Set(turns.flat())).toEqual(new Set(cases))
})

test("a short list is taken whole, and in its order", () => {
  expect(casesOfTurn(cases, 10, 1)).toEqual(cases)
  expect(casesOfTurn([], 10, 1)).toEqual([])
})
