import { unreachable } from "../../core/base/assert.ts"
import type { Block, Expression, Lesson, Step, Template, Inline } from "./contract.ts"

/**
 * The distinct expressions to evaluate when a step opens. For an explanation they include the correct answer of its
 * prediction.
 */
export function expressionsOf(step: Step, { steps }: Pick<Lesson, "steps">): readonly Expression[] {
  const words = [...inlinesIn(step.blocks)]
  if (step.type === "predict") words.push(...step.choices.flatMap((choice) => flattenInlines(choice.words)))
  if (step.type === "spotlight") words.push({ type: "code", text: [...step.on, ...(step.wish?.line ?? [])] })
  const { camera = [], callouts = [] } = step.diagram ?? {}
  words.push({ type: "code", text: [...camera.flat(), ...callouts.flatMap(({ card, text }) => [...card, ...text])] })
  if (step.browser) words.push({ type: "code", text: step.browser.url })
  if ("hints" in step) words.push(...step.hints.flatMap(inlinesIn))
  if (step.type === "attack") words.push(...step.goals.flatMap((goal) => flattenInlines(goal.words)))
  const explained =
    step.type === "explain" ? steps.find((each) => each.type === "predict" && each.id === step.for) : undefined
  if (explained?.type === "predict" && typeof explained.truth !== "string") words.push(explained.truth)
  if (explained?.type === "predict")
    words.push(...explained.choices.flatMap(({ feedback = [] }) => inlinesIn(feedback)))
  return [...new Set(words.flatMap(expressionsIn))]
}

function expressionsIn(inline: Inline): readonly Expression[] {
  if (typeof inline === "string") return []
  if ("value" in inline) return [inline.value]
  return inline.type === "code" ? inline.text.flatMap((part) => (typeof part === "string" ? [] : [part.value])) : []
}

/** All inline elements of the blocks, each followed by those nested in it. */
export const inlinesIn = (blocks: readonly Block[]): readonly Inline[] =>
  blocks.flatMap((block): readonly Inline[] => {
    switch (block.type) {
      case "paragraph":
      case "heading":
        return flattenInlines(block.words)
      case "list":
        return block.items.flatMap(inlinesIn)
      case "quote":
      case "details":
        return inlinesIn(block.blocks)
      case "table":
        return flattenInlines(block.rows.flat(2))
      case "code":
        return [{ type: "code", text: block.text }]
      default:
        return unreachable(block)
    }
  })

/** The inline elements, each followed by those nested in it. */
export const flattenInlines = (words: readonly Inline[]): readonly Inline[] =>
  words.flatMap((inline) =>
    typeof inline === "string" || !("words" in inline) ? [inline] : [inline, ...flattenInlines(inline.words)],
  )

/** A template with its values filled in; "…" stands for a value that is not known. */
export const filledIn = (text: Template, values: ReadonlyMap<string, string>): string =>
  text.map((part) => (typeof part === "string" ? part : (values.get(part.value) ?? "…"))).join("")

/** Whether a code block is a manifest rather than a fragment: it is YAML with a top-level `apiVersion`. */
export const isManifest = (language: string, text: string): boolean =>
  language === "yaml" && /^(?:\{\s*)?apiVersion:/m.test(text)
