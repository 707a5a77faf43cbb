import { assert, expect, test } from "vitest"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { readLesson } from "../read/lesson.ts"
import { readActions } from "./actions.ts"
import { AttemptPlayer } from "./attempt-player.ts"
import { inStartingCluster } from "./attempts.ts"
import type { Observer } from "./observer.ts"

const names = ["a", "b", "c"]
const task = (name: string) => `
:::check{goal="${name}"}
Create the namespace.

\`\`\`console
kubectl create namespace ${name}
\`\`\`
:::
`
const lesson = readLesson({
  "lesson.md": `---
id: namespaces
title: Namespaces
minutes: 1
cluster: {profile: 4, zones: 1, nodes: 1}
goals: ${JSON.stringify(names.map((id) => ({ id, expect: `exists('Namespace', '${id}')` })))}
---
::mark{id="start"}
${names.map(task).join("")}`,
})
assert(!("problems" in lesson), JSON.stringify(lesson))
const cluster = inStartingCluster(lesson, (started) => started)
assert(typeof cluster !== "string")

const newPlayer = () => new AttemptPlayer(lesson, cluster)

/** `simulated` has the last word of each command that ran. */
function play(player: AttemptPlayer, script: string, { pause, ...observer }: Observer & { pause?: Micros } = {}) {
  const { actions } = readActions({ script }, "script")
  const simulated: string[] = []
  const onCommand: Observer["onCommand"] = (_, { line }) => void simulated.push(line.split(" ").at(-1) ?? "")
  const { stage, walk } = player.play(actions, { actions, pause }, { ...observer, onCommand })
  const objects = stage.command("kubectl get namespaces,leases -A -o yaml").output
  return { simulated, result: { walk, objects, now: stage.now, inputs: stage.recording.inputs } }
}

test.each([
  ["follow", "follow until c\n$ kubectl create namespace d", ["d"]],
  ["follow", "# The same, on another line\nfollow", []],
  ["follow", "follow until c\nrewind start\n$ kubectl create namespace b", ["b"]],
  ["follow until b\nrun 3s\nfollow", "follow until b\nrun 3s\nfollow until c", []],
  ["follow until b\nrun 3s\nfollow", "follow until b\nrun 4s\nfollow until c", ["b"]],
  ["run 1s\nfollow", "follow until b", ["a"]],
])("after %j, the attempt %j simulates only %j, and ends as it would alone @medium", (earlier, script, simulated) => {
  const player = newPlayer()
  play(player, earlier)
  expect(play(player, script)).toEqual({ simulated, result: play(newPlayer(), script).result })
})

test.each([
  ["another reading time", { pause: seconds(2) }],
  ["a log", { log: () => undefined }],
])("an attempt with %s is simulated from the start @medium", (_, options) => {
  const player = newPlayer()
  play(player, "follow")
  expect(play(player, "follow", options).simulated).toEqual(names)
})
