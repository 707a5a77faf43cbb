// Spaced practice. Only the attempts are stored; what is due is computed from them with FSRS.
import { createEmptyCard, fsrs, Rating, type Card } from "ts-fsrs"
import type { Attempt } from "./attempts.ts"
import { fitsWith, type Bank, type BankTask } from "./bank.ts"
import type { Track } from "./curriculum.ts"
import type { TaskSetCode } from "./code.ts"
import { drawTasks } from "./draw.ts"
import { Picker } from "../picker.ts"

/** Without short-term steps, a failed task comes back after a day and not within minutes. */
const scheduler = fsrs({ enable_short_term: false, enable_fuzz: false })

/** A session takes tasks until its length is within `tolerance` of this. */
const sessionMinutes = 10
const tolerance = 2
/** So that a task is due all day, whatever the hour of the last session. */
const dueEarlyMillis = 12 * 3_600_000

export interface Learner {
  readonly attempts: readonly Attempt[]
  /** The tracks in which the learner has completed a lesson. */
  readonly tracks: readonly Track[]
}

interface Memory {
  readonly dueAt: number
  readonly lastFailed: boolean
}

export function memoryOf(attempts: readonly Attempt[]): Memory | undefined {
  const ordered = attempts.toSorted((a, b) => a.endedAt - b.endedAt)
  const [first, last] = [ordered[0], ordered.at(-1)]
  if (!first || !last) return undefined
  const card = ordered.reduce<Card>(
    (before, { passed, endedAt }) => scheduler.next(before, endedAt, passed ? Rating.Good : Rating.Again).card,
    createEmptyCard(first.endedAt),
  )
  return { dueAt: card.due.getTime(), lastFailed: !last.passed }
}

/** The tasks of the next session: failed and other due tasks first, then new ones, then those that are due soonest. */
export function chooseSession(bank: Bank, learner: Learner, now: number, seed: number): readonly BankTask[] {
  const known: readonly Track[] = learner.tracks.length > 0 ? learner.tracks : ["basics"]
  const ranked = new Picker(seed, "tasks/session").shuffled(bank).map((task) => {
    const memory = memoryOf(learner.attempts.filter((attempt) => attempt.task === task.id))
    if (!memory) return { task, rank: known.includes(task.track) ? 2 : 3, dueAt: 0 }
    const isDue = memory.dueAt <= now + dueEarlyMillis
    return { task, rank: isDue ? (memory.lastFailed ? 0 : 1) : 4, dueAt: memory.dueAt }
  })
  const session: BankTask[] = []
  let minutes = 0
  for (const { task } of ranked.toSorted((a, b) => a.rank - b.rank || a.dueAt - b.dueAt)) {
    if (minutes >= sessionMinutes - tolerance) break
    if (session.length > 0 && (minutes + task.minutes > sessionMinutes + tolerance || !fitsWith(task, session)))
      continue
    session.push(task)
    minutes += task.minutes
  }
  return session
}

const comparedSeeds = 500

/**
 * Among the seeds from the code's on, the one whose tasks the learner has attempted least often. The seed is chosen
 * instead of the tasks, so that a code draws the same tasks for everyone.
 */
export function leastFamiliar(bank: Bank, code: TaskSetCode, attempts: readonly Attempt[]): TaskSetCode {
  const counts = new Map<string, number>()
  for (const { task } of attempts) counts.set(task, (counts.get(task) ?? 0) + 1)
  let best = { code, repeats: Infinity }
  for (let i = 0; i < comparedSeeds && best.repeats > 0; i++) {
    const candidate = { ...code, seed: code.seed + i }
    const repeats = drawTasks(bank, candidate).reduce((sum, { task }) => sum + (counts.get(task.id) ?? 0), 0)
    if (repeats < best.repeats) best = { code: candidate, repeats }
  }
  return best.code
}
