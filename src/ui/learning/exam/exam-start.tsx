import { useEffect, useRef, useState, type ReactNode } from "react"
import { minutes } from "../../../core/base/time.ts"
import { studentMax } from "../../../worker/protocol/grading.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import type { SavedCluster } from "../../cluster/saving/cluster-store.ts"
import { dateText } from "../../cluster/saving/label.ts"
import { descriptionIn } from "../scenario/scenario-store.ts"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { useText } from "../../widgets/text.ts"
import { spanText } from "../../platform/time.ts"
import { savedAttempts } from "../scenario/attempts/exam-count.ts"
import { newAttempt } from "./new-attempt.ts"
import { assignmentsIn, useLibrary } from "../course/library.ts"
import { runLog } from "../course/run-log.ts"
import { attemptStartIn } from "../../../worker/grading/sheets/runs.ts"
import { useStudent } from "../course/student.ts"
import { occasionOf } from "../scenario/exam-occasion.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { NameWarning } from "../course/name-warning.tsx"
import { savedNameOf } from "../../../teaching/lessons/assignments.ts"
import { runOf, type Scenario, type Destination } from "../../navigation/destination.ts"
import { openCluster, returnToScenario } from "../../navigation/links.ts"
import { navigate } from "../../navigation/navigate.ts"
import { extendedLimit } from "../../../core/base/time-limit.ts"
import { useExtraTime } from "../course/extra-time.ts"
import { UntimedChoice } from "../course/extra-time-note.tsx"
import { planRun } from "../scenario/attempts/plan-run.ts"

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
  const isPractice = script.exam?.allow?.includes("solutions") ?? false
  const factor = useExtraTime()
  const [isUntimed, setUntimed] = useState(false)
  const form = useRef<HTMLFormElement>(null)
  // The question pushes the buttons down, on a low screen out of sight.
  useEffect(() => {
    if (earlier) form.current?.scrollIntoView({ block: "end" })
  }, [earlier])
  const name = student.trim() || t("exam>anonymous")
  /** A new attempt, unless the student must first choose between it and an unfinished one. */
  const firstChoice = async (): Promise<Destination | undefined> => {
    const planned = await planRun(runOf(scenario).setup, name)
    const found = (await savedAttempts(scenario, name)).find((each) => !hasEnded(each))
    if (!found || planned?.continues) return newAttempt(scenario, name, isUntimed)
    setEarlier(found)
    return undefined
  }
  const submit = (): void => (earlier ? openCluster(earlier.id) : void navigate(firstChoice()))
  const startAgain = (): void => void navigate(newAttempt(scenario, name, isUntimed, earlier))
  return (
    <form
      ref={form}
      className="grid scroll-mb-3 gap-3"
      onSubmit={(event) => {
        event.preventDefault()
        submit()
      }}
    >
      <p className="whitespace-pre-line">
        {isPractice ? <TextWithCode text={descriptionIn(scenario)} /> : t("exam>about")}
      </p>
      {script.tasks && (
        <p>
          {t(isUntimed ? "exam>tasks>untimedRules" : "exam>tasks>rules", {
            time: spanText(t, extendedLimit(minutes(script.minutes ?? 0), factor)),
            percent: script.passPercent ?? 100,
          })}
        </p>
      )}
      {script.tasks && isPractice && !isAssigned && <UntimedChoice isUntimed={isUntimed} onChange={setUntimed} />}
      {script.exam?.pause === false && <p className="font-medium">{t("exam>noPause")}</p>}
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
      {earlier && <p role="alert">{t("exam>earlier", { date: dateText(earlier.keptAt) })}</p>}
      <ButtonRow>
        <Button variant="primary" type="submit">
          {t(earlier ? "exam>continueEarlier" : `exam>start>${occasionOf(script.taskSet ?? "")}`)}
        </Button>
        {earlier && <Button onClick={startAgain}>{t("exam>startAgain")}</Button>}
        {current && !earlier && (
          <Button onClick={returnToScenario}>
            {current.student === t("exam>anonymous")
              ? t("exam>resumePractice")
              : t("exam>resume", { student: current.student })}
          </Button>
        )}
      </ButtonRow>
    </form>
  )
}

/** Only an assigned exam's attempts are logged. Another may be opened again, to download its result. */
const hasEnded = (cluster: SavedCluster): boolean =>
  runLog.getState().some(({ startedAt, endedAt }) => startedAt === attemptStartIn(cluster) && endedAt !== undefined)
