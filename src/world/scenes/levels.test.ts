import { describe, expect, test } from "vitest"
import type { CpuSpan } from "../../core/sim/types.ts"
import type { TimeFrame } from "../figures/frame.ts"
import type { Interval, Lane } from "../history/contract.ts"
import { levelAt, limitAt, type Level } from "./contract.ts"
import { cpuLevel, memoryLevel } from "./levels.ts"
import { Samples } from "./samples.ts"

/** The axis is the cluster's own time. */
const frameUntil = (until: number) =>
  ({
    window: { from: 0, until },
    time: (at: number) => at,
    intervals: (all: readonly Interval[]) => all,
  }) as unknown as TimeFrame

describe("a Pod's memory", () => {
  const held = (from: number, until: number, used: number, limit = 100) => ({ from, until, value: { used, limit } })
  const levelOf = (samples: ReturnType<typeof held>[], ...killedAt: number[]) =>
    memoryLevel(
      samples,
      { marks: killedAt.map((at) => ({ type: "outOfMemory", at })) } as unknown as Lane,
      frameUntil(60),
    )

  test("starts and ends at 0, unless the figure cuts it off", () => {
    expect(levelOf([held(10, 20, 40)])?.points).toEqual([
      [10, 0],
      [10, 40],
      [20, 40],
      [20, 0],
    ])
    expect(levelOf([held(-5, Infinity, 40)])?.points).toEqual([
      [0, 40],
      [60, 40],
    ])
    expect(levelOf([])).toBeUndefined()
  })

  test.each([
    [51, 21, 100],
    [50, 21, 50],
    [51, 22, 51],
  ])("of %i Mi, with a kill at %i s, ends at %i Mi", (used, at, last) => {
    expect(levelOf([held(0, 20, used)], at)?.points.at(-2)).toEqual([20, last])
  })

  test("keeps only changes of at least 2% of the limit", () => {
    expect(levelOf([held(0, 10, 40), held(10, 20, 41), held(20, 60, 42)])?.points).toEqual([
      [0, 40],
      [20, 41],
      [20, 42],
      [60, 42],
    ])
  })

  test("has the limit that it had at each time", () => {
    const level = levelOf([held(0, 10, 5, 50), held(10, 20, 9, 50), held(20, 60, 9)])!
    expect(level.earlierLimits).toEqual([{ from: 0, until: 20, limit: 50 }])
    expect([limitAt(level, 20), limitAt(level, 21)]).toEqual([50, 100])
  })
})

test("CPU time adds up over threads, and starts again with each period", () => {
  const threads = [
    { from: 0, until: 0.025, state: "Running" },
    { from: 0, until: 0.025, state: "Running" },
    { from: 0.025, until: 0.1, state: "Throttled" },
    { from: 0.1, until: 0.11, state: "Running" },
  ] as CpuSpan[]
  const level = cpuLevel(threads, 0.5, frameUntil(0.2))
  expect(level).toMatchObject({ resource: "cpu", limit: 50, throttled: [{ from: 0.025, until: 0.1 }] })
  expect([0.0125, 0.09, 0.1, 0.15].map((at) => levelAt(level, at))).toEqual([25, 50, 0, 10])
})

test("a level is 0 before its first point, and stays at its last", () => {
  const level: Level = {
    resource: "memory",
    limit: 9,
    points: [
      [10, 2],
      [20, 6],
    ],
  }
  expect([9, 10, 15, 25].map((at) => levelAt(level, at))).toEqual([0, 2, 4, 6])
})

test("a sample holds until one has another value, or none", () => {
  const samples = new Samples<number>()
  for (const [at, value] of [0, 0, 1, undefined, undefined, 1].entries())
    samples.add(at, new Map(value === undefined ? [] : [["a", value]]))
  expect([samples.names, samples.of("b")]).toEqual([["a"], []])
  expect(samples.of("a")).toEqual([
    { from: 0, until: 2, value: 0 },
    { from: 2, until: 3, value: 1 },
    { from: 5, until: Infinity, value: 1 },
  ])
})
