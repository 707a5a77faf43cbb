import { CircleCheck } from "lucide-react"
import type { ReactNode } from "react"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { isUnaided } from "../../../teaching/lessons/unaided.ts"
import type { LessonRecord } from "../course/progress.ts"
import { useText } from "../../widgets/text.ts"
import type { Part } from "./parts.ts"
import { Guess } from "./prediction.tsx"

interface Props {
  readonly lesson: Lesson
  readonly record: LessonRecord
}

export function Success({ lesson, record, tasks }: Props & { readonly tasks: readonly number[] }): ReactNode {
  const t = useText()
  return (
    <output className="appear flex items-center gap-2 font-semibold text-ready" data-testid="outcome">
      <CircleCheck size={18} aria-hidden="true" />
      {t(tasks.every((task) => isUnaided(lesson, record, task)) ? "lesson>outcome>unaided" : "lesson>outcome>done")}
    </output>
  )
}

/** Reminds the learner of the prediction that this part puts to the test, if the task before it was one. */
export function OpenPrediction({ lesson, record: { walk }, after }: Props & { readonly after: Part }): ReactNode {
  const t = useText()
  const [task = -1] = after.tasks
  const step = lesson.steps[task]
  if (step?.type !== "predict" || after.results.length > 0 || walk.past[task] !== "done") return null
  return (
    <p className="text-body text-muted" data-testid="prediction">
      {t("lesson>outcome>predicted")}{" "}
      <Guess
        prediction={step}
        guess={walk.guesses[step.id] ?? ""}
        values={new Map(Object.entries(walk.values[task] ?? {}))}
      />
    </p>
  )
}
