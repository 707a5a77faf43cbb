import { expect, test } from "vitest"
import { createDraft, type Draft } from "./draft.ts"
import { summaryOf } from "./summary.ts"

const valid = { ...createDraft("kind: Pod").getState(), checked: { documents: [{}] } } as unknown as Draft
const reopened = '# pods "web" was not valid:\nkind: Pod'

test.each<[string, object, string]>([
  ["an edit after an accepted Apply", { applied: { text: "", finished: { exit: 0 } } }, "fine"],
  ["an edit after a refused Apply", { applied: { text: "", finished: { exit: 1 } } }, "changedSinceApply"],
  ["a text that kubectl edit has reopened", { text: reopened, task: { editor: {} } }, "saveRefused"],
  ["a file with a copy of that text", { text: reopened, task: { editor: { file: true } } }, "fine"],
])("summarizes %s", (_, state, summary) => {
  expect(summaryOf({ ...valid, ...state })).toBe(summary)
})
