import { orreryVersion } from "../../../core/base/orrery-version.ts"
import { type LessonRecord, clustersOf, earnedTasks } from "../../../teaching/lessons/progress.ts"
import type { HandIn, RunRecord } from "../../../worker/protocol/class-sheet.ts"
import type { SavedCluster } from "../../cluster/saving/cluster-store.ts"
import { resultNameOf } from "../../../teaching/lessons/standing.ts"
import type { Assignment } from "../../../teaching/lessons/contract.ts"
import { codeInName } from "../../../teaching/practice/incidents/code.ts"
import { attemptStartIn, scriptIn, lessonIn, scenarioNameIn } from "../../../worker/grading/sheets/runs.ts"
import { countingRuns, drawOf, hintDebtOf, numberOf, shownResult } from "../../../worker/grading/sheets/attempts.ts"
import { summarizeScript } from "../../../worker/protocol/scenario.ts"
import type { Work } from "../course/work.ts"

/** The part of a student's work that can be handed in. */
export interface Gradable extends Pick<HandIn, "course" | "results"> {
  readonly lessons: readonly LessonWork[]
  /** The clusters of drills, incidents and exams. */
  readonly runs: readonly SavedCluster[]
  /** The log of runs, which is handed in whole. */
  readonly records?: HandIn["runs"]
}

interface LessonWork {
  readonly id: string
  readonly record: LessonRecord
  readonly clusters: readonly SavedCluster[]
}

/** Of a cluster in the format of a later release, only the activity can be read. */
const lacksScript = (cluster: SavedCluster): boolean => Object.keys(scriptIn(cluster)).length === 0

function isRun(cluster: SavedCluster): boolean {
  if (lacksScript(cluster)) return scenarioNameIn(cluster) !== ""
  const { has } = summarizeScript(scriptIn(cluster))
  const hasResult = has("goals") || has("tasks") || has("stopWhen")
  // Daily practice, or a task that was reopened from an exam.
  const isOwnPractice = has("practice") && has("taskSet")
  return hasResult && !has("lesson") && !isOwnPractice
}

export function gradableIn({ course, progress, clusters, runs: records = [] }: Work): Gradable {
  const lessons = Object.entries(progress.journeys).map(([id, record]) => {
    // Releases up to 0.2.0 did not save in which attempt a lesson was completed.
    const mayNeedAll = record.doneAt !== undefined && record.attempts > 1
    const ids = clustersOf(record)
    return {
      id,
      record,
      clusters: clusters.filter((each) => ids.includes(each.id) || (mayNeedAll && lessonIn(each) === id)),
    }
  })
  const runs = clusters.filter(isRun)
  return { course, results: progress.scenarios, lessons, runs, records }
}

/** Whether the cluster in which a task was passed has been deleted. */
export const lacksProof = ({ record, clusters }: LessonWork): boolean =>
  clusters.length === 0 || Object.values(earnedTasks(record)).some((proof) => !clusters.some(({ id }) => id === proof))

interface AttemptWithoutProof {
  readonly assignment: Assignment
  readonly number: number
  /** Whether it earned more than any attempt that has its cluster. If not, it was never finished. */
  readonly hasPoints: boolean
}

/** The attempts that lack their clusters, and that may matter for the student's points. */
export function attemptsWithoutProof(
  student: string,
  { runs, records = [] }: Gradable,
  assignments: readonly Assignment[],
): readonly AttemptWithoutProof[] {
  const isSaved = ({ startedAt, scenario }: RunRecord): boolean =>
    runs.some((cluster) =>
      lacksScript(cluster) ? scenarioNameIn(cluster) === scenario : attemptStartIn(cluster) === startedAt,
    )
  return assignments
    .filter((each) => each.kind !== "lesson")
    .flatMap((assignment) => {
      const history = { assignment, runs: records }
      const attempts = countingRuns(history, drawOf(assignment, student))
      const pointsOf = (run: RunRecord): number => (run.score?.points ?? 0) - hintDebtOf(history, run)
      const provenPoints = Math.max(0, ...attempts.filter(isSaved).map(pointsOf))
      const hasPoints = (run: RunRecord): boolean => pointsOf(run) > provenPoints
      return attempts
        .filter((run) => hasPoints(run) || (run.endedAt === undefined && !isSaved(run)))
        .map((run) => ({ assignment, number: numberOf(history, run), hasPoints: hasPoints(run) }))
    })
}

/** The file has each assigned lesson under its assignment's id, and only the results that can count. */
export function handInFile(
  student: string,
  { course, results = {}, lessons, runs, records = [] }: Gradable,
  assignments: readonly Assignment[],
): HandIn {
  const idOf = (name: string): string =>
    assignments.find((each) => each.kind === "lesson" && each.name === name)?.id ?? name
  const isAssigned = (name: string): boolean =>
    assignments.some((each) =>
      each.kind === "incident"
        ? codeInName(name) !== undefined
        : each.kind !== "lesson" && resultNameOf(each, student) === name,
    )
  const logged = assignments
    .filter((each) => each.kind !== "lesson")
    .flatMap((assignment) => {
      const draw = drawOf(assignment, student)
      const run = records.find((each) => each.assignment === assignment.id && each.draw === draw)
      if (!run) return []
      const name = assignment.kind === "incident" ? run.scenario : resultNameOf(assignment, student)
      const result = shownResult({ assignment, runs: records }, draw, results[name])
      return result ? [[name, result] as const] : []
    })
  // An imported lesson with the id of a built-in one has another name here, and takes that one's place.
  const ordered = lessons.toSorted((a, b) => Number(idOf(a.id) !== a.id) - Number(idOf(b.id) !== b.id))
  return {
    kind: "OrreryHandIn",
    version: 1,
    orreryVersion,
    course,
    student,
    createdAt: Date.now(),
    lessons: Object.fromEntries(ordered.map(({ id, record }) => [idOf(id), record])),
    results: Object.fromEntries([...Object.entries(results).filter(([name]) => isAssigned(name)), ...logged]),
    ...(records.length > 0 && { runs: records }),
    clusters: [...lessons.flatMap(({ clusters }) => clusters), ...runs].map(({ id, saved, activity }) => ({
      id,
      saved,
      activity,
    })),
  }
}
