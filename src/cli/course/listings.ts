// What `orrery course list` and `orrery course draw` print.
import { assignmentsOf } from "../../teaching/lessons/assignments.ts"
import type { Assignment, LessonAssignment, Library } from "../../teaching/lessons/contract.ts"
import { families } from "../../teaching/practice/incidents/families.ts"
import { tracks } from "../../teaching/practice/tasks/curriculum.ts"
import { CliError } from "../errors.ts"
import { loadCatalogue } from "../incident/catalogue.ts"
import { loadBank } from "../tasks/bank.ts"
import { builtinLibrary } from "./builtin.ts"
import { drawAssignment, scenarioOf, seedOf } from "./draw.ts"
import { latestEdition } from "../../teaching/practice/editions.ts"

interface Group {
  readonly title: string
  readonly rows: readonly (readonly [item: string, about: string])[]
}

const withMinutes = (title: string, minutes: number): string => `${title} (${minutes} min)`

function builtinGroups(): readonly Group[] {
  const { courses, drills } = builtinLibrary()
  const { causes } = loadCatalogue(latestEdition)
  const bank = loadBank(latestEdition)
  const scenarios = (kind: string, isExam: boolean): Group["rows"] =>
    drills
      .filter(({ tasks }) => (tasks !== undefined) === isExam)
      .map(({ name, title, minutes }) => [`${kind}: ${name}`, withMinutes(title, minutes)])
  const aboutTopic = (topic: string): string => {
    const own = causes.filter(({ family }) => family === topic)
    return `${own.length} causes, from level ${Math.min(...own.map(({ level }) => level))}`
  }
  return [
    ...courses.map(({ title, lessons }) => ({
      title: `Lessons: ${title}`,
      rows: lessons.map((lesson) => [`lesson: ${lesson.id}`, withMinutes(lesson.title, lesson.minutes)] as const),
    })),
    { title: "Drills", rows: scenarios("drill", false) },
    { title: "Fixed exams", rows: scenarios("exam", true) },
    {
      title: `Topics of incidents, with edition: ${latestEdition}`,
      rows: families.map((topic) => [`topic: ${topic}`, aboutTopic(topic)]),
    },
    ...tracks.map((track) => ({
      title: `Exam tasks: tracks: [${track}], edition: ${latestEdition}`,
      rows: bank
        .filter((task) => task.track === track)
        .map(
          ({ id, minutes, alone }) => [id, `${minutes} min${alone ? ", only in an exam of one task" : ""}`] as const,
        ),
    })),
  ]
}

/** The built-in material as an index names it. Only rows that contain every word, also in their heading, are listed. */
export function builtinList(words: readonly string[]): readonly string[] {
  const lines = builtinGroups().flatMap(({ title, rows }) => {
    const matching = rows.filter((row) =>
      words.every((word) => [title, ...row].join(" ").toLowerCase().includes(word.toLowerCase())),
    )
    return matching.length > 0 ? ["", title, ...matching.map(([item, about]) => `  ${item.padEnd(32)} ${about}`)] : []
  })
  if (lines.length === 0) throw new CliError(`nothing built in matches "${words.join(" ")}"`, 1)
  return lines.slice(1)
}

/** What each student gets. */
export function drawTable(course: Library, students: readonly string[]): readonly string[] {
  const assignments = assignmentsOf(course).filter((each) => each.kind !== "lesson")
  return students.flatMap((student) => [
    student,
    ...assignments.map((each) => `  ${`${each.kind} ${each.id}`.padEnd(32)} ${describeDraw(course, each, student)}`),
  ])
}

function describeDraw(course: Library, assignment: Exclude<Assignment, LessonAssignment>, student: string): string {
  const draw = drawAssignment(course, assignment, student)
  const scenario = scenarioOf(draw)
  if (assignment.kind === "incident") return `${scenario.name}: ${scenario.script.title ?? ""}`
  if (!("pool" in assignment)) return `seed ${seedOf(draw, scenario, student)}`
  return (scenario.script.tasks ?? []).map((task) => task.name).join(", ")
}
