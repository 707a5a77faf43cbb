import { expect, test } from "vitest"
import type { DraftFiles } from "../../../worker/protocol/builder.ts"
import { newDraft, restoreDrafts, storedDrafts, toStored } from "./draft-store.ts"

const draftOf = (spec: string): DraftFiles => ({
  scenario: `kind: Scenario\nspec: {${spec}}\n`,
  solution: "",
  manifests: {},
})
const stored = (title: string): readonly DraftFiles[] =>
  storedDrafts().flatMap(({ draft }) => (draft.scenario.includes(title) ? draft : []))

test("a draft that was stored without a profile keeps the first, however often it is restored", () => {
  restoreDrafts([draftOf("title: Old")])
  restoreDrafts([draftOf("title: Old"), ...stored("Old").map(toStored)])
  expect(stored("Old")).toEqual([draftOf("cluster: {profile: 1}, title: Old")])
})

test("a new draft that names no profile comes back as it was typed", () => {
  newDraft(draftOf("title: New"))
  restoreDrafts(stored("New").map(toStored))
  expect(stored("New")).toEqual([draftOf("title: New")])
})
