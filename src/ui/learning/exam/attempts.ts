import { normalizeStudent } from "../../../core/base/student-name.ts"
import type { SavedCluster } from "../../cluster/saving/cluster-store.ts"
import { scenarioIn } from "../../cluster/saving/label.ts"
import { storage } from "../../platform/storage.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { isRunOf } from "../../../worker/grading/sheets/runs.ts"
import { titleIn } from "../scenario/scenario-store.ts"
import type { Scenario } from "../../navigation/destination.ts"
import { clusterStore } from "../../cluster/saving/cluster-list.ts"

type Exam = Pick<Scenario, "name" | "script">

const prefix = "attempts/"

const countAt = (key: string): number => Number.parseInt(storage.getItem(prefix + key) ?? "") || 0

/** This student's saved attempts at an exam, the most recently saved first. */
export async function savedAttempts(exam: Exam, student: string): Promise<readonly SavedCluster[]> {
  return (await clusterStore.all()).filter(
    (cluster) => isRunOf(cluster, exam) && normalizeStudent(scenarioIn(cluster).student) === normalizeStudent(student),
  )
}

/** Counts a new attempt and returns its number. Deleting an earlier attempt does not lower it. */
export async function countAttempt(exam: Exam, student: string): Promise<number> {
  const keyOf = (name: string): string => JSON.stringify([name, normalizeStudent(student)])
  // Releases up to 0.2.0 counted by title.
  const counted = [exam.name, titleIn(exam)].map(keyOf).map(countAt)
  const attempt = Math.max(...counted, (await savedAttempts(exam, student)).length) + 1
  storage.setItem(prefix + keyOf(exam.name), String(attempt))
  return attempt
}

/** How often each name has started each exam, for a backup. */
export const attemptCounts = (): JsonObject =>
  Object.fromEntries(
    storage
      .keys(prefix)
      .map((key) => key.slice(prefix.length))
      .map((key) => [key, countAt(key)]),
  )

export function restoreAttemptCounts(counts: JsonObject): void {
  for (const [key, count] of Object.entries(counts))
    if (typeof count === "number" && count > countAt(key)) storage.setItem(prefix + key, String(count))
}
