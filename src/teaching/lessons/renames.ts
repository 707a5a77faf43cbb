// A task is renamed if its id is gone, and a new task has the same check.
import { fingerprint } from "../../core/base/hash.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { Lesson } from "./contract.ts"
import { goalsIn } from "./lesson-state.ts"
import { earnedTasks, type LessonRecord } from "./progress.ts"
import { nameInId, stepIds } from "./step-ids.ts"
import { withoutWording } from "./wording.ts"
import { canonicalJson } from "../../core/base/canonical-json.ts"

/** What a goal checks, whatever its name, its wording and the mark that opens it. Undefined if the script lacks it. */
export function checkOf(script: JsonObject, goal: string): string | undefined {
  const found = listAt(script, "goals").find(({ name }) => name === goal)
  if (!found) return undefined
  // A lab's verify script counts without its path and its comment lines.
  const verify = textAt(found, "verify", "stdin").replaceAll(/^[ \t]*(#(?!!).*)?\r?\n/gm, "")
  return fingerprint(canonicalJson(withoutWording({ goals: [{ ...found, name: "", since: "", verify }] })), 1)
}

/** The fingerprint of each task's checks, by step id. They are short, because an LMS stores little. */
export function taskChecks(lesson: Lesson): Readonly<Record<string, string>> {
  const ids = stepIds(lesson)
  return Object.fromEntries(
    lesson.steps.flatMap((step, i) => {
      const checks = goalsIn(step).map((goal) => checkOf(lesson.script, goal))
      return checks.length > 0 ? [[ids[i], fingerprint([step.type, ...checks].join(), 1).slice(0, 8)]] : []
    }),
  )
}

/** The record with the ids that its tasks have now. */
export function withRenamedTasks(lesson: Lesson, record: LessonRecord): LessonRecord {
  const { steps, checks: before = {} } = record
  const checks = taskChecks(lesson)
  const renames = new Map<string, string>()
  for (const [id, check] of Object.entries(checks)) {
    const former = steps?.find((each) => before[each] === check && !(each in checks) && !renames.has(each))
    if (former !== undefined && !steps?.includes(id)) renames.set(former, id)
  }
  if (!steps || renames.size === 0) return { ...record, checks }
  const names = new Map([...renames].map(([from, to]) => [nameInId(from), nameInId(to)]))
  return {
    ...record,
    checks,
    steps: steps.map((id) => renames.get(id) ?? id),
    earned: withKeys(earnedTasks(record), renames),
    ...(record.doneFor && { doneFor: withKeys(record.doneFor, renames) }),
    hints: withKeys(record.hints, names),
  }
}

const withKeys = <T>(values: Readonly<Record<string, T>>, keys: ReadonlyMap<string, string>): Record<string, T> =>
  Object.fromEntries(Object.entries(values).map(([key, value]) => [keys.get(key) ?? key, value]))
