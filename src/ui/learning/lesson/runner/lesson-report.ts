import type { Block, EditedObject, Lesson, Step } from "../../../../teaching/lessons/contract.ts"
import { filledIn, inlinesIn } from "../../../../teaching/lessons/expressions.ts"
import { goalsIn, groupAt, waiting, waits } from "../../../../teaching/lessons/lesson-state.ts"
import type { LessonReport, Snippet } from "../../../../worker/protocol/coach.ts"
import type { LessonRecord } from "../../../../teaching/lessons/progress.ts"
import { codeIn } from "../../../../teaching/lessons/code-blocks.ts"
import type { WrittenGoal, WrittenScript } from "../../../../worker/protocol/scenario.ts"

const hintsOf = (step: Step): readonly (readonly Block[])[] => ("hints" in step ? step.hints : [])
const editedIn = (step: Step | undefined): EditedObject | undefined => (step?.type === "check" ? step.edit : undefined)

/** A goal's condition, followed by the named values that it uses. */
function sourceOf(goal: WrittenGoal, script: WrittenScript): string {
  const values = [script.let, goal.let].flatMap((named = {}) => Object.entries(named))
  let source = goal.expect ?? ""
  // A value can use only those before it.
  for (const [name, value] of values.toReversed()) {
    const words = source.replaceAll(/'[^']*'|"[^"]*"|\.\w+/g, "").split(/\W+/)
    if (words.includes(name)) source += ` ${value}`
  }
  return source
}

/** Describes a lesson, and the learner's place in it, for the coach. */
export function reportLesson(
  lesson: Lesson,
  { walk, hints }: Pick<LessonRecord, "walk" | "hints">,
  metGoals: readonly string[] = [],
): LessonReport {
  const { steps, script } = lesson
  const last = waiting(lesson, walk) ?? steps.length - 1
  const group = groupAt(lesson, last)
  const first = steps.slice(0, group[0]).findLastIndex(waits) + 1
  const valuesOf = (i: number): ReadonlyMap<string, string> => new Map(Object.entries(walk.values[i] ?? {}))
  const snippets = steps.flatMap((step, i) => {
    const place = i < first ? "earlier" : i <= last ? "current" : "later"
    const taken = step.type === "check" ? (hints[step.goal] ?? 0) : 0
    return [step.blocks, ...hintsOf(step)].flatMap((blocks, part) =>
      codeIn(blocks)
        .filter(({ language, file }) => language === "console" || language === "yaml" || file !== undefined)
        .map(({ language, text, host, file, expects }): Snippet => ({
          language,
          text: filledIn(text, valuesOf(i)),
          host,
          file,
          fails: expects === "fails",
          place,
          isShown: place !== "later" && part <= taken,
        })),
    )
  })
  const text = steps.slice(first, last + 1).flatMap((step, i) =>
    inlinesIn([...step.blocks, ...hintsOf(step).flat()]).map((inline) => {
      if (typeof inline === "string") return inline
      if ("value" in inline) return filledIn([inline], valuesOf(first + i))
      return inline.type === "code" ? filledIn(inline.text, valuesOf(first + i)) : ""
    }),
  )
  const conditionOf = (step: Step | undefined): string => {
    if (step?.type === "run") return step.until
    const goals = (script.goals ?? []).filter((goal) => step && goalsIn(step).includes(goal.name))
    return goals.map((goal) => sourceOf(goal, script)).join(" ")
  }
  // Of several requirements, the first that is not met is the one that the learner sees opened.
  const open = group.find((i) => goalsIn(steps[i] as Step).some((goal) => !metGoals.includes(goal))) ?? last
  const current = steps[open]
  const isTask = current?.type === "check" && walk.past[last] === undefined
  return {
    home: lesson.lab?.host,
    snippets,
    text: text.join(" "),
    goal: isTask ? { id: current.goal, condition: group.map((i) => conditionOf(steps[i])).join(" ") } : undefined,
    editedObjects: isTask ? group.flatMap((i) => editedIn(steps[i]) ?? []) : [],
    conditions: steps.slice(first).map(conditionOf).join(" "),
  }
}
