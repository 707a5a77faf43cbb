import { expect, test } from "vitest"
import { savedCluster, withInputs } from "../../cluster/fixtures/fake-browser.ts"
import { exampleLink, materialLink } from "./short-link.ts"

test.each([
  ["?lesson=a%26b&seed=1", "?lesson=a%26b"],
  ["?lesson=a&scenario=b&exam", "?scenario=b&exam"],
  ["?lesson=local", undefined],
  ["", undefined],
])("the page at %j has the short link %j", (search, query) => {
  expect(materialLink(search, (target) => target === "local")?.query).toBe(query)
})

const apply = { line: "kubectl apply -f -", stdin: "kind: Job" }

test.each([
  [withInputs(), true, "?example=pod"],
  [withInputs(), false, undefined],
  [withInputs(apply), true, "?example=job&apply"],
  [withInputs(apply, apply), true, undefined],
  [withInputs({ ...apply, stdin: "edited" }), true, undefined],
  [withInputs({ ...apply, line: "kubectl delete -f -" }), true, undefined],
  [{ ...withInputs(), moments: [{}] }, true, undefined],
])("a sandbox with %j (default machines: %s) has the short link %j", (fields, isDefault, query) => {
  const { saved } = savedCluster("", 1, fields)
  expect(
    exampleLink({ saved, isDefault, editorText: "kind: Pod" }, { pod: "kind: Pod", job: "kind: Job" })?.query,
  ).toBe(query)
})
