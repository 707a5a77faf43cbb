import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest"
import { replay } from "../../cluster/cluster.ts"
import { readRecorded } from "../recorded.ts"
import { scenarioCommand } from "./scenario.ts"

const folder = new URL("../../../lessons/scenarios/", import.meta.url)
const pathOf = (name: string): string => fileURLToPath(new URL(name, folder))

let said: string[] = []
beforeEach(() => {
  said = []
  vi.spyOn(console, "log").mockImplementation((line: string) => void said.push(line))
  vi.spyOn(console, "error").mockImplementation((line: string) => void said.push(line))
})
afterEach(() => void vi.restoreAllMocks())

interface Told {
  readonly verdicts: readonly {
    readonly seed: number
    readonly verdict: string
    readonly why: string
    readonly link?: string
  }[]
}

async function run(...words: readonly string[]): Promise<{ readonly code: number; readonly told: Told }> {
  const code = await scenarioCommand.run(["run", ...words, "--json"])
  return { code, told: JSON.parse(said.join("\n")) as Told }
}

it("exits with 1 when a goal fails, and with 0 when a solution meets the goals", async () => {
  const nothing = await run(pathOf("bad-release.yaml"), "--seeds", "2")
  expect(nothing.code).toBe(1)
  expect(nothing.told.verdicts.map(({ verdict }) => verdict)).toEqual(["failed", "failed"])
  said = []
  const solved = await run(pathOf("bad-release.yaml"), "--seeds", "2", "--with", pathOf("bad-release.solution.yaml"))
  expect({ code: solved.code, why: solved.told.verdicts.map(({ why }) => why) }).toEqual({ code: 0, why: ["", ""] })
})

it("gives a failing seed a link to the time at which its goal failed", async () => {
  const { told } = await run(pathOf("zone-loss.yaml"), "--from", "7")
  const recorded = await readRecorded(told.verdicts[0]?.link ?? "")
  if (!recorded.ok) throw new Error(recorded.error)
  const { recording, now, outcomes } = recorded.value
  expect(Object.values(outcomes?.state ?? {})).toContain("failed")
  const world = replay(recording, now)
  if ("error" in world) throw new Error(world.error)
  expect(world.kernels[0]?.overlook("director")[0]).toMatchObject({
    performance: { act: "failed", endedAt: now, why: "recovered" },
  })
})

it("reports an invalid file by line and field, and runs nothing", async () => {
  expect(await scenarioCommand.run(["run", pathOf("shop.yaml")])).toBe(2)
  expect(said).toEqual([expect.stringMatching(/shop\.yaml:\d+:1: the file must contain exactly one YAML document$/)])
  expect(await scenarioCommand.run(["run", "nowhere.yaml"])).toBe(2)
  expect(said.at(-1)).toBe("nowhere.yaml: no such file or directory")
  expect(await scenarioCommand.run(["run", pathOf("zone-loss.yaml"), "--seeds", "many"])).toBe(2)
  expect(said.at(-1)).toMatch(/--seeds: must be a whole number/)
})

function written(spec: string, cluster = "{profile: 3}"): string {
  const place = mkdtempSync(join(tmpdir(), "orrery-"))
  onTestFinished(() => rmSync(place, { recursive: true }))
  writeFileSync(
    join(place, "own.yaml"),
    `apiVersion: orrery.dev/v1alpha1\nkind: Scenario\nmetadata: {name: own}\nspec:\n  goals: [{name: waited, expect: "elapsed > duration('5s')"}]\n  ${spec}\n  cluster: ${cluster}\n`,
  )
  return join(place, "own.yaml")
}

it("reports the line of a step whose command fails, even if the step is hidden", async () => {
  await scenarioCommand.run([
    "run",
    written("timeline: [{name: typo, at: 1s, reveal: Never, do: {delete: deployment/wbe}}]"),
  ])
  expect(said).toContainEqual(expect.stringMatching(/own\.yaml:6:\d+: spec\.timeline\[0\]: .*"wbe" not found$/))
})

it("warns once about a selector that never matches, and still passes", async () => {
  const file = written(`timeline: [{name: typo, when: "pods('app=wbe').size() > 0", do: {say: Hello}}]`)
  expect(await scenarioCommand.run(["run", file, "--seeds", "2"])).toBe(0)
  expect(said.filter((line) => line.startsWith("warning"))).toEqual([
    expect.stringMatching(/own\.yaml:6:\d+: spec\.timeline\[0\]\.when: never matched: .* app=wbe/),
  ])
})

it("warns if the scenario names no profile", async () => {
  expect(await scenarioCommand.run(["run", written("seed: 1", "{nodes: 1}")])).toBe(0)
  expect(said.filter((line) => line.startsWith("warning"))).toEqual([
    expect.stringMatching(/own\.yaml:7:\d+: spec\.cluster: no profile is set.* Set profile: 3/),
  ])
})
