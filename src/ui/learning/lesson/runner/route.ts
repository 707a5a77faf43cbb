// Opens a lesson: resumes it in its cluster, or starts an attempt in a new one.
import { begin, isAtEnd } from "../../../../teaching/lessons/lesson-state.ts"
import { continuedRecord } from "../../../../teaching/lessons/realign.ts"
import { taskChecks } from "../../../../teaching/lessons/renames.ts"
import { stepIds } from "../../../../teaching/lessons/step-ids.ts"
import { scriptId, setupId } from "../../../../teaching/lessons/versions.ts"
import { creditUnaidedTasks } from "../../course/credit.ts"
import { clearError, library, loadLibrary, reportIfUnknown } from "../../course/library.ts"
import { folderOf, lessonOf, loadLesson, versionInProgress } from "./load-lesson.ts"
import { loadOpening } from "./openings.ts"
import { notStarted, progressStore, setLessonRecord } from "../../course/progress.ts"
import { keepOpenFiles } from "../../../tools/editor/files/actions.ts"
import { resetManifests } from "../../../tools/editor/kept-text.ts"
import { world } from "../../../cluster/engine/world.ts"
import { courseHome, type DestinationOf } from "../../../navigation/destination.ts"
import { inOtherTab, type SettledScreen } from "../../../navigation/screen.ts"
import { lessonActivity } from "../../../cluster/saving/activity.ts"
import { ensureCluster } from "../../../cluster/opening/choose-cluster.ts"
import { savedClusters } from "../../../cluster/saving/cluster-list.ts"
import { currentCluster } from "../../../cluster/saving/current-cluster.ts"
import { showNotice, shownNotice } from "../../../cluster/saving/notices.ts"
import { openSavedCluster } from "../../../cluster/opening/open-cluster.ts"
import { startScenario, type StartOptions } from "../../../cluster/opening/start-scenario.ts"
import { isEmbedded } from "../../../platform/is-embedded.ts"
import { forgetAlreadyDone, setWatched, setContinuedTo, stopDoing } from "../lesson-store.ts"
import { packageHost } from "../../../platform/package-host.ts"
import { advance, resendAnswers } from "./advance.ts"
import { followCluster } from "./follow-cluster.ts"
import { checkpointNow, lessonRecordOf } from "./position.ts"
import type { Lesson } from "../../../../teaching/lessons/contract.ts"
import type { LessonOpening, PreparedStart } from "../../../../worker/protocol/lesson-opening.ts"
import type { LessonRead } from "../../../../worker/protocol/lesson.ts"
import type { RouteContext } from "../../../navigation/navigate.ts"
import { waitUntil } from "../../../platform/wait-until.ts"
import { currentPart, partsOf } from "../../../../teaching/lessons/parts.ts"

export async function routeLesson(
  { id, restart }: DestinationOf<"lesson">,
  context: RouteContext,
): Promise<SettledScreen> {
  const { signal, show, redirect } = context
  signal.throwIfAborted()
  clearError()
  setWatched(undefined)
  stopDoing()
  forgetAlreadyDone()
  const loaded = await load(id)
  if (!loaded) return redirect(courseHome)
  const latest = loaded.lesson
  if (!latest) {
    await ensureCluster(signal)
    return { type: "lesson", status: "failed", problems: "problems" in loaded ? loaded.problems : [] }
  }
  const prepared = "start" in loaded ? loaded.start : undefined
  if (!progressStore.getState().journeys[latest.id]) return startAttempt(latest, context, prepared)

  // Only the catalog says whether the progress may belong to an earlier version of the lesson.
  await loadLibrary()
  const lesson = library.getState().catalog && (restart ? latest : await versionInProgress(latest))
  if (!lesson) return redirect(courseHome)
  show({ type: "lesson", status: "opening", lesson })
  const { cluster, walk } = lessonRecordOf(lesson)
  const isBegun = !restart && walk.open > 0
  const isLost = (): boolean => savedClusters.getState().unopened.get(cluster) === "invalid"
  const outcome = isBegun && cluster !== "" && !isLost() ? await openSavedCluster(cluster, signal) : "missing"
  signal.throwIfAborted()
  if (outcome === "in-other-tab") return inOtherTab(cluster)
  // A newer version can still continue in that cluster.
  if (outcome === "unopened" && !isLost()) {
    const notice = shownNotice.getState()
    if (notice) showNotice({ ...notice, restart: id })
    return redirect(courseHome)
  }
  setLessonRecord(lesson.id, { ...continuedRecord(lesson, lessonRecordOf(lesson)), openedAt: Date.now() })
  creditUnaidedTasks(lesson)
  if (outcome === "open" && hasSetup()) {
    // A lab's commands run on one of its machines, which come with the first frame.
    if (lesson.lab) await waitUntil([world], () => world.getState().hosts.size > 0, signal)
    return opened(lesson, true)
  }
  const keepsPlace = isBegun && (!isEmbedded || packageHost) && isHalfDone(lesson)
  return keepsPlace ? resumeInNewCluster(lesson, signal) : startAttempt(latest, context)
}

/** Whether the learner's latest attempt at a lesson has steps left. */
export async function isUnfinished(id: string): Promise<boolean> {
  const lesson = await lessonOf(id)
  return lesson !== undefined && !isAtEnd(lesson, continuedRecord(lesson, lessonRecordOf(lesson)).walk)
}

/** Undefined, with an error on the course home, if there is no such lesson or it cannot be loaded. */
async function load(id: string): Promise<LessonOpening | LessonRead | undefined> {
  const finding = folderOf(id)
  const opening = await loadOpening(id)
  if (opening) return opening
  const folder = await finding
  if (folder === undefined) reportIfUnknown(id)
  return folder === undefined ? undefined : loadLesson(folder)
}

/** Releases up to 0.3.0 could save a lesson's cluster before its setup had started. */
function hasSetup(): boolean {
  const { booted, timeline } = world.getState()
  return (
    booted?.until !== undefined || (timeline?.branches.some(({ inputs }) => inputs > 0) ?? booted?.runs !== undefined)
  )
}

function isHalfDone(lesson: Lesson): boolean {
  const { walk } = lessonRecordOf(lesson)
  return Object.keys(walk.past).length > 0 && !isAtEnd(lesson, walk)
}

function opened(lesson: Lesson, isResumed: boolean): SettledScreen {
  setContinuedTo(currentPart(partsOf(lesson), lessonRecordOf(lesson).walk))
  followCluster(lesson, isResumed)
  return { type: "lesson", status: "open", lesson, cluster: lessonRecordOf(lesson).cluster }
}

/** Each attempt has its own seed. */
const startOptions = (lesson: Lesson, attempt: number): StartOptions => ({
  seed: 1,
  topology: lesson.cluster,
  start: { type: "play/start", script: lesson.script, seed: attempt },
  activity: lessonActivity(lesson.id),
})

async function startAttempt(
  lesson: Lesson,
  { signal, show }: RouteContext,
  prepared?: PreparedStart,
): Promise<SettledScreen> {
  const attempts = lessonRecordOf(lesson).attempts + 1
  show({ type: "lesson", status: "opening", lesson })
  keepOpenFiles()
  resetManifests()
  const onCreated = (cluster: string): void =>
    setLessonRecord(lesson.id, {
      attempts,
      cluster,
      openedAt: Date.now(),
      hints: {},
      steps: stepIds(lesson),
      checks: taskChecks(lesson),
      script: scriptId(lesson),
      setup: setupId(lesson),
      lasted: {},
      walk: notStarted.walk,
    })
  await startScenario({ ...startOptions(lesson, attempts), prepared: prepared?.cluster, onCreated }, signal)
  void advance(lesson, prepared ? [prepared.walk, []] : begin(lesson))
  return opened(lesson, false)
}

/**
 * Resumes a lesson at the learner's current step in a new cluster. Its own cluster was deleted, cannot be opened, or was
 * not included in the file from which the progress was imported.
 */
async function resumeInNewCluster(lesson: Lesson, signal: AbortSignal): Promise<SettledScreen> {
  const { attempts, walk } = lessonRecordOf(lesson)
  // Drop the values that were filled into the text of the steps after the last completed one. They are evaluated again,
  // so that the current task names the new cluster's objects. `explain` steps keep their values, which describe what
  // has already happened.
  const lastDone = Math.max(...Object.keys(walk.past).map(Number))
  const values = Object.fromEntries(
    Object.entries(walk.values).filter(
      ([step]) => Number(step) <= lastDone || lesson.steps[Number(step)]?.type === "explain",
    ),
  )
  await startScenario(startOptions(lesson, attempts), signal)
  resendAnswers(walk)
  setLessonRecord(lesson.id, {
    cluster: currentCluster.getState().id,
    script: scriptId(lesson),
    setup: setupId(lesson),
    walk: { ...walk, values },
    checkpoint: checkpointNow(),
  })
  showNotice({ say: "lessonClusterMissing", values: {} })
  return opened(lesson, true)
}
