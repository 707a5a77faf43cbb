import * as fc from "fast-check"
import { expect, test } from "vitest"
import { millis, seconds, type Micros } from "../../../core/base/time.ts"
import { EtcdWorld, put } from "../../../dev/testing/etcd.ts"
import type { LogPosition } from "./messages.ts"
import type { EtcdFailure, EtcdResponses } from "../protocol.ts"
import { defaultDataDirectory } from "../data-files.ts"
import type { Recovered } from "../recovered.ts"
import { recover } from "../wal.ts"
import { caseCount } from "../../../dev/testing/case-count.ts"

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
const plans = fc.record({
  seed: fc.nat(10_000),
  fsync: fc.constantFrom(1, 50, 300),
  members: fc.constantFrom(3, 5),
  steps: fc.array(step, { minLength: 10, maxLength: 60, size: "max" }),
})

interface SentRequest {
  readonly n: number
  readonly at: Micros
  readonly value: number
}

test("under any faults, there is one leader per term, no acknowledged write is lost and no read is stale @medium", async () => {
  await fc.assert(
    fc.property(plans, ({ seed, fsync, members, steps }) => {
      const leaders = new Map<number, string>()
      let committed: LogPosition = { index: 0, term: 0 }
      /** Whether `holds` is true on a majority of members, for the files that would survive a power loss. */
      const isDurable = (holds: (files: Recovered) => boolean): boolean =>
        world.disks
          .map((disk) => recover(disk, defaultDataDirectory))
          .filter((files) => typeof files === "object" && holds(files)).length >
        members / 2
      const checkInvariants = (): void => {
        for (const { group, term, name, applied, appliedTerm } of world.states) {
          if (applied > committed.index) committed = { index: applied, term: appliedTerm }
          if (group.role !== "leader") continue
          expect(leaders.get(term) ?? name).toBe(name)
          leaders.set(term, name)
          expect(isDurable(({ wal }) => wal.term > term || (wal.term === term && wal.vote === name))).toBe(true)
        }
        if (committed.index > 0)
          expect(
            isDurable(
              ({ wal, db }) => wal.entries.get(committed.index)?.term === committed.term || db.index >= committed.index,
            ),
          ).toBe(true)
      }
      const world: EtcdWorld = new EtcdWorld({
        seed,
        members,
        snapshotCount: 5,
        fsyncMicros: millis(fsync),
        booted: false,
        observer: { handled: (_, actor) => (actor === "etcd" ? checkInvariants() : undefined) },
      })
      world.run(3)
      const writes: SentRequest[] = []
      const reads: SentRequest[] = []
      let at = world.world.now as number
      for (const { do: action, member: drawn, gap } of steps) {
        at = Math.max(at, world.world.now) + 1 + gap
        const one = 1 + (drawn % members)
        if (action === "write") {
          const value = writes.length + 1
          writes.push({ n: world.send(put(`/${value}`, value), at as Micros, one), at: at as Micros, value })
        } else if (action === "read")
          reads.push({
            n: world.send({ type: "range", key: "/", rangeEnd: "0" }, at as Micros, one),
            at: at as Micros,
            value: 0,
          })
        else if (action === "cut") world.cut([one], at as Micros)
        else if (action === "heal") world.cut([], at as Micros)
        else world.fault(action, at as Micros, one)
      }
      at = Math.max(at, world.world.now) + 1
      world.cut([], at as Micros)
      for (let one = 1; one <= members; one++) {
        world.fault("host/restart", ++at as Micros, one)
        world.fault("process/resume", ++at as Micros, one)
      }
      world.world.run((at + seconds(30)) as Micros)

      const answers = new Map(world.received.filter(({ what }) => what === "answer").map((got) => [got.n, got]))
      const acknowledged = writes.filter(
        ({ n }) => "succeeded" in ((answers.get(n)?.value as object | undefined) ?? {}),
      )
      // All members have the same data, including every acknowledged write.
      const held = world.states.map(({ store, applied }) => ({
        revision: store.revision,
        applied,
        live: [...store.live.entries()],
      }))
      expect(held).toHaveLength(members)
      for (const each of held) expect(each).toEqual(held[0])
      const keys = new Set(held[0]?.live.map(([key]) => key))
      for (const { value } of acknowledged) expect(keys).toContain(`/${value}`)
      // A read on any member sees every write acknowledged before it was sent.
      for (const { n, at: sentAt } of reads) {
        const read = answers.get(n)?.value as EtcdResponses["range"] | EtcdFailure | undefined
        if (!read || "error" in read) continue
        const seen = new Set(read.kvs.map(({ value }) => value))
        for (const write of acknowledged)
          if ((answers.get(write.n)?.at ?? Infinity) < sentAt) expect(seen).toContain(write.value)
      }
      // After recovery, writes succeed. The first may fail, because the client has yet to detect that its server
      // restarted.
      world.send(put("/first", 1))
      world.run(5)
      const last = world.send(put("/last", 1))
      world.run(5)
      expect(world.responseTo(last)).toMatchObject({ succeeded: true })
    }),
    { numRuns: caseCount(60), endOnFailure: true },
  )
})
