// Turns a class's files into its sheet.
import { textAt } from "../../../core/base/json-path.ts"
import { normalizeStudent } from "../../../core/base/student-name.ts"
import type { Draw } from "../../../teaching/lessons/assignments.ts"
import type { Assignment, LessonAssignment } from "../../../teaching/lessons/contract.ts"
import { codeInName, parseCode, scenarioNameOf } from "../../../teaching/practice/incidents/code.ts"
import { parseName } from "../../../teaching/practice/tasks/code.ts"
import type {
  Candidate,
  ClassSheet,
  Column,
  HandedInCluster,
  LessonWork,
  StudentRow,
  Verification,
  VerifiedWork,
  VerifyRequest,
} from "../../protocol/class-sheet.ts"
import type { ScenarioArchive } from "../../protocol/grading.ts"
import { scriptIn } from "./hand-in.ts"
import { stuckSteps, wrongPredictions } from "./insights.ts"
import { runInPool, type Pool } from "./pool.ts"
import { groupByStudent, type Student } from "./students.ts"
import type { Found } from "./unpack.ts"

/** The instructor's course. The page and the CLI each load its files in their own way. */
export interface GradedCourse {
  readonly assignments: readonly Assignment[]
  /** With a syllabus, each student has their own seed for a drill, and every assignment gets a column. */
  readonly hasSyllabus: boolean
  lessonFiles(lesson: LessonAssignment): Promise<Pick<LessonWork, "files" | "released">>
  draw(assignment: Exclude<Assignment, LessonAssignment>, student: string): Promise<Draw>
  /** The built-in incident or set of tasks with this name. Rejects or is undefined if there is none. */
  generate(name: string): Promise<Draw | undefined>
  archive(name: string): Promise<ScenarioArchive | undefined>
}

// An assignment's id cannot contain a space.
const otherIncidents: Column = { id: "other incidents", kind: "incident", title: "Other incidents" }
const otherTaskSets: Column = { id: "other exams", kind: "exam", title: "Other exams and tests" }

/** Verifies all work by replay. */
export async function gradeClass(
  course: GradedCourse,
  found: readonly Found[],
  pool: Pool<VerifyRequest, Verification>,
): Promise<ClassSheet> {
  const { students, unreadable } = groupByStudent(found)
  const requests: (readonly VerifyRequest[])[] = []
  for (const student of students)
    requests.push([...(await lessonRequests(course, student)), ...(await runRequests(course, student))])
  const responses = [...(await runInPool(requests.flat(), pool, (error) => ({ error })))]
  const verified = students.map((student, i) => ({ student, all: responses.splice(0, requests[i]?.length) }))

  const copies = copyFlags(verified)
  const columns: readonly Column[] = [...course.assignments, otherIncidents, otherTaskSets]
  const rows = verified
    .map(({ student, all }) => rowOf(withUnassignedLessons(course, student), all, columns, copies))
    .map(flagNamesakes)
    .toSorted((a, b) => labelOf(a).localeCompare(labelOf(b), "en"))
  const isListed = ({ id }: Column, index: number): boolean =>
    (course.hasSyllabus && index < course.assignments.length) ||
    rows.some(({ work }) => work.some(({ assignment }) => assignment === id))
  return {
    assignments: columns.filter(isListed).map(({ id, kind, title }) => ({ id, kind, title })),
    students: rows,
    stuck: stuckSteps(rows),
    wrongPredictions: wrongPredictions(rows),
    unreadable,
  }
}

/** What to call a student: by their account, which they cannot choose, and by the name in their file if that differs. */
export function labelOf({ student, account }: Pick<StudentRow, "student" | "account">): string {
  if (!account) return student
  const letters = (name: string): string =>
    Array.from(name.normalize("NFKD").toLowerCase().replaceAll(/\P{L}/gu, "")).toSorted().join("")
  if (student === "") return account.name
  return letters(student) === letters(account.name) ? student : `${account.name} (${student})`
}

async function lessonRequests(course: GradedCourse, student: Student): Promise<readonly VerifyRequest[]> {
  const requests: VerifyRequest[] = []
  for (const lesson of course.assignments) {
    const record = lesson.kind === "lesson" ? student.lessons.get(lesson.name) : undefined
    if (lesson.kind !== "lesson" || !record) continue
    const clusters = student.clusters
      .map(({ cluster }) => cluster)
      .filter((cluster) => cluster.id === record.cluster || scriptIn(cluster)["lesson"] === lesson.name)
    requests.push({ type: "verify", assignment: lesson.id, ...(await course.lessonFiles(lesson)), record, clusters })
  }
  return requests
}

function withUnassignedLessons({ assignments }: GradedCourse, student: Student): Student {
  const unassignedIds = [...student.lessons.keys()].filter(
    (id) => !assignments.some((each) => each.kind === "lesson" && each.name === id),
  )
  if (unassignedIds.length === 0) return student
  return { ...student, notes: [...student.notes, `lessons that are not in this course: ${unassignedIds.join(", ")}`] }
}

async function runRequests(course: GradedCourse, { clusters, lessons }: Student): Promise<readonly VerifyRequest[]> {
  const ofLessons = new Set([...lessons.values()].map(({ cluster }) => cluster).filter((id) => id !== ""))
  const drawn = new Map<string, readonly Candidate[]>()
  const requests: VerifyRequest[] = []
  for (const { cluster, name } of clusters) {
    if ("lesson" in scriptIn(cluster) || ofLessons.has(cluster.id)) continue
    const assigned = drawn.get(name) ?? (await assignedTo(course, name))
    drawn.set(name, assigned)
    const candidates = [...assigned, ...(await unassigned(course, cluster))]
    requests.push({ type: "verify", student: name, cluster, candidates })
  }
  return requests
}

function assignedTo(course: GradedCourse, student: string): Promise<readonly Candidate[]> {
  const scenarios = course.assignments.filter((assignment) => assignment.kind !== "lesson")
  return Promise.all(
    scenarios.map(async (assignment) => {
      const { file, files, seed } = await course.draw(assignment, student)
      const archive = "pool" in assignment ? undefined : await course.archive(assignment.name)
      return {
        assignment: assignment.id,
        file,
        files,
        archive,
        ...(course.hasSyllabus && seed !== undefined && { seed }),
      }
    }),
  )
}

/** The built-in incident or set of tasks that a run names, if any. */
async function unassigned(course: GradedCourse, cluster: HandedInCluster): Promise<readonly Candidate[]> {
  const script = scriptIn(cluster)
  const incident =
    parseCode(textAt(script, "diagnosis", "incident")) ?? codeInName(textAt(cluster.saved, "sitting", "scenario"))
  const name = incident ? scenarioNameOf(incident) : textAt(script, "taskSet")
  if (!incident && !parseName(name)) return []
  const draw = await course.generate(name).catch(() => undefined)
  return draw ? [{ ...draw, assignment: (incident ? otherIncidents : otherTaskSets).id, isUnassigned: true }] : []
}

interface Verified {
  readonly student: Student
  readonly all: readonly Verification[]
}

const isWork = (verification: Verification): verification is VerifiedWork => "points" in verification

const nameOf = ({ name, account }: Student): string => labelOf({ student: name, account })

/** Flags work that shares a fingerprint with another student's. The files cannot show who copied from whom. */
function copyFlags(verified: readonly Verified[]): ReadonlyMap<VerifiedWork, string> {
  const owners = new Map<string, Set<Student>>()
  for (const { student, all } of verified)
    for (const fingerprint of all.filter(isWork).flatMap(({ fingerprints }) => fingerprints))
      owners.set(fingerprint, (owners.get(fingerprint) ?? new Set<Student>()).add(student))
  const flags = new Map<VerifiedWork, string>()
  for (const { student, all } of verified)
    for (const work of all.filter(isWork)) {
      const others = new Set(work.fingerprints.flatMap((fingerprint) => [...(owners.get(fingerprint) ?? [])]))
      others.delete(student)
      if (others.size > 0) flags.set(work, `the same work was handed in by ${[...others].map(nameOf).join(", ")}`)
    }
  return flags
}

function rowOf(
  { name, account, files, flags, notes }: Student,
  all: readonly Verification[],
  columns: readonly Column[],
  copies: ReadonlyMap<VerifiedWork, string>,
): StudentRow {
  const attempts = all
    .filter(isWork)
    .map((work) => ({ ...work, flags: [...work.flags, ...[copies.get(work) ?? []].flat()] }))
  const ignored = new Set(all.flatMap((each) => ("ignored" in each ? [each.ignored] : [])))
  return {
    student: name,
    account,
    files,
    work: columns.flatMap(({ id }) => bestOf(attempts.filter(({ assignment }) => assignment === id)) ?? []),
    flags: [...flags, ...all.flatMap((each) => ("error" in each ? [each.error] : []))],
    notes: [...notes, ...ignored],
  }
}

/** An unedited run under the student's own name counts before any other, and then the one with the best result. */
function bestOf(attempts: readonly VerifiedWork[]): VerifiedWork | undefined {
  const share = ({ points, pointsMax }: VerifiedWork): number => points / Math.max(1, pointsMax)
  const [best, ...others] = attempts.toSorted(
    (a, b) =>
      Number(a.takenAs !== undefined) - Number(b.takenAs !== undefined) ||
      Number(a.isEdited ?? false) - Number(b.isEdited ?? false) ||
      Number(b.passed) - Number(a.passed) ||
      share(b) - share(a) ||
      a.flags.length - b.flags.length,
  )
  if (!best || others.length === 0) return best
  const passed = attempts.filter((each) => each.passed).length
  const otherFlags = new Set(others.flatMap(({ flags }) => flags).filter((flag) => !best.flags.includes(flag)))
  return {
    ...best,
    flags: [...best.flags, ...[...otherFlags].map((flag) => `in a run that does not count, ${flag}`)],
    notes: [...best.notes, `the best of ${attempts.length} runs, of which ${passed} passed`],
  }
}

/** Students with the same name get the same draws, and one of them may have handed in the other's file. */
function flagNamesakes(row: StudentRow, _index: number, all: readonly StudentRow[]): StudentRow {
  const name = normalizeStudent(row.student)
  const other = all.find((each) => each !== row && name !== "" && normalizeStudent(each.student) === name)
  if (!other) return row
  const owner = other.account ? `the account ${other.account.name}` : "another student"
  return { ...row, flags: [...row.flags, `${owner} handed in a file under the same name`] }
}
