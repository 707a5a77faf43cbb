import { expect, test } from "vitest"
import { minutes, seconds } from "../../core/base/time.ts"
import type { Input, Saved } from "../../core/sim/recording.ts"
import { actorId } from "../../core/sim/types.ts"
import type { Lesson } from "../../teaching/lessons/contract.ts"
import { readLesson } from "../../teaching/lessons/read/lesson.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import { epochMicros } from "../../world/cluster/epoch.ts"
import { laptopOf } from "../../world/cluster/hosts.ts"
import { savedAt } from "../../world/cluster/recording/saved-at.ts"
import { readTopology, type Topology } from "../../world/cluster/topology.ts"
import { lessonDifferences } from "./lesson-differences.ts"

const cluster = { profile: 1, zones: 1, nodes: 0, provider: "bare-metal" }
const head = JSON.stringify({ id: "l", title: "L", minutes: 1, cluster, goals: [{ id: "a", expect: "1 < 2" }] })
const lesson = readLesson({ "lesson.md": `---\n${head}\n---\n:::check{goal="a"}\nDo it.\n:::\n` }) as Lesson
const topology = readTopology(lesson.cluster) as Topology

/** The commands were typed a second apart, and another engine recorded that they all succeeded. */
function differences(lines: readonly string[], fields: Partial<Saved> = {}) {
  const inputs = lines.map((line, i): Input => ({
    at: seconds(1 + i),
    number: i + 1,
    to: actorId(laptopOf(topology), 1),
    body: { type: "terminal/line", run: String(i), shell: "a", line },
  }))
  const saved = savedAt(
    { version: 2, engine: "another", seed: topology.seed, epochMicros, topology, inputs },
    seconds(4),
  )
  const outcomes = { actions: Object.fromEntries(inputs.map(({ number }) => [number, "exit code 0"])), state: {} }
  return lessonDifferences(lesson, { id: "", scripts: [], saved: { ...saved, outcomes, ...fields } })
}

const failure = { subject: "Action 1 (false)", recorded: "exit code 0", replayed: "exit code 1" }
const outcomes = { actions: { 1: "exit code 0", 2: "exit code 0" }, state: { "Deployment default/web": "1 ready" } }

test("a complete replay compares the commands and the final state @medium", () => {
  expect(differences(["false", "true"], { outcomes })).toEqual([
    failure,
    { subject: "Deployment default/web", recorded: "1 ready", replayed: "missing" },
  ])
})

test("if the page was left open, the replay stops early and does not compare the final state @medium", () => {
  expect(differences(["false", "true"], { outcomes, now: minutes(24 * 60) })).toEqual([failure])
})

test("a command that has only become slower is no difference", () => {
  expect(differences(["sleep 5; touch done", "cat done"])).toEqual([])
})

test.each<[string, Partial<Saved>]>([
  ["this engine", { engine: engineId }],
  ["another topology", { topology: { ...topology, nodes: 1 } }],
  ["an invalid topology", { topology: { ...topology, nodes: -1 } }],
])("a recording of %s is not compared", (_, fields) => {
  expect(differences(["false"], fields)).toEqual([])
})
