import fc from "fast-check"
import { expect, test } from "vitest"
import { millis, seconds, type Micros } from "../../base/time.ts"
import { EtcdWorld, put } from "../../testing/etcd.ts"
import type { Mark } from "./messages.ts"
import type { EtcdFailure, EtcdResponses } from "../protocol.ts"
import { defaultDataDirectory } from "../data-files.ts"
import type { Recovered } from "../recovered.ts"
import { recover } from "../wal.ts"
import { caseCount } from "../../testing/case-count.ts"

const gap = (most: number): fc.Arbitrary<number> => fc.oneof(fc.nat(2_000), fc.nat(most))
const member = fc.integer({ min: 1, max: 5 })
const step = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({ do: fc.constantFrom("write" as const, "read" as const), member, gap: gap(400_000) }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      do: fc.constantFrom("process/kill" as const, "host/crash" as const, "process/hang" as const),
      member,
      gap: gap(1_500_000),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      do: fc.constantFrom("host/restart" as const, "process/resume" as const),
      member,
      gap: gap(1_500_000),
    }),
  },
  { weight: 1, arbitrary: fc.record({ do: fc.constant("cut" as const), member, gap: gap(1_500_000) }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant("heal" as const), member, gap: gap(1_500_000) }) },
)
const stories = fc.record({
  seed: fc.nat(10_000),
  fsync: fc.constantFrom(1, 50, 300),
  members: fc.constantFrom(3, 5),
  steps: fc.array(step, { minLength: 10, maxLength: 60, size: "max" }),
})

interface Asked {
  readonly n: number
  readonly at: Micros
  readonly value: number
}

test("under any faults, there is one leader per term, no acknowledged write is lost and no read is stale", () => {
  fc.assert(
    fc.property(stories, ({ seed, fsync, members, steps }) => {
      const leaders = new Map<number, string>()
      let settled: Mark = { index: 0, term: 0 }
      /** Whether the predicate holds for the durable files of a majority, as after a power loss. */
      const isKept = (knows: (files: Recovered) => boolean): boolean =>
        world.disks
          .map((disk) => recover(disk, defaultDataDirectory))
          .filter((files) => typeof files === "object" && knows(files)).length >
        members / 2
      const look = (): void => {
        for (const { group, term, name, applied, appliedTerm } of world.states) {
          if (applied > settled.index) settled = { index: applied, term: appliedTerm }
          if (group.role !== "leader") continue
          expect(leaders.get(term) ?? name).toBe(name)
          leaders.set(term, name)
          expect(isKept(({ wal }) => wal.term > term || (wal.term === term && wal.vote === name))).toBe(true)
        }
        if (settled.index > 0)
          expect(
            isKept(({ wal, db }) => wal.entries.get(settled.index)?.term === settled.term || db.index >= settled.index),
          ).toBe(true)
      }
      const world: EtcdWorld = new EtcdWorld({
        seed,
        members,
        snapshotCount: 5,
        fsyncMicros: millis(fsync),
        booted: false,
        observer: { handled: (_, actor) => (actor === "etcd" ? look() : undefined) },
      })
      world.run(3)
      const writes: Asked[] = []
      const reads: Asked[] = []
      let at = world.world.now as number
      for (const { do: deed, member: drawn, gap } of steps) {
        at = Math.max(at, world.world.now) + 1 + gap
        const one = 1 + (drawn % members)
        if (deed === "write") {
          const value = writes.length + 1
          writes.push({ n: world.ask(put(`/${value}`, value), at as Micros, one), at: at as Micros, value })
        } else if (deed === "read")
          reads.push({
            n: world.ask({ type: "range", key: "/", rangeEnd: "0" }, at as Micros, one),
            at: at as Micros,
            value: 0,
          })
        else if (deed === "cut") world.cut([one], at as Micros)
        else if (deed === "heal") world.cut([], at as Micros)
        else world.fault(deed, at as Micros, one)
      }
      at = Math.max(at, world.world.now) + 1
      world.cut([], at as Micros)
      for (let one = 1; one <= members; one++) {
        world.fault("host/restart", ++at as Micros, one)
        world.fault("process/resume", ++at as Micros, one)
      }
      world.world.run((at + seconds(30)) as Micros)

      const answers = new Map(world.got.filter(({ what }) => what === "answer").map((got) => [got.n, got]))
      const answered = writes.filter(({ n }) => "succeeded" in ((answers.get(n)?.value as object | undefined) ?? {}))
      // All members have the same data, including every acknowledged write.
      const held = world.states.map(({ store, applied }) => ({
        revision: store.revision,
        applied,
        live: [...store.live.entries()],
      }))
      expect(held).toHaveLength(members)
      for (const each of held) expect(each).toEqual(held[0])
      const keys = new Set(held[0]?.live.map(([key]) => key))
      for (const { value } of answered) expect(keys).toContain(`/${value}`)
      // A read on any member sees every write acknowledged before it was sent.
      for (const { n, at: asked } of reads) {
        const read = answers.get(n)?.value as EtcdResponses["range"] | EtcdFailure | undefined
        if (!read || "error" in read) continue
        const seen = new Set(read.kvs.map(({ value }) => value))
        for (const write of answered)
          if ((answers.get(write.n)?.at ?? Infinity) < asked) expect(seen).toContain(write.value)
      }
      // After recovery, writes succeed. The first may fail, because the client has yet to detect that its server
      // restarted.
      world.ask(put("/first", 1))
      world.run(5)
      const last = world.ask(put("/last", 1))
      world.run(5)
      expect(world.answerTo(last)).toMatchObject({ succeeded: true })
    }),
    { numRuns: caseCount(60), endOnFailure: true },
  )
})
