import { compile } from "../../../core/cel/compile.ts"
import { ExpressionError } from "../../../core/cel/syntax.ts"
import { fits } from "../../../core/cel/types.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { firstProfile } from "../../../world/cluster/profile-ids.ts"
import type { Expression, Files, Lesson, Problem } from "../contract.ts"
import { stepsIn } from "./directives.ts"
import type { FrontMatter } from "./front-matter.ts"
import { readMarkdown } from "./markdown.ts"
import { assembleSteps } from "./order.ts"
import { splitLesson, readFrontMatter } from "./split.ts"
import { readScript } from "./script.ts"
import type { ReportProblem } from "./blocks.ts"

/** The maximum number of problems reported for one lesson. */
const problemsMax = 50

/**
 * Reads a lesson from its folder, in `language` if a translation exists. If it is invalid, returns the problems found,
 * up to `problemsMax`.
 */
export function readLesson(files: Files, language = ""): Lesson | { readonly problems: readonly Problem[] } {
  const file = Object.hasOwn(files, `lesson.${language}.md`) ? `lesson.${language}.md` : "lesson.md"
  const problems: Problem[] = []
  const report: ReportProblem = (line, message, field = "") => {
    // Report each problem once per line, even if the line has many HTML tags.
    if (
      !problems.some((existing) => existing.line === line && existing.field === field && existing.message === message)
    )
      problems.push({ file, line, field, message })
    return undefined
  }
  const text = Object.hasOwn(files, file) ? (files[file] ?? "") : ""
  const parts = splitLesson(text, report)
  const read = parts && readFrontMatter(parts.head, report)
  if (!parts || !read) return { problems }
  const source = readMarkdown(parts.body, files)
  const located = stepsIn(source, report)
  const steps = assembleSteps(located, read, report)
  const scripted = readScript(files, file, read, steps)
  if ("problems" in scripted) return { problems: [...problems, ...scripted.problems].slice(0, problemsMax) }
  for (const { expression, line, isCondition } of [
    ...(source.values as readonly LocatedExpression[]),
    ...located.flatMap(conditionsOf),
  ]) {
    const compiled = compile(expression, scripted.play.vocabulary)
    if (compiled instanceof ExpressionError) report(line, `${compiled.message}, in ${expression}`)
    else if (isCondition && !fits(compiled.type, "bool"))
      report(line, `must be true or false, not ${expression}`, "until")
  }
  return problems.length > 0
    ? { problems: problems.slice(0, problemsMax) }
    : { ...lessonOf(read.head, steps, scripted.script), ...(file === "lesson.md" ? {} : { language }) }
}

interface LocatedExpression {
  readonly expression: Expression
  readonly line: number
  /** Whether it is the `until` condition of a run step, and so must be boolean. */
  readonly isCondition?: true
}

/** The expressions of a step other than those embedded in its text. */
function conditionsOf(step: ReturnType<typeof stepsIn>[number]): readonly LocatedExpression[] {
  if (step.type === "run") return [{ expression: step.until, line: step.line, isCondition: true }]
  return step.type === "predict" && typeof step.truth !== "string"
    ? [{ expression: step.truth.value, line: step.line }]
    : []
}

const lessonOf = (
  {
    id,
    title,
    review,
    summary,
    exam,
    view,
    diagram,
    needs = [],
    minutes,
    cluster = {},
    focus = [],
    fidelity = {},
    recap = [],
  }: FrontMatter,
  steps: Lesson["steps"],
  script: JsonObject,
): Lesson => ({
  id,
  title,
  summary,
  exam,
  view,
  diagram,
  needs,
  minutes,
  cluster: { profile: firstProfile, ...cluster },
  focus,
  fidelity,
  recap,
  review,
  steps,
  script,
})
