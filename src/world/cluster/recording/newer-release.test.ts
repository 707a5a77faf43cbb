import { readFileSync } from "node:fs"
import { assert, expect, test } from "vitest"
import { needsNewerRelease } from "./newer-release.ts"
import { readSaved } from "./read.ts"

const { clusters } = JSON.parse(readFileSync("e2e/compat/03a42e12/results/student.hand-in.json", "utf8"))
const drill = clusters.find(({ activity }: { activity: string }) => activity === "scenario/port").saved

function needsNewerAfter(path: string, value: unknown): boolean {
  const saved = structuredClone(drill)
  const steps = path.replace("start", "branches.0.inputs.0.body").split(".")
  const field = steps.pop() ?? ""
  steps.reduce((parent, step) => parent[step], saved)[field] = value
  const read = readSaved(saved)
  assert(!read.ok)
  return needsNewerRelease(read.error)
}

test.each([
  ["future", true],
  ["version", 3],
  ["topology.future", true],
  ["topology.profile", 99],
  ["branches.0.future", true],
  ["start.future", true],
  ["start.type", "play/future"],
  ["start.attempt.future", true],
  ["start.script.traffic.0.future", true],
  ["start.script.knowledge", "Future"],
  ["start.script.timeline.0", { name: "change", at: "1s", fault: { kind: "Future" } }],
  ["start.script.goals.0.expect", "future('web')"],
])("a recording whose %s is %j needs a newer release", (path, value) => {
  expect(needsNewerAfter(path, value)).toBe(true)
})

test.each([
  ["now", -1],
  ["branches", []],
  ["branches.0.inputs.0.at", "soon"],
  ["hash", "x"],
])("a recording whose %s is %j is damaged", (path, value) => {
  expect(needsNewerAfter(path, value)).toBe(false)
})
