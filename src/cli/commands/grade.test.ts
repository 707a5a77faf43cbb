// @long
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"
import { strToU8, zipSync } from "fflate"
import { afterAll, beforeEach, expect, test, vi } from "vitest"
import { minutes } from "../../core/base/time.ts"
import { sampleCases } from "../../dev/testing/sample-cases.ts"
import { courseFiles, handIn, takeLesson } from "../../worker/fixtures/class.ts"
import { examText, scenarioOf, takeExam } from "../../worker/fixtures/exam.ts"
import { builtinScenario } from "../grade/builtin.ts"
import { gradeCommand } from "./grade.ts"
import { scenarioCommand } from "./scenario.ts"

const folder = mkdtempSync(join(tmpdir(), "orrery-class-"))
let printed: string[] = []

beforeEach(() => {
  printed = []
  vi.stubEnv("XDG_DATA_HOME", join(folder, "data"))
  vi.spyOn(console, "log").mockImplementation((text: string) => void printed.push(text))
  vi.spyOn(console, "error").mockReturnValue()
  vi.spyOn(process.stderr, "write").mockReturnValue(true)
  return () => vi.restoreAllMocks().unstubAllEnvs()
})
afterAll(() => rmSync(folder, { recursive: true }))

function write(name: string, content: string | Uint8Array): string {
  mkdirSync(dirname(join(folder, name)), { recursive: true })
  writeFileSync(join(folder, name), content)
  return join(folder, name)
}

for (const [name, text] of Object.entries(courseFiles)) write(`course/${name}`, text)
const lesson = takeLesson(1, "a", 2)
const exam = takeExam(scenarioOf(examText), "Zoë", (cluster) => cluster.enter("sleep 2; kubectl create namespace shop"))
const work = { ...lesson, clusters: [...lesson.clusters, { id: "exam", saved: exam.recording }] }
const zip = write("x.zip", zipSync({ "Zoë_1_assignsubmission_file/a.json": strToU8(handIn("Zoë", work)) }))

test("grade prints the sheet of a zip, and writes it for a spreadsheet over nothing but an earlier sheet", async () => {
  const args = [zip, "--course", join(folder, "course"), "--out"]
  const out = join(folder, "class.csv")
  expect(await gradeCommand.run([...args, out])).toBe(0)
  expect(printed.join()).toMatch(/Zoë +ok +2\/2 +2\/2 +5\/5 +100%\n.*1 of 1 +spaces: Can namespaces be nested\? "Yes/s)
  expect(readFileSync(out, "utf8")).toMatch(/^\uFEFFstudent,.*\nZoë,Zoë,1,ok,2,/)
  expect(await gradeCommand.run([...args, out])).toBe(0)
  expect(await gradeCommand.run([...args, write("roster.csv", "name\n")])).toBe(2)
})

test("grade suggests --course if no work belongs to the built-in course", async () => {
  await gradeCommand.run([zip])
  expect(console.error).toHaveBeenCalledWith(expect.stringMatching(/belongs to the built-in course.*--course DIR/))
})

test("grade does not blame the course if no file can be read", async () => {
  await gradeCommand.run([write("cut-off.json", "{")])
  expect(vi.mocked(console.error).mock.calls.join()).not.toContain("none of this work")
})

test("scenario grade takes its runs from hand-in files, and adds a byte order mark only to the file", async () => {
  const out = join(folder, "quiz.csv")
  expect(await scenarioCommand.run(["grade", join(folder, "course/quiz.yaml"), zip, "--csv", "--out", out])).toBe(0)
  expect(printed[0]).toMatch(/^student,file,.*,notes\nZoë,.*,ok,passed,5,5,/)
  expect(readFileSync(out, "utf8")).toBe(`\uFEFF${printed[0]}\n`)
})

const builtinColumns = [
  ["no-endpoints", "no-endpoints"],
  ["incident-a1-7", "other incidents"],
  ["test-basics-a7", "other exams"],
] as const

test.each(sampleCases(builtinColumns, 1))(
  "%s is known by name, and the sheet of the built-in course lists it as %s",
  async (name, column) => {
    const scenario = builtinScenario(name)!
    const result = takeExam(scenario, "A", (cluster) => {
      cluster.runUntil(() => cluster.scenarioRun?.status === "playing", minutes(5))
      cluster.sendToRunner({ type: "play/submit" })
    })
    const file = write(`${name}.json`, JSON.stringify(result))
    expect(await scenarioCommand.run(["grade", name, file])).toBe(0)
    expect(await gradeCommand.run([file, "--json"])).toBe(0)
    expect(JSON.parse(printed.at(-1) ?? "")).toMatchObject({
      students: [{ work: [{ assignment: column, points: 0 }] }],
    })
  },
)

test("an unknown name lists the built-in scenarios", () => {
  expect(() => builtinScenario("no-endpoint")).toThrow(/no such file or built-in scenario.*no-endpoints/)
})

test("grade fills in a copy of a gradebook, and checks its flags before it grades", async () => {
  const text = "First name,Last name,Assignment: Labs (Real)\nZoë,,-\nBo,Li,-\n"
  const args = [zip, "--course", join(folder, "course"), "--gradebook", write("moodle.csv", text)]
  for (const wrong of [[], ["--column", "total=Labs"], ["--column", "quizz=Labs"], ["--out-of", "0"]])
    expect(await gradeCommand.run([...args, ...wrong])).toBe(2)
  expect(await gradeCommand.run([...args, "--column", "quiz=Labs", "--out-of", "20"])).toBe(0)
  expect(readFileSync(join(folder, "moodle-filled.csv"), "utf8")).toBe(text.replace("-", "20.00"))
  expect(printed.at(-1)).toContain("no work was found:\n  Bo Li (row 3)")
})

test("grade remembers a pairing for the course, wherever the next export is", async () => {
  const text = "First name,Last name,Orrery total (Real)\nZoë,Li,-\n"
  const run = (file: string, ...flags: readonly string[]): number | Promise<number> =>
    gradeCommand.run([
      zip,
      `--course=${join(folder, "course")}`,
      "--out-of=10",
      `--gradebook=${write(file, text)}`,
      ...flags,
    ])
  expect(await gradeCommand.run([zip, "--pair", "Zoë=Zoë Li"])).toBe(2)
  expect(await run("week-1/grades.csv")).toBe(1)
  expect(await run("week-1/grades.csv", "--pair", "Zoë=Zoë Li")).toBe(0)
  expect(await run("week-2/export.csv")).toBe(0)
  expect(readFileSync(join(folder, "week-2/export-filled.csv"), "utf8")).toContain("Zoë,Li,10.00")
})
