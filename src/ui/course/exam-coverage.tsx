import { CircleCheck } from "lucide-react"
import type { LessonTitle } from "../../lessons/contract.ts"
import { exams } from "../../messages/exams.ts"
import { StepButton, StepButtons } from "../lesson/card.tsx"
import { useProgress } from "../lesson/progress.ts"
import { useText } from "../text.ts"
import { coverageOf } from "./overview.ts"

interface Props {
  readonly lessons: readonly LessonTitle[]
  readonly onSelect: (competency: string) => void
}

/** Which exam competencies the lessons practise, and which of them the learner has completed. */
export function ExamCoverage({ lessons, onSelect }: Props) {
  const t = useText()
  const journeys = useProgress((state) => state.journeys)
  if (!lessons.some(({ exam }) => exam?.length)) return null
  return (
    <section className="grid gap-1 text-small" data-testid="exam-coverage">
      <h3 className="font-semibold">{t("course>exams>title")}</h3>
      <p className="text-muted">{t("course>exams>hint")}</p>
      {Object.keys(exams).map((exam) => {
        const all = coverageOf(exam, lessons, journeys)
        const covered = all.filter(({ state }) => state !== "uncovered")
        const done = all.filter(({ state }) => state === "completed").length
        const names = all.flatMap(({ state, name }) => (state === "uncovered" ? [name] : [])).join(", ")
        return (
          <details key={exam}>
            <summary className="cursor-pointer py-1">
              <span className="font-medium">{exam}</span>{" "}
              <span className="text-muted">
                {t("course>exams>summary", { covered: covered.length, all: all.length, done })}
              </span>
            </summary>
            <StepButtons>
              {covered.map(({ id, name, state }) => (
                <StepButton key={id} className="border border-line" onClick={() => onSelect(id)}>
                  {state === "completed" && (
                    <CircleCheck size={13} className="text-accent" aria-label={t("lesson>done")} />
                  )}
                  {name}
                </StepButton>
              ))}
            </StepButtons>
            {names !== "" && <p className="py-1.5 text-muted">{t("course>exams>uncovered", { names })}</p>}
          </details>
        )
      })}
    </section>
  )
}
