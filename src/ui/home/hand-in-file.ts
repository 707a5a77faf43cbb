import { textAt } from "../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { orreryVersion } from "../../core/base/orrery-version.ts"
import type { LessonRecord } from "../../teaching/lessons/progress.ts"
import type { HandIn } from "../../worker/protocol/class-sheet.ts"
import { progressStore } from "../course/progress.ts"
import { downloadText, fileNameOf } from "../platform/download.ts"
import { saved } from "../saved-clusters/autosave.ts"
import { clusterStore } from "../saved-clusters/claim.ts"
import type { SavedCluster } from "../saved-clusters/cluster-store.ts"
import { inputBodies } from "../saved-clusters/label.ts"

/** The work in this browser that can be handed in. */
export interface Work {
  readonly lessons: readonly LessonWork[]
  /** The clusters of drills, incidents and exams. */
  readonly runs: readonly SavedCluster[]
}

interface LessonWork {
  readonly id: string
  readonly record: LessonRecord
  readonly clusters: readonly SavedCluster[]
}

function scriptIn(cluster: SavedCluster): JsonObject {
  const script = inputBodies(cluster).find(({ type }) => type === "play/start")?.["script"]
  return isObject(script) ? script : {}
}

/** Daily practice, or a task that was reopened from an exam. */
const isOwnPractice = (script: JsonObject): boolean => "practice" in script && "taskSet" in script

export async function collectWork(): Promise<Work> {
  await saved()
  const all = (await clusterStore.all()).map((cluster) => ({ cluster, script: scriptIn(cluster) }))
  const lessons = Object.entries(progressStore.getState().journeys).map(([id, record]) => {
    // The proof that a restarted lesson was completed is in the cluster of an earlier attempt.
    const wasRestarted = record.doneAt !== undefined && record.attempts > 1
    const own = all.filter(
      ({ cluster, script }) => cluster.id === record.cluster || (wasRestarted && textAt(script, "lesson") === id),
    )
    return { id, record, clusters: own.map(({ cluster }) => cluster) }
  })
  const runs = all.filter(
    ({ script }) =>
      !("lesson" in script) &&
      !isOwnPractice(script) &&
      ("goals" in script || "tasks" in script || "stopWhen" in script),
  )
  return { lessons, runs: runs.map(({ cluster }) => cluster) }
}

/** Returns the name of the file. */
export function downloadHandIn(student: string, { lessons, runs }: Work): string {
  const file: HandIn = {
    kind: "OrreryHandIn",
    version: 1,
    orreryVersion,
    student,
    createdAt: Date.now(),
    lessons: Object.fromEntries(lessons.map(({ id, record }) => [id, record])),
    clusters: [...lessons.flatMap(({ clusters }) => clusters), ...runs].map(({ id, saved: recording }) => ({
      id,
      saved: recording,
    })),
  }
  const name = `${fileNameOf(student, "student")}.hand-in.json`
  downloadText(name, JSON.stringify(file), "application/json")
  return name
}
