import { Check } from "lucide-react"
import { useState, type ReactNode } from "react"
import type { Assignment, Prediction } from "../../../teaching/lessons/contract.ts"
import { questionOf } from "../../../teaching/lessons/step-title.ts"
import { Share } from "../grading/class-lists.tsx"
import type { ClassProps } from "./class-props.ts"
import { tally } from "./tally.ts"
import { t } from "./text.ts"
import { useLesson } from "./use-course.ts"

/** How the class answered each prediction. The lesson in which most students are comes first. */
export function Predictions({ students, assignments }: ClassProps): ReactNode {
  const [marksRight, setMarksRight] = useState(false)
  const presentIn = ({ id }: Assignment): number =>
    students.filter(({ isOnline, report }) => isOnline && report.place?.assignment === id).length
  const answered = assignments
    .filter(({ id }) => students.some(({ report }) => Object.keys(report.answers[id] ?? {}).length > 0))
    .toSorted((a, b) => presentIn(b) - presentIn(a))
  if (answered.length === 0) return <p className="text-muted">{t("predictions>none")}</p>
  return (
    <>
      <label className="flex min-h-7 items-center gap-2 self-start">
        <input
          type="checkbox"
          className="accent-accent"
          checked={marksRight}
          onChange={({ currentTarget }) => setMarksRight(currentTarget.checked)}
        />
        {t("predictions>showAnswers")}
      </label>
      {answered.map((assignment) => (
        <OfLesson key={assignment.id} assignment={assignment} students={students} marksRight={marksRight} />
      ))}
    </>
  )
}

interface LessonProps extends Pick<ClassProps, "students"> {
  readonly assignment: Assignment
  readonly marksRight: boolean
}

function OfLesson({ assignment, students, marksRight }: LessonProps): ReactNode {
  const predictions = useLesson(assignment)?.steps.filter((step) => step.type === "predict") ?? []
  const answersTo = ({ id }: Prediction): readonly string[] =>
    students.flatMap(({ report }) => report.answers[assignment.id]?.[id] ?? [])
  return (
    <section aria-label={assignment.title} className="grid gap-2">
      <h3 className="text-[15px] font-semibold">{assignment.title}</h3>
      <div className="grid grid-cols-[repeat(auto-fill,minmax(min(100%,30rem),1fr))] items-start gap-3">
        {predictions.map((each) => (
          <Question key={each.id} prediction={each} answers={answersTo(each)} marksRight={marksRight} />
        ))}
      </div>
    </section>
  )
}

interface QuestionProps {
  readonly prediction: Prediction
  readonly answers: readonly string[]
  readonly marksRight: boolean
}

function Question({ prediction, answers, marksRight }: QuestionProps): ReactNode {
  if (answers.length === 0) return null
  return (
    <div
      className="grid grid-cols-1 gap-2 rounded-lg border border-line bg-surface p-4 text-[16px] leading-6"
      data-testid="class-prediction"
    >
      <h4 className="font-semibold">{questionOf(prediction)}</h4>
      <ul className="grid gap-1.5 tabular-nums">
        {tally(prediction, answers).map(({ text, count, isRight }, i) => (
          <li key={i} className="flex items-start justify-between gap-4">
            <span className={marksRight && isRight ? "font-semibold" : ""}>
              {text ?? t("predictions>other")}
              {marksRight && isRight && (
                <Check size={15} className="ml-1.5 inline text-ready" aria-label={t("predictions>right")} />
              )}
            </span>
            <Share part={count} total={answers.length} />
          </li>
        ))}
      </ul>
    </div>
  )
}
