import { plainText } from "./choices.ts"
import type { Block, Prediction, Step } from "./contract.ts"
import { flattenInlines } from "./expressions.ts"

const titleMax = 160

const paragraphs = (blocks: readonly Block[]): readonly string[] =>
  blocks.flatMap((block) => (block.type === "paragraph" ? [plainText(flattenInlines(block.words))] : []))

/** What an instructor's list calls a task: its title, or the start of its text. */
export function stepTitle(step: Step): string {
  const title = (step.type === "check" ? step.title : undefined) ?? paragraphs(step.blocks)[0] ?? ""
  return title.length > titleMax ? `${title.slice(0, titleMax - 1)}…` : title
}

/** A prediction's question, without the text that leads to it. */
export const questionOf = (step: Prediction): string => paragraphs(step.blocks).at(-1) ?? step.id

/** The text of a choice, or a number with its unit. */
export function answerText({ choices, unit }: Prediction, answer: string): string {
  const choice = choices.find(({ id }) => id === answer)
  return choice ? plainText(flattenInlines(choice.words)) : `${answer.slice(0, 20)} ${unit}`.trim()
}
