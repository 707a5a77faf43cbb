import { isObject, type Json } from "../../core/base/json.ts"
import { optional, record } from "../../core/base/shape/record.ts"
import { oneOf, text, booleanShape, integerShape } from "../../core/base/shape/scalars.ts"
import { dictionary, list, type Shape, type Shaped } from "../../core/base/shape/shape.ts"
import type { Recap } from "./recap.ts"
import { version1StepIds } from "./step-ids.ts"

const name = /^[\w-]{1,60}$/
const byPosition = <T>(shape: Shape<T>) => dictionary(shape, { name: /^\d{1,3}$/, max: 1_000 })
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
  /** Simulated microseconds that each run step took. */
  lasted: byPosition(count),
  /** The number of hints opened, by goal. */
  hints: dictionary(integerShape(0, 100), { name, max: 100 }),
  /** The simulated time and the branch at which the current step opened. */
  checkpoint: optional(record({ at: count, branch: count })),
  /** When the lesson was last opened. */
  openedAt: optional(wallMillis),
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
  /** The fields and entries that were left out, and why. */
  readonly problems: readonly string[]
  /** The saved clusters that an export carries, not yet validated. */
  readonly clusters: readonly Json[]
}

/** Reads progress of any version. An unknown field or a damaged entry is skipped, and the rest is kept. */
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
  function entries<T>(field: string, collection: Json, shape: Shape<T>): (readonly [string, T])[] {
    if (typeof collection !== "object" || collection === null) {
      problems.push(`${field}: must be a mapping or a list`)
      return []
    }
    return Object.entries<Json>(collection).flatMap(([key, entry]) => {
      const found = shape.problems(entry, `${field}.${key}`)
      problems.push(...found.map(({ path, message }) => `${path}: ${message}`))
      return found.every(({ message }) => message.startsWith("unknown field"))
        ? [[key, shape.parse(entry)] as const]
        : []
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
  return { progress, problems, clusters: Array.isArray(clusters) ? clusters : [] }
}

/** Combines two sets of progress: the furthest place in each lesson, the best result, the latest recap. */
export function mergeProgress(own: Progress, other: Progress): Progress {
  const recaps = [...other.recaps, ...own.recaps].toSorted((a, b) => a.askedAt - b.askedAt)
  return {
    version: 2,
    journeys: mergeBy(own.journeys, other.journeys, furthest),
    recaps: [...new Map(recaps.map((each) => [`${each.lesson}/${each.prediction}`, each])).values()],
    scenarios: mergeBy(own.scenarios, other.scenarios, best),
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
  const chosen = Object.keys(other.walk.past).length > Object.keys(own.walk.past).length ? other : own
  const doneAt = own.doneAt ?? other.doneAt
  return doneAt === undefined ? chosen : { ...chosen, doneAt }
}

function best(own: ScenarioResult, other: ScenarioResult): ScenarioResult {
  if (own.passed !== other.passed) return own.passed ? own : other
  return other.points > own.points ? other : own
}
