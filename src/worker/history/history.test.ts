import { describe, expect, it } from "vitest"
import { minutes, seconds, type Micros } from "../../core/base/time.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { actorId, type Body, type HostId } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import { Branches, isCheckpointOf } from "./branches.ts"
import { openHistory, runTo } from "../fixtures/history.ts"
import { Checkpoints } from "./checkpoints.ts"
import { epochMicros } from "../../world/cluster/epoch.ts"
import type { Checkpoint } from "../shards/sharded-world.ts"

const crash = { type: "host/crash" } as Body
const node = actorId(2 as HostId, 0)

it("can take a checkpoint after any event of a cluster's first minutes @slow", () => {
  const world = new World(openCluster(defaultTopology, { epochMicros, shards: 1 }).setup)
  while (world.now < minutes(4)) {
    world.checkpoint()
    world.step()
  }
})

describe("a history @slow", () => {
  it("replays a past input at its time, and has no trace of it earlier", async () => {
    const history = await openHistory(defaultTopology, 1)
    await runTo(history, seconds(30))
    const { at } = history.input(node, crash)
    await runTo(history, seconds(40))
    await history.seek((at - 1) as Micros)
    expect(history.isInPast).toBe(true)
    const fork = history.fork("before it")
    expect(fork).toMatchObject({ name: "before it", parent: 1, forkedAt: at - 1, inputs: [] })
    await runTo(history, seconds(40))
    expect(history.local.kernel.hosts[1]?.condition).toBe("up")
    await history.seek(seconds(40), 1)
    expect(history.local.kernel.hosts[1]?.condition).toBe("down")
  })

  it("forks on an input in the past, but not on one at the end of the branch", async () => {
    const history = await openHistory(defaultTopology, 1)
    await runTo(history, seconds(30))
    history.input(node, crash)
    history.input(node, crash)
    expect(history.branches).toHaveLength(1)
    await runTo(history, seconds(40))
    await history.seek(seconds(35))
    history.input(node, crash)
    expect(history.branch).toMatchObject({ id: 2, parent: 1, forkedAt: seconds(35) })
  })

  it("calls onWorld only once a seek has reached its target time", async () => {
    const history = await openHistory(defaultTopology, 1)
    await runTo(history, seconds(60))
    const worlds: number[] = []
    history.onWorld = ({ kernel }) => void worlds.push(kernel.now)
    expect(await history.seek(seconds(20))).toBe(true)
    expect(worlds).toEqual([seconds(20)])
  })

  it("returns to the end of a branch without replaying anything", async () => {
    const history = await openHistory(defaultTopology, 1)
    await runTo(history, seconds(90))
    await history.seek(seconds(10))
    let cancelChecks = 0
    await history.seek(seconds(90), 1, () => {
      cancelChecks++
      return true
    })
    expect([history.now, cancelChecks]).toEqual([seconds(90), 0])
  })
})

const checkpoint = (id: number, work: number): Checkpoint => ({
  id,
  now: (work * 1_000_000) as Micros,
  statuses: [],
  handled: work,
  workMillis: work,
  inputCount: 0,
  lastInput: undefined,
})

describe("checkpoints", () => {
  it("are bounded, have gaps that grow with age, and include the first and the last @medium", () => {
    const branches = new Branches()
    const checkpoints = new Checkpoints()
    for (let i = 0; i <= 60_000; i += 10) {
      branches.extend(1, [], (i * 1_000_000) as Micros)
      checkpoints.add(checkpoint(i, i))
      checkpoints.prune(branches.all)
      expect(checkpoints.size).toBeLessThanOrEqual(129)
    }
    const [branch] = branches.all
    const gapAt = (at: number): number =>
      at - (checkpoints.nearest(branch as never, ((at - 1) * 1_000_000) as Micros)?.now ?? 0) / 1e6
    expect(checkpoints.nearest(branch as never, 0 as Micros)?.id).toBe(0)
    expect(checkpoints.nearest(branch as never, (60_000 * 1_000_000) as Micros)?.id).toBe(60_000)
    expect(gapAt(59_900)).toBeLessThan(60)
    expect(gapAt(50_000)).toBeGreaterThan(gapAt(59_900))
  })

  it("leave no gap of more than a hundredth of a busy hour", () => {
    const branches = new Branches()
    const checkpoints = new Checkpoints()
    const times = Array.from({ length: 720 }, (_, i) => 5 * i)
    for (const at of times) {
      branches.extend(1, [], seconds(at))
      checkpoints.add({ ...checkpoint(at, at), workMillis: 25 * at })
      checkpoints.prune(branches.all)
    }
    const gaps = times.map((at) => seconds(at) - (checkpoints.nearest(branches.get(1), seconds(at))?.now ?? 0))
    expect(checkpoints.size).toBe(192)
    expect(Math.max(...gaps)).toBeLessThan(seconds(36))
  })
})

describe("branches", () => {
  const input = (at: number, number: number): never => Object.freeze({ at, number, to: 0, body: crash }) as never

  it("share their first inputs, and any checkpoint taken before their inputs differ", () => {
    const branches = new Branches()
    const [a, b] = [input(10, 1), input(20, 2)]
    const first = branches.extend(1, [a, b], 30 as Micros)
    const second = branches.fork(first, [a], 15 as Micros, undefined)
    const early: Checkpoint = { ...checkpoint(1, 0), now: 12 as Micros, inputCount: 1, lastInput: a }
    const late: Checkpoint = { ...checkpoint(2, 0), now: 25 as Micros, inputCount: 2, lastInput: b }
    expect([
      isCheckpointOf(first, early),
      isCheckpointOf(second, early),
      isCheckpointOf(first, late),
      isCheckpointOf(second, late),
    ]).toEqual([true, true, true, false])
    // A checkpoint that lacks an input that was already due is not on the branch.
    expect(isCheckpointOf(first, { ...early, now: 20 as Micros })).toBe(false)
    expect(branches.saved()).toMatchObject([
      { id: 1, shared: 0, inputs: [a, b] },
      { id: 2, parent: 1, shared: 1, inputs: [] },
    ])
  })

  it("are reparented when their parent is removed, and are limited in number", () => {
    const branches = new Branches()
    const second = branches.fork(branches.get(1), [], 10 as Micros, undefined)
    branches.fork(second, [], 20 as Micros, undefined)
    branches.remove(2)
    expect(branches.get(3)).toMatchObject({ parent: 1, forkedAt: 10 })
    branches.remove(1)
    expect(branches.get(3)).toMatchObject({ parent: undefined, forkedAt: 0 })
    while (!branches.isFull) branches.fork(branches.get(3), [], 20 as Micros, undefined)
    expect(branches.all).toHaveLength(20)
    expect(() => branches.fork(branches.get(3), [], 20 as Micros, undefined)).toThrow(/at most 20/)
  })
})
