import { Repeat2 } from "lucide-react"
import { useEffect, useId, useState } from "react"
import type { Lesson, LessonTitle } from "../../../teaching/lessons/contract.ts"
import {
  daysSince,
  caseOfRecap,
  recapKey,
  wholeLesson,
  dueRecap,
  nextRecap,
  nextReviewTask,
  withTaskReviews,
  type Recap,
} from "../../../teaching/lessons/recap.ts"
import { verdictIn, verdictOf } from "../../../teaching/lessons/lesson-state.ts"
import { attemptsIn } from "../../../teaching/practice/tasks/attempts.ts"
import { latestEdition } from "../../../teaching/practice/editions.ts"
import { nameOf } from "../../../teaching/practice/tasks/code.ts"
import { lessonsIn, useLibrary } from "../course/library.ts"
import { useText } from "../../widgets/text.ts"
import { Card } from "../../widgets/card.tsx"
import { Guess, Question } from "../lesson/prediction.tsx"
import { progressStore, useProgress, replaceRecap } from "../course/progress.ts"
import { Blocks, type Values } from "../lesson/words.tsx"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { lessonOf } from "../lesson/runner/load-lesson.ts"
import { openScenario } from "../../navigation/links.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { NextReview } from "./next-review.tsx"

const CaseReview = lazyComponent(async () => (await import("./case-review.tsx")).CaseReview)

/** The reviews that are due, one at a time: a task of the bank, a case, or one of the lesson's questions. */
export function RecapCard() {
  const library = useLibrary()
  return library.catalog ? <DueReviews lessons={lessonsIn(library)} /> : null
}

function DueReviews({ lessons }: { readonly lessons: readonly LessonTitle[] }) {
  const t = useText()
  const [now] = useState(Date.now)
  const lessonNamed = (id: string): LessonTitle | undefined => lessons.findLast((each) => each.id === id)
  // Copy the due reviews once, so that an answered question stays until the learner dismisses it.
  const [queue, setQueue] = useState(() => {
    const { recaps, scenarios } = progressStore.getState()
    const reviews = withTaskReviews(recaps, (id) => lessonNamed(id)?.review ?? [], attemptsIn(scenarios))
    return reviews.filter(({ dueAt }) => dueAt <= now)
  })
  const due = dueRecap(queue, now)
  if (!due) return null
  const lesson = lessonNamed(due.lesson)
  const leave = (): void => setQueue(queue.filter((each) => each !== due))
  return (
    <div className="grid gap-1.5" data-testid="reviews">
      <p className="text-small font-medium">{t("course>reviews", { count: queue.length })}</p>
      {lesson?.review?.length && due.prediction === wholeLesson ? (
        <ReviewTask lesson={lesson} days={daysSince(due, now)} onLeave={leave} />
      ) : (
        <RecapQuestion key={recapKey(due)} recap={due} onLeave={leave} />
      )}
    </div>
  )
}

/** Opens one of the tasks as a practice session, with new names and values each time. */
function startReview(tasks: readonly string[]): void {
  const task = nextReviewTask(tasks, attemptsIn(progressStore.getState().scenarios))
  const seed = Math.floor(Math.random() * 1_000_000)
  if (task !== undefined)
    openScenario({ name: nameOf({ kind: "practice", ids: [task], edition: latestEdition, seed }) })
}

interface ReviewTaskProps {
  readonly lesson: LessonTitle
  /** The days since the lesson or its last review. */
  readonly days: number
  readonly onLeave: () => void
}

function ReviewTask({ lesson: { title, review = [] }, days, onLeave }: ReviewTaskProps) {
  const t = useText()
  return (
    <Card icon={Repeat2} title={t("lesson>recap>title")} waits>
      <p className="text-small text-muted">{t("lesson>recap>from", { count: days, title })}</p>
      <p>{t("lesson>recap>task")}</p>
      <ButtonRow>
        <Button variant="primary" onClick={() => startReview(review)} data-testid="start-review">
          {t("lesson>recap>start")}
        </Button>
        <Button onClick={onLeave}>{t("lesson>recap>later")}</Button>
      </ButtonRow>
    </Card>
  )
}

function RecapQuestion({ recap, onLeave }: { readonly recap: Recap; readonly onLeave: () => void }) {
  const t = useText()
  const about = useId()
  const [now] = useState(Date.now)
  const [lesson, setLesson] = useState<Lesson | null>()
  const [answer, setAnswer] = useState<string>()
  const walk = useProgress(({ journeys }) => journeys[recap.lesson]?.walk)
  useEffect(() => void lessonOf(recap.lesson).then((found) => setLesson(found ?? null)), [recap])
  const outcome =
    lesson && walk && verdictIn(lesson, { ...walk, guesses: { [recap.prediction]: "" } }, recap.prediction)
  const asked = caseOfRecap(recap, lesson?.cases ?? [])
  // The lesson was removed or restarted, so its question cannot be asked now.
  const isUnavailable = lesson !== undefined && !outcome && !asked
  useEffect(() => {
    if (isUnavailable) onLeave()
  }, [isUnavailable, onLeave])
  if (lesson && asked) return <CaseReview lesson={lesson} asked={asked} recap={recap} onLeave={onLeave} />
  if (!lesson || !outcome) return null
  const { prediction, truth } = outcome
  const step = lesson.steps.indexOf(prediction)
  const values: Values = new Map(Object.entries(walk.values[step] ?? {}))
  const right = answer !== undefined && verdictOf(prediction, answer, truth) !== "wrong"
  const next = nextRecap(recap, right, now)
  const settle = (given: string): void => {
    const after = nextRecap(recap, verdictOf(prediction, given, truth) !== "wrong", now)
    setAnswer(given)
    replaceRecap(recap, after)
  }
  return (
    <Card icon={Repeat2} title={t("lesson>recap>title")} waits={answer === undefined}>
      <p className="text-small text-muted">
        {t("lesson>recap>from", { count: daysSince(recap, now), title: lesson.title })}
      </p>
      <div id={about} className="grid gap-2.5">
        <Blocks blocks={prediction.blocks} values={values} />
      </div>
      {answer === undefined && (
        <Question
          about={about}
          lesson={lesson}
          prediction={prediction}
          values={values}
          first=""
          onGuess={settle}
          onSkip={onLeave}
        />
      )}
      {answer !== undefined && (
        <output className="appear grid gap-1.5">
          <p>
            {right ? t("lesson>recap>right") : t("lesson>recap>wrong")}{" "}
            <Guess prediction={prediction} guess={truth} values={values} />
          </p>
          <NextReview next={next} now={now} onLeave={onLeave} />
        </output>
      )}
    </Card>
  )
}
