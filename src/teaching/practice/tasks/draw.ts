// Chooses the tasks that a code stands for, and their points.
import { nearest } from "../../../core/base/spelling.ts"
import type { ExamPool } from "../assigned.ts"
import { Picker } from "../picker.ts"
import { fitsWith, type Bank, type BankTask } from "./bank.ts"
import type { TaskSetCode } from "./code.ts"
import { domainsOf, type Domain } from "./curriculum.ts"

export interface DrawnTask {
  readonly task: BankTask
  readonly points: number
  readonly domain?: string
}

/** A code that names tasks which do not exist or cannot share a cluster. */
export class DrawError extends Error {}

const testTaskCount = 6
/** The points of a task outside an exam. */
const taskPoints = 5

export function drawTasks(bank: Bank, code: TaskSetCode): readonly DrawnTask[] {
  if (code.kind === "practice") return namedTasks(bank, code.ids).map((task) => ({ task, points: taskPoints }))
  const picker = new Picker(code.seed, `tasks/${code.kind === "exam" ? code.exam : code.track}`)
  const pool = picker.shuffled(bank.filter(({ edition = 1, alone }) => edition <= code.edition && !alone))
  if (code.kind === "exam") return picker.shuffled(drawExam(pool, domainsOf[code.exam]))
  const ofTrack = pool.filter(({ track }) => track === code.track)
  return take(ofTrack, testTaskCount, []).map((task) => ({ task, points: taskPoints }))
}

/** How often a pool is shuffled in search of enough tasks that can share a cluster. */
const shufflesMax = 50

/** Every seed gets the same number of tasks and points. */
export function drawFromPool(bank: Bank, pool: ExamPool, seed: number): readonly DrawnTask[] {
  const { edition, curriculum, tracks, count } = pool
  if (curriculum) return drawTasks(bank, { kind: "exam", exam: curriculum, edition, seed })
  const named = new Set(pool.tasks.map((id) => taskNamed(bank, id)))
  const candidates = bank.filter(
    (task) => named.has(task) || (tracks.includes(task.track) && (task.edition ?? 1) <= edition && !task.alone),
  )
  const picker = new Picker(seed, "tasks/pool")
  let most = 0
  for (let i = 0; i < shufflesMax; i++) {
    const tasks = take(picker.shuffled(candidates), count, [])
    if (tasks.length === count) return tasks.map((task) => ({ task, points: taskPoints }))
    most = Math.max(most, tasks.length)
  }
  throw new DrawError(
    `The exam needs ${count} tasks, but only ${most} of its ${candidates.length} can share a cluster. Lower count, or add tasks.`,
  )
}

function taskNamed(bank: Bank, id: string): BankTask {
  const task = bank.find((each) => each.id === id)
  if (task) return task
  const meant = nearest(
    id,
    bank.map((each) => each.id),
  )
  throw new DrawError(`There is no task named "${id}".${meant ? ` Did you mean "${meant}"?` : ""}`)
}

function namedTasks(bank: Bank, ids: readonly string[]): readonly BankTask[] {
  const tasks: BankTask[] = []
  for (const id of ids) {
    const task = taskNamed(bank, id)
    if (!fitsWith(task, tasks)) throw new DrawError(`The task "${id}" cannot share a cluster with those before it.`)
    tasks.push(task)
  }
  return tasks
}

function drawExam(pool: Bank, domains: readonly Domain[]): readonly DrawnTask[] {
  const drawn: DrawnTask[] = []
  for (const { id, title, weight, taskCount } of domains) {
    const candidates = pool.filter(({ competencies }) => competencies.some((each) => each.startsWith(id)))
    const earlier = drawn.map(({ task }) => task)
    const tasks = take(candidates, taskCount, earlier).toSorted((a, b) => b.minutes - a.minutes)
    const points = apportion(
      weight,
      tasks.map(() => 1),
    )
    drawn.push(...tasks.map((task, i) => ({ task, points: points[i] as number, domain: title })))
  }
  return drawn
}

/** The first candidates that fit with the earlier tasks. Those that add a competency come first. */
function take(candidates: Bank, count: number, earlier: Bank): Bank {
  const taken: BankTask[] = []
  while (taken.length < count) {
    const fitting = candidates.filter((task) => fitsWith(task, [...earlier, ...taken]))
    const covered = new Set(taken.flatMap(({ competencies }) => competencies))
    const next = fitting.find(({ competencies }) => !competencies.some((each) => covered.has(each))) ?? fitting[0]
    if (!next) break
    taken.push(next)
  }
  return taken
}

/** Splits points in proportion to the weights. Each share is at least 1, and ties go to the earlier one. */
export function apportion(total: number, weights: readonly number[]): readonly number[] {
  const shares = weights.map(() => 1)
  for (let left = total - weights.length; left > 0 && weights.length > 0; left--) {
    const claims = weights.map((weight, i) => weight / ((shares[i] as number) + 0.5))
    const largest = claims.indexOf(Math.max(...claims))
    shares[largest] = (shares[largest] as number) + 1
  }
  return shares
}
