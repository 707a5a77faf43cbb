import { describe, expect, it } from "vitest"
import { nextTime, parseSchedule, type Schedule } from "./cron-schedule.ts"
import { formatTime, parseInstant, type Instant } from "../base/instant.ts"

const at = (text: string): Instant => parseInstant(text) as Instant

function next(schedule: string, after: string, zone?: string, count = 1): readonly string[] {
  const parsed = parseSchedule(schedule)
  const times: Instant[] = []
  for (let last = at(after); parsed.ok && times.length < count; times.push(last))
    last = nextTime(parsed.value as Schedule, last, zone) ?? (NaN as Instant)
  return times.map((time) => (Number.isNaN(time) ? "never" : formatTime(time)))
}

describe("a schedule", () => {
  it.each([
    ["*/15 * * * *", "2026-01-01T12:00:00Z", "2026-01-01T12:15:00Z"],
    ["30 6-16/4 * * mon-fri", "2026-01-02T14:31:00Z", "2026-01-05T06:30:00Z"],
    ["0 0 29 2 ?", "2026-01-01T00:00:00Z", "2028-02-29T00:00:00Z"],
    ["0 12 13 * fri", "2026-01-10T00:00:00Z", "2026-01-13T12:00:00Z"],
    ["@monthly", "2026-12-31T23:59:59Z", "2027-01-01T00:00:00Z"],
    ["@every 90s", "2026-01-01T12:00:00Z", "2026-01-01T12:01:30Z"],
    ["59 23 31 2 *", "2026-01-01T00:00:00Z", "never"],
  ])("%s after %s is %s", (schedule, after, expected) => expect(next(schedule, after)).toEqual([expected]))

  it("follows its time zone across daylight saving changes", () => {
    expect(next("30 2 * * *", "2026-03-28T00:00:00Z", "Europe/Rome", 2)).toEqual([
      "2026-03-28T01:30:00Z",
      "2026-03-30T00:30:00Z",
    ])
    expect(next("0 9 * * *", "2026-10-24T08:00:00Z", "Europe/Rome", 2)).toEqual([
      "2026-10-25T08:00:00Z",
      "2026-10-26T08:00:00Z",
    ])
  })

  it.each([
    ["* * * *", "expected exactly 5 fields, found 4: [* * * *]"],
    ["61 * * * *", "end of range (61) above maximum (59): 61"],
    ["*/0 * * * *", "step of range should be a positive number: */0"],
    ["5-1 * * * *", "beginning of range (5) beyond end of range (1): 5-1"],
    ["* * 0 * *", "beginning of range (0) below minimum (1): 0"],
    ["* * * foo *", 'failed to parse int from foo: strconv.Atoi: parsing "foo": invalid syntax'],
    ["1/2/3 * * * *", "too many slashes: 1/2/3"],
    ["1-2-3 * * * *", "too many hyphens: 1-2-3"],
    ["@every x", 'failed to parse duration @every x: time: invalid duration "x"'],
    ["@reboot", "unrecognized descriptor: @reboot"],
  ])("%s is rejected with the real server's message", (schedule, error) =>
    expect(parseSchedule(schedule)).toEqual({ ok: false, error }),
  )
})
