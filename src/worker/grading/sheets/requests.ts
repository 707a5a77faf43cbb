// What to replay for one student.
import { textAt } from "../../../core/base/json-path.ts"
import { savedNameOf, type Draw } from "../../../teaching/lessons/assignments.ts"
import type { Assignment, LessonAssignment, Syllabus } from "../../../teaching/lessons/contract.ts"
import { codeInName, parseCode, scenarioNameOf } from "../../../teaching/practice/incidents/code.ts"
import { parseName } from "../../../teaching/practice/tasks/code.ts"
import type {
  AttemptInputs,
  Candidate,
  Column,
  FailedVerification,
  HandedInCluster,
  LessonWork,
  VerifyRequest,
} from "../../protocol/class-sheet.ts"
import type { PassingValues, ScenarioArchive } from "../../protocol/grading.ts"
import { isOpen, type RunAssignment } from "./attempts.ts"
import { attemptStartIn, scenarioNameIn, scriptIn, lessonIn } from "./runs.ts"
import type { Student } from "./students.ts"
import { clustersOf, earnedTasks, type LessonRecord } from "../../../teaching/lessons/progress.ts"
import { summarizeScript } from "../../../world/scenarios/script/written.ts"

/** The instructor's course. The page and the CLI each load its files in their own way. */
export interface GradedCourse extends Pick<Syllabus, "id" | "accept"> {
  readonly assignments: readonly Assignment[]
  /** With a syllabus, each student has their own seed for a drill, and every assignment gets a column. */
  readonly hasSyllabus: boolean
  lessonFiles(lesson: LessonAssignment): Promise<Pick<LessonWork, "files" | "released">>
  passingValues?(): Promise<PassingValues | "unavailable">
  draw(assignment: RunAssignment, student: string): Promise<Draw>
  /** The built-in incident or set of tasks with this name. Rejects or is undefined if there is none. */
  generate(name: string): Promise<Draw | undefined>
  archive(name: string): Promise<ScenarioArchive | undefined>
}

// An assignment's id cannot contain a space.
export const otherIncidents: Column = { id: "other incidents", kind: "incident", title: "Other incidents", weight: 0 }
export const otherTaskSets: Column = { id: "other exams", kind: "exam", title: "Other exams and tests", weight: 0 }

/** A request is made only when a thread is free for it, because drawing a large class's exams takes long. */
export type PendingRequest = () => Promise<VerifyRequest>

/** A run that was offered several assignments may belong to any. */
export function failureOf(error: string, request: VerifyRequest): FailedVerification {
  if ("record" in request) return { error, assignment: request.assignment }
  const [only, other] = request.candidates
  return only && !other ? { error, assignment: only.assignment } : { error }
}

/** A page that has imported a lesson may know it by another name than its id. */
export const recordOf = ({ lessons }: Student, { id, name }: LessonAssignment): LessonRecord | undefined =>
  lessons.get(name) ?? lessons.get(id)

const hadExperiment = (record: LessonRecord): boolean =>
  [...(record.steps ?? []), ...Object.keys(earnedTasks(record))].some((id) => id.startsWith("experiment:"))

export function lessonRequests(course: GradedCourse, student: Student): readonly PendingRequest[] {
  return course.assignments
    .filter((each) => each.kind === "lesson")
    .flatMap((lesson): PendingRequest[] => {
      const record = recordOf(student, lesson)
      if (!record) return []
      const ids = clustersOf(record)
      const clusters = student.clusters
        .map(({ cluster }) => cluster)
        .filter((cluster) => ids.includes(cluster.id) || lessonIn(cluster) === lesson.name)
      return [
        async () => ({
          type: "verify",
          assignment: lesson.id,
          ...(await course.lessonFiles(lesson)),
          ...(hadExperiment(record) && course.passingValues && { passingValues: await course.passingValues() }),
          // Opening a lesson again is no reason to replay it again.
          record: { ...record, openedAt: 0 },
          clusters,
        }),
      ]
    })
}

/** What a name draws for a drill, incident or exam. */
export type Draws = (assignment: RunAssignment, student: string) => Promise<Candidate>

/** Draws each assignment once for each name. */
export function drawsOf(course: GradedCourse): Draws {
  const drawn = new Map<string, Promise<Candidate>>()
  return (assignment, student) => {
    const key = `${assignment.id}/${student}`
    const candidate = drawn.get(key) ?? candidateOf(course, assignment, student)
    drawn.set(key, candidate)
    return candidate
  }
}

export function runRequests(course: GradedCourse, student: Student, draws: Draws): readonly PendingRequest[] {
  const ofLessons = new Set([...student.lessons.values()].flatMap(clustersOf))
  return student.clusters
    .filter(({ cluster }) => !summarizeScript(scriptIn(cluster)).has("lesson") && !ofLessons.has(cluster.id))
    .map(({ cluster, name }) => async () => ({
      type: "verify",
      student: name,
      cluster,
      candidates: await candidatesFor(course, cluster, (assignment) => draws(assignment, name)),
      attemptInputs: closedInputs(course, student, cluster),
    }))
}

/** A run that has an assignment's name gets only that one, so that editing another does not change its request. */
async function candidatesFor(
  course: GradedCourse,
  cluster: HandedInCluster,
  draw: (assignment: RunAssignment) => Promise<Candidate>,
): Promise<readonly Candidate[]> {
  const name = scenarioNameIn(cluster)
  const all = course.assignments.filter((assignment) => assignment.kind !== "lesson")
  const named = all.filter((each) => each.kind !== "incident" && savedNameOf(each) === name)
  const incidents = codeInName(name) ? all.filter(({ kind }) => kind === "incident") : []
  const drawnIncidents = await Promise.all(incidents.map(draw))
  const found = [...(await Promise.all(named.map(draw))), ...drawnIncidents.filter((each) => each.name === name)]
  return found.length > 0 ? found : [...(await Promise.all(all.map(draw))), ...(await unassigned(course, cluster))]
}

/** The inputs of the attempt in a cluster, if that attempt is over. */
function closedInputs(course: GradedCourse, { runs }: Student, cluster: HandedInCluster): AttemptInputs | undefined {
  const startedAt = attemptStartIn(cluster)
  const run = runs.find((each) => each.startedAt === startedAt)
  const assignment = course.assignments.find(({ id }) => id === run?.assignment)
  return run && assignment && !isOpen({ assignment, runs }, run) ? run.inputs : undefined
}

async function candidateOf(course: GradedCourse, assignment: RunAssignment, student: string): Promise<Candidate> {
  const { file, files, seed, name } = await course.draw(assignment, student)
  const archive = "pool" in assignment ? undefined : await course.archive(assignment.name)
  return {
    assignment: assignment.id,
    file,
    files,
    archive,
    ...(name !== undefined && { name }),
    ...(course.hasSyllabus && seed !== undefined && { seed }),
  }
}

/** The built-in incident or set of tasks that a run names, if any. */
async function unassigned(course: GradedCourse, cluster: HandedInCluster): Promise<readonly Candidate[]> {
  const script = summarizeScript(scriptIn(cluster))
  const incident = parseCode(script.incident) ?? codeInName(textAt(cluster.saved, "sitting", "scenario"))
  const name = incident ? scenarioNameOf(incident) : script.taskSet
  if (!incident && !parseName(name)) return []
  const draw = await course.generate(name).catch(() => undefined)
  return draw ? [{ ...draw, assignment: (incident ? otherIncidents : otherTaskSets).id, isUnassigned: true }] : []
}
