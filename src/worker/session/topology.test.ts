import { describe, expect, it } from "vitest"
import { replay } from "../../world/cluster/cluster.ts"
import type { Recording } from "../../core/sim/recording.ts"
import { FakePage } from "../fixtures/page.ts"
import type { Action, WorkerResponse } from "../protocol/protocol.ts"

/** The worker machines that the page knows after all its frames. */
function machinesOf(responses: readonly WorkerResponse[]): readonly string[] {
  const known = new Map<string, string>()
  for (const response of responses) {
    if (response.type !== "frame") continue
    for (const key of response.gone) known.delete(key.replace(/^hosts\//, ""))
    for (const { name, zone, address } of response.hosts) known.set(name, `${name} ${zone} ${address}`)
  }
  return [...known.values()].filter((machine) => machine.startsWith("node-"))
}

async function machinesAfter(page: FakePage, ...actions: readonly Action[]): Promise<readonly string[]> {
  page.send({ type: "pace", playing: false, speed: 1 }, ...actions.map((action) => ({ type: "act", action }) as const))
  await page.frame()
  await page.frame()
  return machinesOf(page.responses)
}

describe("added and removed machines @slow", () => {
  it("get unused names and addresses, and disappear with their zone", async () => {
    const page = await new FakePage().boot()
    expect(await machinesAfter(page)).toEqual([
      "node-1 zone-a 10.0.16.11",
      "node-2 zone-b 10.0.16.12",
      "node-3 zone-c 10.0.16.13",
    ])
    expect(
      await machinesAfter(
        page,
        { type: "topology/remove-node", node: "node-3" },
        { type: "topology/add-node", zone: "zone-b" },
      ),
    ).toEqual(["node-1 zone-a 10.0.16.11", "node-2 zone-b 10.0.16.12", "node-4 zone-b 10.0.16.14"])
    // The first new zone is zone-c, whose name became free when its only node was removed.
    expect(await machinesAfter(page, { type: "topology/add-zone" }, { type: "topology/add-zone" })).toEqual(
      expect.arrayContaining(["node-5 zone-c 10.0.16.15", "node-6 zone-d 10.0.16.16"]),
    )
    expect(await machinesAfter(page, { type: "topology/remove-zone", zone: "zone-b" })).toEqual([
      "node-1 zone-a 10.0.16.11",
      "node-5 zone-c 10.0.16.15",
      "node-6 zone-d 10.0.16.16",
    ])
  })

  it("replay from the recording with the same hash", async () => {
    const page = await new FakePage().boot()
    await machinesAfter(page, { type: "topology/add-zone" }, { type: "topology/remove-node", node: "node-1" })
    page.send({ type: "pace", playing: true, speed: 100 })
    await page.advance(40)
    page.send({ type: "pace", playing: false, speed: 1 })
    const { recording, now, hash } = await page.record()
    const world = replay(recording as unknown as Recording, now)
    expect("error" in world || world.hash()).toBe(hash)
  })
})

it.each<[string, Action]>([
  ["node/none node-9", { type: "topology/remove-node", node: "node-9" }],
  ["node/none laptop", { type: "topology/remove-node", node: "laptop" }],
  ["node/plane control-plane", { type: "topology/remove-node", node: "control-plane" }],
  ["zone/unknown Mars zone-a zone-z", { type: "topology/add-node", zone: "Mars" }],
  ["zone/plane zone-a", { type: "topology/remove-zone", zone: "zone-a" }],
  ["zone/empty zone-x", { type: "topology/remove-zone", zone: "zone-x" }],
])("refuses an invalid topology change: %s @slow", async (reason, action) => {
  const page = await new FakePage().boot()
  await machinesAfter(page, action)
  const { say = "", about = {} } = page.last("refused")?.why ?? {}
  expect([say, ...Object.values(about)].join(" ")).toBe(reason)
  expect((await page.record()).recording["inputs"]).toEqual([])
})

it("refuses a 27th zone, and actions on a removed machine @slow", async () => {
  const page = await new FakePage().boot()
  await machinesAfter(page, ...Array.from({ length: 24 }, (): Action => ({ type: "topology/add-zone" })))
  expect(page.last("refused")).toMatchObject({ why: { say: "zone/many", about: { max: 26 } }, next: "room" })
  await machinesAfter(page, { type: "topology/remove-node", node: "node-2" }, { type: "host/restart", host: "node-2" })
  expect(page.last("refused")).toMatchObject({ why: { say: "host/none", about: { host: "node-2" } } })
})
