import { join } from "node:path"
import type { Problem as FieldProblem } from "../../core/base/shape/shape.ts"
import { problemText } from "../../world/cluster/scenario-file.ts"
import { isBuiltinKey } from "../../teaching/lessons/assignments.ts"
import type { Files, Library, Problem } from "../../teaching/lessons/contract.ts"
import { indexFile, locateInIndex } from "../../teaching/lessons/read/course-index.ts"
import { readLesson, readTranslations } from "../../teaching/lessons/read/lesson.ts"
import { readLibrary } from "../../teaching/lessons/read/library.ts"
import { lessonFileWarnings } from "../../teaching/lessons/read/warnings.ts"
import { filesIn } from "../../tooling/site/course.ts"
import { builtinLibrary } from "../course/builtin.ts"
import { drawAssignment } from "../course/draw.ts"
import { CliError, reasonOf } from "../errors.ts"
import { readSiteMessages } from "../course/site-messages.ts"
import { readJudgedScenario } from "../../world/cluster/judged-scenario.ts"

/** Reads a course directory, with the built-in material that it lists. Throws if it holds no lesson or scenario. */
export function readCourse(directory: string): Library {
  const course = readMaterial(directory)
  return { ...course, messageFiles: readSiteMessages(course, directory) }
}

function readMaterial(directory: string): Library {
  const files = filesIn(directory)
  const library = readLibrary(files)
  if (library.syllabus) return assemble(files)
  const { courses, drills, problems, missing } = library
  if ([courses, drills, problems, missing].every(({ length }) => length === 0))
    throw new CliError(`no lesson.md or scenario found in ${directory} or its subdirectories`)
  return library
}

function assemble(files: Files): Library {
  const builtin = builtinLibrary()
  const library = readLibrary(files, builtin)
  const problems =
    library.problems.length > 0 ? library.problems : locateInIndex(files[indexFile] ?? "", poolProblems(library))
  // The index reports its own missing items, with their lines.
  const missing = library.missing.filter((path) => !problems.some(({ message }) => message.includes(path)))
  return { ...library, bundles: { ...builtin.bundles, ...library.bundles }, missing, problems }
}

const poolProblems = (library: Library): readonly FieldProblem[] =>
  (library.syllabus?.weeks ?? []).flatMap(({ assignments }, i) =>
    assignments.flatMap((assignment, j) => {
      try {
        if ("pool" in assignment) drawAssignment(library, assignment, "")
        return []
      } catch (error) {
        return [{ path: `tracks[${i}].items[${j}]`, message: reasonOf(error) }]
      }
    }),
  )

/** Everything that would keep a lesson or drill from opening, one line for each problem. */
export function courseProblems(
  { courses, drills, syllabus, bundles, missing, problems }: Library,
  directory: string,
): readonly string[] {
  const lessons = courses.flatMap((course) => course.lessons)
  const repeats = [
    ...repeated(lessons.map(({ id }) => id)).map((id) => `more than one lesson has the id ${id}`),
    ...repeated(drills.map(({ name }) => name)).map((name) => `more than one scenario has the name ${name}`),
  ]
  return [
    ...problems.map((problem) => lessonProblemText(directory, problem)),
    ...missing.map((path) => `${join(directory, path)}: not found in the course directory`),
    // A syllabus reports these itself, with their lines.
    ...(syllabus ? [] : repeats),
    ...lessons.flatMap(({ folder }) => {
      const read = readLesson(bundles[folder] ?? {})
      return "problems" in read
        ? read.problems.map((problem) => lessonProblemText(join(directory, folder), problem))
        : []
    }),
    ...drills.flatMap(({ path, file }) => {
      const read = readDrill(bundles[path], file)
      return "problems" in read ? read.problems.map((problem) => problemText(join(directory, path), problem)) : []
    }),
  ]
}

/** Probable mistakes that keep nothing from opening, one line for each. */
export function courseWarnings(course: Library, directory: string): readonly string[] {
  const ofLessons = course.courses
    .flatMap(({ lessons }) => lessons)
    .filter(({ folder }) => !isBuiltinKey(folder))
    .flatMap(({ folder }) =>
      [lessonFileWarnings, translationWarnings]
        .flatMap((find) => find(course.bundles[folder] ?? {}))
        .map((warning) => lessonProblemText(join(directory, folder), warning)),
    )
  const ofMessages = (course.messageFiles ?? []).flatMap(({ problems, warnings }) =>
    [...problems, ...warnings].map((line) => `warning: ${line}`),
  )
  return [...ofLessons, ...ofMessages, ...warningsBesideLessons(course, directory)]
}

/** A translation that no longer fits must not keep a correction of its lesson from being published. */
const translationWarnings = (files: Files): readonly Problem[] =>
  readTranslations(files).flatMap(({ problems, warnings }) => [
    ...problems.map(({ field, message, ...place }) => ({
      ...place,
      field: "warning",
      message: `readers get lesson.md instead: ${field && `${field}: `}${message}`,
    })),
    ...warnings,
  ])

/** The warnings about a course's scenarios and its index. */
export function warningsBesideLessons(course: Library, directory: string): readonly string[] {
  const { courses, drills, bundles, syllabus, unlisted = [] } = course
  const ofDrills = drills
    .filter(({ path }) => !isBuiltinKey(path))
    .flatMap(({ path, file }) => {
      const read = readDrill(bundles[path], file)
      if ("problems" in read) return []
      const warnings = read.warnings.map((warning) => problemText(join(directory, path), warning))
      if (!syllabus || !("experiment" in read.scenario.script)) return warnings
      return [
        ...warnings,
        `${join(directory, path)}: an experiment listed in ${indexFile} opens as a figure and earns no points. Put it in a lesson with :::experiment{#ID file="${file}"}, and list that lesson`,
      ]
    })
  const ordered = syllabus ? courses.flatMap(({ lessons }) => lessons) : []
  const ofOrder = ordered.flatMap(({ id, needs }, i) =>
    ordered
      .slice(i + 1)
      .filter((later) => needs.includes(later.id))
      .map((later) => `${join(directory, indexFile)}: the lesson ${id} builds on ${later.id}, which comes after it`),
  )
  const ofUnlisted = unlisted.map((path) => `${join(directory, path)}: not published, because ${indexFile} omits it`)
  // A syllabus lists such a scenario as an exam, so its author may take it for one.
  const ofOpenExams = drills
    .filter(({ path, tasks, isExam }) => syllabus && !isBuiltinKey(path) && tasks !== undefined && !isExam)
    .map(({ path }) => `${join(directory, path)}: students get its solutions, because it has no "exam: {}" in its spec`)
  const others = [...ofDrills, ...ofOpenExams, ...ofOrder, ...ofUnlisted].map((line) => `warning: ${line}`)
  return [...indexWarnings(course, directory), ...others]
}

/** The warnings about the items of a course's index. */
export const indexWarnings = ({ warnings = [] }: Library, directory: string): readonly string[] =>
  warnings.map(({ file, line, message }) => `warning: ${join(directory, file)}:${line}: ${message}`)

function readDrill(
  bundle: Readonly<Record<string, string>> | undefined,
  file: string,
): ReturnType<typeof readJudgedScenario> {
  const files = new Map(Object.entries(bundle ?? {}))
  return readJudgedScenario(files.get(file) ?? "", (name) => files.get(name))
}

/** "10-pods/lesson.md:12: needs: must be a list" */
export const lessonProblemText = (folder: string, { file, line, field, message }: Problem): string =>
  `${join(folder, file)}:${line}: ${field && `${field}: `}${message}`

const repeated = (names: readonly string[]): readonly string[] => names.filter((name, i) => names.indexOf(name) < i)
