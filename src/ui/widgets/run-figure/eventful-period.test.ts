import { expect, test } from "vitest"
import { eventfulPeriod } from "./eventful-period.ts"
import type { Run } from "./run-finding.ts"

function periodOf(marks: number[], failedAt: number[] = []) {
  const lanes = [{ spans: [], failures: [], marks: marks.map((at) => ({ at, type: "liveness" })) }]
  const traffic = [{ counts: failedAt.map((from) => ({ from, until: from + 1, failed: 1 })) }]
  return eventfulPeriod([{ origin: 0, history: { from: 0, until: 320, lanes, traffic } } as unknown as Run])
}

test("a long quiet time is left out, and a mark at the end has room", () => {
  expect(periodOf([2, 310, 315, 320])).toEqual({ from: 300, until: 322.5 })
  expect(periodOf([310, 315, 320], [5])).toEqual({ from: 0, until: 16 })
})

test("no failed request is left out, and a busy run is shown whole", () => {
  expect(periodOf([], [5, 310])).toBeUndefined()
  expect(periodOf([100, 200, 300])).toBeUndefined()
})
