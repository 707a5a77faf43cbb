import { expect, test } from "vitest"
import { examTitle } from "./exam-title.ts"

const saved = (...bodies: readonly { readonly type: string }[]) => ({
  branches: [{ inputs: bodies.map((body) => ({ body })) }],
})
const drill = { type: "play/start", script: { title: "Quiz" } }

test("a saved exam is named by its title, and other clusters are not", () => {
  const exam = { ...drill, student: "Practice" }
  expect(examTitle(saved({ type: "shell/run" }, exam))).toBe("Quiz")
  expect(examTitle(saved(drill))).toBe("")
  expect(examTitle(saved())).toBe("")
})
