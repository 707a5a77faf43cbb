import { describe, expect, it } from "vitest"
import { micros } from "../../core/base/time.ts"
import type { HostId } from "../../core/sim/types.ts"
import { EventLog, type EventPosition } from "./event-log.ts"
import { BranchLogs } from "./branch-logs.ts"
import type { Branch } from "./branches.ts"
import type { EventLogLine } from "../protocol/protocol.ts"

const place = (at: number, from = 1, seq = 1): EventPosition => ({ at: micros(at), from: from as HostId, seq })
const line = (id: number, at: number, interesting = false): EventLogLine => ({
  id,
  at: micros(at),
  event: 1,
  say: "x",
  about: {},
  subject: "",
  tone: "normal",
  interesting,
})
const hours = 3_600_000_000

describe("an event log", () => {
  it("tracks which events and whole instants it covers", () => {
    const eventLog = new EventLog()
    eventLog.markCovered(place(5, 2, 7))
    expect(
      [place(4, 9, 9), place(5, 2, 7), place(5, 2, 8), place(5, 3, 1), place(6)].map((each) => eventLog.covers(each)),
    ).toEqual([true, true, false, false, false])
    expect(eventLog.coveredUntil).toBe(4)
    eventLog.markCovered(place(5, 1, 1))
    expect(eventLog.covers(place(5, 2, 7))).toBe(true)
    eventLog.markInstantCovered(micros(5))
    expect([eventLog.covers(place(5, 99, 1)), eventLog.covers(place(6)), eventLog.coveredUntil]).toEqual([
      true,
      false,
      5,
    ])
  })

  it("stays bounded over ten hours, and counts the lines it drops @medium", () => {
    const eventLog = new EventLog()
    const sizes: number[] = []
    let lineCount = 0
    for (let hour = 1; hour <= 10; hour++) {
      for (let i = 0; i < 1_500; i++) {
        const at = (hour - 1) * hours + i * 2_400_000
        eventLog.addLines([line(++lineCount, at, i % 3 === 0)])
        eventLog.countWrite(micros(at))
        eventLog.countReady(micros(at), i % 7)
      }
      sizes.push(JSON.stringify([eventLog.lines, eventLog.activity, eventLog.ready]).length)
    }
    expect(sizes[9]).toBeLessThan(1.2 * Math.max(...sizes.slice(0, 3)))
    const { lines, activity, ready, dropped } = eventLog
    expect(lines.length + (dropped?.lines ?? 0)).toBe(lineCount)
    expect(dropped?.until).toBeLessThanOrEqual(lines.filter(({ interesting }) => !interesting)[0]?.at ?? 0)
    expect(lines.filter(({ interesting }) => interesting).length).toBeGreaterThan(1_500)
    expect(activity.counts.reduce((sum, count) => sum + count, 0)).toBe(15_000)
    expect(activity.counts.length * activity.widthMicros).toBeGreaterThanOrEqual(9.9 * hours)
    expect(ready.at.every((at, i) => i === 0 || at > (ready.at[i - 1] ?? 0))).toBe(true)
    expect(ready.values.at(-1)).toBe(1_499 % 7)
  })

  it("keeps the last value of a count that changes twice in one instant", () => {
    const eventLog = new EventLog()
    for (const [at, count] of [
      [1, 0],
      [2, 1],
      [2, 3],
      [3, 3],
      [4, 0],
    ] as const)
      eventLog.countReady(micros(at), count)
    expect(eventLog.ready).toEqual({ at: [2, 4], values: [3, 0] })
  })

  it("starts with exactly the part that its branch shares with another", () => {
    const input = (at: number) =>
      ({ at: micros(at), number: 1, to: 1, body: { type: "x" } }) as unknown as Branch["inputs"][number]
    const branch = (id: number, inputs: Branch["inputs"], end: number): Branch => ({
      id,
      name: "",
      parent: undefined,
      forkedAt: micros(0),
      inputs,
      end: micros(end),
    })
    const [one, two] = [input(10), input(20)]
    const first = branch(1, [one, two], 30)
    const branchLogs = new BranchLogs()
    const eventLog = branchLogs.of(first, [first])
    eventLog.addLines([line(1, 5), line(2, 15), line(3, 25)])
    eventLog.setInputsLogged(2)
    for (const at of [5, 15, 25]) eventLog.countWrite(micros(at * 1_000_000))
    eventLog.countReady(micros(12), 2)
    eventLog.countReady(micros(22), 1)
    eventLog.markInstantCovered(micros(30))
    const fork = branch(2, [one], 17)
    const copy = branchLogs.of(fork, [first, fork])
    expect([copy.lines.map(({ id }) => id), copy.coveredUntil, copy.inputsLogged, copy.ready]).toEqual([
      [1, 2],
      17,
      1,
      { at: [12], values: [2] },
    ])
    const other = branch(3, [one, input(14)], 40)
    expect(branchLogs.of(other, [first, fork, other]).coveredUntil).toBe(13)
    expect(branchLogs.of(first, [first, fork])).toBe(eventLog)
  })
})
