import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { afterAll, describe, expect, test, vi } from "vitest"
import { currentSourceOf, passingValuesOf } from "../../src/tooling/archive/experiments.ts"
import { readArchive } from "../../src/tooling/archive/store.ts"
import { experimentRules } from "../../src/worker/grading/experiment-rules.ts"
import type { ClassSheet } from "../../src/worker/protocol/class-sheet.ts"
import type { ExperimentSource } from "../../src/world/experiments/contract.ts"
import { alteredOrrery } from "./corpus/altered/engine.ts"
import { fixturePath } from "./release-03a42e12.ts"

test("every released experiment keeps its lesson's folder and its id, by which its passing values are found @slow", () => {
  const released = readArchive("experiments").flatMap(({ content }) => content.experiments)
  expect(released).not.toHaveLength(0)
  expect(released.filter((each) => !currentSourceOf(each)).map(({ folder, id }) => `${folder}/${id}`)).toEqual([])
})

test("a version of an experiment gets the values of its own and of earlier releases @medium", () => {
  const version = (rps: number): ExperimentSource => ({ file: "a", files: { a: `spec: {traffic: [{rps: ${rps}}]}` } })
  const releases = [1, 2].map((n) => ({
    engine: `engine-${n}`,
    experiments: [{ folder: "lesson", id: "wait", source: version(n), passing: [`sleep=${n}`] }],
  }))
  const [first, second] = [1, 2].map((n) => ({ engine: `engine-${n}`, passing: [`sleep=${n}`] }))
  expect(passingValuesOf(releases, () => version(3))).toEqual({
    [experimentRules(version(1))]: { isCurrent: false, releases: [first] },
    [experimentRules(version(2))]: { isCurrent: false, releases: [first, second] },
    [experimentRules(version(3))]: { isCurrent: true, releases: [first, second] },
  })
})

describe("on an engine whose Pods start a second later @slow", () => {
  const input = fileURLToPath(new URL("../inputs/experiment-grade", import.meta.url))
  const folder = mkdtempSync(join(tmpdir(), "orrery-experiment-"))
  afterAll(() => rmSync(folder, { recursive: true }))

  test("a copy of a built-in experiment keeps its point, and a changed copy is judged by its own runs", async () => {
    vi.stubEnv("ORRERY_CACHE_DIR", join(folder, "cache"))
    cpSync(input, folder, { recursive: true })
    async function grade(): Promise<unknown> {
      const args = ["grade", join(folder, "student.hand-in.json"), "--course", join(folder, "course"), "--json"]
      return (JSON.parse(await alteredOrrery("slower", ...args)) as ClassSheet).students[0]?.work[0]
    }
    expect(await grade()).toMatchObject({ points: 1, flags: [], notes: [] })

    const file = join(folder, "course/wait/wait.yaml")
    writeFileSync(file, `${readFileSync(file, "utf8")}  - {name: short, expect: sleep <= 5}\n`)
    expect(await grade()).toMatchObject({ points: 0, recordedPoints: 1, flags: [] })
  })

  test("the hand-in file of 0.4.0, whose experiment is the author's own, keeps its total @long", async () => {
    const args = ["grade", fixturePath("results/student.hand-in.json"), "--course", fixturePath("course")]
    const sheet = JSON.parse(await alteredOrrery("slower", ...args, "--json", "--no-cache")) as ClassSheet
    expect(sheet.students).toMatchObject([{ total: 77.6, work: [{ points: 2, flags: [] }, {}, {}, {}] }])
  })
})
