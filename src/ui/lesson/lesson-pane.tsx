import type { Lesson, Problem } from "../../lessons/contract.ts"
import { isAtEnd, waits } from "../../lessons/walk.ts"
import { goTo } from "../keep/keeper.ts"
import { useKeeping } from "../keep/keeping.ts"
import { useText } from "../text.ts"
import { Waiting } from "../widgets/waiting.tsx"
import { exploreAlone } from "./arrival.ts"
import { Act, Acts } from "./card.tsx"
import { useClassroom } from "./classroom.ts"
import { LessonView } from "./lesson-view.tsx"
import { untaken, useLearnt, type Journey } from "./progress.ts"
import { closeLesson, openLessonNamed } from "./teacher.ts"
import { Restart } from "./restart.tsx"
import { CoursePage } from "../course/course-page.tsx"
import { lessonsIn, useLibrary } from "../course/library.ts"
import { PaneHeader } from "../course/pane-header.tsx"

/** The course page, or the open lesson. */
export function LessonPane() {
  const t = useText()
  const { lesson, problems, preparing, welcomes, restarts } = useClassroom((state) => state)
  const journey = useLearnt(({ journeys }) => (lesson ? journeys[lesson.id] : undefined)) ?? untaken
  const item = lessonsIn(useLibrary()).findLast(({ id }) => id === lesson?.id)
  const here = useKeeping(({ id }) => id)
  const isElsewhere = journey.cluster !== "" && journey.cluster !== here
  const isOpen = lesson !== undefined || problems.length > 0 || preparing
  return (
    <div className="flex h-full flex-col bg-surface" data-testid="lesson-pane">
      <header className="shrink-0 border-b border-line">
        <PaneHeader
          title={lesson?.title ?? t("lesson>title")}
          exit={isOpen ? { label: t("course>exitLesson"), run: closeLesson } : undefined}
          item={item}
        />
        {lesson && <Way lesson={lesson} journey={journey} />}
        {lesson && !preparing && isElsewhere && <Elsewhere lesson={lesson} journey={journey} />}
      </header>
      <section
        key={String(isOpen)}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
        tabIndex={0}
        aria-label={lesson?.title ?? t("lesson>title")}
        className="min-h-0 flex-1 scroll-py-3 overflow-y-auto outline-offset-[-2px]"
        lang={lesson?.language}
        data-lesson
      >
        {problems.length > 0 && <Problems problems={problems} />}
        {preparing && (
          <Waiting
            text={t(lesson ? "lesson>setting" : "lesson>reading")}
            className="px-4 py-3 text-muted"
            data-testid="preparing"
          />
        )}
        {!isOpen && <CoursePage />}
        {lesson && !preparing && (
          // A lesson's controls act only on its own cluster.
          <fieldset disabled={isElsewhere} className="min-w-0">
            <LessonView
              key={`${lesson.id} ${journey.attempts} ${restarts}`}
              lesson={lesson}
              journey={journey}
              isElsewhere={isElsewhere}
            />
            {!isElsewhere && !isAtEnd(lesson, journey.walk) && <Restart lesson={lesson} journey={journey} />}
          </fieldset>
        )}
      </section>
      {welcomes && <Leave />}
    </div>
  )
}

/** Offers a newcomer to skip the guided lesson. */
function Leave() {
  const t = useText()
  return (
    <footer className="flex shrink-0 flex-wrap items-center border-t border-line px-2 py-1.5 text-small text-muted">
      <Act className="text-text" onClick={exploreAlone} data-testid="explore-alone">
        {t("lesson>alone")}
      </Act>
      <span className="px-2">{t("lesson>later")}</span>
    </footer>
  )
}

/** A progress bar with one segment for each step that needs an action. */
function Way({ lesson, journey: { walk } }: { readonly lesson: Lesson; readonly journey: Journey }) {
  const t = useText()
  const beads = lesson.steps.flatMap((step, i) => (waits(step) ? [walk.past[i] !== undefined] : []))
  const done = beads.filter(Boolean).length
  return (
    <div title={t("lesson>progress", { done, all: beads.length })} className="flex gap-1 px-4 pb-2" data-testid="way">
      <progress
        className="sr-only"
        aria-label={t("lesson>progress", { done, all: beads.length })}
        value={done}
        max={beads.length}
      />
      {beads.map((isDone, i) => (
        <span
          key={i}
          aria-hidden="true"
          className={`h-1 flex-1 rounded-full transition-colors duration-200 ${isDone ? "bg-accent" : "bg-track"}`}
        />
      ))}
    </div>
  )
}

/** Shown while another cluster is open. It offers to return to the lesson's cluster, or to restart the lesson. */
function Elsewhere({ lesson, journey: { cluster } }: { readonly lesson: Lesson; readonly journey: Journey }) {
  const t = useText()
  const isKept = useKeeping(({ kept }) => kept.some(({ id }) => id === cluster))
  return (
    <div
      className="mx-3 mb-3 grid gap-1 rounded-card border border-line bg-canvas px-3 py-2 text-small"
      data-testid="elsewhere"
    >
      {t("lesson>elsewhere")}
      <Acts>
        {isKept && (
          <Act primary onClick={() => void goTo(cluster)}>
            {t("lesson>back")}
          </Act>
        )}
        <Act primary={!isKept} onClick={() => void openLessonNamed(lesson.id, true)}>
          {t("lesson>again")}
        </Act>
      </Acts>
    </div>
  )
}

/** The errors that the lesson's author must fix. */
function Problems({ problems }: { readonly problems: readonly Problem[] }) {
  const t = useText()
  return (
    <div role="alert" className="grid gap-2 px-4 py-3">
      <p className="font-medium">{t("lesson>broken")}</p>
      <ul className="grid gap-2 text-small">
        {problems.map(({ file, line, field, message }, i) => (
          <li key={i}>
            <span className="block text-muted">{t("lesson>problem", { file, line })}</span>
            {field !== "" && <code>{field}</code>} {message}
          </li>
        ))}
      </ul>
    </div>
  )
}
