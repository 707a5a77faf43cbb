import { expect, test } from "vitest"
import { reason } from "../not/diagnosis.ts"
import { misspeltPaths, quotesLearner } from "./own-words.ts"

test.each([
  ["mountPath: /usr/share/ngnix/html", ["/usr/share/ngnix/html"]],
  ["mountPath: /usr/share/nginx/html", []],
  ["mountPath: /srv/www", []],
])("finds the misspelt paths in %j", (written, typed) => {
  expect(misspeltPaths(written, "nginx serves /usr/share/nginx/html.").map(({ about }) => about["typed"])).toEqual(
    typed,
  )
})

test("a cause says more than the advice if only it has the learner's value", () => {
  const cause = reason("missing", { claim: "disk-1" }, "")
  expect(quotesLearner(cause, '{"claimName":"disk-1"}', "Use the claim notes.")).toBe(true)
  expect(quotesLearner(cause, '{"claimName":"disk-1"}', "disk-1 is a volume.")).toBe(false)
  expect(quotesLearner(cause, "kubectl rollout restart deployment web", "Use the claim notes.")).toBe(false)
})
