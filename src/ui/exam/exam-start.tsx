import { useState, type ReactNode } from "react"
import { numberAt, textAt } from "../../base/json-path.ts"
import { isObject, type Json } from "../../base/json.ts"
import { minutes } from "../../base/time.ts"
import { studentMax } from "../../protocol/grading.ts"
import { useWorld } from "../engine/world.ts"
import { StepButton, StepButtons } from "../lesson/card.tsx"
import { scenarioStore, type Scenario } from "../scenario/scenario-store.ts"
import { startExam } from "../scenario/controls.ts"
import { TextWithCode } from "../scenario/text-with-code.tsx"
import { useText } from "../text.ts"
import { spanText } from "../time.ts"

/** Asks for the student's name. The task is not shown until the exam starts. */
export function ExamStart({ scenario }: { readonly scenario: Scenario }): ReactNode {
  const t = useText()
  const [student, setStudent] = useState("")
  const current = useWorld(({ exam }) => exam)
  const { script } = scenario
  const isPractice = allowsSolutions(script["exam"])
  return (
    <form
      className="grid gap-3"
      onSubmit={(event) => {
        event.preventDefault()
        removeExamLink()
        void startExam(scenario, student.trim() || t("exam>anonymous"))
      }}
    >
      <p className="whitespace-pre-line">
        {isPractice ? <TextWithCode text={textAt(script, "description")} /> : t("exam>about")}
      </p>
      {"tasks" in script && (
        <p>
          {t("exam>tasks>rules", {
            time: spanText(t, minutes(numberAt(script, "minutes"))),
            percent: numberAt(script, "passPercent") || 100,
          })}
        </p>
      )}
      <label className="grid gap-1 text-small font-medium">
        {t(isPractice ? "exam>optionalStudent" : "exam>student")}
        <input
          required={!isPractice}
          pattern=".*\S.*"
          maxLength={studentMax}
          value={student}
          onChange={({ currentTarget }) => setStudent(currentTarget.value)}
          className="rounded-card border border-line-strong bg-canvas px-2 py-1.5 font-normal"
        />
      </label>
      <StepButtons>
        <StepButton primary type="submit">
          {t("exam>start")}
        </StepButton>
        {current && (
          <StepButton onClick={resume}>
            {current.student === t("exam>anonymous")
              ? t("exam>resumePractice")
              : t("exam>resume", { student: current.student })}
          </StepButton>
        )}
      </StepButtons>
    </form>
  )
}

const allowsSolutions = (exam: Json = null): boolean =>
  isObject(exam) && Array.isArray(exam["allow"]) && exam["allow"].includes("solutions")

function resume(): void {
  removeExamLink()
  scenarioStore.setState({ chosen: undefined })
}

/** From now on a reload must continue the exam, not offer a new one. */
function removeExamLink(): void {
  const url = new URL(location.href)
  for (const parameter of ["exam", "scenario"]) url.searchParams.delete(parameter)
  history.replaceState(null, "", url)
}
