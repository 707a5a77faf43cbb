import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { EventLogLine } from "../../../worker/protocol/protocol.ts"
import { markAfter, markBefore, groupMarks, categoryOf } from "./timeline-marks.ts"
import { trackScale } from "./timeline-scale.ts"

const line = (id: number, at: number, tone: EventLogLine["tone"], say = ""): EventLogLine => ({
  id,
  at: seconds(at),
  event: 0,
  say,
  about: {},
  subject: "",
  tone,
  interesting: true,
})

test("classifies marks as writes, faults, recoveries, failures and other changes", () => {
  expect(categoryOf(line(1, 0, "learner", "terminal/line"))).toBe("write")
  expect(categoryOf(line(1, 0, "learner", "host/crash"))).toBe("fault")
  expect(categoryOf(line(1, 0, "learner", "link/heal"))).toBe("recovery")
  expect(categoryOf(line(1, 0, "warning", "node/unknown"))).toBe("failure")
  expect(categoryOf(line(1, 0, "normal", "node/ready"))).toBe("change")
})

test("groups overlapping marks and shows the user's own first, then failures, without losing any or exceeding the track", () => {
  const marks = groupMarks(
    [
      line(1, 10, "learner", "host/crash"),
      line(2, 10.5, "warning"),
      line(3, 11, "normal"),
      line(4, 60, "normal"),
      line(5, 60.2, "warning"),
      line(6, 100, "normal"),
    ],
    trackScale(seconds(100)),
    500,
  )
  expect(marks.map(({ at, sort, line: { id }, lines }) => [at, sort, id, lines.length])).toEqual([
    [0.1, "fault", 1, 3],
    [0.602, "failure", 5, 2],
    [1, "change", 6, 1],
  ])
})

test("separates the same marks on a wider track", () => {
  expect(groupMarks([line(1, 10, "learner"), line(2, 11, "warning")], trackScale(seconds(100)), 1_200)).toHaveLength(2)
})

test("the previous and next marks exclude one at the given time", () => {
  const marks = [line(1, 1, "normal"), line(2, 2, "normal"), line(3, 3, "normal")]
  expect([markBefore(marks, seconds(2))?.id, markAfter(marks, seconds(2))?.id]).toEqual([1, 3])
  expect([markBefore(marks, seconds(1)), markAfter(marks, seconds(3))]).toEqual([undefined, undefined])
})
