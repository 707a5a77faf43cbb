import { withClusterIds } from "../../../../teaching/lessons/progress.ts"
import { restoreDrafts } from "../../../instructor/builder/draft-store.ts"
import { restoreImports } from "../../../learning/course/library.ts"
import { isPlaceholder } from "../../../tools/editor/placeholder.ts"
import { updateEditorText } from "../../../tools/editor/keep-draft.ts"
import { restoreKeptText } from "../../../tools/editor/kept-text.ts"
import { sandboxActivity } from "../../../cluster/saving/cluster-store.ts"
import { markTasks, parseTaskMarks, readTaskMarks } from "../../../learning/scenario/task-marks.ts"
import { restoreSettings } from "../../../view-state/settings.ts"
import { historyOf } from "../../../tools/terminal/history.ts"
import { readBackup, type BackupContents } from "./format.ts"
import { migrateWork } from "../migrations/migrations.ts"
import { mergeClusters, mergeEditor } from "./merge.ts"
import { currentWork, type Work } from "../../../learning/course/work.ts"
import { restoreAttemptCounts } from "../../../learning/scenario/attempts/exam-count.ts"
import { withExamClock } from "../../../learning/scenario/attempts/exam-clocks.ts"
import { restoreAttempt } from "../../../learning/quiz/attempt-store.ts"
import { chosenPath, followPath } from "../../../learning/course/chosen-path.ts"
import { addRuns } from "../../../learning/course/run-log.ts"
import { setStudent } from "../../../learning/course/student.ts"
import { normalizeStudent } from "../../../../core/base/student-name.ts"
import { unaidedIn } from "../../../../teaching/lessons/unaided.ts"
import { saveQueries } from "../../../view-state/saved-queries.ts"
import { restoreProgress } from "../../../learning/course/progress.ts"
import { clusterStore, refreshClusters } from "../../../cluster/saving/cluster-list.ts"
import { dismissNotice, showNotice, shownNotice, type Notice } from "../../../cluster/saving/notices.ts"

/** The most damaged entries that the notice names. */
const namedMax = 3

/** Adds a backup's contents to this browser's, and shows the outcome as a notice. */
export async function restoreBackup(text: string): Promise<void> {
  dismissNotice()
  const notice = await restore(text)
  // A notice that something could not be stored matters more.
  const { say } = shownNotice.getState() ?? {}
  if (say !== "editorUnsaved" && say !== "progressUnsaved") showNotice(notice)
}

async function restore(text: string): Promise<Notice> {
  const read = readBackup(text)
  if (!read.ok) return { say: "backupUnreadable", values: { message: read.error } }
  const [contents, skipped] = [migrateWork(read.value.contents), read.value.skipped]
  const own = await currentWork()
  if (own.course !== undefined && contents.course !== undefined && own.course !== contents.course)
    return { say: "backupOfOtherCourse", values: { theirs: contents.course, ours: own.course } }
  const { added, ids } = mergeClusters(own.clusters, contents.clusters)
  const written = await Promise.all(added.map((cluster) => clusterStore.put(withExamClock(cluster))))
  await refreshClusters()
  restoreProgress(withClusterIds(contents.progress, ids))
  written.push(await restoreImports(contents.imports), restoreDrafts(contents.drafts))
  const student = nameAfterRestore(own, contents)
  setStudent(student)
  restoreAttemptCounts(contents.attempts)
  if (contents.runs?.length) addRuns(contents.runs)
  restoreAttempt(contents.quiz)
  if (contents.queries.length > 0) saveQueries(contents.queries)
  if (chosenPath.getState() === "") followPath(contents.path)
  restoreEditor(contents)
  restoreTaskMarks(contents, ids)
  restoreSettings(JSON.stringify(contents.settings))
  for (const place of ["laptop", "node"] as const) historyOf(place).addOlder(contents.history[place])
  if (written.includes(false)) return { say: "restoredUnsaved", values: {} }
  const other = [own.student, contents.student].find(
    (name) => name && normalizeStudent(name) !== normalizeStudent(student),
  )
  if (other && skipped.length === 0) return { say: "restoredOtherName", values: { name: student, other } }
  const parts = skipped.slice(0, namedMax).join(", ") + (skipped.length > namedMax ? ", …" : "")
  return { say: skipped.length > 0 ? "partlyRestored" : "restored", values: { added: String(added.length), parts } }
}

/** Assignments are drawn from the name, so the backup's replaces one under which nothing was finished here. */
function nameAfterRestore({ student: own = "", progress, runs = [] }: Work, { student: theirs = "" }: Work): string {
  const hasResults =
    runs.some(({ endedAt }) => endedAt !== undefined) ||
    Object.keys(progress.scenarios).length > unaidedIn(progress.scenarios).length
  return hasResults ? own || theirs : theirs || own
}

function restoreEditor({ editor, editors, keptTexts }: BackupContents): void {
  for (const backup of [{ ...editor, activity: sandboxActivity }, ...editors])
    updateEditorText(backup.activity, (own) => mergeEditor(own, backup, isPlaceholder))
  for (const { name, text } of keptTexts) restoreKeptText(name, text)
}

function restoreTaskMarks({ taskMarks }: BackupContents, ids: ReadonlyMap<string, string>): void {
  const own = readTaskMarks()
  for (const [cluster, marks] of parseTaskMarks(taskMarks)) {
    const id = ids.get(cluster) ?? cluster
    if (!own.has(id)) markTasks(id, marks)
  }
  // Only the latest marks are kept, and those must be this browser's own.
  for (const [cluster, marks] of own) markTasks(cluster, marks)
}
