import type { Json, JsonObject } from "../../../../core/base/json.ts"
import { storedDrafts, toStored } from "../../../instructor/builder/draft-store.ts"
import { allImports } from "../../../learning/course/library.ts"
import { editedActivities, editorTextOf } from "../../../tools/editor/keep-draft.ts"
import { allKeptTexts } from "../../../tools/editor/kept-text.ts"
import { sandboxActivity } from "../../../cluster/saving/cluster-store.ts"
import { download } from "../../../platform/download.ts"
import { readTaskMarks } from "../../../learning/scenario/task-marks.ts"
import { storedSettings } from "../../../view-state/settings.ts"
import { historyOf } from "../../../tools/terminal/history.ts"
import { backupHeader, type BackupContents } from "./format.ts"
import { currentWork } from "../../../learning/course/work.ts"
import { attemptCounts } from "../../../learning/scenario/attempts/exam-count.ts"
import { storedAttempt } from "../../../learning/quiz/attempt-store.ts"
import { chosenPath } from "../../../learning/course/chosen-path.ts"
import { savedQueries } from "../../../view-state/saved-queries.ts"
import { currentCluster } from "../../../cluster/saving/current-cluster.ts"
import { dismissNotice, shownNotice } from "../../../cluster/saving/notices.ts"
import { noteBackup } from "../../../cluster/saving/persistence.ts"
import { resumed } from "../../../cluster/saving/last-position.ts"

/** Downloads everything as one file, including what could not be stored. */
export async function downloadBackup(): Promise<void> {
  const work = await currentWork()
  const { id: openId } = currentCluster.getState()
  const contents: BackupContents = {
    ...work,
    clusters: work.clusters.map((cluster) =>
      cluster.id === openId ? cluster : { ...cluster, saved: resumed(cluster) },
    ),
    attempts: attemptCounts(),
    quiz: storedAttempt(),
    queries: savedQueries(),
    path: chosenPath.getState(),
    imports: await allImports(),
    editor: editorTextOf(sandboxActivity),
    editors: editedActivities().flatMap((activity) =>
      activity === sandboxActivity ? [] : { activity, ...editorTextOf(activity) },
    ),
    keptTexts: Object.entries(allKeptTexts()).map(([name, text]) => ({ name, text })),
    drafts: storedDrafts().map(({ draft }) => toStored(draft)),
    settings: storedSettings() as JsonObject,
    taskMarks: [...readTaskMarks()].map(([cluster, marks]) => ({ cluster, ...marks })),
    history: { laptop: historyOf("laptop").lines, node: historyOf("node").lines },
  }
  const day = new Date().toISOString().slice(0, 10)
  download(`orrery-backup-${day}.json`, { ...backupHeader, ...contents } as unknown as Json)
  noteBackup()
  if (shownNotice.getState()?.say === "evictable") dismissNotice()
}
