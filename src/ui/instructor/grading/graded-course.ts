import type { GradedCourse } from "../../../worker/grading/sheets/requests.ts"
import { assignmentsOf, drawScenario } from "../../../teaching/lessons/assignments.ts"
import {
  archiveOf,
  assignmentsIn,
  writtenBundleOf,
  drillsIn,
  lessonsIn,
  library,
  loadLibrary,
  courseIdIn,
  syllabusesIn,
} from "../../learning/course/library.ts"
import { drawAssignment } from "../../learning/practice/draw-assignment.ts"
import { incidentFiles, isIncidentName } from "../../learning/practice/generate-incident.ts"
import { taskSetFile } from "../../learning/practice/task-sets.ts"
import { loadArchive, loadPassingValues } from "./archive.ts"

/** The syllabuses that the page shows or, if there is none, all its lessons and drills. */
export async function gradedCourse(accepted: readonly string[]): Promise<GradedCourse> {
  await loadLibrary()
  const state = library.getState()
  loaded(state.catalog)
  const assigned = assignmentsIn(state)
  const lessons = lessonsIn(state)
  const filesOf = once(async (key) => loaded(await writtenBundleOf(key)))
  const releasesOf = once(async (id) => loaded(await archiveOf(id)))
  let passingValues: ReturnType<typeof loadPassingValues> | undefined
  return {
    id: courseIdIn(state),
    accept: [...syllabusesIn(state).flatMap(({ accept = [] }) => accept), ...accepted],
    assignments:
      assigned.length > 0 ? assigned : assignmentsOf({ courses: [{ title: "", lessons }], drills: drillsIn(state) }),
    hasSyllabus: assigned.length > 0,
    lessonFiles: async ({ key, name }) => ({
      files: await filesOf(key),
      released: lessons.some(({ id, isArchived }) => id === name && isArchived) ? await releasesOf(name) : [],
    }),
    passingValues: () => (passingValues ??= loadPassingValues()),
    draw: async (assignment, student) =>
      "pool" in assignment
        ? loaded(await drawAssignment(assignment, student))
        : drawScenario(assignment, await filesOf(assignment.key), student),
    generate: async (name) =>
      isIncidentName(name)
        ? incidentFiles(name)
        : { file: "exam.yaml", files: { "exam.yaml": await taskSetFile(name) } },
    // Offline, a result of an earlier release is flagged as different.
    archive: once((name) => loadArchive(name).catch(() => undefined)),
  }
}

/** The library reports a failure to load as its error. */
function loaded<T>(value: T | undefined): T {
  if (value === undefined) throw new Error(library.getState().error)
  return value
}

/** Loads each key once, however many students need it. */
function once<T>(load: (key: string) => Promise<T>): (key: string) => Promise<T> {
  const results = new Map<string, Promise<T>>()
  return (key) => {
    const result = results.get(key) ?? load(key)
    results.set(key, result)
    return result
  }
}
