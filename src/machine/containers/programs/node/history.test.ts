import { expect, test } from "vitest"
import { seconds } from "../../../../core/base/time.ts"
import { openCluster } from "../../../../world/cluster/cluster.ts"
import { epochMicros } from "../../../../world/cluster/epoch.ts"
import { laptopOf } from "../../../../world/cluster/hosts.ts"
import { snapshotFormat } from "../../../../world/cluster/snapshot-format.ts"
import { defaultTopology } from "../../../../world/cluster/topology.ts"
import { quoted } from "../../../shell/index.ts"
import { readSnapshot } from "../../../../core/sim/snapshot/read.ts"
import { writeSnapshot } from "../../../../core/sim/snapshot/write.ts"
import { actorId } from "../../../../core/sim/types.ts"
import { World, type WorldCheckpoint } from "../../../../core/sim/world.ts"

/** Its responses depend on its heap, its files, the clock and random numbers. Its memory grows. */
const server = `
const kept = []
require("http").createServer(async (request, response) => {
  kept.push(Array.from({ length: 5000 }, Math.random))
  fs.appendFileSync("/tmp/log", "x")
  await new Promise((resolve) => setTimeout(resolve, 300))
  response.end([kept.length, fs.readFileSync("/tmp/log").length, kept[0][0], Math.random(), Date.now()].join(" ") + "\\n")
}).listen(80)`
const lines = [
  quoted(["kubectl", "run", "web", "--image=node:24-alpine", "--", "node", "-e", server]),
  "kubectl exec web -- sh -c 'for i in $(seq 60); do wget -qO- localhost; done'",
]
const { setup } = openCluster(defaultTopology, { epochMicros, shards: 1, strict: true })

function finish(world: World): { readonly hash: string; readonly last: string } {
  world.run(seconds(115))
  return { hash: world.hash(), last: /"60 60 0\.[^"]*/.exec(JSON.stringify(world.takeOutputs()))?.[0] ?? "" }
}

function throughSnapshot(checkpoint: WorldCheckpoint): WorldCheckpoint {
  const writer = writeSnapshot(checkpoint, snapshotFormat)
  let step = writer.next()
  while (!step.done) step = writer.next()
  return readSnapshot(step.value, snapshotFormat) as WorldCheckpoint
}

test("a program goes on in the same way from a checkpoint, from a snapshot and without either @slow", () => {
  const world = new World(setup)
  for (const [index, line] of lines.entries())
    world.input(
      actorId(laptopOf(defaultTopology), 1),
      { type: "terminal/line", run: String(index), line },
      seconds(30 + 60 * index),
    )
  const checkpoints = [89, 90.1, 97.3, 104.6].map((at) => {
    world.run(seconds(at))
    return world.checkpoint()
  })
  const original = finish(world)
  expect(original.last).not.toBe("")
  for (const from of [...checkpoints, ...checkpoints.slice(2).map(throughSnapshot)])
    expect(finish(new World(setup, { from }))).toEqual(original)
})
