// How often a name has started an exam, whether or not a course assigns it. The exam's result reports that number.
import { normalizeStudent } from "../../../../core/base/student-name.ts"
import type { SavedCluster } from "../../../cluster/saving/cluster-store.ts"
import { scenarioIn } from "../../../cluster/saving/label.ts"
import { storage } from "../../../platform/storage.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { isRunOf } from "../../../../worker/grading/sheets/runs.ts"
import { titleIn } from "../scenario-store.ts"
import type { Scenario } from "../../../navigation/destination.ts"
import { clusterStore } from "../../../cluster/saving/cluster-list.ts"

type Exam = Pick<Scenario, "name" | "script">

const prefix = "attempts/"

const countAt = (key: string): number => Number.parseInt(storage.getItem(prefix + key) ?? "") || 0

/** This student's saved attempts at an exam, the most recently saved first. */
export async function savedAttempts(exam: Exam, student: string): Promise<readonly SavedCluster[]> {
  return (await clusterStore.all()).filter(
    (cluster) => isRunOf(cluster, exam) && normalizeStudent(scenarioIn(cluster).student) === normalizeStudent(student),
  )
}

const keyOf = (exam: string, student: string): string => JSON.stringify([exam, normalizeStudent(student)])

/** Deleting an earlier attempt does not lower the number. With `isCounted`, the attempt has been counted already. */
export async function nextExamAttempt(exam: Exam, student: string, isCounted: boolean): Promise<number> {
  // Releases up to 0.2.0 counted by title.
  const counted = Math.max(...[exam.name, titleIn(exam)].map((name) => countAt(keyOf(name, student))))
  return Math.max(isCounted ? counted - 1 : counted, (await savedAttempts(exam, student)).length) + 1
}

export const countExamAttempt = (
  { name }: Exam,
  { student, attempt }: { readonly student: string; readonly attempt: number },
): void => restoreAttemptCounts({ [keyOf(name, student)]: attempt })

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
