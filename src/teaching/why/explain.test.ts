import { expect, test } from "vitest"
import type { Question } from "./contract.ts"
import { explain } from "./explain.ts"

const key = "pods/default/web"

test.each<Question>([
  { type: "object", key },
  { type: "condition", key, condition: "Ready" },
])("a question about the $type reads what blocks it before any slow replay of history", (question) => {
  expect(explain(question, { nameOf: () => "", epochMicros: 0 }).next().value).toEqual({ type: "waits", key })
})
