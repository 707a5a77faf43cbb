import { expect, test } from "vitest"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { Curve } from "../../../worker/protocol/time.ts"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { translateMessage } from "../../../messages/format.ts"
import { trendText } from "./trend-text.ts"
import { trendOf, pointsSince, valueAt } from "./curves.ts"

openCatalogue()
const curve = (...steps: readonly (readonly [second: number, value: number])[]): Curve => ({
  at: steps.map(([at]) => seconds(at)),
  values: steps.map(([, value]) => value),
})
const describeCurve = (of: Curve, since: Micros, until: Micros): string =>
  trendText(translateMessage, "main", trendOf(of, since, until))

test.each([
  [
    "an outage that is over",
    curve([10, 3], [100, 2], [110, 1], [440, 3]),
    "“main”: 3 → 1 ready for 5 minutes 40 seconds.",
  ],
  [
    "two short ones",
    curve([10, 3], [100, 2], [120, 3], [200, 1], [255, 3]),
    "“main”: 3 → 1 ready for 1 minute 15 seconds.",
  ],
  ["one that lasts", curve([10, 3], [430, 1]), "“main”: 3 → 1 ready for 1 minute 10 seconds, not yet recovered."],
  ["nothing", curve([10, 3]), "“main”: 3 ready Pods throughout."],
  ["one Pod alone", curve([10, 1]), "“main”: 1 ready Pod throughout."],
  ["more than before", curve([10, 3], [100, 5]), "“main”: 3 → 5 ready."],
  ["a dip before the fork", curve([10, 3], [20, 0], [50, 3]), "“main”: 3 ready Pods throughout."],
  ["nothing at first", curve(), "“main”: 0 ready Pods throughout."],
])("describes a curve with %s", (_, of, expected) => {
  expect(describeCurve(of, seconds(60), seconds(500))).toBe(expected)
})

test("a plot starts with the value that held at its start", () => {
  expect(pointsSince(curve([1, 1], [5, 2]), seconds(3))).toEqual([
    [3, 1],
    [5, 2],
  ])
  expect([valueAt(curve([1, 1], [5, 2]), seconds(4)), valueAt(curve([1, 1]), seconds(0))]).toEqual([1, undefined])
})
