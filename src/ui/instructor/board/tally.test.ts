import { expect, it } from "vitest"
import type { Prediction } from "../../../teaching/lessons/contract.ts"
import { tally } from "./tally.ts"

const numeric: Prediction = { type: "predict", id: "p", blocks: [], choices: [], unit: "Pods", truth: "4" }

it("lists every choice, and never shows an answer that is none", () => {
  const choices = ["a", "b"].map((id) => ({ id, words: [`Choice ${id}`] }))
  expect(tally({ ...numeric, choices, truth: "b" }, ["a", "a", "rude"])).toEqual([
    { text: "Choice a", count: 2, isRight: false },
    { text: "Choice b", count: 0, isRight: true },
    { text: undefined, count: 1, isRight: false },
  ])
})

it("counts equal numbers together, in their order", () => {
  expect(tally(numeric, ["10", "4", "4.0", "rude"])).toEqual([
    { text: "4 Pods", count: 2, isRight: true },
    { text: "10 Pods", count: 1, isRight: false },
    { text: undefined, count: 1, isRight: false },
  ])
})
