import { CircleCheck, CircleHelp, Clock, SkipForward, type LucideIcon } from "lucide-react"
import type { ReactNode } from "react"
import type { Lesson } from "../../teaching/lessons/contract.ts"
import { verdictIn } from "../../teaching/lessons/lesson-state.ts"
import { isUnaided } from "../../teaching/lessons/unaided.ts"
import { useText } from "../text.ts"
import { spanText } from "../time.ts"
import { Guess } from "./prediction.tsx"
import type { LessonRecord } from "../course/progress.ts"

interface Props {
  readonly lesson: Lesson
  readonly record: LessonRecord
  /** The index of a task that is done or skipped. */
  readonly task: number
}

/** One line on how the previous step ended. */
export function Outcome({ lesson, record, task }: Props): ReactNode {
  const t = useText()
  const { walk, lasted } = record
  const step = lesson.steps[task]
  if (walk.past[task] !== "done") return <Line icon={SkipForward}>{t("lesson>outcome>skipped")}</Line>
  if (step?.type === "run")
    return <Line icon={Clock}>{t("lesson>run>arrived", { time: spanText(t, lasted[task] ?? 0) })}</Line>
  if (step?.type !== "predict")
    return (
      <Line icon={CircleCheck} isSuccess>
        {t(isUnaided(lesson, record, task) ? "lesson>outcome>unaided" : "lesson>outcome>done")}
      </Line>
    )
  // The explanation repeats the answer.
  if (verdictIn(lesson, walk, step.id)) return null
  const values = new Map(Object.entries(walk.values[task] ?? {}))
  return (
    <Line icon={CircleHelp}>
      {t("lesson>outcome>predicted")} <Guess prediction={step} guess={walk.guesses[step.id] ?? ""} values={values} />
    </Line>
  )
}

function Line({
  icon: Icon,
  isSuccess = false,
  children,
}: {
  readonly icon: LucideIcon
  readonly isSuccess?: boolean
  readonly children: ReactNode
}): ReactNode {
  return (
    <output
      className={`flex gap-2 text-small ${isSuccess ? "rounded-card bg-ready/10 px-2.5 py-1.5 font-semibold" : "text-muted"}`}
      data-testid="outcome"
    >
      <Icon size={16} aria-hidden="true" className={`shrink-0 ${isSuccess ? "text-ready" : ""}`} />
      <span className="min-w-0">{children}</span>
    </output>
  )
}
