import { expect, test } from "vitest"
import { openCatalogue } from "../../../messages/catalogue.ts"
import type { Experiment, FigureRun, Result, ResultPlan } from "../../../worker/protocol/experiment.ts"
import { findingOf, goalText, rankResults } from "./finding.ts"

openCatalogue()

const failed: ResultPlan = { type: "failed", unit: "" }
const plain: ResultPlan = { type: "readout", label: "Drain", unit: "s" }
const worded = { ...plain, says: { 0: "it is instant", unfinished: "it is stuck", other: "it takes {}" } }

test.each<[string, ResultPlan[], Result[]]>([
  ["No request fails", [failed], [{ value: 0 }]],
  [
    "No request completes, and it takes 12 s",
    [{ ...failed, says: { other: "{} fail" } }, worded],
    [{ value: null }, { value: 12 }],
  ],
  ["1 request fails, and it takes 12 s", [failed, worded], [{ value: 1 }, { value: 12 }]],
  ["2 requests fail, and it is stuck", [failed, worded], [{ value: 2 }, { value: 30, isAtLeast: true }]],
  ["2 requests fail, and it is instant", [failed, worded], [{ value: 2 }, { value: 0 }]],
  ["Drain: at least 30 s; no request fails", [failed, plain], [{ value: 0 }, { value: 30, isAtLeast: true }]],
  ["Drain: no value", [worded], [{ value: null }]],
  ["Drain: 2 s, not counting 4 failed requests", [plain], [{ value: 2, failedLeftOut: 4 }]],
])("a run says: %s", (sentence, plans, results) => {
  const run = { results } as unknown as FigureRun
  expect(findingOf(rankResults({ figure: { results: plans } } as unknown as Experiment, [run]), run)).toBe(sentence)
})

test.each([
  [{ atLeast: 2 }, "at least 2 s"],
  [{ atMost: 2 }, "at most 2 s"],
  [{ atMost: 0 }, "0 s"],
  [{ atLeast: 2, atMost: 3 }, "2 s to 3 s"],
])("the band %j is labelled %s", (goal, text) => expect(goalText({ ...plain, goal })).toBe(text))
