import { useEffect, useRef, useState, type ReactNode } from "react"
import { numberAt, textAt } from "../../core/base/json-path.ts"
import { isObject, type Json } from "../../core/base/json.ts"
import { minutes } from "../../core/base/time.ts"
import { studentMax } from "../../worker/protocol/grading.ts"
import { useWorld } from "../engine/world.ts"
import { switchToCluster } from "../saved-clusters/autosave.ts"
import type { SavedCluster } from "../saved-clusters/cluster-store.ts"
import { savedAtText } from "../saved-clusters/label.ts"
import { descriptionIn, scenarioStore, type Scenario } from "../course/scenario-store.ts"
import { startExam } from "../controls/scenario.ts"
import { TextWithCode } from "../widgets/text-with-code.tsx"
import { useText } from "../text.ts"
import { spanText } from "../time.ts"
import { countAttempt, savedAttempts } from "./attempts.ts"
import { assignmentsIn, useLibrary } from "../course/library.ts"
import { useStudent } from "../course/student.ts"
import { occasionOf } from "../course/exam-occasion.ts"
import { Button, ButtonRow } from "../widgets/button.tsx"
import { NameWarning } from "../course/name-warning.tsx"
import { savedNameOf } from "../../teaching/lessons/assignments.ts"

/** Asks for the student's name. The task is not shown until the exam starts. */
export function ExamStart({ scenario }: { readonly scenario: Scenario }): ReactNode {
  const t = useText()
  const known = useStudent()
  const [student, setStudent] = useState(known)
  // The class sheet expects an assigned exam under the name that the rest of the course was drawn for.
  const isAssigned = assignmentsIn(useLibrary()).some(
    (each) => each.kind === "exam" && savedNameOf(each) === scenario.name,
  )
  const [earlier, setEarlier] = useState<SavedCluster>()
  const current = useWorld(({ exam }) => exam)
  const { script } = scenario
  const isPractice = allowsSolutions(script["exam"])
  const form = useRef<HTMLFormElement>(null)
  // The question pushes the buttons down, on a low screen out of sight.
  useEffect(() => {
    if (earlier) form.current?.scrollIntoView({ block: "end" })
  }, [earlier])
  const name = student.trim() || t("exam>anonymous")
  const start = (): void => {
    removeExamLink()
    void countAttempt(scenario, name).then((attempt) => startExam(scenario, name, attempt))
  }
  const submit = async (): Promise<void> => {
    if (earlier) return continueAttempt(earlier)
    const [found] = await savedAttempts(scenario, name)
    if (found) setEarlier(found)
    else start()
  }
  return (
    <form
      ref={form}
      className="grid scroll-mb-3 gap-3"
      onSubmit={(event) => {
        event.preventDefault()
        void submit()
      }}
    >
      <p className="whitespace-pre-line">
        {isPractice ? <TextWithCode text={descriptionIn(scenario)} /> : t("exam>about")}
      </p>
      {"tasks" in script && (
        <p>
          {t("exam>tasks>rules", {
            time: spanText(t, minutes(numberAt(script, "minutes"))),
            percent: numberAt(script, "passPercent") || 100,
          })}
        </p>
      )}
      {forbidsPausing(script["exam"]) && <p className="font-medium">{t("exam>noPause")}</p>}
      <label className="grid gap-1 text-small font-medium">
        {t(isPractice ? "exam>optionalStudent" : "exam>student")}
        <input
          required={!isPractice}
          readOnly={isAssigned && known !== ""}
          pattern=".*\S.*"
          maxLength={studentMax}
          value={student}
          onChange={({ currentTarget }) => {
            setStudent(currentTarget.value)
            setEarlier(undefined)
          }}
          className="rounded-card border border-line-strong bg-canvas px-2 py-1.5 font-normal"
        />
      </label>
      <NameWarning typed={student} />
      {earlier && <p role="alert">{t("exam>earlier", { date: savedAtText(earlier) })}</p>}
      <ButtonRow>
        <Button variant="primary" type="submit">
          {t(earlier ? "exam>continueEarlier" : `exam>start>${occasionOf(textAt(script, "taskSet"))}`)}
        </Button>
        {earlier && <Button onClick={start}>{t("exam>startAgain")}</Button>}
        {current && !earlier && (
          <Button onClick={resume}>
            {current.student === t("exam>anonymous")
              ? t("exam>resumePractice")
              : t("exam>resume", { student: current.student })}
          </Button>
        )}
      </ButtonRow>
    </form>
  )
}

const allowsSolutions = (exam: Json = null): boolean =>
  isObject(exam) && Array.isArray(exam["allow"]) && exam["allow"].includes("solutions")

const forbidsPausing = (exam: Json = null): boolean => isObject(exam) && exam["pause"] === false

async function continueAttempt({ id }: SavedCluster): Promise<void> {
  if (await switchToCluster(id)) resume()
}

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
