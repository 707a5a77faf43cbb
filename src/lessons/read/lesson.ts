import { compile } from "../../cel/compile.ts"
import { ExpressionError } from "../../cel/syntax.ts"
import { fits } from "../../cel/types.ts"
import type { JsonObject } from "../../base/json.ts"
import { firstProfile } from "../../cluster/profile-ids.ts"
import type { Expression, Files, Lesson, Problem } from "../contract.ts"
import { stepsIn } from "./directives.ts"
import type { Head } from "./head.ts"
import { readMarkdown } from "./markdown.ts"
import { inOrder } from "./order.ts"
import { partsOf, readHead } from "./parts.ts"
import { readScript } from "./script.ts"
import type { Complain } from "./words.ts"

/** The maximum number of problems reported for one lesson. */
const problemsMax = 50

/** Reads a lesson from its folder, in `language` if a translation exists. Returns all problems if it is invalid. */
export function readLesson(files: Files, language = ""): Lesson | { readonly problems: readonly Problem[] } {
  const file = Object.hasOwn(files, `lesson.${language}.md`) ? `lesson.${language}.md` : "lesson.md"
  const problems: Problem[] = []
  const complain: Complain = (line, message, field = "") => {
    // Report each problem once per line, even if the line has many HTML tags.
    if (!problems.some((told) => told.line === line && told.field === field && told.message === message))
      problems.push({ file, line, field, message })
    return undefined
  }
  const text = Object.hasOwn(files, file) ? (files[file] ?? "") : ""
  const parts = partsOf(text, complain)
  const read = parts && readHead(parts.head, complain)
  if (!parts || !read) return { problems }
  const source = readMarkdown(parts.body, files)
  const placed = stepsIn(source, complain)
  const steps = inOrder(placed, read, complain)
  const played = readScript(files, file, read, steps)
  if ("problems" in played) return { problems: [...problems, ...played.problems].slice(0, problemsMax) }
  for (const { expression, line, decides } of [
    ...(source.values as readonly Asked[]),
    ...placed.flatMap(conditionsOf),
  ]) {
    const compiled = compile(expression, played.play.vocabulary)
    if (compiled instanceof ExpressionError) complain(line, `${compiled.message}, in ${expression}`)
    else if (decides && !fits(compiled.type, "bool"))
      complain(line, `must be true or false, not ${expression}`, "until")
  }
  return problems.length > 0
    ? { problems: problems.slice(0, problemsMax) }
    : { ...lessonOf(read.head, steps, played.script), ...(file === "lesson.md" ? {} : { language }) }
}

interface Asked {
  readonly expression: Expression
  readonly line: number
  /** Whether it is the `until` condition of a run step, and so must be boolean. */
  readonly decides?: true
}

/** The expressions of a step other than those embedded in its text. */
function conditionsOf(step: ReturnType<typeof stepsIn>[number]): readonly Asked[] {
  if (step.type === "run") return [{ expression: step.until, line: step.line, decides: true }]
  return step.type === "predict" && typeof step.truth !== "string"
    ? [{ expression: step.truth.value, line: step.line }]
    : []
}

const lessonOf = (
  { id, title, summary, exam, view, needs = [], minutes, cluster = {}, focus = [], fidelity = {}, recap = [] }: Head,
  steps: Lesson["steps"],
  script: JsonObject,
): Lesson => ({
  id,
  title,
  summary,
  exam,
  view,
  needs,
  minutes,
  cluster: { profile: firstProfile, ...cluster },
  focus,
  fidelity,
  recap,
  steps,
  script,
})
