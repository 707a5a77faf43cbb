import { urlOfTyped } from "../../../core/base/url.ts"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { filledIn } from "../../../teaching/lessons/expressions.ts"
import type { LessonState } from "../../../teaching/lessons/lesson-state.ts"

export interface StepPage {
  /** The step that names the page, or -1. */
  readonly index: number
  /** Undefined until the values in the address have arrived, which is shortly after its step has opened. */
  readonly url: string | undefined
  readonly autoRefresh: boolean | undefined
  /** Whether the step closes the Browser instead. */
  readonly closes: boolean
}

/** What the latest open step with a `::browser` directive shows in the Browser. */
export function stepPage({ steps }: Pick<Lesson, "steps">, { open, values }: LessonState): StepPage {
  const index = steps.slice(0, open).findLastIndex((step) => step.browser)
  const page = steps[index]?.browser
  const known = new Map(Object.entries(values[index] ?? {}))
  const isComplete = page?.url.every((part) => typeof part === "string" || known.has(part.value))
  return {
    index,
    url: page && isComplete ? urlOfTyped(filledIn(page.url, known)) : undefined,
    autoRefresh: page?.autoRefresh,
    closes: page?.url.length === 0,
  }
}
