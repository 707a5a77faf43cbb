import { describe, expect, it } from "vitest"
import { micros, millis, minutes, seconds } from "../../core/base/time.ts"
import type { Host } from "../../core/sim/host.ts"
import { EtcdWorld, memberHost, put } from "../../dev/testing/etcd.ts"
import type { LeaseId, Revision } from "./key-value.ts"
import type { MemberState } from "./member.ts"
import type { EtcdRequest, EtcdResponses, WatchRequest } from "./protocol.ts"

const everything = { key: "/", rangeEnd: "0" }
const read = { type: "range", ...everything } as const
const watchAll: WatchRequest = { type: "watch", ...everything, prevKv: true, progressNotify: true }
type ResponseTo<T extends keyof EtcdResponses> = EtcdResponses[T]

describe("a member", () => {
  it("includes the leader, term, log index and revision in every response", () => {
    const world = new EtcdWorld()
    expect(world.request(put("/a", 1))).toMatchObject({
      header: { member: "control-plane", leader: "control-plane", term: 1, index: 2, revision: 2 },
      succeeded: true,
    })
    expect(world.request(read)).toMatchObject({
      header: { index: 2, revision: 2 },
      kvs: [{ key: "/a", value: 1, version: 1 }],
      count: 1,
    })
    expect(world.request({ type: "status" })).toMatchObject({ version: "3.6.8" })
  })

  it("queues requests until there is a leader", () => {
    const world = new EtcdWorld({ booted: false })
    const early = [world.send(put("/a", 1), millis(10)), world.send(watchAll, millis(11)), world.send(read, millis(12))]
    world.world.run(millis(90))
    expect(world.received).toEqual([])
    world.run(2)
    expect(early.map((n) => world.responseTo(n))).toMatchObject([
      { header: { revision: 2 } },
      { header: { revision: 1 } },
      { header: { revision: 1 } },
    ])
    expect(world.messages(2)).toMatchObject([{ events: [{ kv: { key: "/a" } }] }])
    expect(memberState(world).early.size).toBe(0)
  })

  it("drops queued requests that are cancelled before there is a leader", () => {
    const world = new EtcdWorld({ booted: false })
    const n = world.send(watchAll, millis(10))
    world.world.run(millis(50))
    world.cancel(n)
    world.run(3)
    expect(world.request(put("/a", 1))).toMatchObject({ succeeded: true })
    expect(world.messages(n)).toEqual([])
    expect(memberState(world).watches.size).toBe(0)
    expect(memberState(world).early.size).toBe(0)
  })

  it("starts a new term on each restart, and truncates its log at the last snapshot", () => {
    const world = new EtcdWorld({ snapshotCount: 5 })
    const status = (): { term: number; index: number } =>
      (world.request({ type: "status" }) as ResponseTo<"status">).header
    for (const [n, fault] of (["process/kill", "host/restart", "host/restart"] as const).entries()) {
      for (let i = 0; i < 50; i++) world.request(put("/a", i))
      expect(status()).toMatchObject({ term: n + 1, index: 51 * (n + 1) })
      expect(memberState(world).wal.size).toBeLessThan(20)
      world.fault(fault)
      world.run(60)
    }
    expect(world.request(read)).toMatchObject({ kvs: [{ key: "/a", value: 49, version: 150 }] })
  })

  it("acknowledges a write after one fsync, and batches writes that arrive during it", () => {
    const world = new EtcdWorld({ fsyncMicros: millis(100) })
    const start = world.world.now
    const requests = [0, 10, 20, 30, 120].map((after) =>
      world.send(put(`/${after}`, after), micros(start + millis(after + 1))),
    )
    world.run(1)
    const answeredAfter = requests.map((n) =>
      Math.round(((world.received.find((got) => got.n === n)?.at ?? 0) - start) / 1_000),
    )
    expect(answeredAfter).toEqual([102, 202, 202, 202, 302])
  })

  it("times out a write after seven seconds, but still applies it once it is synced", () => {
    const world = new EtcdWorld({ fsyncMicros: seconds(9) })
    const n = world.send(put("/a", 1))
    world.run(6.9)
    expect(world.responseTo(n)).toBeUndefined()
    world.run(0.2)
    expect(world.responseTo(n)).toEqual({ error: "etcdserver: request timed out" })
    world.run(3)
    expect(world.request(read)).toMatchObject({ kvs: [{ key: "/a" }] })
  })

  it("rejects writes when 5,000 entries are pending @slow", () => {
    const world = new EtcdWorld({ fsyncMicros: millis(500) })
    const requests = Array.from({ length: 5_010 }, (_, i) => world.send(put("/a", i), micros(world.world.now + 10 + i)))
    world.run(3)
    const answers = requests.map((n) => world.responseTo(n))
    expect(answers.filter((answer) => "error" in (answer as object))).toEqual(
      Array.from({ length: 10 }, () => ({ error: "etcdserver: too many requests" })),
    )
    expect(world.request(put("/a", 1))).toMatchObject({ header: { revision: 5_002 } })
  })

  it("rejects every write that needs space once over quota, until enough is deleted", () => {
    const world = new EtcdWorld({ quotaBytes: 10_000 })
    const full = { error: "etcdserver: mvcc: database space exceeded" }
    const text = "x".repeat(2_000)
    for (const key of ["/a", "/b", "/c", "/d"]) expect(world.request(put(key, text))).toMatchObject({ succeeded: true })
    const { index } = (world.request({ type: "status" }) as ResponseTo<"status">).header
    expect(world.request(put("/e", text))).toEqual(full)
    expect(world.request(put("/e", 1))).toEqual(full)
    expect(world.request({ type: "lease/grant", ttlSeconds: 10 })).toEqual(full)
    // Only the alarm was appended to the log.
    expect(world.request(read)).toMatchObject({ header: { index: index + 1 }, count: 4 })
    world.fault("process/kill")
    world.run(5)
    expect(world.request(put("/e", 1))).toEqual(full)
    expect(
      world.request({
        type: "txn",
        compare: [],
        success: [{ type: "delete", key: "/a" }],
        failure: [{ type: "range", key: "/a" }],
      }),
    ).toMatchObject({ succeeded: true })
    expect(world.request(put("/e", 1))).toMatchObject({ succeeded: true })
    // Old versions use space too, until they are compacted.
    for (let i = 0; i < 3; i++) world.request(put("/b", text + i))
    expect(world.request(put("/f", 1))).toEqual(full)
  })

  it("rejects malformed requests and compacted or future revisions with etcd's messages", () => {
    const world = new EtcdWorld()
    for (let i = 0; i < 5; i++) world.request(put("/a", i))
    const twice = { type: "put", key: "/a", value: 1 } as const
    expect(world.request({ type: "txn", compare: [], success: [twice, twice], failure: [] })).toEqual({
      error: "etcdserver: duplicate key given in txn request",
    })
    expect(
      world.request({ type: "txn", compare: [], success: Array.from({ length: 129 }, () => twice), failure: [] }),
    ).toEqual({ error: "etcdserver: too many operations in txn request" })
    expect(world.request({ type: "range", key: "" })).toEqual({ error: "etcdserver: key is not provided" })
    expect(world.request({ ...read, revision: 99 as Revision })).toEqual({
      error: "etcdserver: mvcc: required revision is a future revision",
    })
    expect(world.request({ type: "compact", revision: 4 as Revision })).toMatchObject({ header: { revision: 6 } })
    expect(world.request({ ...read, revision: 3 as Revision })).toEqual({
      error: "etcdserver: mvcc: required revision has been compacted",
    })
    expect(world.request({ type: "compact", revision: 4 as Revision })).toEqual({
      error: "etcdserver: mvcc: required revision has been compacted",
    })
    expect(world.request({ type: "compact", revision: 9 as Revision })).toEqual({
      error: "etcdserver: mvcc: required revision is a future revision",
    })
    const reads = { type: "txn", compare: [], success: [{ ...read, revision: 3 as Revision }], failure: [] } as const
    expect(world.request(reads)).toEqual({ error: "etcdserver: mvcc: required revision has been compacted" })
    expect(world.request({ ...reads, success: [read] })).toMatchObject({
      header: { index: 9 },
      responses: [{ count: 1 }],
    })
  })
})

describe("a watch", () => {
  it("replays missed changes, then batches simultaneous ones, with their previous values", () => {
    const world = new EtcdWorld({ fsyncMicros: millis(100) })
    world.request(put("/a", 1))
    const n = world.send({ ...watchAll, startRevision: 2 as Revision })
    world.run(1)
    for (const value of [2, 3, 4]) world.send(put("/a", value))
    world.send(put("elsewhere", 1))
    world.run(1)
    const received = world.messages(n).map(({ header, events }) => ({
      revision: header.revision,
      values: events.map(({ kv, previous }) => [previous?.value, kv.value]),
    }))
    expect(received).toEqual([
      { revision: 2, values: [[undefined, 1]] },
      { revision: 3, values: [[1, 2]] },
      {
        revision: 6,
        values: [
          [2, 3],
          [3, 4],
        ],
      },
    ])
  })

  it("from a compacted revision fails with the compact revision, and ends", () => {
    const world = new EtcdWorld()
    for (const value of [1, 2, 3]) world.request(put("/a", value))
    world.request({ type: "compact", revision: 3 as Revision })
    const n = world.send({ ...watchAll, startRevision: 2 as Revision })
    world.run(1)
    expect(world.received.filter((got) => got.n === n).map(({ what, value }) => [what, value])).toEqual([
      ["answer", { error: "etcdserver: mvcc: required revision has been compacted", compactRevision: 3 }],
      ["ended", null],
    ])
    const next = world.send({ ...watchAll, startRevision: 3 as Revision })
    world.run(1)
    expect(
      world.messages(next).map(({ events }) => events.map(({ kv, previous }) => [kv.value, previous?.value])),
    ).toEqual([
      [
        [2, undefined],
        [3, 2],
      ],
    ])
  })

  it("from a future revision waits for it", () => {
    const world = new EtcdWorld()
    const n = world.send({ ...watchAll, startRevision: 4 as Revision })
    world.run(2)
    for (const value of [1, 2, 3]) world.request(put("/a", value))
    expect(world.messages(n).flatMap(({ events }) => events.map(({ kv }) => kv.modRevision))).toEqual([4])
  })

  it("without prevKv omits previous values", () => {
    const world = new EtcdWorld()
    const n = world.send({ type: "watch", ...everything })
    world.run(2)
    for (const value of [1, 2]) world.request(put("/a", value))
    expect(world.messages(n).flatMap(({ events }) => events.map(({ kv, previous }) => [kv.value, previous]))).toEqual([
      [1, null],
      [2, null],
    ])
  })

  it("gets a progress notification on request, and after ten to eleven idle minutes", () => {
    const world = new EtcdWorld()
    const n = world.send(watchAll)
    world.run(2)
    world.request(put("elsewhere", 1))
    const { watch } = world.responseTo(n) as ResponseTo<"watch">
    world.request({ type: "progress", watch })
    expect(world.messages(n)).toMatchObject([{ header: { revision: 2 }, events: [] }])
    world.run(13 * 60)
    expect(world.messages(n).slice(1)).toMatchObject([{ header: { revision: 2 }, events: [] }])
    const at = world.received.filter((got) => got.n === n).at(-1)?.at ?? 0
    expect(at).toBeGreaterThan(minutes(10))
    expect(at).toBeLessThan(minutes(11) + seconds(3))
    world.request(put("/a", 1))
    world.run(8.5 * 60)
    expect(world.messages(n).slice(2)).toMatchObject([{ events: [{ kv: { key: "/a" } }] }])
  })

  it("is cleaned up when it is cancelled or its connection breaks", () => {
    const world = new EtcdWorld()
    const requests = [world.send(watchAll), world.send(watchAll)]
    world.run(2)
    expect(memberState(world).watches.size).toBe(2)
    world.cancel(requests[0] ?? 0)
    world.run(1)
    expect(memberState(world).watches.size).toBe(1)
    world.request(put("/a", 1))
    expect(requests.map((n) => world.messages(n).length)).toEqual([0, 1])
    world.world.input((2 ** 20 * 2) as never, { type: "process/kill", process: "client" } as never)
    world.run(1)
    expect(memberState(world).watches.size).toBe(0)
    expect(memberState(world).watchOfStream.size).toBe(0)
    expect(memberState(world).watchIndex.size).toBe(0)
    expect([...(hostOf(world)?.actors[1]?.timers.keys() ?? [])].filter((name) => name.startsWith("progress"))).toEqual(
      [],
    )
  })
})

describe("a lease", () => {
  const grant = (world: EtcdWorld, ttlSeconds: number): LeaseId =>
    (world.request({ type: "lease/grant", ttlSeconds }) as ResponseTo<"lease/grant">).id
  const keys = (world: EtcdWorld): readonly string[] =>
    (world.request(read) as ResponseTo<"range">).kvs.map(({ key }) => key)

  it("deletes its keys in one revision at the leader's first check after it expires", () => {
    const world = new EtcdWorld()
    world.request(put("/stays", 1))
    const lease = grant(world, 10)
    for (const key of ["/b", "/a"]) world.request(put(key, 1, lease))
    const n = world.send(watchAll)
    world.run(1)
    expect(keys(world)).toEqual(["/a", "/b", "/stays"])
    world.run(10)
    expect(keys(world)).toEqual(["/stays"])
    expect(world.messages(n)).toMatchObject([
      {
        header: { revision: 5 },
        events: [
          { type: "delete", kv: { key: "/a" } },
          { type: "delete", kv: { key: "/b" } },
        ],
      },
    ])
    const granted = world.received[1]?.at ?? 0
    const gone = world.received.find(({ what }) => what === "message")?.at ?? 0
    expect(gone - granted).toBeGreaterThan(seconds(9.9))
    expect(gone - granted).toBeLessThan(seconds(10.6))
    expect((gone - 1_000) % millis(500)).toBeLessThan(millis(2))
  })

  it("survives while it is kept alive, and cannot be renewed after it expires", () => {
    const world = new EtcdWorld()
    const lease = grant(world, 5)
    world.request(put("/a", 1, lease))
    for (let i = 0; i < 4; i++) {
      expect(world.request({ type: "lease/keepalive", id: lease })).toMatchObject({ ttlSeconds: 5 })
      world.run(3.5)
    }
    expect(keys(world)).toEqual(["/a"])
    world.run(4)
    expect(world.request({ type: "lease/keepalive", id: lease })).toMatchObject({ ttlSeconds: 0 })
    expect(keys(world)).toEqual([])
    expect(world.request(put("/b", 1, lease))).toEqual({ error: "etcdserver: requested lease not found" })
  })

  it("can be revoked once", () => {
    const world = new EtcdWorld()
    const id = grant(world, 1)
    expect(id).toBe(1)
    world.request(put("/a", 1, id))
    expect(world.request({ type: "lease/revoke", id })).toMatchObject({ header: { revision: 3 } })
    expect(keys(world)).toEqual([])
    expect(world.request({ type: "lease/revoke", id })).toEqual({ error: "etcdserver: requested lease not found" })
    world.run(10)
    expect(world.request({ type: "status" })).toMatchObject({ header: { index: 5 } })
    expect(world.request({ type: "lease/grant", ttlSeconds: 10_000_000_000 })).toEqual({
      error: "etcdserver: too large lease TTL",
    })
  })

  it("that has expired cannot be renewed and is revoked once, even with a slow disk", () => {
    const world = new EtcdWorld({ fsyncMicros: seconds(2) })
    const ask = (request: EtcdRequest): unknown => {
      const n = world.send(request)
      world.run(2.2)
      return world.responseTo(n)
    }
    const [lease, other] = [10, 20].map(
      (ttlSeconds) => ask({ type: "lease/grant", ttlSeconds }) as ResponseTo<"lease/grant">,
    )
    world.run(8.6)
    expect(world.request({ type: "lease/keepalive", id: lease?.id as LeaseId })).toMatchObject({ ttlSeconds: 0 })
    expect(world.request({ type: "lease/keepalive", id: other?.id as LeaseId })).toMatchObject({ ttlSeconds: 20 })
    world.run(5)
    expect(world.request({ type: "status" })).toMatchObject({ header: { index: 4 } })
  })

  it("is revoked in batches of 500 when many expire together", () => {
    const world = new EtcdWorld()
    const start = world.world.now
    for (let i = 0; i < 700; i++) world.send({ type: "lease/grant", ttlSeconds: 10 }, micros(start + 1 + i))
    world.world.run(micros(start + seconds(9)))
    expect(memberState(world).store.leases.size).toBe(700)
    world.run(1.6)
    expect(memberState(world).store.leases.size).toBe(200)
    world.run(0.5)
    expect(memberState(world).store.leases.size).toBe(0)
  })

  it("gets its full TTL again when the member restarts", () => {
    const world = new EtcdWorld()
    const lease = grant(world, 10)
    world.request(put("/a", 1, lease))
    world.run(6)
    world.fault("process/kill")
    world.run(8)
    expect(keys(world)).toEqual(["/a"])
    world.run(6)
    expect(keys(world)).toEqual([])
  })
})

const hostOf = (world: EtcdWorld): Host | undefined => world.world.kernels[0]?.hosts[memberHost - 1]
const memberState = (world: EtcdWorld): MemberState => hostOf(world)?.actors[1]?.state as MemberState
