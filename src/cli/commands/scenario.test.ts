import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest"
import { replay } from "../../world/cluster/cluster.ts"
import { readRecorded } from "../recorded.ts"
import { scenarioCommand } from "./scenario.ts"

const folder = new URL("../../../lessons/scenarios/", import.meta.url)
const pathOf = (name: string): string => fileURLToPath(new URL(name, folder))

let output: string[] = []
beforeEach(() => {
  output = []
  vi.spyOn(console, "log").mockImplementation((line: string) => void output.push(line))
  vi.spyOn(console, "error").mockImplementation((line: string) => void output.push(line))
})
afterEach(() => void vi.restoreAllMocks())

interface Report {
  readonly verdicts: readonly {
    readonly seed: number
    readonly verdict: string
    readonly why: string
    readonly link?: string
  }[]
}

async function run(...args: readonly string[]): Promise<{ readonly code: number; readonly told: Report }> {
  const code = await scenarioCommand.run(["run", ...args, "--json"])
  return { code, told: JSON.parse(output.join("\n")) as Report }
}

it("exits with 1 when a goal fails, and with 0 when a solution meets the goals @slow", async () => {
  const nothing = await run(pathOf("bad-release.yaml"), "--seeds", "2")
  expect(nothing.code).toBe(1)
  expect(nothing.told.verdicts.map(({ verdict }) => verdict)).toEqual(["failed", "failed"])
  output = []
  const solved = await run(pathOf("bad-release.yaml"), "--seeds", "2", "--with", pathOf("bad-release.solution.yaml"))
  expect({ code: solved.code, why: solved.told.verdicts.map(({ why }) => why) }).toEqual({ code: 0, why: ["", ""] })
})

it("gives a failing seed a link to the time at which its goal failed @slow", async () => {
  const { told: report } = await run(pathOf("zone-loss.yaml"), "--from", "7")
  const recorded = await readRecorded(report.verdicts[0]?.link ?? "")
  if (!recorded.ok) throw new Error(recorded.error)
  const { recording, now, outcomes } = recorded.value
  expect(Object.values(outcomes?.state ?? {})).toContain("failed")
  const world = replay(recording, now)
  if ("error" in world) throw new Error(world.error)
  expect(world.kernels[0]?.inspect("director")[0]).toMatchObject({
    runState: { phase: "failed", endedAt: now, why: "recovered" },
  })
})

it("reports an invalid file by line and field, and runs nothing", async () => {
  expect(await scenarioCommand.run(["run", pathOf("shop.yaml")])).toBe(2)
  expect(output).toEqual([expect.stringMatching(/shop\.yaml:\d+:1: the file must contain exactly one YAML document$/)])
  expect(await scenarioCommand.run(["run", "nowhere.yaml"])).toBe(2)
  expect(output.at(-1)).toBe("nowhere.yaml: no such file or directory")
  expect(await scenarioCommand.run(["run", pathOf("zone-loss.yaml"), "--seeds", "many"])).toBe(2)
  expect(output.at(-1)).toMatch(/--seeds: must be a whole number/)
})

function scenarioFileWith(spec: string, cluster = "{profile: 3}"): string {
  const directory = mkdtempSync(join(tmpdir(), "orrery-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  writeFileSync(
    join(directory, "own.yaml"),
    `apiVersion: orrery.dev/v1alpha1\nkind: Scenario\nmetadata: {name: own}\nspec:\n  goals: [{name: waited, expect: "elapsed > duration('5s')"}]\n  ${spec}\n  cluster: ${cluster}\n`,
  )
  return join(directory, "own.yaml")
}

it("reports the line of a step whose command fails, even if the step is hidden @medium", async () => {
  await scenarioCommand.run([
    "run",
    scenarioFileWith("timeline: [{name: typo, at: 1s, reveal: Never, do: {delete: deployment/wbe}}]"),
  ])
  expect(output).toContainEqual(expect.stringMatching(/own\.yaml:6:\d+: spec\.timeline\[0\]: .*"wbe" not found$/))
})

it("warns once about a selector that never matches, and still passes @medium", async () => {
  const file = scenarioFileWith(`timeline: [{name: typo, when: "pods('app=wbe').size() > 0", do: {say: Hello}}]`)
  expect(await scenarioCommand.run(["run", file, "--seeds", "2"])).toBe(0)
  expect(output.filter((line) => line.startsWith("warning"))).toEqual([
    expect.stringMatching(/own\.yaml:6:\d+: spec\.timeline\[0\]\.when: never matched: .* app=wbe/),
  ])
})

it("runs a scenario that names no profile on the latest, without a warning @medium", async () => {
  const file = scenarioFileWith("seed: 1", "{nodes: 1, provider: cloud}")
  expect(await scenarioCommand.run(["run", file])).toBe(0)
  expect(output.filter((line) => line.startsWith("warning"))).toEqual([])
})
