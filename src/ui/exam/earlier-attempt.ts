import { normalizeStudent } from "../../base/student-name.ts"
import { clusterStore } from "../saved-clusters/claim.ts"
import type { SavedCluster } from "../saved-clusters/cluster-store.ts"
import { scenarioIn } from "../saved-clusters/label.ts"

/** The most recently saved attempt of this student at the exam with this title. */
export async function findEarlierAttempt(title: string, student: string): Promise<SavedCluster | undefined> {
  return (await clusterStore.all()).find((cluster) => {
    const exam = scenarioIn(cluster)
    return exam.title === title && normalizeStudent(exam.student) === normalizeStudent(student)
  })
}
