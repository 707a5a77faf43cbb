import type { Json } from "../../core/base/json.ts"
import { mergeProgress, readProgress } from "../../teaching/lessons/progress.ts"
import { translateMessage } from "../../messages/format.ts"
import { clusterStore } from "../saved-clusters/claim.ts"
import { download } from "../platform/download.ts"
import { addCluster, saved } from "../saved-clusters/autosave.ts"
import { asSavedCluster } from "../saved-clusters/cluster-store.ts"
import { progressStore, setLessonRecord } from "../course/progress.ts"

/** Downloads the learner's progress with each lesson's cluster, so that another browser can resume it. */
export async function exportProgress(): Promise<void> {
  await saved()
  const progress = progressStore.getState()
  const used = new Set(Object.values(progress.journeys).map(({ cluster }) => cluster))
  const clusters = (await clusterStore.all()).filter(({ id }) => used.has(id))
  download("orrery-progress.json", { ...progress, clusters } as unknown as Json)
}

/** Merges an exported file into this browser's progress, and returns a message for the learner. */
export async function importProgress(content: string): Promise<string> {
  const read = readProgress(content)
  if ("error" in read) return translateMessage("lesson>keep>unreadable", { message: read.error })
  const merged = mergeProgress(progressStore.getState(), read.progress)
  progressStore.setState(merged, true)
  const clusters = read.clusters.flatMap((entry) => asSavedCluster(entry) ?? [])
  for (const [lesson, lessonRecord] of Object.entries(read.progress.journeys)) {
    if (merged.journeys[lesson]?.walk !== lessonRecord.walk) continue
    const cluster = clusters.find(({ id }) => id === lessonRecord.cluster)
    // Under a new id: this browser may hold an earlier state of the same cluster.
    if (cluster) setLessonRecord(lesson, { cluster: await addCluster(cluster) })
  }
  const [problem] = read.problems
  return problem === undefined
    ? translateMessage("lesson>keep>loaded")
    : translateMessage("savedWork>partlyImported", { problem })
}
