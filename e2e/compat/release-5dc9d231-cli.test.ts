// @long
import { basename, dirname } from "node:path"
import { expect, test } from "vitest"
import { buildCommand } from "../../src/cli/commands/build.ts"
import { lessonCommand } from "../../src/cli/commands/lesson.ts"
import { scenarioCommand } from "../../src/cli/commands/scenario.ts"
import { serveCommand } from "../../src/cli/commands/serve.ts"
import { startCommand } from "../../src/cli/commands/start.ts"
import { testCommand } from "../../src/cli/commands/test.ts"
import { builtinLessons } from "../../src/cli/lesson-folders.ts"
import { libraryIn } from "../../src/tooling/site/course.ts"
import { fieldsOf, firstRowOf, run } from "./cli-output.ts"
import { gradeAgainstChanged } from "./corpus/check-grading.ts"
import { recordings } from "./corpus/files.ts"
import { fixture, fixturePath } from "./release-5dc9d231.ts"

/** Runs the command that wrote a file of `cli/`. */
function runCommandOf(file: string): ReturnType<typeof run> {
  const line = new RegExp(`^${file}: orrery (.*)$`, "m").exec(fixture("cli/commands.txt"))?.[1] ?? ""
  const [name, ...words] = line
    .split(" ")
    .map((word) => (/^(course|results)\//.test(word) ? fixturePath(word) : word))
    .map((word) => word.replace(/^ORRERY/, () => dirname(builtinLessons)))
  return run(name === "test" ? testCommand : scenarioCommand, ...words)
}

test.each([
  ["test.json", 0],
  ["run-failed.json", 1],
  ["run-passed.json", 0],
  ["grade-midterm.json", 0],
  ["grade-mixed.json", 1],
])("cli/%s: every field keeps its type, and the names, verdicts and points stay", async (file, exit) => {
  const { code, output } = await runCommandOf(file)
  const fields = fieldsOf(JSON.parse(output))
  expect(fieldsOf(JSON.parse(fixture(`cli/${file}`))).filter((field) => !fields.includes(field))).toEqual([])
  expect(code).toBe(exit)
})

test("cli/grade-builtin.csv: a result of a built-in drill keeps its row when given today's file", async () => {
  const { code, output } = await runCommandOf("grade-builtin.csv")
  const mayChange = { file: expect.any(String), seconds: expect.any(String), notes: expect.any(String) }
  expect(firstRowOf(output)).toMatchObject({ ...firstRowOf(fixture("cli/grade-builtin.csv")), ...mayChange })
  expect(code).toBe(0)
})

test("results/no-endpoints.json is graded against the released version of its own drill only", async () => {
  const result = fixture("results/no-endpoints.json")
  expect(await gradeAgainstChanged("no-endpoints", result)).toMatchObject({
    student: "Student B",
    status: "ok",
    verdict: "passed",
    points: 10,
    hints: 1,
    hintCost: 0,
    scenarioRelease: "0.1.0",
  })
  expect(await gradeAgainstChanged("no-names", result)).toMatchObject({ status: "flagged", points: 0 })
})

test("course/: the lesson passes its check", async () => {
  const { code, output } = await run(lessonCommand, "check", fixturePath("course/10-own-image"), "--seeds", "1")
  expect(output.match(/✓ \S+/g)).toEqual(["✓ doing", "✓ solve.txt", "✓ wrong-note-only.txt", "✓ literal"])
  expect(code).toBe(0)
})

test.each([
  [lessonCommand, ["preview", "--only", "--verbose"]],
  [buildCommand, ["--lessons", "--scorm"]],
  [startCommand, ["--host", "--port", "--strictPort"]],
  [serveCommand, ["--token", "--ui", "--ui-port"]],
])("$name keeps its released options", ({ help = "" }, options) => {
  expect(help.split(/[^\w-]+/)).toEqual(expect.arrayContaining(options))
})

test("the ID of every released lesson, drill and exam still names one", () => {
  const { courses, drills } = libraryIn(builtinLessons)
  const released = (kinds: RegExp): string[] =>
    recordings.filter((name) => kinds.test(name) && !name.endsWith("-before-rewind")).map((name) => basename(name))
  const lessonIds = courses.flatMap(({ lessons }) => lessons.map(({ id }) => id))
  expect(lessonIds).toEqual(expect.arrayContaining(released(/\/lessons\//)))
  expect(drills.map(({ name }) => name)).toEqual(expect.arrayContaining(released(/\/(drills|exams)\//)))
})
