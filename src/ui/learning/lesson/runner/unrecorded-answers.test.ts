import { expect, test } from "vitest"
import type { Step } from "../../../../teaching/lessons/contract.ts"
import { unrecordedAnswers } from "./unrecorded-answers.ts"

test("an experiment's answer is sent again only if the recording lacks it or has another", () => {
  const steps = ["same", "changed", "lost"].map((id) => ({ type: "experiment", id }) as Step)
  const stored = { same: "a", changed: "b", lost: "c", prediction: "d" }
  const unrecorded = unrecordedAnswers(steps, stored, { same: "a", changed: "a" })
  expect(Object.fromEntries(unrecorded)).toEqual({ changed: "b", lost: "c" })
})
