import { Lightbulb } from "lucide-react"
import type { ReactNode } from "react"
import type { Block, Lesson } from "../../../teaching/lessons/contract.ts"
import { useText } from "../../widgets/text.ts"
import { Blocks, type Values } from "./words.tsx"
import { Button } from "../../widgets/button.tsx"
import { scrollIntoView } from "../../platform/scroll.ts"
import { takeHint } from "./runner/step-actions.ts"
import { EditsOnStage } from "../../tools/editor/on-stage.tsx"

interface Props {
  readonly lesson: Lesson
  /** The goal or attack under which the opened hints are counted. */
  readonly id: string
  readonly hints: readonly (readonly Block[])[]
  readonly opened: number
  readonly values: Values
}

/** The hints that the learner has opened. */
export const Hints = ({ hints, opened, values }: Pick<Props, "hints" | "opened" | "values">): ReactNode =>
  hints.slice(0, opened).map((hint, i) => (
    <div
      key={i}
      ref={scrollIntoView}
      className="grid grid-cols-1 gap-2 border-t border-line pt-2.5"
      data-spoken
      data-testid="hint-text"
    >
      <HintTitle number={i + 1} />
      {/* A solution is read beside the learner's own text. */}
      <EditsOnStage value={false}>
        <Blocks blocks={hint} values={values} />
      </EditsOnStage>
    </div>
  ))

function HintTitle({ number }: { readonly number: number }): ReactNode {
  const t = useText()
  return (
    <h4 className="flex items-center gap-1.5 text-body font-semibold text-muted">
      <Lightbulb size={14} aria-hidden="true" />
      {t("lesson>check>hintTitle", { number })}
    </h4>
  )
}

export function HintButton({ lesson, id, hints, opened }: Omit<Props, "values">): ReactNode {
  const t = useText()
  const left = hints.length - opened
  if (left <= 0) return null
  return (
    <Button icon={Lightbulb} disappears={left === 1} onClick={() => takeHint(lesson, id)} data-testid="take-hint">
      {t(opened === 0 ? "lesson>check>hint" : "lesson>check>nextHint")}
    </Button>
  )
}
