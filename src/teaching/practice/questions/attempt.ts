// One sitting of the exam: which questions it has, what was answered, and its score.
import { optional, record } from "../../../core/base/shape/record.ts"
import { booleanShape, integerShape, text } from "../../../core/base/shape/scalars.ts"
import { list, type Shaped } from "../../../core/base/shape/shape.ts"
import { Picker } from "../picker.ts"
import { apportion } from "../tasks/draw.ts"
import type { Question } from "./bank.ts"
import { domains, examMinutes, passPercent, questionCount } from "./curriculum.ts"
import type { TimeFactor } from "../../../core/base/time-factor.ts"
import { extendedLimit, timeFactorShape } from "../../../core/base/time-limit.ts"
import { minutes, type Micros } from "../../../core/base/time.ts"

const wallMillis = integerShape(0, Number.MAX_SAFE_INTEGER)

/** A question's right choice is number 0, and its wrong ones follow. */
const choiceNumber = integerShape(0, 3)
export const rightChoice = 0

const item = record({
  id: text({ max: 40 }),
  order: list(choiceNumber, { min: 4, max: 4 }),
  chosen: optional(choiceNumber),
  isFlagged: booleanShape,
})

/** It lists its questions instead of a seed, so that a stored attempt stays the same when the bank grows. */
export const attemptShape = record({
  items: list(item, { min: 1, max: questionCount }),
  current: integerShape(0, questionCount - 1),
  /** In an untimed attempt it has no effect, and is that of the standard time. */
  deadline: wallMillis,
  timeFactor: optional(timeFactorShape),
  endedAt: optional(wallMillis),
})

export type Item = Shaped<typeof item>
export type Attempt = Shaped<typeof attemptShape>

/** Draws each domain's share of questions. Those in `seen` are drawn only when a domain has no others left. */
export function drawAttempt(
  bank: readonly Question[],
  seed: number,
  now: number,
  seen: readonly string[] = [],
  timeFactor?: TimeFactor,
): Attempt {
  const picker = new Picker(seed, "questions")
  const counts = apportion(
    questionCount,
    domains.map(({ weight }) => weight),
  )
  const drawn = domains.flatMap((domain, i) =>
    picker
      .shuffled(bank.filter((question) => question.domain === domain))
      .toSorted((a, b) => Number(seen.includes(a.id)) - Number(seen.includes(b.id)))
      .slice(0, counts[i]),
  )
  const items = picker.shuffled(drawn).map(({ id }) => ({ id, order: picker.shuffled([0, 1, 2, 3]), isFlagged: false }))
  return {
    items,
    current: 0,
    deadline: now + durationMillis(timeFactor),
    ...(timeFactor !== undefined && { timeFactor }),
  }
}

/** The time limit with this extra time. */
export const timeLimitWith = (factor: number | undefined): Micros => extendedLimit(minutes(examMinutes), factor)

const durationMillis = (factor: TimeFactor | undefined): number =>
  Math.round(timeLimitWith(factor === "untimed" ? undefined : factor) / 1_000)

export const startedAt = ({ deadline, timeFactor }: Attempt): number => deadline - durationMillis(timeFactor)

/** When the time is up. */
export const endOf = ({ deadline, timeFactor }: Attempt): number => (timeFactor === "untimed" ? Infinity : deadline)

export const choicesOf = ({ right, wrong }: Question): readonly string[] => [right, ...wrong]

export interface Score {
  readonly points: number
  readonly pointsMax: number
  readonly passed: boolean
}

export function scoreOf(items: readonly Item[]): Score {
  const points = items.filter(({ chosen }) => chosen === rightChoice).length
  return { points, pointsMax: items.length, passed: points * 100 >= items.length * passPercent }
}
