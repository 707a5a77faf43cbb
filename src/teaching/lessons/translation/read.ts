import { equalJson, type Json, type JsonObject } from "../../../core/base/json.ts"
import { readScenario } from "../../../world/scenarios/script/scenario.ts"
import { keepsOrder } from "../choices.ts"
import type { Files, Lesson, Problem, Step } from "../contract.ts"
import { assembleLesson, problemLog, readLessonFile, type ProblemLog } from "../read/lesson-file.ts"
import type { ReportProblem } from "../read/blocks.ts"
import { readMarkdown } from "../read/markdown.ts"
import { frontMatterOf, readHead, splitLesson } from "../read/split.ts"
import { setupId } from "../versions.ts"
import { isFullCopy, sourceIdOf, translationShape, type TranslationFile } from "./files.ts"
import { mergeMarkdown } from "./merge.ts"
import { mapMessages, messagesOf } from "./messages.ts"
import { goalsIn } from "../lesson-state.ts"
import { experimentProblems } from "../read/experiment.ts"

export interface Translated {
  /** Undefined if there are problems. */
  readonly lesson: Lesson | undefined
  readonly problems: readonly Problem[]
  readonly warnings: readonly Problem[]
}

/** Reads a translation of the lesson `original` (undefined if invalid), and says where the two no longer agree. */
export function readTranslation(
  files: Files,
  original: Lesson | undefined,
  { file, language }: TranslationFile,
): Translated {
  const [errors, warnings] = [problemLog(file), problemLog(file)]
  const warn: ReportProblem = (line, message) => warnings.report(line, message, "warning")
  const read = isFullCopy(files[file] ?? "")
    ? readFullCopy(files, original, errors, warn)
    : original && readTextOnly(files, original, errors, warn)
  const isUsable = read !== undefined && errors.problems.length === 0
  return {
    lesson: isUsable
      ? { ...read, language, steps: read.steps.map((step) => withOrderOf(original ?? read, step)) }
      : undefined,
    problems: errors.problems,
    warnings: warnings.problems,
  }
}

function readTextOnly(files: Files, original: Lesson, log: ProblemLog, warn: ReportProblem): Lesson | undefined {
  const { file, report } = log
  const [source = "", text = ""] = [files["lesson.md"], files[file]]
  const parts = splitLesson(text, report)
  const own = parts && readHead(parts.head, translationShape, report)
  const inherited = frontMatterOf(source)
  if (!parts || !own || !inherited) return undefined
  const { title, summary = original.summary, source: version = sourceIdOf(source) } = own.head
  if (version !== sourceIdOf(source))
    warn(
      own.lineOf("source"),
      `the text of lesson.md has changed. Update the translation, then set source: ${sourceIdOf(source)}`,
    )
  if (original.language === undefined)
    warn(1, "lesson.md does not say which language it is in: add a line such as language: en")

  const messages = new Map(Object.entries(own.head.messages ?? {}).map(([key, value]) => [key.normalize(), value]))
  const known = messagesOf(original, inherited.head.hints).map((each) => each.normalize())
  const line = own.lineOf("messages")
  for (const each of known) if (!messages.get(each)) warn(line, `messages has no translation of "${each}"`)
  for (const each of messages.keys())
    if (!known.includes(each)) warn(line, `the lesson no longer has the message "${each}"`)
  const translate = (each: string): string => messages.get(each.normalize()) || each

  const markdown = readMarkdown(splitLesson(source, report)?.body ?? "", files)
  const merged = mergeMarkdown(markdown, readMarkdown(parts.body, files, { continues: markdown }), { report, warn })
  const head = { ...inherited.head, hints: (inherited.head.hints ?? []).map(translate) }
  const assembled = merged && assembleLesson(files, { head, lineOf: () => 1 }, merged, log)
  if (!assembled) return undefined
  for (const [id, expected] of itemIds(original))
    if (itemIds(assembled).get(id) !== expected)
      report(
        text.split("\n").findIndex((each) => each.includes(`#${id}`)) + 1 || 1,
        `the list of ${id} must have the items ${expected}, as in lesson.md`,
      )
  const lesson = mapMessages({ ...assembled, title, summary, originalSetup: setupId(original) }, translate)
  const scenario = readScenario(lesson.script)
  if ("problems" in scenario) for (const { message } of scenario.problems) report(line, message, "messages")
  for (const { field, message } of experimentProblems(lesson.steps)) report(line, `${field}: ${message}`, "messages")
  return lesson
}

/** The ids of the choices of each prediction and case, and of the rows of each attack. */
const itemIds = ({ steps, cases = [] }: Lesson): ReadonlyMap<string, string> =>
  new Map(
    [...steps, ...cases.map(({ question }) => question)]
      .filter((step) => step.type === "predict" || step.type === "attack")
      .map((step) => [step.id, (step.type === "predict" ? step.choices : step.goals).map(({ id }) => id).join(", ")]),
  )

/** A full copy runs its own checks in the page, but is graded with those of the original. */
function readFullCopy(
  files: Files,
  original: Lesson | undefined,
  log: ProblemLog,
  warn: ReportProblem,
): Lesson | undefined {
  const copy = readLessonFile(files, log)
  if (!copy || !original) return copy
  const [expected, found] = [rulesOf(original), rulesOf(copy)]
  for (const name of Object.keys(expected))
    if (!equalJson(expected[name], found[name]))
      warn(
        1,
        `differs from lesson.md in its ${name}, and grading follows lesson.md. To inherit them, keep only title and summary in the front matter`,
      )
  return copy
}

function rulesOf(lesson: Lesson): JsonObject {
  const { goals = [], let: values = {} } = mapMessages(lesson, () => "").script
  const steps = lesson.steps.flatMap((step): readonly Json[] => {
    if (step.type === "predict") return [[step.id, JSON.stringify(step.truth), itemIds(lesson).get(step.id) ?? ""]]
    if (step.type === "experiment") return [[step.id, step.source.file]]
    return step.type === "run" ? [step.until] : goalsIn(step)
  })
  return { "id or cluster": [lesson.id, lesson.cluster], goals: [goals, values], "tasks, questions or runs": steps }
}

/** A class sees the choices in one order, whatever the language. */
function withOrderOf({ steps }: Lesson, step: Step): Step {
  if (step.type !== "predict") return step
  const original = steps.find((each) => each.type === "predict" && each.id === step.id)
  if (original?.type !== "predict") return step
  return {
    ...step,
    ...(original.last && { last: original.last }),
    ...(keepsOrder(original, steps) && { isOrderFixed: true }),
  }
}
