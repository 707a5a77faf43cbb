import { normalizeStudent } from "../../core/base/student-name.ts"
import { clusterStore } from "../saved-clusters/claim.ts"
import type { SavedCluster } from "../saved-clusters/cluster-store.ts"
import { scenarioIn } from "../saved-clusters/label.ts"
import { storage } from "../state/storage.ts"

/** This student's saved attempts at the exam with this title, the most recently saved first. */
export async function savedAttempts(title: string, student: string): Promise<readonly SavedCluster[]> {
  return (await clusterStore.all()).filter((cluster) => {
    const exam = scenarioIn(cluster)
    return exam.title === title && normalizeStudent(exam.student) === normalizeStudent(student)
  })
}

/** Counts a new attempt and returns its number. Deleting an earlier attempt does not lower it. */
export async function countAttempt(title: string, student: string): Promise<number> {
  const key = `attempts/${JSON.stringify([title, normalizeStudent(student)])}`
  const counted = Number.parseInt(storage.getItem(key) ?? "") || 0
  const attempt = Math.max(counted, (await savedAttempts(title, student)).length) + 1
  storage.setItem(key, String(attempt))
  return attempt
}
