import { expect, test } from "vitest"
import { glossary } from "../../../messages/glossary.ts"
import { findTerm, searchGlossary } from "./find.ts"

test.each([
  ["replica-set", "replica-set"],
  ["ReplicaSet", "replica-set"],
  ["kube-apiserver", "api-server"],
  ["Widget", undefined],
])("%s is the term %s", (name, id) => expect(findTerm(name)?.id).toBe(id))

test("search puts the exact term first and also looks in definitions", () => {
  expect(searchGlossary(" Volume ")[0]?.id).toBe("volume")
  expect(searchGlossary("readwriteonce").map(({ id }) => id)).toContain("access-mode")
  expect(searchGlossary("")).toEqual(glossary)
})
