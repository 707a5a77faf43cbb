import { expect, it } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { behindBy } from "../../../machine/containers/resources/backlog.ts"
import { countRecords, newMemory } from "./memory.ts"
import { admit, newWork, type Work } from "./work.ts"

// Without a control group to read, the backlog keeps the rate that the test gives it.
const at = (time: number): Context => ({ now: seconds(time), disk: { read: () => undefined } }) as unknown as Context

function serverWith(milli: number): Work {
  const work = newWork({ container: "coredns", env: {} })
  work.backlog.milli = milli
  return work
}

/** How many queries are admitted, of a second's worth that arrive evenly. */
const offer = (work: Work, second: number, count: number): number =>
  Array.from({ length: count }, (_, i) => admit(work, at(second + i / count), 1)).filter(Boolean).length

it("neither delays nor drops queries below its capacity", () => {
  const work = serverWith(10)
  expect(offer(work, 0, 160)).toBe(160)
  expect(behindBy(work.backlog, seconds(1))).toBe(0)
})

it("drops what exceeds its capacity once its queue is full, and then catches up", () => {
  const work = serverWith(10)
  offer(work, 0, 1_000)
  expect(offer(work, 1, 1_000)).toBeCloseTo(180, -1)
  expect(behindBy(work.backlog, seconds(2)) / seconds(1)).toBeCloseTo(256 / 180, 1)
  expect(behindBy(work.backlog, seconds(4))).toBe(0)
})

it("counts the endpoints that come and go", () => {
  const slice = (length: number): never => ({ endpoints: Array.from({ length }, () => ({})) }) as never
  const memory = newMemory("coredns")
  countRecords(memory, [
    { before: undefined, object: slice(100) },
    { before: slice(100), object: slice(40) },
  ])
  expect(memory.records).toBe(40)
  countRecords(memory, [{ before: slice(40), object: undefined }])
  expect(memory.records).toBe(0)
})
