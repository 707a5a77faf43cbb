const dayMillis = 86_400_000
/** The spaced repetition intervals, indexed by the number of correct answers in a row. */
const returnsAfterDays = [1, 3, 7, 21] as const

/** A question scheduled for spaced repetition. */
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

/**
 * Reschedules a question: at the next interval after a correct answer, and tomorrow after a wrong one. Returns
 * undefined after a correct answer at the last interval, because the question is then not asked again.
 */
export function nextRecap(recap: Recap, right: boolean, now: number): Recap | undefined {
  const remembered = right ? recap.remembered + 1 : 0
  const days = returnsAfterDays[remembered]
  return days === undefined ? undefined : { ...recap, remembered, dueAt: now + days * dayMillis, askedAt: now }
}

/** The question that has been due for longest. */
export const dueRecap = (recaps: readonly Recap[], now: number): Recap | undefined =>
  recaps.filter(({ dueAt }) => dueAt <= now).toSorted((a, b) => a.dueAt - b.dueAt)[0]

export const daysUntil = ({ dueAt }: Recap, now: number): number => Math.max(1, Math.round((dueAt - now) / dayMillis))
export const daysSince = ({ askedAt }: Recap, now: number): number =>
  Math.max(1, Math.round((now - askedAt) / dayMillis))
