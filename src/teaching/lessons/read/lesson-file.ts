import { compile } from "../../../core/cel/compile.ts"
import { ExpressionError } from "../../../core/cel/syntax.ts"
import { fits } from "../../../core/cel/types.ts"
import { latestProfile } from "../../../world/cluster/profile-ids.ts"
import type { Expression, Files, Lesson, Problem } from "../contract.ts"
import { stepsIn, type LessonItem } from "./directives.ts"
import type { FrontMatter } from "./front-matter.ts"
import { readMarkdown, type Markdown } from "./markdown.ts"
import { assembleSteps } from "./order.ts"
import { splitLesson, readFrontMatter, type ParsedFrontMatter } from "./split.ts"
import { readScript, withTypedValues } from "./script.ts"
import type { ReportProblem } from "./blocks.ts"
import { canonicalTag } from "../../../core/base/language.ts"
import type { WrittenScript } from "../../../world/scenarios/script/written.ts"
import { experimentProblems } from "./experiment.ts"
import { assembleCases, caseFileProblems } from "./cases.ts"

/** Collects the problems of one file. */
export interface ProblemLog {
  readonly file: string
  readonly problems: Problem[]
  readonly report: ReportProblem
}

export function problemLog(file: string): ProblemLog {
  const problems: Problem[] = []
  const report: ReportProblem = (line, message, field = "") => {
    // Report each problem once per line, even if the line has many HTML tags.
    if (
      !problems.some((existing) => existing.line === line && existing.field === field && existing.message === message)
    )
      problems.push({ file, line, field, message })
    return undefined
  }
  return { file, problems, report }
}

/** Reads the log's file as a whole lesson. Undefined if it has problems. */
export function readLessonFile(files: Files, log: ProblemLog): Lesson | undefined {
  const { file, report } = log
  const text = Object.hasOwn(files, file) ? (files[file] ?? "") : ""
  const parts = splitLesson(text, report)
  const read = parts && readFrontMatter(parts.head, report)
  return parts && read && assembleLesson(files, read, readMarkdown(parts.body, files), log)
}

/** Turns parsed front matter and Markdown into a lesson. Undefined if there are problems. */
export function assembleLesson(
  files: Files,
  read: ParsedFrontMatter,
  source: Markdown,
  { file, problems, report }: ProblemLog,
): Lesson | undefined {
  const located = stepsIn(withTypedValues(source, files), report)
  const steps = assembleSteps(
    located.filter((each) => each.type !== "case"),
    read,
    report,
  )
  const cases = assembleCases(
    located.filter((each) => each.type === "case"),
    report,
  )
  problems.push(...experimentProblems(steps), ...cases.flatMap(caseFileProblems))
  const scripted = readScript(files, file, read, steps)
  if ("problems" in scripted) return void problems.push(...scripted.problems)
  for (const { expression, line, condition } of [
    ...(source.values as readonly LocatedExpression[]),
    ...located.flatMap(conditionsOf),
    ...steps.flatMap(({ assertions = [] }) =>
      assertions.map((each): LocatedExpression => ({ ...each, condition: "assert" })),
    ),
    ...Object.entries(read.head.panels ?? {}).flatMap(([id, { rows }]): LocatedExpression[] =>
      rows === undefined ? [] : [{ expression: rows, line: read.lineOf(`panels.${id}.rows`) }],
    ),
  ]) {
    const compiled = compile(expression, scripted.play.vocabulary)
    if (compiled instanceof ExpressionError) report(line, `${compiled.message}, in ${expression}`)
    else if (condition && !fits(compiled.type, "bool"))
      report(line, `must be true or false, not ${expression}`, condition)
  }
  if (problems.length > 0) return undefined
  return { ...lessonOf(read.head, steps, scripted.script), ...(cases.length > 0 && { cases }) }
}

interface LocatedExpression {
  readonly expression: Expression
  readonly line: number
  /** The attribute or directive that it stands in. It must then be boolean. */
  readonly condition?: "until" | "expect" | "assert"
}

/** The expressions of a step other than those embedded in its text. */
function conditionsOf(step: LessonItem): readonly LocatedExpression[] {
  if (step.type === "run")
    return (["until", "expect"] as const).map((condition) => ({
      expression: step[condition] ?? "true",
      line: step.line,
      condition,
    }))
  return step.type === "predict" && typeof step.truth !== "string"
    ? [{ expression: step.truth.value, line: step.line }]
    : []
}

const lessonOf = (
  {
    id,
    title,
    language,
    review,
    summary,
    exam,
    view,
    diagram,
    panels,
    needs = [],
    minutes,
    cluster = {},
    focus = [],
    fidelity = {},
    recap = [],
  }: FrontMatter,
  steps: Lesson["steps"],
  script: WrittenScript,
): Lesson => ({
  id,
  title,
  ...(language && { language: canonicalTag(language) }),
  summary,
  exam,
  view,
  diagram,
  panels,
  needs,
  minutes,
  cluster: { profile: latestProfile, ...cluster },
  ...(cluster?.["profile"] === undefined && { namesNoProfile: true }),
  focus,
  fidelity,
  recap,
  review,
  steps,
  script,
})
