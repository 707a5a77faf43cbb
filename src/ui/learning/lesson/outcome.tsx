import { CircleCheck } from "lucide-react"
import type { ReactNode } from "react"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { isStepDoneFor } from "../../../teaching/lessons/done-for.ts"
import { isUnaided } from "../../../teaching/lessons/unaided.ts"
import type { LessonRecord } from "../course/progress.ts"
import { useText } from "../../widgets/text.ts"
import { useLessonStore } from "./lesson-store.ts"

interface Props {
  readonly lesson: Lesson
  readonly record: LessonRecord
}

const useIsAlreadyDone = (tasks: readonly number[]): boolean =>
  useLessonStore(({ alreadyDone }) => tasks.some((task) => alreadyDone.includes(task)))

/** It comes before the task's text, which describes the cluster as it would be without that work. */
export function AlreadyDoneNote({ tasks }: { readonly tasks: readonly number[] }): ReactNode {
  const t = useText()
  return (
    useIsAlreadyDone(tasks) && (
      <output className="appear font-semibold text-ready">{t("lesson>outcome>alreadyNote")}</output>
    )
  )
}

export function Success({ lesson, record, tasks }: Props & { readonly tasks: readonly number[] }): ReactNode {
  const t = useText()
  const ownWork = tasks.every((task) => isUnaided(lesson, record, task)) ? "unaided" : "done"
  const isAlreadyDone = useIsAlreadyDone(tasks)
  const outcome = tasks.some((task) => isStepDoneFor(record, task)) ? "doneFor" : isAlreadyDone ? "already" : ownWork
  return (
    <output className="appear flex items-center gap-2 font-semibold text-ready" data-testid="outcome">
      <CircleCheck size={18} aria-hidden="true" />
      {t(`lesson>outcome>${outcome}`)}
    </output>
  )
}
