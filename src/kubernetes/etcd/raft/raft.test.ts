import { describe, expect, it } from "vitest"
import { EtcdWorld, put } from "../../../dev/testing/etcd.ts"
import { membershipOf } from "../membership.ts"
import { emptyMvcc } from "../mvcc.ts"
import type { EtcdRequest, EtcdResponses } from "../protocol.ts"
import { snapshotOfStore } from "../store-snapshot.ts"
import type { AppendRequest, RestoreRequest } from "./messages.ts"

const leaderOf = (world: EtcdWorld): number =>
  world.states.findIndex(({ group, name, leader }) => group.role === "leader" && leader === name) + 1

/** Sends a request to one member, waits, and returns the response. */
function through(world: EtcdWorld, member: number, request: Parameters<EtcdWorld["send"]>[0], span = 1): unknown {
  const n = world.send(request, undefined, member)
  world.run(span)
  return world.responseTo(n)
}

const valueAt = (world: EtcdWorld, member: number, span = 1): unknown =>
  (through(world, member, { type: "range", key: "/a" }, span) as EtcdResponses["range"] | undefined)?.kvs?.[0]?.value

describe("a three-member cluster", () => {
  it("has one leader, and every member reads a write made through any other", () => {
    const world = new EtcdWorld({ members: 3 })
    world.run(2)
    expect(world.states.filter(({ group }) => group.role === "leader")).toHaveLength(1)
    for (const member of [1, 2, 3]) {
      expect(through(world, member, put("/a", member))).toMatchObject({ succeeded: true })
      expect([1, 2, 3].map((other) => valueAt(world, other))).toEqual([member, member, member])
    }
  })

  it("elects a new leader when the first crashes, without losing data", () => {
    const world = new EtcdWorld({ members: 3 })
    world.run(2)
    const first = leaderOf(world)
    const other = (first % 3) + 1
    through(world, other, put("/a", 1))
    world.fault("host/crash", undefined, first)
    world.run(4)
    expect(valueAt(world, other)).toBe(1)
    expect(through(world, other, put("/a", 2))).toMatchObject({ succeeded: true })
    world.fault("host/restart", undefined, first)
    world.run(5)
    expect(valueAt(world, first)).toBe(2)
    expect(new Set(world.states.map(({ term }) => term)).size).toBe(1)
  })

  it("fails requests in the minority partition and serves them in the majority", () => {
    const world = new EtcdWorld({ members: 3 })
    world.run(2)
    through(world, 1, put("/a", 1))
    world.cut([1])
    world.run(3)
    expect(through(world, 1, put("/a", 2), 11)).toMatchObject({ error: expect.any(String) })
    expect(through(world, 1, { type: "range", key: "/a" }, 11)).toMatchObject({ error: expect.any(String) })
    expect(through(world, 2, put("/a", 3))).toMatchObject({ succeeded: true })
    world.cut([])
    world.run(4)
    expect([1, 2, 3].map((member) => valueAt(world, member))).toEqual([3, 3, 3])
  })

  it("does not elect a member that lacks committed entries, even if its log is longer", () => {
    const world = new EtcdWorld({ members: 3 })
    world.run(2)
    const first = leaderOf(world)
    world.cut([first])
    for (let i = 0; i < 10; i++) world.send(put(`/${i}`, i), undefined, first)
    world.run(4)
    const second = leaderOf(world)
    expect(through(world, second, put("/a", 1))).toMatchObject({ succeeded: true })
    world.fault("host/crash", undefined, second)
    world.cut([])
    world.run(5)
    expect([1, 2, 3].filter((member) => member !== second).map((member) => valueAt(world, member))).toEqual([1, 1])
  })

  it("serves no read until the leader has confirmed its leadership", () => {
    const world = new EtcdWorld({ members: 3 })
    world.run(2)
    const first = leaderOf(world)
    through(world, first, put("/a", 1))
    world.cut([first])
    expect(valueAt(world, first, 0.5)).toBeUndefined()
  })
})

it("a follower keeps its entries after a matching snapshot, because they may count towards a quorum", () => {
  const world = new EtcdWorld({ members: 3, booted: false })
  for (const other of [2, 3]) world.fault("host/crash", undefined, other)
  world.run(0.1)
  const leader = { term: 9, leader: "member-2", round: 0, acknowledged: 0 }
  const entries = [1, 2, 3, 4, 5].map((index) => ({ index, term: 9, proposal: null }))
  const append: AppendRequest = { type: "peer/append", ...leader, previous: { index: 0, term: 0 }, entries, commit: 0 }
  const restore: RestoreRequest = {
    type: "peer/restore",
    ...leader,
    last: { index: 3, term: 9 },
    image: snapshotOfStore(emptyMvcc()),
    membership: membershipOf([]),
  }
  expect(through(world, 1, append as unknown as EtcdRequest, 0.1)).toMatchObject({ matches: true, match: 5 })
  expect(through(world, 1, restore as unknown as EtcdRequest, 0.1)).toMatchObject({ matches: true, match: 3 })
  expect(world.states[0]).toMatchObject({ applied: 3, last: 5 })
})

it("a leader commits entries of earlier terms only together with one of its own term", () => {
  const committed = new Set<number>()
  const noteLeaders = (): void =>
    world.states.filter(({ group }) => group.role === "leader").forEach(({ group }) => committed.add(group.commit))
  const world: EtcdWorld = new EtcdWorld({ members: 3, booted: false, observer: { handled: noteLeaders } })
  for (const other of [2, 3]) world.fault("host/crash", undefined, other)
  world.run(0.1)
  // Use more entries than fit in one message, so that the old term's entries reach a majority before the new leader's
  // own entry does.
  const entries = Array.from({ length: 600 }, (_, i) => ({ index: i + 1, term: 9, proposal: null }))
  const append: AppendRequest = {
    type: "peer/append",
    term: 9,
    leader: "member-2",
    round: 0,
    acknowledged: 0,
    previous: { index: 0, term: 0 },
    entries,
    commit: 0,
  }
  expect(through(world, 1, append as unknown as EtcdRequest, 0.1)).toMatchObject({ matches: true, match: 600 })
  world.fault("host/restart", undefined, 2)
  world.run(6)
  expect(world.states[0]).toMatchObject({ group: { role: "leader" }, applied: 601 })
  expect([...committed]).toEqual([0, 601])
})
