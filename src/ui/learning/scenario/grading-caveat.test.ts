import { expect, test } from "vitest"
import type { ScenarioAssignment } from "../../../teaching/lessons/contract.ts"
import { assignedSeed } from "../../../teaching/practice/assigned.ts"
import { gradingCaveat } from "./grading-caveat.ts"

const drill = { kind: "drill", id: "outage", name: "outage", title: "Outage", seed: 1 } as ScenarioAssignment
const own = { type: "play/start", script: { title: "Outage" }, seed: assignedSeed(drill, "Bo") }

test.each([
  ["the student's seed", [own, { type: "terminal/line" }, { type: "play/hint" }], undefined],
  ["another seed", [{ ...own, seed: 7 }], "otherSeed"],
  ["any seed of a drill that is not assigned", [{ ...own, seed: 7, script: { title: "Other" } }], undefined],
  ["a fault ended with the instructor tools", [own, { type: "play/recover" }], "leftOut"],
  ["a machine restarted from its menu", [own, { type: "host/restart" }], "leftOut"],
  ["exam mode", [{ ...own, seed: 7, student: "Bo" }, { type: "host/restart" }], undefined],
])("the caveat of a run with %s", (_name, inputs, expected) => {
  expect(gradingCaveat(inputs, [drill], "Bo")).toBe(expected)
})
