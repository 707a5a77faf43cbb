import { expect, test } from "vitest"
import { isPastDue } from "./due.ts"

test.each([
  ["2027-03-05", "2027-03-06T11:59:59Z"],
  ["2027-03-05T17:00", "2027-03-06T05:00Z"],
  ["2027-03-05T17:00Z", "2027-03-05T17:00Z"],
  ["2027-03-05T17:00+01:00", "2027-03-05T16:00Z"],
  ["2027-03-05T17:00-05:00", "2027-03-05T22:00Z"],
])("work that is due %s is on time until %s", (due, last) => {
  expect([0, 1_000].map((millis) => isPastDue(due, Date.parse(last) + millis))).toEqual([false, true])
})
