import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"
import { afterEach, beforeEach, expect, it, vi } from "vitest"
import { runCase } from "../dev/testing/case-runner.ts"
import { examplesIn } from "../dev/testing/guide.ts"
import { commands } from "./commands/index.ts"
import { readPage } from "../tooling/manual/sources.ts"

let folder: string
let printed: string[]

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "orrery-"))
  printed = []
  vi.spyOn(console, "log").mockImplementation((line: string) => void printed.push(line))
})

afterEach(() => {
  vi.restoreAllMocks()
  rmSync(folder, { recursive: true })
})

const blocks = (page: string, language: string): readonly string[] =>
  examplesIn(readPage(page))
    .filter((example) => example.language === language)
    .map(({ text }) => text)

/** A page's `orrery` commands, except those that need a built site. */
const commandLines = (page: string): readonly string[] =>
  blocks(page, "console").flatMap((block) => block.match(/(?<=^orrery )(?!build|lesson preview)[^#\n]+/gm) ?? [])

function write(path: string, text = ""): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), text)
}

/** Runs a command on one seed, with its paths in the temporary folder. */
async function expectExitCode(code: number, line = ""): Promise<void> {
  const [name = "", ...words] = line
    .replace(/ --seeds \d+/, "")
    .trim()
    .split(/\s+/)
  const args = words.map((word) => (/\.yaml$|^\.\.\//.test(word) ? join(folder, word.replace("../", "")) : word))
  const command = await commands.get(name)?.()
  const actual = await command?.run([...args, "--seeds", "1"])
  expect(actual, [line, ...printed].join("\n")).toBe(code)
}

it("the instructor's course passes its check with the added week @long", async () => {
  const [create, check] = commandLines("teaching")
  await expectExitCode(0, create)
  appendFileSync(join(folder, "term/index.yaml"), blocks("teaching", "yaml").join(""))
  await expectExitCode(0, check)
  expect(printed.at(-1)).toBe("7 of 7 assignments passed")
}, 300_000)

it("the index with every kind of item can be drawn @slow", async () => {
  await expectExitCode(0, "course new ../term")
  write("term/index.yaml", blocks("assembling", "yaml")[0])
  await expectExitCode(0, "course draw ../term Ada")
})

it("the author's lesson passes its check until its goal is changed @slow", async () => {
  const [create, check] = commandLines("authoring")
  await expectExitCode(0, create)
  await expectExitCode(0, check)
  const [goal = ""] = blocks("authoring", "yaml")
  const lesson = readFileSync(join(folder, "scaling/lesson.md"), "utf8")
  write("scaling/lesson.md", lesson.replace(goal, goal.replace("4", "5")))
  await expectExitCode(1, `${check} --only solve.txt`)
}, 300_000)

it("the contributor's case passes until its expectation is changed @slow", () => {
  const [session = ""] = blocks("contributing", "text")
  expect(runCase(session)).toEqual([])
  expect(runCase(session.replace("2/2", "3/3"))).toHaveLength(1)
})

it("the example scenarios fail without action and pass with their solutions @slow", async () => {
  for (const { name, text } of examplesIn(readPage("scenarios"))) if (name !== "") write(name, text)
  const lines = commandLines("scenarios")
  expect(lines.length).toBeGreaterThan(2)
  for (const line of lines) await expectExitCode(line.includes("--with") ? 0 : 1, line)
}, 300_000)

it("the example lesson passes its check with the example attempts @slow", async () => {
  const [solution, mistake] = blocks("lessons", "text")
  write("replicas/lesson.md", blocks("lessons", "markdown")[0])
  write("replicas/start/web.yaml", examplesIn(readPage("scenarios")).find(({ name }) => name === "web.yaml")?.text)
  write("replicas/solve.txt", solution)
  write("replicas/wrong-two.txt", mistake)
  await expectExitCode(0, "lesson check ../replicas")
}, 300_000)

it("the example exam passes its check @medium", async () => {
  write("term/quiz.yaml", blocks("writing-exams", "yaml")[0])
  await expectExitCode(0, "course check ../term")
})
