// Searches everything that a student can receive for the answers of an author's exam.
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { decompressSync, unzipSync } from "fflate"
import { afterAll, beforeAll, expect, test, vi } from "vitest"
import type { JsonObject } from "../../src/core/base/json.ts"
import { FakePage } from "../../src/worker/fixtures/page.ts"
import { grade } from "../../src/worker/grading/grade.ts"
import { scenarioCommand } from "../../src/cli/commands/scenario.ts"
import { readCourse } from "../../src/cli/site/course.ts"
import { scormPackage, writePackage } from "../../src/cli/site/scorm.ts"
import { readScenarioFile, type ScenarioFile } from "../../src/world/cluster/scenario-file.ts"
import { withBootFiles } from "../../src/tooling/site/boot.ts"
import { withCourse } from "../../src/tooling/site/replace-course.ts"

const answers = /SECRET-EXPLANATION|create namespace lab|create deployment api|expose deployment api/
/** Finding the question shows that the search can read where the exam is. */
const question = "Create the namespace"

const course = mkdtempSync(join(tmpdir(), "orrery-course-"))
const out = mkdtempSync(join(tmpdir(), "orrery-out-"))
const exam = join(course, "midterm.yaml")
/** The rest of a site is built before any course is known. */
const emptySite = new Map([["sw.js", Buffer.from("\n")]])

beforeAll(() => {
  for (const name of ["midterm.yaml", "orders.yaml"]) copyFileSync(`e2e/inputs/authoring/${name}`, join(course, name))
})
afterAll(() => {
  for (const directory of [course, out]) rmSync(directory, { recursive: true })
  vi.restoreAllMocks()
})

/** A file's text, followed by the compressed data in it, such as a snapshot or a link. */
function readable(content: Uint8Array | string): string {
  const text = Buffer.from(content).toString()
  const packed = text.match(/(?<=orrery2\.)[\w-]+|H4sI[\w+/]+/g) ?? []
  return [text, ...packed.map((base64) => Buffer.from(decompressSync(Buffer.from(base64, "base64"))).toString())].join()
}

function expectNoAnswers(files: Iterable<Uint8Array | string>): void {
  const text = [...files].map(readable).join()
  expect(text).toContain(question)
  expect(answers.exec(text)?.[0]).toBeUndefined()
}

function scenarioIn(directory: string): ScenarioFile {
  const textOf = (name: string): string => readFileSync(join(directory, name), "utf8")
  const read = readScenarioFile(textOf("midterm.yaml"), textOf)
  if ("problems" in read) throw new Error(JSON.stringify(read.problems))
  return read.scenario
}

test("the author's file has the answers", () => {
  expect(readFileSync(exam, "utf8").match(new RegExp(answers, "g"))).toHaveLength(4)
})

test("a site, with its snapshots and offline cache, has none @medium", async () => {
  const library = readCourse(course)
  expectNoAnswers((await withBootFiles(withCourse(emptySite, library), library)).values())
})

test("a SCORM package has none @medium", async () => {
  writePackage(await scormPackage(emptySite, readCourse(course), ["midterm"]), join(out, "scorm.zip"))
  expectNoAnswers(Object.values(unzipSync(readFileSync(join(out, "scorm.zip")))))
})

test("the students' copy has none, and never replaces the author's file", async () => {
  vi.spyOn(console, "log").mockReturnValue()
  vi.spyOn(console, "error").mockReturnValue()
  expect(await scenarioCommand.run(["copy", exam, "--out", join(out, "copy.zip")])).toBe(0)
  const files = unzipSync(readFileSync(join(out, "copy.zip")))
  expect(Object.keys(files)).toEqual(["midterm.yaml", "orders.yaml"])
  expectNoAnswers(Object.values(files))
  expect(await scenarioCommand.run(["copy", exam, "--out", course])).toBe(2)
  expect(readFileSync(exam, "utf8")).toMatch(answers)
})

test.each([
  ["an exam", "Student A"],
  ["an embed or a practice run", undefined],
])(
  "the frames, saved cluster, link and result of %s have none, even from the author's file @medium",
  async (_, student) => {
    const scenario = scenarioIn(course)
    const { topology, script, seed } = scenario
    const page = await new FakePage(1).boot(topology.seed, topology as unknown as JsonObject)
    page.send({ type: "play", input: { type: "play/start", script, seed, ...(student && { student }) } })
    page.send({ type: "pace", playing: true, speed: 100, confirmed: "spendTime" })
    await page.advance(200, 20)
    page.send({ type: "run", run: "r", line: "kubectl create ns lab", follow: false })
    page.send({ type: "play", input: { type: "play/submit" } })
    await page.advance(400, 20)
    expect((await page.frame()).scenarioRun).toMatchObject({ status: "failed", points: 2 })
    page.send({ type: "save", id: 1 }, { type: "result", id: 2 }, { type: "share", view: {} })
    while (!page.last("shared")) await page.advance()
    for (const type of ["frame", "saved", "shared"] as const)
      expectNoAnswers(page.responses.filter((each) => each.type === type).map((each) => JSON.stringify(each)))
    if (student === undefined) return

    const text = JSON.stringify(page.last("result")?.result)
    expectNoAnswers([text])
    expect(await scenarioCommand.run(["copy", exam, "--out", join(out, "copy")])).toBe(0)
    for (const copy of [scenario, scenarioIn(join(out, "copy"))])
      expect(await grade(copy, { file: "a", text })).toMatchObject({ status: "ok", points: 2 })
  },
)
