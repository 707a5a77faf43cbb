// The grader's main rules, on short recordings without commands. verify-run.test.ts has the slower cases.
import { expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import { boot } from "../../world/cluster/headless-cluster.ts"
import { savedAt } from "../../world/cluster/recording/saved-at.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import { studentSeed } from "../../world/scenarios/exam.ts"
import { scenarioOf } from "../fixtures/exam.ts"
import { verifyRun } from "./verify-run.ts"

const textOf = (spec: object): string =>
  JSON.stringify({
    apiVersion: "orrery.dev/v1alpha1",
    kind: "Scenario",
    metadata: { name: "a" },
    spec: { cluster: { zones: 1, nodes: 0, provider: "bare-metal" }, ...spec },
  })
const drill = textOf({
  goals: [
    { name: "met", within: "1s", points: 2, expect: "true" },
    { name: "missed", within: "1s", points: 3, expect: "false" },
  ],
  hints: [
    { cost: 1, goal: "missed", text: "Cheap" },
    { cost: 9, text: "Expensive" },
  ],
})
const booted = boot(scenarioOf(drill).topology)

function verified(
  text: string,
  { student, hint, assignedSeed = 7 }: { student?: string; hint?: number; assignedSeed?: number },
) {
  const { script, seed } = scenarioOf(text)
  const cluster = booted.fork()
  cluster.sendToRunner({
    type: "play/start",
    script,
    ...(student ? { student, seed: studentSeed(student, seed) } : { seed: 7 }),
  })
  cluster.run(seconds(0.2))
  if (hint !== undefined) cluster.sendToRunner({ type: "play/hint", hint })
  cluster.run(seconds(0.2))
  const saved = JSON.parse(JSON.stringify(writeSaved(savedAt(cluster.recording, cluster.now)))) as JsonObject
  const candidates = [{ assignment: "a", file: "a.yaml", files: { "a.yaml": text }, seed: assignedSeed }]
  return verifyRun({ student: "Ann", cluster: { id: "c", saved }, candidates })
}

test.each([
  ["a goal's hint is deducted, and marks only that goal", 0, 1, false],
  ["a general hint marks every goal, and cannot make the points negative", 1, 0, true],
])("%s", (_, hint, points, tookHint) => {
  expect(verified(drill, { hint })).toMatchObject({
    points,
    pointsMax: 5,
    passed: false,
    flags: [],
    steps: [
      { passed: true, tookHint },
      { passed: false, tookHint: true },
    ],
  })
})

test("a run of another variation is ignored", () => {
  expect(verified(drill, { assignedSeed: 8 })).toEqual({ ignored: expect.stringContaining("variation") })
})

test("an exam's task needs all of its checks, and another student's name is flagged", () => {
  const task = (name: string, ...checks: string[]) => ({
    name,
    title: "A",
    text: "a",
    checks: checks.map((check) => ({ text: "a", points: 1, expect: check })),
  })
  const exam = textOf({ minutes: 1, tasks: [task("a", "true"), task("a-b", "true", "false")] })
  expect(verified(exam, { student: "Bob" })).toMatchObject({
    points: 2,
    flags: ['it was taken under the name "Bob"'],
    steps: [
      { id: "a", passed: true },
      { id: "a-b", passed: false },
    ],
  })
})
