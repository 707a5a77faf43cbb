// What "Do this step for me" does: the code that `lesson check` runs, and the menu item that a task names.
import { translateMessage } from "../../../../messages/format.ts"
import { taskCommands, validatesExample, type ShownCommand } from "../../../../teaching/lessons/check/shown-code.ts"
import type { Lesson, Step } from "../../../../teaching/lessons/contract.ts"
import { filledIn, inlinesIn } from "../../../../teaching/lessons/expressions.ts"
import { groupAt, type LessonState } from "../../../../teaching/lessons/lesson-state.ts"
import type { MachineAction } from "../../../../worker/protocol/protocol.ts"

type Steps = Pick<Lesson, "steps" | "lab">
type Values = LessonState["values"]

export interface Solution {
  /** The index of its task. */
  readonly position: number
  readonly goal: string
  /** It comes before the commands. */
  readonly menuItem: MachineAction | undefined
  readonly commands: readonly ShownCommand[]
}

/** The solution of the task at `position`, or one for each requirement of its checklist. Tasks without code are left out. */
export function solutionsAt(lesson: Steps, position: number, values: Values): readonly Solution[] {
  // A lab's pages mix examples and solutions, and do not say which is which.
  if (lesson.lab) return []
  return groupAt(lesson, position).flatMap((index): readonly Solution[] => {
    const step = lesson.steps[index]
    if (step?.type !== "check") return []
    const commands = taskCommands(lesson, index, values).filter((each) => !validatesExample(each))
    const menuItem = namedMenuItem(lesson.steps[index - 1], step, values[index - 1])
    return commands.length > 0 || menuItem ? [{ position: index, goal: step.goal, menuItem, commands }] : []
  })
}

/** Whether Orrery can do the step. In a checklist, it needs the solution of one requirement that has not `passed`. */
export function canDoStep(lesson: Steps, position: number, values: Values, passed: readonly string[]): boolean {
  const step = lesson.steps[position]
  if (step?.type === "experiment") return step.solution !== undefined
  return solutionsAt(lesson, position, values).some(({ goal }) => !passed.includes(goal))
}

const hostItems = ["host/crash", "host/hang", "host/resume", "host/restart"] as const
const processItems = ["process/kill", "process/stop", "process/start", "process/hang", "process/resume"] as const

/** A task such as "Choose *Crash the machine*", after a spotlight whose button opens that machine's menu. */
function namedMenuItem(
  spotlight: Step | undefined,
  task: Extract<Step, { type: "check" }>,
  values: Values[number] = {},
): MachineAction | undefined {
  if (spotlight?.type !== "spotlight" || !spotlight.wish || spotlight.wish.line) return undefined
  const [host = "", process] = filledIn(spotlight.on, new Map(Object.entries(values))).split("/")
  const items: readonly MachineAction[] =
    process === undefined
      ? hostItems.map((type) => ({ type, host }))
      : processItems.map((type) => ({ type, host, process }))
  // A lesson may be in English while the interface is translated.
  const namesOf = ({ type }: MachineAction): readonly string[] =>
    [{ process }, { process, lng: "en" }].map((options) => translateMessage(`action>${type}`, options))
  const inItalics = inlinesIn([...spotlight.blocks, ...task.blocks, ...task.hints.flat()]).flatMap((inline) =>
    typeof inline === "object" && "type" in inline && inline.type === "emphasis" ? inline.words : [],
  )
  return inItalics.flatMap((words) => items.filter((item) => namesOf(item).some((name) => name === words)))[0]
}
