import { dirname, join } from "node:path"
import { nearest } from "../../core/base/spelling.ts"
import { assignmentsOf, builtinPrefix, isBuiltinKey, type Draw } from "../../teaching/lessons/assignments.ts"
import type { Assignment, LessonAssignment, Library, ScenarioAssignment } from "../../teaching/lessons/contract.ts"
import { checkLesson } from "../check-lesson.ts"
import { CliError } from "../errors.ts"
import { builtinLessons } from "../lesson-folders.ts"
import { manifestProblems } from "../manifests.ts"
import { warningsBesideLessons } from "../site/course.ts"
import { drawAssignment, scenarioOf, seedOf } from "./draw.ts"
import { attemptsBeside, checkScenario } from "./check-scenario.ts"
import type { Attempt } from "./try-scenario.ts"
import { fileAt } from "../../teaching/lessons/paths.ts"

type Assigned = Exclude<Assignment, LessonAssignment>

interface Options {
  readonly students: readonly string[]
  /** The number of seeds for lessons, which are the same for all students. */
  readonly seeds: number
  readonly only: readonly string[] | undefined
}

/** Checks the assignments of a valid course and prints the results. Returns the exit code. */
export function checkCourse(course: Library, directory: string, options: Options): number {
  const assignments = selected(assignmentsOf(course), options.only)
  const codes = assignments.map((assignment) => {
    if (assignment.kind !== "lesson") return checkAssignment(course, directory, assignment, options.students)
    if (!isBuiltinKey(assignment.key)) return checkLesson(join(directory, assignment.key), { seeds: options.seeds })
    console.log(`${assignment.title} (built-in lesson ${assignment.id})\n  ✓ opens`)
    return 0
  })
  for (const warning of warningsBesideLessons(course, directory)) console.error(warning)
  const translations = course.messageFiles ?? []
  for (const { summary, problems, warnings } of translations) {
    for (const warning of warnings) console.error(`warning: ${warning}`)
    console.log(summary)
    for (const problem of problems) console.log(`  ✗ ${problem}`)
  }
  const failed = assignments.filter((_, i) => codes[i] !== 0).map(({ id }) => id)
  const summary = `${assignments.length - failed.length} of ${assignments.length} assignments passed`
  console.log(failed.length > 0 ? `${summary}. Failed: ${failed.join(", ")}` : summary)
  return Math.max(translations.some(({ problems }) => problems.length > 0) ? 1 : 0, ...codes)
}

function selected(all: readonly Assignment[], only: readonly string[] | undefined): readonly Assignment[] {
  const ids = all.map(({ id }) => id)
  const unknown = only?.find((id) => !ids.includes(id))
  if (unknown === undefined) return all.filter(({ id }) => only?.includes(id) ?? true)
  const meant = nearest(unknown, ids)
  throw new CliError(
    `--only: the course has no assignment ${unknown}. ${meant ? `Did you mean ${meant}?` : `It has ${ids.join(", ")}.`}`,
  )
}

function checkAssignment(
  course: Library,
  directory: string,
  assignment: Assigned,
  students: readonly string[],
): number {
  const ownPath = "key" in assignment && !isBuiltinKey(assignment.key) ? join(directory, assignment.key) : undefined
  const origin = ownPath ?? `${"pool" in assignment ? "generated" : "built-in"} ${assignment.kind} ${assignment.id}`
  console.log(`${assignment.title} (${origin})`)
  const samples = students.map((student) => {
    const draw = drawAssignment(course, withSolutions(assignment), student)
    return { student, draw, scenario: scenarioOf(draw) }
  })
  const invalid = ownPath === undefined ? [] : samples.flatMap(({ draw }) => manifestErrors(draw, dirname(ownPath)))
  for (const error of new Set(invalid)) console.error(error)
  if (invalid.length > 0) return 2
  return checkScenario(
    samples.map(({ student, draw, scenario }) => ({
      label: student,
      scenario,
      seed: seedOf(draw, scenario, student),
      attempts: "pool" in assignment ? solutionOf(draw) : attemptsOf(assignment, directory),
      own: ownPath === undefined ? undefined : { file: ownPath, source: draw.files[draw.file] ?? "" },
    })),
  )
}

const manifestErrors = ({ file, files }: Draw, directory: string): readonly string[] =>
  Object.entries(files).flatMap(([name, text]) =>
    name !== file && /\.ya?ml$/.test(name) ? manifestProblems(join(directory, name), text) : [],
  )

/** The same tasks, each with its solution. */
const withSolutions = (assignment: Assigned): Assigned =>
  assignment.kind === "exam" && "pool" in assignment
    ? { ...assignment, pool: { ...assignment.pool, rules: { allow: ["solutions"] } } }
    : assignment

const solutionOf = ({ solution, files }: Draw): readonly Attempt[] =>
  solution === undefined
    ? []
    : [{ file: "the repair", text: solution, readFile: (name) => fileAt(files, name), isSolution: true }]

/** Of a built-in scenario, only the first solution. */
const attemptsOf = ({ key }: ScenarioAssignment, directory: string): readonly Attempt[] =>
  isBuiltinKey(key)
    ? attemptsBeside(join(builtinLessons, key.slice(builtinPrefix.length)), /^\.solution\.yaml$/)
    : attemptsBeside(join(directory, key))
