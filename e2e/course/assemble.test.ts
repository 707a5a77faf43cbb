import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test, vi } from "vitest"
import { courseCommand } from "../../src/cli/commands/course.ts"
import { courseProblems, readCourse } from "../../src/cli/site/course.ts"
import { scormDocuments } from "../../src/cli/site/scorm-documents.ts"
import { assignmentsOf } from "../../src/teaching/lessons/assignments.ts"
import { courseFiles } from "../../src/tooling/site/course.ts"
import { run } from "../compat/cli-output.ts"

const sample = join(import.meta.dirname, "../inputs/authoring")

/** A copy of the sample course with one replacement in one file. */
function edited(file: string, from: string, to: string): string {
  const directory = mkdtempSync(join(tmpdir(), "orrery-course-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  cpSync(sample, directory, { recursive: true })
  writeFileSync(join(directory, file), readFileSync(join(sample, file), "utf8").replace(from, to))
  return directory
}

test("a site holds the listed items in order, and nothing else @slow", () => {
  const course = readCourse(sample)
  expect(courseProblems(course, sample)).toEqual([])
  expect(assignmentsOf(course).map(({ kind, id }) => `${kind} ${id}`)).toEqual([
    "lesson pods",
    "drill tidy",
    "lesson two",
    "drill no-endpoints",
    "incident on-call",
    "exam midterm",
    "exam final",
  ])
  // The catalog, two lessons and three scenario files.
  expect(courseFiles(course).size).toBe(6)
  expect(course.unlisted).toContain("two-hour-goal.yaml")
})

test("a name always draws the same, whatever its case and spacing @slow", async () => {
  const draws = async (name: string): Promise<string> =>
    (await run(courseCommand, "draw", sample, name)).output.replace(name, "")
  expect(await draws("Student 1")).toMatchInlineSnapshot(`
    "
      drill tidy                       seed 209205192
      drill no-endpoints               seed 640540062
      incident on-call                 incident-a1-744876057: Requests to the shop fail
      exam midterm                     seed 1023788474
      exam final                       job-parallel, pod-not-starting"
  `)
  expect(await draws(" student  1")).toBe(await draws("Student 1"))
  const [one, other] = [(await draws("Student 1")).split("\n"), (await draws("Student 2")).split("\n")]
  expect(one.filter((line) => other.includes(line))).toEqual([""])
})

test.each([
  [
    "lesson: pods",
    "lesson: pdos",
    ':7: tracks[0].items[0]: there is no built-in lesson pdos. Did you mean "lesson: pods"?',
  ],
  ["lesson: pods", "lesson: 12-pods", 'Did you mean "lesson: pods"?'],
  ["lesson: pods", "pods", 'pods/lesson.md is not in the course directory. Did you mean "lesson: pods"?'],
  ["drill: no-endpoints", "lesson: no-endpoints", 'Did you mean "drill: no-endpoints"?'],
  ["- tidy.yaml", "- tdy.yaml", 'Did you mean "tidy.yaml"?'],
  ["- tidy.yaml", "- web.yaml", "web.yaml is not a standalone file with kind: Scenario"],
  ["- tidy.yaml", "- lesson: pods", ":8: tracks[0].items[1]: an earlier item is also named pods"],
  ["- tidy.yaml", "- quiz: pods", "must be a path, or a mapping with one of lesson, drill, incident, exam"],
  [
    "tracks: [basics]",
    "tasks: [canry]",
    ':17: tracks[2].items[1]: There is no task named "canry". Did you mean "canary"?',
  ],
  ["tracks: [basics]", "tasks: [canary]", "The exam needs 2 tasks, but only 1"],
  ["tracks: [basics], ", "", "add curriculum, tracks or tasks"],
])("%s as %s is refused @slow", (from, to, message) => {
  const directory = edited("index.yaml", from, to)
  expect(courseProblems(readCourse(directory), directory)).toEqual([expect.stringContaining(message)])
})

test("a SCORM manifest has an item and a launch page for each assignment, by week @slow", () => {
  const documents = scormDocuments(readCourse(sample).syllabus ?? { weeks: [] }, ["frame.html"])
  const manifest = documents.get("imsmanifest.xml") ?? ""
  const valuesOf = (pattern: RegExp): string[] => [...manifest.matchAll(pattern)].map(([, value = ""]) => value)
  expect(valuesOf(/<item identifier="(.*?)"/g).join(" ")).toBe(
    "week-1 item-pods item-tidy item-two week-2 item-no-endpoints item-on-call week-3 item-midterm item-final",
  )
  expect(new Set(valuesOf(/identifierref="(.*?)"/g))).toEqual(new Set(valuesOf(/<resource identifier="(.*?)"/g)))
  expect([...valuesOf(/"sco" href="(.*?)"/g), "imsmanifest.xml"]).toEqual([...documents.keys()])
})

test("the list of built-in material can be narrowed @slow", async () => {
  const { output } = await run(courseCommand, "list", "drill", "endpoints")
  expect(output).toMatch(/^Drills\n {2}drill: no-endpoints +\S.*min\)$/)
})

test("the check runs an exam's solutions with each student's values, and fails for a wrong one @slow", async () => {
  const warnings = vi.spyOn(console, "error").mockReturnValue()
  onTestFinished(() => warnings.mockRestore())
  const check = (directory: string) => run(courseCommand, "check", directory, "--only", "midterm", "--seeds", "1")
  expect(await check(sample)).toMatchObject({ code: 0, output: expect.stringMatching(/✓ the tasks' solutions/) })
  const failed = await check(edited("midterm.yaml", "--port 80", "--port 81"))
  expect(failed).toMatchObject({ code: 1, output: expect.stringContaining('task svc fails "The Service answers."') })
})
