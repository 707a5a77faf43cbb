import { findUnrendered } from "../../../core/base/unrendered-markdown.ts"
import { choiceWarnings } from "../choices.ts"
import type { Files, Lesson, Problem } from "../contract.ts"
import { isLab } from "../labs/folder.ts"
import { readLab } from "../labs/read-lab.ts"

/** What is probably a mistake in a lesson.md or its translations, but does not keep the lesson from opening. */
export const lessonFileWarnings = (files: Files): readonly Problem[] => [
  ...labWarnings(files),
  ...Object.entries(files).flatMap(([file, text]) =>
    /^lesson(\.[\w-]+)?\.md$/.test(file) ? markdownWarnings(file, text) : [],
  ),
]

function labWarnings(files: Files): readonly Problem[] {
  const lesson = isLab(files) ? readLab(files) : undefined
  return lesson && "lab" in lesson ? lesson.lab.gaps.map((gap) => ({ ...gap, field: "warning" })) : []
}

function markdownWarnings(file: string, text: string): readonly Problem[] {
  // The front matter becomes empty lines, which keeps the line numbers.
  const body = text.replace(/^\s*---[^]*?\n---/, (head) => head.replaceAll(/[^\n]/g, ""))
  return findUnrendered(body, "lesson").map(({ line, message }) => ({ file, line, field: "warning", message }))
}

/** The predictions whose answer can be guessed, or whose choices cannot be shuffled. `text` is the lesson.md. */
export const predictionWarnings = ({ steps, cases = [] }: Lesson, text: string): readonly Problem[] =>
  [...steps, ...cases.map(({ question }) => question)].flatMap((step) => {
    if (step.type !== "predict") return []
    const line =
      text.split("\n").findIndex((each) => /(predict|case)\{/.test(each) && each.includes(`#${step.id} `)) + 1
    return choiceWarnings(step, steps).map((message) => ({
      file: "lesson.md",
      line: Math.max(1, line),
      field: "warning",
      message: `prediction ${step.id}: ${message}`,
    }))
  })
