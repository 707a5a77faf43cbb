import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { Moment } from "../../../worker/protocol/lecture.ts"
import { leadsTo, positionFor, stepsOf } from "./script.ts"

const ask = (question: string) => ({ prediction: { question, choices: ["a", "b"], answer: 0, explanation: "" } })
const at = (branch: number, second: number): Moment => ({ name: "", branch, at: seconds(second), view: {} })
const branches = [
  { id: 1, parent: undefined, forkedAt: seconds(0) },
  { id: 2, parent: 1, forkedAt: seconds(10) },
]

test("a prediction is asked after its moment and answered at the next one, or in place after the last", () => {
  const moments = [
    { ...at(1, 1), ...ask("first") },
    { ...at(1, 2), ...ask(" ") },
    { ...at(1, 3), ...ask("last") },
  ]
  expect(
    stepsOf(moments).map(({ index, prediction, isRevealed }) => [
      index,
      prediction && [prediction.question, isRevealed],
    ]),
  ).toEqual([
    [0, undefined],
    [0, ["first", false]],
    [1, ["first", true]],
    [2, undefined],
    [2, ["last", false]],
    [2, ["last", true]],
  ])
})

test("a time leads to a later one on another branch only from before the fork", () => {
  expect(leadsTo(at(1, 10), at(2, 20), branches)).toBe(true)
  expect(leadsTo(at(2, 5), at(1, 20), branches)).toBe(true)
  expect(leadsTo(at(1, 11), at(2, 20), branches)).toBe(false)
  expect(leadsTo(at(2, 11), at(1, 20), branches)).toBe(false)
  expect(leadsTo(at(1, 21), at(1, 20), branches)).toBe(false)
})

test("a new moment goes in time order on its branch, and last on a new branch", () => {
  const moments = [at(1, 5), at(1, 20)]
  expect([at(1, 1), at(1, 7), at(1, 20), at(2, 12)].map((place) => positionFor(place, moments, branches))).toEqual([
    0, 1, 2, 2,
  ])
})
