import { unreachable } from "../base/assert.ts"
import type { Block, Expression, Lesson, Step, Template, Word } from "./contract.ts"

/**
 * The distinct expressions to evaluate when a step opens. For an explanation they include the correct answer of its
 * prediction.
 */
export function expressionsOf(step: Step, { steps }: Pick<Lesson, "steps">): readonly Expression[] {
  const words = [...wordsIn(step.blocks)]
  if (step.type === "predict") words.push(...step.choices.flatMap((choice) => wordsAmong(choice.words)))
  if (step.type === "spotlight") words.push({ type: "code", text: [...step.on, ...(step.wish?.line ?? [])] })
  if (step.type === "check") words.push(...step.hints.flatMap(wordsIn))
  const explained =
    step.type === "explain" ? steps.find((each) => each.type === "predict" && each.id === step.for) : undefined
  if (explained?.type === "predict" && typeof explained.truth !== "string") words.push(explained.truth)
  if (explained?.type === "predict") words.push(...explained.choices.flatMap(({ feedback = [] }) => wordsIn(feedback)))
  return [...new Set(words.flatMap(expressionsIn))]
}

function expressionsIn(word: Word): readonly Expression[] {
  if (typeof word === "string") return []
  if ("value" in word) return [word.value]
  return word.type === "code" ? word.text.flatMap((part) => (typeof part === "string" ? [] : [part.value])) : []
}

/** All inline elements of the blocks, each followed by those nested in it. */
export const wordsIn = (blocks: readonly Block[]): readonly Word[] =>
  blocks.flatMap((block): readonly Word[] => {
    switch (block.type) {
      case "paragraph":
      case "heading":
        return wordsAmong(block.words)
      case "list":
        return block.items.flatMap(wordsIn)
      case "quote":
        return wordsIn(block.blocks)
      case "table":
        return wordsAmong(block.rows.flat(2))
      case "code":
        return [{ type: "code", text: block.text }]
      default:
        return unreachable(block)
    }
  })

const wordsAmong = (words: readonly Word[]): readonly Word[] =>
  words.flatMap((word) => (typeof word === "string" || !("words" in word) ? [word] : [word, ...wordsAmong(word.words)]))

/** A template with its values filled in; "…" stands for a value that is not known. */
export const filledIn = (text: Template, values: ReadonlyMap<string, string>): string =>
  text.map((part) => (typeof part === "string" ? part : (values.get(part.value) ?? "…"))).join("")

/** Whether a code block is a complete manifest rather than a fragment. */
export const isManifest = (language: string, text: string): boolean =>
  language === "yaml" && /^(?:\{\s*)?apiVersion:/m.test(text)
