import { expect, test } from "vitest"
import { reason } from "../not/diagnosis.ts"
import { quotesLearner } from "./own-words.ts"

test("a cause says more than the advice if only it has the learner's value", () => {
  const cause = reason("missing", { claim: "disk-1" }, "")
  expect(quotesLearner(cause, '{"claimName":"disk-1"}', "Use the claim notes.")).toBe(true)
  expect(quotesLearner(cause, '{"claimName":"disk-1"}', "disk-1 is a volume.")).toBe(false)
  expect(quotesLearner(cause, "kubectl rollout restart deployment web", "Use the claim notes.")).toBe(false)
})
