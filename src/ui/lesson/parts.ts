// The reader shows one part of a lesson at a time. The interface calls a part a step.
import type { Block, Lesson, Step } from "../../teaching/lessons/contract.ts"
import { groupAt, waits, type LessonState } from "../../teaching/lessons/lesson-state.ts"

/** Consecutive steps, by index. Any of the three lists may be empty. */
export interface Part {
  /** The explanations of what the learner did in the part before. */
  readonly results: readonly number[]
  /** The text that leads to the task, or the lesson's ending. */
  readonly text: readonly number[]
  /** What the learner is asked to do. */
  readonly tasks: readonly number[]
}

export type PartStatus = "done" | "skipped" | "current" | "ahead"

/** Cuts a lesson after each task or checklist. The last part is its ending, which has no task. */
export function partsOf({ steps }: Pick<Lesson, "steps">): readonly Part[] {
  const groups: number[][] = [[]]
  for (const [index, step] of steps.entries()) {
    groups.at(-1)?.push(index)
    if (waits(step) && groupAt({ steps }, index).at(-1) === index) groups.push([])
  }
  return groups.map((group) => {
    const tasks = group.filter((index) => waits(steps[index] as Step))
    const others = group.filter((index) => !tasks.includes(index))
    const resultCount = others.findLastIndex((index) => steps[index]?.type === "explain") + 1
    return { results: others.slice(0, resultCount), text: others.slice(resultCount), tasks }
  })
}

/** The index of the part that the learner has reached. */
export function currentPart(parts: readonly Part[], { open, past }: LessonState): number {
  const isBehind = ({ tasks }: Part): boolean =>
    tasks.every((task) => past[task] !== undefined) || tasks.every((task) => task < open - 1)
  const index = parts.findIndex((part) => !isBehind(part))
  return index < 0 ? parts.length - 1 : index
}

export function statusOf(parts: readonly Part[], index: number, walk: LessonState): PartStatus {
  const current = currentPart(parts, walk)
  if (index >= current) return index === current ? "current" : "ahead"
  return parts[index]?.tasks.every((task) => walk.past[task] === "done") ? "done" : "skipped"
}

/** About how many lines the reader shows on a small laptop. */
const linesPerScreen = 21
const charactersPerLine = 72

/** Whether the results are read by themselves first, because they do not fit on the screen with the next task. */
export function resultsStandAlone({ steps }: Pick<Lesson, "steps">, { results, text, tasks }: Part): boolean {
  const linesOf = (indexes: readonly number[]): number => sum(indexes.map((i) => linesOfStep(steps[i] as Step)))
  return results.length > 0 && linesOf([...results, ...text, ...tasks]) > linesPerScreen
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0)

function linesOfStep(step: Step): number {
  const controls =
    step.type === "predict" ? 2 * step.choices.length + 3 : waits(step) ? 5 : step.type === "explain" ? 3 : 1
  return controls + sum(step.blocks.map(linesOfBlock))
}

function linesOfBlock(block: Block): number {
  if (block.type === "list") return sum(block.items.flat().map(linesOfBlock))
  if (block.type === "quote") return sum(block.blocks.map(linesOfBlock))
  if (block.type === "table") return 1.5 * block.rows.length
  if (block.type === "code") return 2.5 + JSON.stringify(block.text).split("\\n").length
  const length = sum(block.words.map((word) => (typeof word === "string" ? word.length : 12)))
  return 0.5 + Math.ceil(length / charactersPerLine)
}

/** Whether the learner will probably type commands in this part. */
export function needsTerminal({ steps }: Pick<Lesson, "steps">, { results, text, tasks }: Part): boolean {
  const own = [...results, ...text, ...tasks].map((index) => steps[index] as Step)
  const hasCommand = own.some(({ blocks }) =>
    blocks.some((each) => each.type === "code" && each.language === "console"),
  )
  const hasButton = own.some((step) => step.type === "spotlight" && step.wish !== undefined)
  return hasCommand || (own.some(({ type }) => type === "check") && !hasButton)
}
