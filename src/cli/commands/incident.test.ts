import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { reportingErrors } from "../errors.ts"
import { builtinLessons } from "../lesson-folders.ts"
import { incidentCommand } from "./incident.ts"
import { scenarioCommand } from "./scenario.ts"

let output: string[] = []
let folder = ""
beforeEach(() => {
  output = []
  folder = mkdtempSync(join(tmpdir(), "orrery-incident-"))
  vi.spyOn(console, "log").mockImplementation((line: string) => void output.push(line))
  vi.spyOn(console, "error").mockImplementation((line: string) => void output.push(line))
})
afterEach(() => {
  vi.restoreAllMocks()
  rmSync(folder, { recursive: true })
})

const incident = (...args: readonly string[]) =>
  reportingErrors("incident", () => incidentCommand.run(["--edition", "2", ...args]))

test("writes a scenario that its solution passes, and names the causes only in the JSON @slow", async () => {
  expect(await incident("--seed", "7", "--level", "1", "--out", folder)).toBe(0)
  const [printed = ""] = output.splice(0)
  await incident("--seed", "7", "--level", "1", "--out", folder, "--json")
  const summary = JSON.parse(output.join("\n")) as { causes: string[] }
  expect(summary).toMatchObject({ level: 1, symptom: expect.any(String), causes: [expect.any(String)] })
  expect(printed).not.toContain(summary.causes[0])
  const [scenario, solution] = [join(folder, "incident.yaml"), join(folder, "incident.solution.yaml")]
  expect(await scenarioCommand.run(["run", scenario, "--with", solution])).toBe(0)
})

test("checks an instructor's own cause, and reports a command that fails @slow", async () => {
  const builtin = readFileSync(
    join(builtinLessons, "practice/incidents/causes/scheduling/untolerated-taint.yaml"),
    "utf8",
  )
  mkdirSync(join(folder, "causes/lifecycle"), { recursive: true })
  writeFileSync(
    join(folder, "causes/lifecycle/mine.yaml"),
    builtin.replace(/^inject: .*/m, "inject: kubectl scale gremlins"),
  )
  expect(await incident("--seed", "1", "--catalogue", folder, "--edition", "2", "--cause", "mine", "--check")).toBe(1)
  expect(output.join("\n")).toContain("the step cause failed")
})

test.each([
  [["--out", "x"], "--seed is required"],
  [["--seed", "1"], "use either --out or --check"],
  [["--seed", "1", "--level", "4", "--check"], "--level: must be a whole number from 1 to 3"],
  [["--seed", "1", "--cause", "gremlins", "--check"], "--cause: must be one of"],
  [["--seed", "1", "--catalogue", "no-such-folder", "--check"], "no-such-folder: no such file"],
])("refuses %j", async (args, message) => {
  expect(await incident(...args)).toBe(2)
  expect(output.join("\n")).toContain(message)
})
