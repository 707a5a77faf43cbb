import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { Blocks, type Values } from "./words.tsx"

const noValues: Values = new Map()

/** The text that a lesson opens with, to read while its cluster is set up. Its links and buttons do not work yet. */
export function OpeningText({ lesson }: { readonly lesson: Lesson }) {
  const [first] = lesson.steps
  if (first?.type !== "words") return null
  return (
    <div
      inert
      className="lesson-text grid grid-cols-1 gap-3 px-(--gutter) pt-4 compact:pt-2"
      data-testid="opening-text"
    >
      <Blocks blocks={first.blocks} values={noValues} />
    </div>
  )
}
