// The learner's place among the tasks of daily practice.
import type { ReactNode } from "react"
import { attemptName } from "../../../../teaching/practice/tasks/attempts.ts"
import { guidedNameOf, parseGuidedName, type TaskSetCode } from "../../../../teaching/practice/tasks/code.ts"
import { useProgress } from "../../course/progress.ts"
import { useText } from "../../../widgets/text.ts"
import { ProgressSlot } from "../../../widgets/slot.tsx"

export interface Session {
  readonly set: TaskSetCode
  /** Of the open task, from 1. */
  readonly number: number
  /** For each task, whether it was solved without its solution. */
  readonly solved: readonly boolean[]
  /** The name that opens the next task. */
  readonly next: string | undefined
}

/** Undefined for a task that is practised by itself. */
export function useSession(name: string): Session | undefined {
  const results = useProgress(({ scenarios }) => scenarios)
  const { set, number = 1 } = parseGuidedName(name) ?? {}
  if (set?.kind !== "practice") return undefined
  return {
    set,
    number,
    solved: set.ids.map((id) => results[attemptName(id, set.seed)]?.passed === true),
    next: number < set.ids.length ? guidedNameOf({ set, number: number + 1 }) : undefined,
  }
}

export function SessionProgress({ session: { number, solved } }: { readonly session: Session }): ReactNode {
  const t = useText()
  if (solved.length === 1) return null
  return (
    <ProgressSlot.Content fallbackClassName="border-b border-line px-3">
      <p className="flex items-center gap-3 whitespace-nowrap text-muted compact:text-small">
        <span className="flex items-center gap-1 max-[700px]:hidden">
          {solved.map((isSolved, i) => (
            <span
              key={i}
              className={`w-5 rounded-full ${i + 1 === number ? "h-2" : "h-1"} ${isSolved ? "bg-accent" : i < number ? "bg-accent/45" : "bg-track"}`}
            />
          ))}
        </span>
        {t("practice>place", { number, all: solved.length })}
      </p>
    </ProgressSlot.Content>
  )
}
