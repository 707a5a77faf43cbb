import { useEffect, useState, type ReactNode } from "react"
import { studentMax } from "../../../worker/protocol/grading.ts"
import { gradingCaveat } from "../scenario/grading-caveat.ts"
import { assignmentsIn, lessonsIn, useLibrary } from "../course/library.ts"
import { setStudent, useStudent } from "../course/student.ts"
import { clusterName, dateText, inputBodies, scenarioIn } from "../../cluster/saving/label.ts"
import { useText } from "../../widgets/text.ts"
import { Window } from "../../widgets/window.tsx"
import { attemptsWithoutProof, gradableIn, handInFile, lacksProof, type Gradable } from "./hand-in-file.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { NameWarning } from "../course/name-warning.tsx"
import { currentWork } from "../course/work.ts"
import { downloadText, fileNameOf } from "../../platform/download.ts"
import { lessonScore } from "../../../teaching/lessons/standing.ts"
import { numberOf, practiceReason } from "../../../worker/grading/sheets/attempts.ts"
import { loggedRun } from "../scenario/attempts/open-run.ts"
import { attemptText } from "../scenario/attempts/text.ts"
import { attemptStartIn, scenarioNameIn } from "../../../worker/grading/sheets/runs.ts"
import { savedNameOf } from "../../../teaching/lessons/assignments.ts"

/** Lists a student's work, and downloads what they choose as one file. */
export function HandInWindow({ close }: { readonly close: () => void }): ReactNode {
  const t = useText()
  const library = useLibrary()
  const known = useStudent()
  const [typed, setName] = useState<string>()
  const [work, setWork] = useState<Gradable>()
  const [omitted, setOmitted] = useState<readonly string[]>([])
  const [file, setFile] = useState("")
  useEffect(() => void currentWork().then(gradableIn).then(setWork), [])
  const inExam = work?.runs.map((run) => scenarioIn(run).student).find((each) => each && each !== t("exam>anonymous"))
  const name = typed ?? (known || (inExam ?? ""))
  // A syllabus has drawn the student's assignments from their name.
  const isNameFixed = known !== "" && assignmentsIn(library).length > 0
  const chosen: Gradable = {
    ...work,
    lessons: work?.lessons.filter(({ id }) => !omitted.includes(id)) ?? [],
    runs: work?.runs.filter(({ id }) => !omitted.includes(id)) ?? [],
  }
  const unproven = work ? attemptsWithoutProof(name.trim(), work, assignmentsIn(library)) : []
  const item = (id: string, title: string, detail: string, isProblem = false): ReactNode => (
    <label key={id} className="flex items-baseline gap-2 px-2.5 py-1.5">
      <input
        type="checkbox"
        checked={!omitted.includes(id)}
        onChange={({ currentTarget: { checked } }) =>
          setOmitted(checked ? omitted.filter((each) => each !== id) : [...omitted, id])
        }
      />
      <span className="min-w-0 flex-1 wrap-anywhere">{title}</span>
      <span className={`max-w-1/2 text-right text-small ${isProblem ? "text-failed" : "text-muted"}`}>{detail}</span>
    </label>
  )
  return (
    <Window
      title={t("handIn>title")}
      about={t("handIn>about")}
      className="flex w-[min(560px,calc(100vw-24px))] flex-col"
      testId="hand-in-window"
      close={close}
    >
      <form
        className="mt-3 flex min-h-0 flex-col gap-3"
        onSubmit={(event) => {
          event.preventDefault()
          setStudent(name)
          const fileName = `${fileNameOf(name.trim(), "student")}.hand-in.json`
          downloadText(
            fileName,
            JSON.stringify(handInFile(name.trim(), chosen, assignmentsIn(library))),
            "application/json",
          )
          setFile(fileName)
        }}
      >
        <label className="grid gap-1 text-small font-medium">
          {t("exam>student")}
          <input
            required
            readOnly={isNameFixed}
            pattern=".*\S.*"
            maxLength={studentMax}
            value={name}
            onChange={({ currentTarget }) => setName(currentTarget.value)}
            className="rounded-card border border-line-strong bg-canvas px-2 py-1.5 font-normal read-only:border-line read-only:bg-surface"
          />
        </label>
        <NameWarning typed={name} />
        <fieldset
          aria-label={t("handIn>contents")}
          className="min-h-16 min-w-0 divide-y divide-line overflow-y-auto rounded-card border border-line"
        >
          {work?.lessons.map(({ id, record, clusters }) => {
            const title = lessonsIn(library).findLast((lesson) => lesson.id === id)?.title ?? id
            if (lacksProof({ id, record, clusters })) return item(id, title, t("handIn>noCluster"), true)
            const score = lessonScore(record)
            const status = t(score.passed ? "handIn>completed" : "handIn>begun")
            return item(
              id,
              title,
              score.pointsMax > 0 ? `${status} · ${t("course>syllabus>points", { ...score })}` : status,
            )
          })}
          {work?.runs.map((run) => {
            const assigned = assignmentsIn(library).find(
              (each) => each.kind !== "lesson" && savedNameOf(each) === scenarioNameIn(run),
            )
            const caveat = gradingCaveat(inputBodies(run), assignmentsIn(library), name.trim(), scenarioNameIn(run))
            const logged = loggedRun(attemptStartIn(run), assignmentsIn(library), work.records ?? [])
            const standing =
              logged &&
              attemptText(practiceReason(logged, logged.record) ? "listed>practice" : "listed>attempt", {
                number: numberOf(logged, logged.record),
              })
            return item(
              run.id,
              clusterName(t, run, assigned?.title),
              caveat ? t(`handIn>${caveat}`) : [standing, dateText(run.keptAt)].filter(Boolean).join(" · "),
              caveat !== undefined,
            )
          })}
          {!work && <p className="p-2.5 text-muted">{t("late>coming")}</p>}
          {work?.lessons.length === 0 && work.runs.length === 0 && (
            <p className="p-2.5 text-muted">{t("handIn>nothing")}</p>
          )}
        </fieldset>
        {unproven.map(({ assignment, number, hasPoints }) => (
          <p key={`${assignment.id} ${number}`} className="text-small wrap-anywhere text-failed">
            {attemptText(hasPoints ? "listed>deleted" : "listed>noRun", { title: assignment.title, number })}
          </p>
        ))}
        <output className="text-small">{file === "" ? t("handIn>elsewhere") : t("handIn>next", { file })}</output>
        <ButtonRow>
          <Button
            variant="primary"
            type="submit"
            disabled={chosen.lessons.length + chosen.runs.length + unproven.length === 0}
          >
            {t("handIn>download")}
          </Button>
          <Button onClick={close}>{t("grading>close")}</Button>
        </ButtonRow>
      </form>
    </Window>
  )
}
