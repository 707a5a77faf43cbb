import { useEffect, useState } from "react"
import { lessonStatus, type LessonStatus } from "../../../teaching/lessons/completion.ts"
import type { Assignment, Syllabus } from "../../../teaching/lessons/contract.ts"
import { parseCode, scenarioNameOf } from "../../../teaching/practice/incidents/code.ts"
import { useProgress } from "../course/progress.ts"
import { useStudent } from "../course/student.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { lessonScore, resultNameOf, type Score } from "../../../teaching/lessons/standing.ts"
import { attemptStartIn, scenarioNameIn, scenarioOfActivity } from "../../../worker/grading/sheets/runs.ts"
import {
  countingRuns,
  drawOf,
  isOpen,
  nextRun,
  practiceReason,
  shownResult,
} from "../../../worker/grading/sheets/attempts.ts"
import { useRunLog } from "../course/run-log.ts"
import { incidentNameOf } from "../scenario/attempts/assigned-run.ts"
import { savedNameOf } from "../../../teaching/lessons/assignments.ts"
import { normalizeStudent } from "../../../core/base/student-name.ts"
import { gradingCaveat } from "../scenario/grading-caveat.ts"
import type { SavedCluster } from "../../cluster/saving/cluster-store.ts"
import { inputBodies, scenarioIn } from "../../cluster/saving/label.ts"
import { useSavedClusters } from "../../cluster/saving/cluster-list.ts"
import { useCurrentCluster } from "../../cluster/saving/current-cluster.ts"

export interface AssignmentStatus {
  readonly status: LessonStatus
  /** The tasks passed in a lesson, or the result that counts of a drill, incident or exam. */
  readonly result?: Score | undefined
  /** Whether its result is unknown, because something that it depends on has not loaded. */
  readonly isPending?: boolean
  /** Whether it is running in the open cluster. */
  readonly isRunning?: boolean
  /** Whether the run in the open cluster is only practice. */
  readonly isPractice?: boolean
  /** The id of its latest saved cluster, if that can still earn points and is not open. */
  readonly unfinished?: string | undefined
}

/** Returns a function that tells how far the student is with each assignment of a syllabus. */
export function useAssignmentStatus(syllabus: Syllabus): (assignment: Assignment) => AssignmentStatus {
  const { journeys, scenarios } = useProgress((state) => state)
  const student = useStudent()
  const runs = useRunLog()
  const incidents = useIncidentNames(syllabus, student)
  // While a saved cluster is replayed, a run that has ended looks as if it were running.
  const isReplaying = useCurrentCluster(({ until }) => until !== undefined)
  const clusters = useSavedClusters((state) => state.clusters)
  const openName = useCurrentCluster(({ activity }) => scenarioOfActivity(activity))
  // A start that was interrupted before it was saved cannot be returned to.
  const isSaved = useCurrentCluster(({ id }) => id !== "")
  const running = useWorld(({ scenarioRun: run }) => {
    if (!isSaved || !run || run.isOfLesson || run.endedAt !== undefined) return undefined
    const code = parseCode(run.incident ?? "")
    return code ? scenarioNameOf(code) : openName || run.title
  })
  const openStartedAt = useWorld(({ scenarioRun }) => scenarioRun?.attempt?.startedAt)
  const openRecord = runs.find(({ startedAt }) => startedAt === openStartedAt)
  return (assignment) => {
    if (assignment.kind === "lesson") {
      const record = journeys[assignment.name]
      const score = record && lessonScore(record)
      return { status: score?.passed ? "completed" : lessonStatus(record), result: score }
    }
    const isIncident = assignment.kind === "incident"
    if (isIncident && student !== "" && !incidents) return { status: "new", isPending: true }
    const name = isIncident ? incidents?.get(assignment.id) : resultNameOf(assignment, student)
    const stored = name !== undefined && Object.hasOwn(scenarios, name) ? scenarios[name] : undefined
    const history = { assignment, runs }
    const draw = drawOf(assignment, student)
    const result = shownResult(history, draw, stored)
    const names = isIncident ? [name] : [savedNameOf(assignment), assignment.title]
    const isPractice = openRecord !== undefined && practiceReason(history, openRecord) !== undefined
    // The cluster of a finished attempt still runs after a rewind, or if another tab has started the next attempt.
    const isOver = openRecord !== undefined && !isOpen(history, openRecord)
    const isRunning = !isReplaying && !isOver && running !== undefined && names.includes(running)
    const openAttempt = countingRuns(history, draw).find((run) => isOpen(history, run))
    const hasNoAttempt = !openAttempt && practiceReason(history, nextRun(draw)) !== undefined
    // An exam is over once it is graded, whatever the score, and so is work that can earn no more.
    const isDone = hasNoAttempt || (assignment.kind === "exam" ? result !== undefined : result?.passed)
    const canResume = (cluster: SavedCluster): boolean =>
      attemptStartIn(cluster) === 0
        ? !result && names.includes(scenarioNameIn(cluster)) && countsFor(cluster, assignment, student)
        : attemptStartIn(cluster) === openAttempt?.startedAt
    const unfinished = isRunning ? undefined : clusters.find(canResume)?.id
    return {
      status: isDone ? "completed" : result || isRunning || unfinished ? "begun" : "new",
      result,
      isRunning,
      isPractice,
      unfinished,
    }
  }
}

const countsFor = (run: SavedCluster, assignment: Assignment, student: string): boolean =>
  normalizeStudent(scenarioIn(run).student || student) === normalizeStudent(student) &&
  gradingCaveat(inputBodies(run), [assignment], student, scenarioNameIn(run)) === undefined

interface DrawnIncidents {
  readonly student: string
  readonly names: ReadonlyMap<string, string>
}

/** The scenario name of each of the student's incidents, by the id of its assignment. Undefined until they are drawn. */
function useIncidentNames(syllabus: Syllabus, student: string): ReadonlyMap<string, string> | undefined {
  const [drawn, setDrawn] = useState<DrawnIncidents>()
  useEffect(() => {
    const incidents = syllabus.weeks
      .flatMap(({ assignments }) => assignments)
      .filter((each) => each.kind === "incident")
    if (incidents.length === 0 || student === "") return undefined
    let isCurrent = true
    const find = async (): Promise<void> => {
      const found = new Map<string, string>()
      for (const each of incidents) found.set(each.id, await incidentNameOf(each, student))
      if (isCurrent) setDrawn({ student, names: found })
    }
    // Opening the incident reports why it cannot be drawn.
    find().catch(() => {})
    return () => {
      isCurrent = false
    }
  }, [syllabus, student])
  return drawn?.student === student ? drawn.names : undefined
}
