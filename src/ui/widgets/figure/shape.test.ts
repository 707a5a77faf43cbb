import { expect, test } from "vitest"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { shapeText, type Samples } from "./shape.ts"
import { figureText as t } from "./text.ts"

openCatalogue()

const shapeOf = (samples: Samples): string =>
  shapeText(samples, 100, { t, valueText: String, timeText: (i) => `t${i}` })

test.each<[string, Samples, string]>([
  ["a level line", [5, 5, 5], "constant at 5"],
  ["noise that the eye hardly sees", [50, 52, 49, 51, 50], "constant at about 50"],
  ["a drift that is too small for a fall", [100, 97, 94, 91], "constant at 91 to 100"],
  ["one sample", [7], "constant at 7"],
  ["no samples", [null, null], "no data"],
  ["a step", [0, 0, 0, 80, 80, 80], "0 until t2, then rose to 80 by t3, then stayed there until t5"],
  [
    "a spike of one sample",
    [0, 0, 90, 0, 0],
    "0 until t1, then rose to 90 by t2, then fell to 0 by t3, then stayed there until t4",
  ],
  ["a leak", [10, 20, 30, 40, 50], "10 at first, then rose to 50 by t4"],
  ["a rise with a gentle start", [0, 0, 0, 0, 0, 0, 0, 0, 4, 8, 60, 90], "0 until t7, then rose to 90 by t11"],
  [
    "gaps",
    [null, 3, 3, null, null, 60, 60, null],
    "no data until t1, then 3 until t2, then no data until t5, then 60 until t6, then no data after t6",
  ],
  [
    "a crash loop",
    [0, 0, 80, 0, 80, 0, 80, 0, 80, 10],
    "0 until t1, then rose to 80 by t2, then went up and down between 0 and 80 until t9, ending at 10",
  ],
])("the shape of %s", (_, samples, text) => {
  expect(shapeOf(samples)).toBe(text)
})
