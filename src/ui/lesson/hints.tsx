import { Lightbulb } from "lucide-react"
import type { ReactNode } from "react"
import type { Block, Lesson } from "../../teaching/lessons/contract.ts"
import { useText } from "../text.ts"
import { takeHint } from "../controls/lesson-runner.ts"
import { Blocks, type Values } from "./words.tsx"
import { Button } from "../widgets/button.tsx"

interface Props {
  readonly lesson: Lesson
  /** The goal or attack under which the opened hints are counted. */
  readonly id: string
  readonly hints: readonly (readonly Block[])[]
  readonly opened: number
  readonly values: Values
  readonly offersMore: boolean
}

/** The hints that the learner has opened, and a button for the next one. */
export function Hints({ lesson, id, hints, opened, values, offersMore }: Props): ReactNode {
  const t = useText()
  const left = hints.length - opened
  return (
    <>
      {hints.slice(0, opened).map((hint, i) => (
        <div
          key={i}
          className="appear grid grid-cols-1 gap-2 rounded-card bg-hover px-2.5 py-2"
          data-testid="hint-text"
        >
          <Blocks blocks={hint} values={values} />
        </div>
      ))}
      {offersMore && left > 0 && (
        <Button
          icon={Lightbulb}
          className="-ml-2 justify-self-start"
          disappears={left === 1}
          onClick={() => takeHint(lesson, id)}
          data-testid="take-hint"
        >
          {t("lesson>check>hint", { count: left })}
        </Button>
      )}
    </>
  )
}
