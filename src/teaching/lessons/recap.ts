const dayMillis = 86_400_000
/** The spaced repetition intervals, indexed by the number of correct answers in a row. */
const returnsAfterDays = [1, 3, 7, 21] as const

/** The `prediction` of a review that is a task of the task bank. */
export const wholeLesson = ""

/** The `prediction` of a review that is a case. It has the number of cases that were asked before. */
const caseReview = (turn: number): string => `case/${turn}`

function caseTurnOf({ prediction }: Recap): number | undefined {
  const [, turn] = /^case\/(\d+)$/.exec(prediction) ?? []
  return turn === undefined ? undefined : Number(turn)
}

/** A lesson's cases take turns. Undefined for any other kind of review. */
export function caseOfRecap<T>(recap: Recap, cases: readonly T[]): T | undefined {
  const turn = caseTurnOf(recap)
  return turn === undefined ? undefined : cases[turn % cases.length]
}

/** A question or task scheduled for spaced repetition. */
export interface Recap {
  readonly lesson: string
  readonly prediction: string
  /** The number of correct answers in a row. */
  readonly remembered: number
  /** When the question is next due and when it was last asked, in wall-clock milliseconds. */
  readonly dueAt: number
  readonly askedAt: number
}

/** Creates the recap of a question that was just answered in a lesson. It is due the next day. */
export const firstRecap = (lesson: string, prediction: string, now: number): Recap => ({
  lesson,
  prediction,
  remembered: 0,
  dueAt: now + returnsAfterDays[0] * dayMillis,
  askedAt: now,
})

/** The case at the end of a lesson counts as its first review. */
export const recapAfterCase = (lesson: string, right: boolean, now: number): Recap | undefined =>
  nextRecap(firstRecap(lesson, caseReview(0), now), right, now)

/**
 * Reschedules a question: at the next interval after a correct answer, and tomorrow after a wrong one. Returns
 * undefined after a correct answer at the last interval, because the question is then not asked again.
 */
export function nextRecap(recap: Recap, right: boolean, now: number): Recap | undefined {
  const remembered = right ? recap.remembered + 1 : 0
  const days = returnsAfterDays[remembered]
  if (days === undefined) return undefined
  const turn = caseTurnOf(recap)
  const prediction = turn === undefined ? recap.prediction : caseReview(turn + 1)
  return { ...recap, prediction, remembered, dueAt: now + days * dayMillis, askedAt: now }
}

/** A learner's attempt at a task of the bank. */
interface TaskAttempt {
  readonly task: string
  readonly passed: boolean
  readonly endedAt: number
}

/**
 * Brings the reviews of lessons that have tasks up to date. Each such lesson keeps one review besides its cases, also
 * if an earlier release scheduled several questions. An attempt at one of its tasks after it became due reschedules it.
 */
export function withTaskReviews(
  recaps: readonly Recap[],
  tasksOf: (lesson: string) => readonly string[],
  attempts: readonly TaskAttempt[],
): readonly Recap[] {
  const byTime = attempts.toSorted((a, b) => a.endedAt - b.endedAt)
  return recaps.flatMap((recap) => {
    const tasks = tasksOf(recap.lesson)
    if (tasks.length === 0 || caseTurnOf(recap) !== undefined) return [recap]
    const ofLesson = recaps.filter((each) => each.lesson === recap.lesson && caseTurnOf(each) === undefined)
    if (recap !== dueRecap(ofLesson, Infinity)) return []
    let next: Recap | undefined = { ...recap, prediction: wholeLesson }
    for (const { task, passed, endedAt } of byTime)
      if (next && tasks.includes(task) && endedAt >= next.dueAt) next = nextRecap(next, passed, endedAt)
    return next ?? []
  })
}

/** The task for the next review: one that was never tried, or else the one whose last attempt is the oldest. */
export function nextReviewTask(tasks: readonly string[], attempts: readonly TaskAttempt[]): string | undefined {
  const lastTried = (id: string): number =>
    Math.max(0, ...attempts.filter(({ task }) => task === id).map(({ endedAt }) => endedAt))
  return tasks.toSorted((a, b) => lastTried(a) - lastTried(b))[0]
}

/** The same for a review before and after it is rescheduled. */
export const recapKey = (recap: Recap): string =>
  `${recap.lesson}/${caseTurnOf(recap) === undefined ? recap.prediction : caseReview(0)}`

/** The question that has been due for longest. */
export const dueRecap = (recaps: readonly Recap[], now: number): Recap | undefined =>
  recaps.filter(({ dueAt }) => dueAt <= now).toSorted((a, b) => a.dueAt - b.dueAt)[0]

export const daysUntil = ({ dueAt }: Recap, now: number): number => Math.max(1, Math.round((dueAt - now) / dayMillis))
export const daysSince = ({ askedAt }: Recap, now: number): number =>
  Math.max(1, Math.round((now - askedAt) / dayMillis))
