// Runs the assignment of a SCORM package: resumes it, and keeps the LMS up to date.
import { assignmentsOf } from "../../../teaching/lessons/assignments.ts"
import type { Assignment, Catalog, Lesson, LessonAssignment } from "../../../teaching/lessons/contract.ts"
import { isAtEnd } from "../../../teaching/lessons/lesson-state.ts"
import type { LessonRecord } from "../../../teaching/lessons/progress.ts"
import type { ScenarioRunView, WrittenScript } from "../../../worker/protocol/scenario.ts"
import type { PackageHost, Standing } from "../../../worker/protocol/scorm.ts"
import type { Saved } from "../../../worker/protocol/time.ts"
import { library, loadLibrary, replaceCatalog } from "../../learning/course/library.ts"
import { loadLesson, releasedVersions, versionInProgress } from "../../learning/lesson/runner/load-lesson.ts"
import { progressStore, setLessonRecord } from "../../learning/course/progress.ts"
import { titleIn } from "../../learning/scenario/scenario-store.ts"
import { setStudent } from "../../learning/course/student.ts"
import { pace, save } from "../../cluster/engine/connection.ts"
import { inHistory, world } from "../../cluster/engine/world.ts"
import { loadArchive } from "../../instructor/grading/archive.ts"
import { scheduleSaves } from "../../cluster/saving/schedule-saves.ts"
import { decodeAttempt, encodeAttempt, resumeAttempt, resumeIncident, type Attempt } from "./attempt.ts"
import { lessonScore } from "../../../teaching/lessons/standing.ts"
import { courseHome, runOf } from "../../navigation/destination.ts"
import { currentScreen, type RouteContext } from "../../navigation/navigate.ts"
import { lessonOn, type SettledScreen } from "../../navigation/screen.ts"
import { clusterScreen } from "../../app/routes/clusters.ts"
import { lessonActivity } from "../../cluster/saving/activity.ts"
import { sandboxActivity } from "../../cluster/saving/cluster-store.ts"
import { currentCluster, type ClusterIdentity } from "../../cluster/saving/current-cluster.ts"
import { showNotice } from "../../cluster/saving/notices.ts"
import { openSource } from "../../cluster/opening/open-cluster.ts"
import { readChoice } from "../../learning/scenario/runner/read.ts"
import { watchRun } from "../../learning/scenario/runner/watch-run.ts"
import { setExtraTime } from "../../learning/course/extra-time.ts"

let hasStarted = false

/** The first call resumes the student's attempt, and later ones start a new one. */
export async function startAssignment(host: PackageHost, context: RouteContext): Promise<SettledScreen> {
  await loadLibrary()
  const { catalog } = library.getState()
  const assignment = catalog && assignmentsOf(catalog).find(({ id }) => id === host.assignment)
  if (!assignment) return context.redirect(courseHome)
  replaceCatalog(narrowed(catalog, assignment))
  setStudent(host.student)
  setExtraTime(host.timeFactor)
  const isFirst = !hasStarted
  return assignment.kind === "lesson"
    ? startLesson(host, assignment, isFirst, context)
    : startScenario(host, assignment, isFirst, context)
}

/** The LMS has a result for each assignment and leads from one to the next, so the frame offers no other. */
function narrowed({ courses, drills }: Catalog, assignment: Assignment): Catalog {
  const key = "key" in assignment ? assignment.key : undefined
  return {
    courses: courses.map((track) => ({ ...track, lessons: track.lessons.filter(({ folder }) => folder === key) })),
    drills: drills.filter(({ path }) => path === key),
    syllabus: { weeks: [{ title: assignment.title, assignments: [assignment] }] },
  }
}

async function startLesson(
  host: PackageHost,
  { key, name }: LessonAssignment,
  isFirst: boolean,
  context: RouteContext,
): Promise<SettledScreen> {
  const latest = isFirst ? (await loadLesson(key))?.lesson : undefined
  const record = latest && decodeAttempt(host.suspended(), latest.script).record
  if (record) setLessonRecord(latest.id, record)
  // The state leaves out its script, which is that of the version on which the student began.
  const lesson = latest && (await versionInProgress(latest))
  if (latest && !lesson) return context.redirect(courseHome)
  if (lesson) {
    const { saved } = await resumeAttempt(host.suspended(), lesson.script, async () =>
      ((await releasedVersions(lesson)) ?? []).map(({ script }) => script),
    )
    // A restart moves on to the latest version.
    const lessonNow = (): Lesson => lessonOn(currentScreen()) ?? lesson
    context.signal.throwIfAborted()
    hasStarted = true
    const recordNow = (): LessonRecord | undefined => progressStore.getState().journeys[lesson.id]
    const suspendSoon = suspendOnChanges(
      host,
      () => lessonNow().script,
      () => {
        const now = recordNow()
        return now?.cluster === currentCluster.getState().id && now.walk.open > 0 ? { record: now } : undefined
      },
    )
    progressStore.subscribe(() => {
      const now = recordNow()
      if (now) host.report(lessonStanding(lessonNow(), now))
      suspendSoon()
    })
    if (record && saved) await openRecording(saved, { id: record.cluster, activity: lessonActivity(name) }, context)
  }
  return context.redirect({ type: "lesson", id: name, restart: record === undefined })
}

function lessonStanding(lesson: Lesson, record: LessonRecord): Standing {
  const score = lessonScore(record)
  return { ...score, passed: isAtEnd(lesson, record.walk) ? score.points === score.pointsMax : undefined }
}

async function startScenario(
  host: PackageHost,
  assignment: Exclude<Assignment, LessonAssignment>,
  isFirst: boolean,
  context: RouteContext,
): Promise<SettledScreen> {
  const read = await readChoice({ assignment }, false)
  if (!read) return context.redirect(courseHome)
  if ("invalid" in read) return { type: "start-page", status: "failed", invalid: read.invalid }
  const { scenario } = read.source
  const suspended = isFirst ? host.suspended() : ""
  const { saved, script } =
    assignment.kind === "incident"
      ? resumeIncident(suspended, scenario.script, scenario.topology)
      : await resumeAttempt(suspended, scenario.script, () => releasedScripts(scenario.name))
  // An attempt ends on the version that it began on, and a restart moves on to the latest.
  const titles = [titleIn(scenario), titleIn({ ...scenario, script: script ?? scenario.script })]
  const scriptNow = (): WrittenScript =>
    saved && script && currentCluster.getState().id === assignment.id ? script : scenario.script
  const runNow = (): ScenarioRunView | undefined => {
    const { scenarioRun: run } = world.getState()
    return run && titles.includes(run.title) && run.status !== "setting" ? run : undefined
  }
  context.signal.throwIfAborted()
  if (isFirst) {
    hasStarted = true
    const suspendSoon = suspendOnChanges(host, scriptNow, () => runNow() && {})
    world.subscribe((state, before) => {
      const run = runNow()
      if (!run || run === before.scenarioRun || inHistory(state) || isReplaying()) return
      const { points, pointsMax, status } = run
      host.report({ points, pointsMax, passed: status === "passed" ? true : status === "failed" ? false : undefined })
      if (status !== before.scenarioRun?.status) suspendSoon()
    })
  }
  watchRun()
  if (saved && (await openRecording(saved, { id: assignment.id, activity: sandboxActivity }, context)))
    return clusterScreen("scenario")
  if (isFirst && host.suspended() !== "") showNotice({ say: "runMissing", values: {} })
  return context.redirect(runOf(scenario))
}

async function releasedScripts(name: string): Promise<readonly WrittenScript[]> {
  const archive = await loadArchive(name).catch(() => undefined)
  return (archive?.released ?? []).map(({ scenario }) => scenario.script)
}

const isReplaying = (): boolean => currentCluster.getState().until !== undefined

/** The cluster runs again once it has been replayed, unless its scenario has ended. */
async function openRecording(saved: Saved, cluster: ClusterIdentity, { signal }: RouteContext): Promise<boolean> {
  const onReplayed = (): void => pace(world.getState().scenarioRun?.endedAt === undefined, 1)
  return (await openSource({ type: "saved", saved }, cluster, signal, { onReplayed })).type === "booted"
}

/**
 * Gives the LMS the attempt whenever the cluster has changed. `current` is undefined while the open cluster is not
 * that of an attempt. Returns a function that asks for it after other changes.
 */
function suspendOnChanges(
  host: PackageHost,
  script: () => WrittenScript,
  current: () => Attempt | undefined,
): () => void {
  const suspend = async (): Promise<void> => {
    if (isReplaying() || world.getState().failed) return
    const { id } = currentCluster.getState()
    const saved = await save()
    const attempt = current()
    if (saved && attempt && id === currentCluster.getState().id)
      host.suspend(encodeAttempt({ ...attempt, saved }, script()))
  }
  // A recording that stops the engine would do so at every launch.
  world.subscribe(({ failed, booted }, before) => {
    if (failed && !before.failed && booted && isReplaying()) host.suspend(encodeAttempt({ ...current() }, script()))
  })
  return scheduleSaves(() => void suspend())
}
