import { assert, expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { boot } from "../headless-cluster.ts"
import { readTopology } from "../topology.ts"
import { withSkippedMilestones } from "./milestones.ts"
import { readSaved } from "./read.ts"
import { savedAt } from "./saved-at.ts"
import { writeSaved } from "./write.ts"

const script = { title: "Test", goals: [{ name: "made", stable: "2s", expect: "exists('ConfigMap', 'a')" }] }

function newCluster() {
  const topology = readTopology({ profile: 1, nodes: 1, without: ["scheduler", "controllers", "kubelets", "addons"] })
  assert(!("error" in topology))
  return boot(topology)
}

function twoRuns() {
  const cluster = newCluster()
  for (let run = 0; run < 2; run++) {
    cluster.sendToRunner({ type: "play/start", script })
    cluster.run(seconds(1))
    cluster.command("kubectl create configmap a")
    cluster.run(seconds(5))
    cluster.command("true")
    cluster.command("kubectl delete configmap a")
  }
  return cluster
}

test("an input lists what has happened since the one before it, for each scenario again", () => {
  const inRun = (start: number) => [
    { setup: true },
    { commands: [start + 1], goals: ["made"] },
    { commands: [start + 2] },
  ]
  expect(twoRuns().recording.inputs.map(({ after }) => after)).toEqual([
    {},
    ...inRun(1),
    { commands: [4] },
    ...inRun(5),
  ])
})

test("an input that grading leaves out passes its milestones on to the next", () => {
  const { inputs } = twoRuns().recording
  const kept = withSkippedMilestones(inputs, [inputs[0]!, inputs[3]!, inputs[4]!])
  expect(kept.map(({ after }) => after)).toEqual([
    {},
    { commands: [2, 3], goals: ["made"], setup: true },
    { commands: [4] },
  ])
})

test("a file keeps the milestones, and a damaged one is refused by its path", () => {
  const { recording, now } = twoRuns()
  const text = JSON.stringify(writeSaved(savedAt(recording, now)))
  const read = readSaved(JSON.parse(text))
  expect(read.ok && read.value.branches[0]?.inputs).toEqual(recording.inputs)
  expect(readSaved(JSON.parse(text.replace('"commands":[2]', '"commands":["2"]')))).toMatchObject({
    error: expect.stringContaining("branches[0].inputs[2].after.commands[0]: must be"),
  })
})
