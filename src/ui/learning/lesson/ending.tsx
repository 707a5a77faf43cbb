import { ArrowRight, Award, Flag, RotateCcw, Siren } from "lucide-react"
import { useEffect, useState, type ReactNode } from "react"
import { lessonAssignment } from "../../../teaching/lessons/assignments.ts"
import { isCompleted } from "../../../teaching/lessons/completion.ts"
import type { Assignment, Lesson } from "../../../teaching/lessons/contract.ts"
import { isStepDoneFor } from "../../../teaching/lessons/done-for.ts"
import { verdictIn, isTask } from "../../../teaching/lessons/lesson-state.ts"
import { isGuided, isUnaided } from "../../../teaching/lessons/unaided.ts"
import { assignmentsIn, lessonsIn, useLibrary } from "../course/library.ts"
import { competencyNames, lessonAfter, remaining } from "../course/overview.ts"
import { offerBackup } from "../course/offer-backup.ts"
import { usePersistence } from "../../cluster/saving/persistence.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { useText } from "../../widgets/text.ts"
import { useProgress, type LessonRecord } from "../course/progress.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { ConfirmButton } from "../../widgets/confirm-button.tsx"
import { openAssignment, openScenario, openSitePage, restartLesson } from "../../navigation/links.ts"
import { useLessonOrder, useChosenPath, useDefaultPath } from "../course/chosen-path.ts"

interface Props {
  readonly lesson: Lesson
  readonly record: LessonRecord
}

/** What the learner earned in this attempt. */
export function Earned({ lesson, record }: Props): ReactNode {
  const t = useText()
  const { walk } = record
  const { isEvictable } = usePersistence()
  useEffect(offerBackup, [isEvictable])
  const tasks = lesson.steps.flatMap((step, index) => (isTask(step) ? [index] : []))
  const done = tasks.filter((task) => walk.past[task] === "done")
  const doneFor = done.filter((task) => isStepDoneFor(record, task)).length
  const unaided = tasks.filter((task) => isUnaided(lesson, record, task)).length
  const questions = lesson.steps.filter((step) => step.type === "predict")
  const right = questions.filter(({ id }) => verdictIn(lesson, walk, id)?.verdict === "right").length
  const completed = isCompleted(lesson, walk)
  const Icon = completed ? Award : Flag
  const names = competencyNames(lesson.exam ?? []).join(", ")
  const figures = [
    { label: t("lesson>ending>tasks"), count: done.length - doneFor, all: tasks.length },
    { label: t("lesson>ending>doneFor"), count: doneFor, all: doneFor > 0 ? tasks.length : 0 },
    { label: t("lesson>ending>unaided"), count: unaided, all: tasks.filter((task) => !isGuided(lesson, task)).length },
    { label: t("lesson>ending>predictions"), count: right, all: questions.length },
  ].filter(({ all }) => all > 0)
  return (
    <div
      className={`grid gap-2.5 rounded-lg border bg-canvas p-3 ${completed ? "border-ready" : "border-line"}`}
      data-testid="earned"
    >
      <h3 className="flex items-center gap-2 text-[16px] font-semibold">
        <Icon size={20} aria-hidden="true" className={completed ? "text-ready" : "text-muted"} />
        {t(completed ? "lesson>ending>completed" : "lesson>ending>skimmed")}
      </h3>
      <PathProgress lesson={lesson} />
      <dl className="flex flex-wrap gap-x-6 gap-y-2 empty:hidden">
        {figures.map(({ label, count, all }) => (
          <div key={label} className="flex flex-col-reverse justify-end">
            <dt className="text-small text-muted">{label}</dt>
            <dd className="text-[16px] font-semibold">{t("course>count", { done: count, all })}</dd>
          </div>
        ))}
      </dl>
      {!completed && (
        <p className="text-small">
          {t(record.doneAt === undefined ? "lesson>ending>skipped" : "lesson>ending>stillCompleted")}
        </p>
      )}
      {completed && [...lesson.recap, ...(lesson.review ?? []), ...(lesson.cases ?? [])].length > 0 && (
        <p className="text-small text-muted">{t("lesson>debrief>returns")}</p>
      )}
      {names !== "" && (
        <p className="text-small text-muted">
          {t(unaided > 0 ? "lesson>ending>mastery" : "lesson>ending>noMastery", { names })}
        </p>
      )}
    </div>
  )
}

interface PathPosition {
  readonly title: string
  readonly all: number
  readonly left: number
}

/** How far the learner is on their path. Undefined if this lesson is not part of it. */
function usePathPosition(lesson: Lesson): PathPosition | undefined {
  const journeys = useProgress((state) => state.journeys)
  const [chosen, byDefault] = [useChosenPath(), useDefaultPath()]
  const { path, lessons = [] } = chosen ?? byDefault ?? {}
  if (!path || isEmbedded || !lessons.some(({ id }) => id === lesson.id)) return undefined
  return { title: path.title, all: lessons.length, left: remaining(lessons, journeys).length }
}

function PathProgress({ lesson }: Pick<Props, "lesson">): ReactNode {
  const t = useText()
  const position = usePathPosition(lesson)
  if (!position) return null
  const { title, all, left } = position
  return (
    <p className={left === 0 ? "font-semibold text-ready" : "-mt-1.5 text-small text-muted"}>
      {left === 0
        ? t("lesson>ending>pathCompleted", { title })
        : `${title} · ${t("course>progress", { done: all - left, all })}`}
    </p>
  )
}

/** Offers the next lesson or assignment, an incident on what this one taught, and another attempt if tasks were skipped. */
export function NextSteps({ lesson, record }: Props): ReactNode {
  const t = useText()
  const next = useNext(lesson)
  const incident = useMatchingIncident(lesson)
  const isAssigned = assignmentsIn(useLibrary()).length > 0
  const isPathCompleted = usePathPosition(lesson)?.left === 0 && !isAssigned
  return (
    <ButtonRow>
      {isPathCompleted && (
        <Button variant="primary" onClick={() => openSitePage("lessons")} data-testid="next-path">
          {t("lesson>ending>nextPath")}
          <ArrowRight size={13} aria-hidden="true" />
        </Button>
      )}
      {next && !isPathCompleted && (
        <Button variant="primary" className="text-left" onClick={() => openAssignment(next)} data-testid="next-lesson">
          {t("lesson>next", { title: next.title })}
          <ArrowRight size={13} aria-hidden="true" className="shrink-0" />
        </Button>
      )}
      {incident && (
        <Button
          icon={Siren}
          variant="secondary"

          onClick={() => openScenario({ name: incident.name })}
          data-testid="matching-incident"
        >
          {t(incident.isOfLesson ? "lesson>ending>incident" : "lesson>ending>earlierIncident")}
        </Button>
      )}
      {(!next || !isCompleted(lesson, record.walk)) && (
        <ConfirmButton
          icon={RotateCcw}
          question={t("lesson>confirmRestart")}
          onConfirm={() => restartLesson(lesson.id)}
        >
          {t("lesson>again")}
        </ConfirmButton>
      )}
    </ButtonRow>
  )
}

function useNext({ id }: Lesson): Assignment | undefined {
  const library = useLibrary()
  const journeys = useProgress((state) => state.journeys)
  const path = useLessonOrder()
  const assignments = assignmentsIn(library)
  const at = assignments.findLastIndex((each) => each.kind === "lesson" && each.name === id)
  if (at >= 0) return assignments[at + 1]
  const next = lessonAfter(id, path, lessonsIn(library), journeys)
  return next && lessonAssignment(next)
}

interface Match {
  readonly name: string
  readonly isOfLesson: boolean
}

/** An incident whose cause the lesson teaches, or else one of its prerequisites. An embed stays with its lesson. */
function useMatchingIncident({ id, needs }: Lesson): Match | undefined {
  const [match, setMatch] = useState<Match>()
  useEffect(() => {
    if (isEmbedded) return
    const find = async (): Promise<void> => {
      const { incidentAbout } = await import("../practice/matching-incident.ts")
      const own = incidentAbout([id])
      const name = own ?? incidentAbout(needs)
      setMatch(name === undefined ? undefined : { name, isOfLesson: own !== undefined })
    }
    // The ending works without the offer.
    find().catch(() => {})
  }, [id, needs])
  return match
}
