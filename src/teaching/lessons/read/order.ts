import { unreachable } from "../../../core/base/assert.ts"
import { codeOf } from "../code-blocks.ts"
import type { Block, Lesson } from "../contract.ts"
import { inlinesIn } from "../expressions.ts"
import { goalsIn, waits } from "../lesson-state.ts"
import type { Hint, LocatedStep } from "./directives.ts"
import { goalsOf } from "./front-matter.ts"
import type { ParsedFrontMatter } from "./split.ts"
import type { ReportProblem } from "./blocks.ts"

/** Checks the steps' references. Returns the steps in order, with the hints attached to their tasks. */
export function assembleSteps(
  found: readonly (LocatedStep | Hint)[],
  { head, lineOf }: ParsedFrontMatter,
  report: ReportProblem,
): Lesson["steps"] {
  const steps = found.filter((step) => step.type !== "hint")
  const goals = goalsOf(head)
  if (!steps.some(waits)) report(1, "a lesson needs something to do: a :::check, :::predict or :::run")
  const reportInFrontMatter = (field: string, message: string): void => report(lineOf(field), message, field)
  for (const { id } of goals)
    if (!steps.some((step) => goalsIn(step).includes(id)))
      reportInFrontMatter(head.goal?.id === id ? "goal" : "goals", `no :::check asks for ${id}`)
  for (const id of head.recap ?? [])
    if (!steps.some((step) => step.type === "predict" && step.id === id))
      reportInFrontMatter("recap", `${id} is not a prediction of this lesson`)
  for (const step of found)
    if (step.type === "hint" && step.for !== "" && !goals.some(({ id }) => id === step.for))
      report(step.line, `${step.for} is not a goal in the front matter`, "for")
  for (const { panels = [], line } of steps)
    for (const id of panels)
      if (!Object.hasOwn(head.panels ?? {}, id)) report(line, `${id} is not a panel in the front matter`, "show")
  steps.forEach((step, i) => checkStep(step, steps.slice(0, i), steps.slice(i + 1), goals, report))
  const lastHints = (head.hints ?? []).map((hint): readonly Block[] => [{ type: "paragraph", words: [hint] }])
  const assembled: Lesson["steps"] = steps.map(({ line, ...step }) =>
    step.type === "check"
      ? {
          ...step,
          hints: [...hintsAfter(line, step.goal, found), ...(step.goal === goals.at(-1)?.id ? lastHints : [])],
        }
      : "hints" in step
        ? { ...step, hints: hintsAfter(line, undefined, found) }
        : step,
  )
  for (const [i, step] of assembled.entries())
    if (!("edit" in step) && codeOf(step).some(({ isChange }) => isChange))
      report(steps[i]?.line ?? 1, 'a yaml change block must be in a task that has edit="TYPE/NAME", or in its hints')
  return assembled
}

/**
 * The hints for the check on `line`: those that name its goal, and those that name no goal and lie between it and the
 * next check, attack or experiment.
 */
function hintsAfter(
  line: number,
  goal: string | undefined,
  found: readonly (LocatedStep | Hint)[],
): readonly (readonly Block[])[] {
  const next = found.find((step) => "hints" in step && step.line > line)?.line ?? Infinity
  return found.flatMap((step) =>
    step.type === "hint" && (step.for === goal || (step.for === "" && step.line > line && step.line < next))
      ? [step.blocks]
      : [],
  )
}

function checkStep(
  step: LocatedStep,
  before: readonly LocatedStep[],
  after: readonly LocatedStep[],
  goals: ReturnType<typeof goalsOf>,
  report: ReportProblem,
): void {
  const reportOnStep = (message: string, field = ""): void => report(step.line, message, field)
  const marks = before.flatMap((each) => (each.type === "mark" ? [each.id] : []))
  for (const word of inlinesIn(step.blocks))
    if (typeof word === "object" && "to" in word && word.to.startsWith("#") && !marks.includes(word.to.slice(1)))
      reportOnStep(`no mark ${word.to.slice(1)} comes before this link to it`)
  switch (step.type) {
    case "mark":
    case "predict":
      if (before.some((each) => (each.type === "mark" || each.type === "predict") && each.id === step.id))
        reportOnStep(`${step.id} is already in use`, "id")
      if (step.type === "predict" && !after.some((each) => each.type === "explain" && each.for === step.id))
        reportOnStep("no :::explain follows for this prediction")
      return
    case "explain":
      if (
        !before.some(
          (each) =>
            ((each.type === "predict" || each.type === "experiment") && each.id === step.for) ||
            goalsIn(each).includes(step.for),
        )
      )
        reportOnStep(`no prediction or check ${step.for} comes before its explanation`, "for")
      return
    case "check":
      if (!goals.some(({ id }) => id === step.goal))
        reportOnStep(`${step.goal} is not a goal in the front matter`, "goal")
      return
    case "attack":
      if ([...before, ...after].some((each) => (each.type === "mark" || each.type === "attack") && each.id === step.id))
        reportOnStep(`${step.id} is already in use`, "id")
      for (const { id } of step.goals) {
        const goal = goals.find((each) => each.id === id)
        if (!goal) reportOnStep(`${id} is not a goal in the front matter`)
        else if (goal.since === undefined || goal.within === undefined)
          reportOnStep(`the goal ${id} needs since and within, so that the attack decides it`)
      }
      return
    case "experiment":
      if ([...before, ...after, ...goals].some((each) => "id" in each && each.id === step.id))
        reportOnStep(`${step.id} is already in use`, "id")
      return
    case "words":
    case "read":
    case "run":
    case "spotlight":
    case "debrief":
      return
    default:
      unreachable(step)
  }
}
