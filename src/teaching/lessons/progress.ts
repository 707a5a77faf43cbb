import { isObject, type Json } from "../../core/base/json.ts"
import { optional, record } from "../../core/base/shape/record.ts"
import { oneOf, text, booleanShape, integerShape } from "../../core/base/shape/scalars.ts"
import { dictionary, list, type Shape, type Shaped } from "../../core/base/shape/shape.ts"
import { isDoneFor } from "./done-for.ts"
import { recapKey, type Recap } from "./recap.ts"
import { version1StepIds, tasksAmong } from "./step-ids.ts"
import { timeFactorShape } from "../../core/base/time-limit.ts"

const name = /^[\w-]{1,60}$/
const byPosition = <T>(shape: Shape<T>) => dictionary(shape, { name: /^\d{1,3}$/, max: 1_000 })
const taskKeys = { name: /^\w+:.{1,100}$/, max: 1_000 }
const byTask = dictionary(text({ max: 100 }), taskKeys)
const wallMillis = integerShape(0, 8_640_000_000_000_000)
const count = integerShape(0, Number.MAX_SAFE_INTEGER)

/** The longest value of an expression that is saved. */
export const valueMax = 2_000

const lessonRecord = record({
  /** The id of the saved cluster in which the lesson runs. */
  cluster: text({ max: 100 }),
  /** The id of the step at each position that `walk` and `lasted` mention. */
  steps: optional(list(text({ max: 500 }), { max: 1_000 })),
  /** The fingerprint of the goals and timeline that the cluster was last given. */
  script: optional(text({ max: 100 })),
  /** The fingerprint of what the cluster was created with. Releases up to 0.1.0 did not save it. */
  setup: optional(text({ max: 100 })),
  walk: record({
    open: integerShape(0, 1_000),
    past: byPosition(oneOf("done", "skipped")),
    guesses: dictionary(text({ max: 100 }), { name, max: 100 }),
    values: byPosition(dictionary(text({ max: valueMax }), { name: /^[^]{1,500}$/, max: 100 })),
  }),
  attempts: count,
  /** The tasks that were passed in any attempt, by step id, each with the cluster that proves it. See `earnedTasks`. */
  earned: optional(byTask),
  /** The tasks that Orrery did for the learner, by step id, each with the latest attempt in which it did. */
  doneFor: optional(dictionary(count, taskKeys)),
  /** The fingerprint of each task's checks, by which a renamed task is recognized. */
  checks: optional(byTask),
  /** Simulated microseconds that each run step took. */
  lasted: byPosition(count),
  /** The number of hints opened, by goal. */
  hints: dictionary(integerShape(0, 100), { name, max: 100 }),
  /** The simulated time and the branch at which the current step opened. */
  checkpoint: optional(record({ at: count, branch: count })),
  /** When the lesson was last opened. */
  openedAt: optional(wallMillis),
  /** When a task was last added to `earned`. */
  earnedAt: optional(wallMillis),
  /** When the lesson was first completed. */
  doneAt: optional(wallMillis),
})

const recap = record({
  lesson: text({ max: 60 }),
  prediction: text({ max: 60 }),
  remembered: integerShape(0, 10),
  dueAt: wallMillis,
  askedAt: wallMillis,
})

const scenarioResult = record({
  passed: booleanShape,
  points: count,
  pointsMax: count,
  endedAt: wallMillis,
  /** The simulated time that an incident took. */
  seconds: optional(count),
  /** Only for the quiz. Other work has its factor in its recording. */
  timeFactor: optional(timeFactorShape),
})

/** A learner's progress in one lesson. */
export type LessonRecord = Shaped<typeof lessonRecord>
/** The result of one run of a scenario. */
export type ScenarioResult = Shaped<typeof scenarioResult>

/** A learner's progress, as the browser stores it and a file exports it. */
export interface Progress {
  readonly version: 2
  readonly journeys: Readonly<Record<string, LessonRecord>>
  readonly recaps: readonly Recap[]
  /** The best result of each scenario, by name. */
  readonly scenarios: Readonly<Record<string, ScenarioResult>>
}

/** The progress of a new learner. */
export const noProgress: Progress = { version: 2, journeys: {}, recaps: [], scenarios: {} }

/** The readable part of a progress file. */
export interface ProgressRead {
  readonly progress: Progress
  /** The fields and entries that were not understood, and why. */
  readonly problems: readonly string[]
  /** Whether `progress` has everything that was stored, understood or not. */
  readonly isComplete: boolean
  /** The saved clusters that an export carries, not yet validated. */
  readonly clusters: readonly Json[]
}

/**
 * Reads progress of any version. An entry keeps the fields that a later release has added to it. A damaged entry is
 * skipped, and the rest is kept.
 */
export function readProgress(content: string): ProgressRead | { readonly error: string } {
  let value: Json
  try {
    value = JSON.parse(content.trim()) as Json
  } catch {
    return { error: "it is not JSON" }
  }
  const { version, journeys, recaps = [], scenarios = {}, clusters, ...unknown } = isObject(value) ? value : {}
  if (typeof version !== "number" || !isObject(journeys)) return { error: "it is not a progress file" }

  const problems = Object.keys(unknown).map((field) => `${field}: unknown field`)
  if (version > noProgress.version) problems.push(`version: ${version} is from a newer release`)
  let isComplete = problems.length === 0
  function entries<T>(field: string, collection: Json, shape: Shape<T>): (readonly [string, T])[] {
    if (typeof collection !== "object" || collection === null) {
      problems.push(`${field}: must be a mapping or a list`)
      isComplete = false
      return []
    }
    return Object.entries<Json>(collection).flatMap(([key, entry]) => {
      const found = shape.problems(entry, `${field}.${key}`)
      problems.push(...found.map(({ path, message }) => `${path}: ${message}`))
      const isReadable = found.every(({ message }) => message.startsWith("unknown field"))
      isComplete &&= isReadable
      return isReadable ? [[key, entry as T] as const] : []
    })
  }
  const lessons = entries("journeys", journeys, lessonRecord).map(([lesson, saved]): [string, LessonRecord] => {
    const steps = version === 1 ? version1StepIds.get(lesson) : undefined
    return [lesson, steps ? { ...saved, steps } : saved]
  })
  const progress: Progress = {
    version: 2,
    journeys: Object.fromEntries(lessons),
    recaps: entries("recaps", recaps, recap).map(([, entry]) => entry),
    scenarios: Object.fromEntries(entries("scenarios", scenarios, scenarioResult)),
  }
  return { progress, problems, isComplete, clusters: Array.isArray(clusters) ? clusters : [] }
}

/** The ids of the tasks that the learner has done themselves in the current attempt. */
function doneTasks(saved: LessonRecord): readonly string[] {
  const { steps = [], walk } = saved
  return tasksAmong(steps).filter((task) => walk.past[steps.indexOf(task)] === "done" && !isDoneFor(saved, task))
}

const provenIn = (cluster: string, tasks: readonly string[]): Record<string, string> =>
  Object.fromEntries(tasks.map((task) => [task, cluster]))

/** A record's `earned`. Releases up to 0.2.0 saved only the current attempt, and whether any was completed. */
export function earnedTasks(saved: LessonRecord): Readonly<Record<string, string>> {
  const { earned, doneAt, cluster, steps = [] } = saved
  const implied = earned === undefined && doneAt !== undefined ? tasksAmong(steps) : doneTasks(saved)
  return { ...provenIn(cluster, implied), ...earned }
}

/** Changes a record. What it has earned outlasts a restart, a new cluster and an edit of the lesson. */
export function changeRecord(before: LessonRecord, change: Partial<LessonRecord>): LessonRecord {
  const after = { ...before, ...change }
  if (before.steps === undefined) return after
  const wereDone = doneTasks(before)
  const justDone = doneTasks(after).filter((task) => !wereDone.includes(task))
  return { ...after, earned: { ...earnedTasks(before), ...change.earned, ...provenIn(after.cluster, justDone) } }
}

/** The ids of the clusters that a record refers to. */
export const clustersOf = (saved: LessonRecord): readonly string[] =>
  [...new Set([saved.cluster, ...Object.values(earnedTasks(saved))])].filter((id) => id !== "")

/** Combines two sets of progress: the furthest place in each lesson, the best result, the latest recap. */
export function mergeProgress(own: Progress, other: Progress): Progress {
  const recaps = [...other.recaps, ...own.recaps].toSorted((a, b) => a.askedAt - b.askedAt)
  return {
    version: 2,
    journeys: mergeBy(own.journeys, other.journeys, furthest),
    recaps: [...new Map(recaps.map((each) => [recapKey(each), each])).values()],
    scenarios: mergeBy(own.scenarios, other.scenarios, best),
  }
}

/**
 * When two tabs write at the same moment, the later write lacks the earlier one. Adds to `stored` a tab's `own` results
 * and the lesson in its open cluster. Returns `stored` itself if nothing was lost.
 */
export function withLostWork(stored: Progress, own: Progress, openCluster: string): Progress {
  const lessons = Object.entries(own.journeys).filter(([lesson, mine]) => {
    const theirs = stored.journeys[lesson]
    if (openCluster === "" || mine.cluster !== openCluster) return false
    if (theirs?.cluster !== openCluster) return !theirs || theirs.attempts < mine.attempts
    const lacksTask = Object.keys(earnedTasks(mine)).some((task) => !Object.hasOwn(earnedTasks(theirs), task))
    return lacksTask || theirs.walk.open < mine.walk.open || (theirs.doneAt === undefined && mine.doneAt !== undefined)
  })
  const scenarios = mergeBy(stored.scenarios, own.scenarios, best)
  const hasAllResults = Object.entries(scenarios).every(([key, result]) => stored.scenarios[key] === result)
  if (lessons.length === 0 && hasAllResults) return stored
  const repaired = lessons.map(([lesson, mine]) => [lesson, withCreditOf(mine, stored.journeys[lesson] ?? mine)])
  return { ...stored, journeys: { ...stored.journeys, ...Object.fromEntries(repaired) }, scenarios }
}

/** Progress whose clusters were stored under other ids. */
export function withClusterIds(progress: Progress, ids: ReadonlyMap<string, string>): Progress {
  const idOf = (cluster: string): string => ids.get(cluster) ?? cluster
  const moved = ({ cluster, earned, ...rest }: LessonRecord): LessonRecord => ({
    ...rest,
    cluster: idOf(cluster),
    ...(earned && { earned: Object.fromEntries(Object.entries(earned).map(([task, proof]) => [task, idOf(proof)])) }),
  })
  return {
    ...progress,
    journeys: Object.fromEntries(Object.entries(progress.journeys).map(([id, each]) => [id, moved(each)])),
  }
}

function mergeBy<T>(
  own: Readonly<Record<string, T>>,
  other: Readonly<Record<string, T>>,
  choose: (own: T, other: T) => T,
): Record<string, T> {
  const merged = new Map(Object.entries(own))
  for (const [key, value] of Object.entries(other)) merged.set(key, choose(merged.get(key) ?? value, value))
  return Object.fromEntries(merged)
}

function furthest(own: LessonRecord, other: LessonRecord): LessonRecord {
  const lead = (partOf: (saved: LessonRecord) => object): number =>
    Object.keys(partOf(other)).length - Object.keys(partOf(own)).length
  const [chosen, behind] = (lead(({ walk }) => walk.past) || lead(earnedTasks)) > 0 ? [other, own] : [own, other]
  return withCreditOf(chosen, behind)
}

/** A record with the tasks and the completion of another, and the time by which the two had earned it all. */
function withCreditOf(own: LessonRecord, other: LessonRecord): LessonRecord {
  if (own === other) return own
  const earned = { ...earnedTasks(other), ...earnedTasks(own) }
  const tasks = Object.keys(earned)
  const timesOf = (task: string): readonly number[] =>
    [own, other].flatMap((each) => (task in earnedTasks(each) ? (each.earnedAt ?? 0) : []))
  const earnedAt = Math.max(0, ...tasks.map((task) => Math.min(...timesOf(task))))
  const doneAt = Math.min(own.doneAt ?? Infinity, other.doneAt ?? Infinity)
  // The other record counts its own attempts, so none of its numbers means the current attempt of this one.
  const doneFor = { ...Object.fromEntries(Object.keys(other.doneFor ?? {}).map((task) => [task, 0])), ...own.doneFor }
  return {
    ...own,
    ...(Object.keys(doneFor).length > 0 && { doneFor }),
    ...(doneAt < Infinity && { doneAt }),
    ...(earnedAt > 0 && { earnedAt }),
    ...(tasks.length > 0 && { earned }),
  }
}

function best(own: ScenarioResult, other: ScenarioResult): ScenarioResult {
  if (own.passed !== other.passed) return own.passed ? own : other
  // As shares, because the instructor may have changed the points between the two.
  return other.points * own.pointsMax > own.points * other.pointsMax ? other : own
}
