import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { afterAll, beforeEach, expect, test, vi } from "vitest"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { experimentCommand } from "./experiment.ts"
import { scenarioCommand } from "./scenario.ts"

const guide = readFileSync("docs/authoring/experiments.md", "utf8")
const folder = mkdtempSync(join(tmpdir(), "orrery-experiment-"))
for (const [, name = "", text = ""] of guide.matchAll(/```yaml\n# (\S+)\n([^`]*)```/g))
  writeFileSync(join(folder, name), text)
writeFileSync(join(folder, "index.html"), "<h1>My page</h1>")
writeFileSync(
  join(folder, "wide.yaml"),
  readFileSync(join(folder, "period.yaml"), "utf8").replace("max: 15", "max: 201"),
)
afterAll(() => rmSync(folder, { recursive: true }))

let output = ""
beforeEach(() => {
  output = ""
  for (const stream of ["log", "error"] as const)
    vi.spyOn(console, stream).mockImplementation((line) => void (output += `${line}\n`))
})

const argsOf = (line: string) =>
  line.split(" ").map((word) => (/\.(yaml|json|html)$/.test(word) ? join(folder, word) : word))
const run = async (line: string) => experimentCommand.run(argsOf(line))

test("the guide's commands work, and write the essay's preview @long", async () => {
  for (const [, line = ""] of guide.matchAll(/^orrery experiment (.*)$/gm)) expect(await run(line)).toBe(0)
  expect(output).toContain("Readiness probe failed (3 of 3)")
  expect(output).toMatch(/period=1\n.*period=15\n.*period.yaml: ok/s)
  expect(output).not.toContain("warning")
  expect(readFileSync(join(folder, "period.json"), "utf8")).toBe(readFileSync("public/rollout/period.json", "utf8"))
})

test("scenario run --json has the same history as the experiment @slow", async () => {
  await run("run period.yaml --json")
  const { history } = JSON.parse(output)
  output = ""
  await scenarioCommand.run(argsOf("run period.yaml --json"))
  const [verdict] = JSON.parse(output).verdicts
  expect(verdict.history.actions).toEqual(history.actions)
  expect(verdict.history.traffic[0].failed).toBe(history.traffic[0].failed)
})

test.each([
  ["run period.yaml --set period=99", "period must be one of 1, 2, …, 15"],
  ["run period.yaml --set size=1", "there is no setting size"],
  ["run missing.yaml", "missing.yaml"],
  ["preview period.yaml --out period.yaml", "--out must name a .json file"],
  ["preview period.yaml --out missing/period.json", "does not exist; create it first"],
  ["preview period.yaml --out index.html", "already exists and is not a figure"],
  ["preview wide.yaml --out wide.html", "201 combinations, which is more than 200"],
])("refuses %s", (line, message) => expect(run(line)).rejects.toThrow(message))

test("the choice 1.30 keeps its digits in the manifest, and stays a number in the JSON @slow", async () => {
  await experimentCommand.run(["run", "e2e/inputs/experiments/tag.yaml", "--set", "version=1.30", "--json"])
  expect(JSON.parse(output)).toMatchObject({ values: { version: 1.3 }, readouts: [{ value: "nginx:1.30" }] })
})

test("a step that may fail, and does, fails none of run, check and preview @slow", async () => {
  const [file, runs] = ["e2e/inputs/experiments/may-fail.yaml", join(folder, "may-fail.json")]
  expect(await experimentCommand.run(["run", file])).toBe(0)
  expect(await experimentCommand.run(["check", file, "--seeds", "1"])).toBe(0)
  expect(await experimentCommand.run(["preview", file, "--out", runs])).toBe(0)
  expect(JSON.parse(readFileSync(runs, "utf8")).runs).toMatchObject([
    { values: { timeout: 100 }, problems: [], results: [{ value: 1 }] },
    { values: { timeout: 9000 }, problems: [], results: [{ value: 0 }] },
  ])
})
