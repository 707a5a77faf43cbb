import { formatRfc1123, formatTime, instant, type Instant } from "../../base/instant.ts"
import { anyValue, fixed, GoObject, string, type Functions, type Value } from "../../command-kit/go-template/values.ts"
import { toInteger } from "./numbers.ts"

const microsPerSecond = 1_000_000
const monthNames = "January February March April May June July August September October November December".split(" ")
const dayNames = "Monday Tuesday Wednesday Thursday Friday Saturday Sunday".split(" ")

/** Formats a time in UTC by a Go layout, which spells out 2 January 2006, 15:04:05. */
export function formatGoTime(at: Instant, layout: string): string {
  const [year = "", month = "", day = "", hour = "", minute = "", second = ""] = formatTime(at).split(/\D/)
  const weekday = formatRfc1123(at).slice(0, 3)
  const monthName = monthNames[Number(month) - 1] ?? ""
  const hour12 = String(Number(hour) % 12 || 12)
  const micros = String(at % microsPerSecond).padStart(6, "0")
  // Longer elements come before those that they start with.
  const elements: readonly (readonly [string, string])[] = [
    ["January", monthName],
    ["Jan", monthName.slice(0, 3)],
    ["Monday", dayNames.find((name) => name.startsWith(weekday)) ?? ""],
    ["Mon", weekday],
    ["MST", "UTC"],
    ["Z07:00", "Z"],
    ["Z0700", "Z"],
    ["-07:00", "+00:00"],
    ["-0700", "+0000"],
    [".999999999", `.${micros}`.replace(/\.?0*$/, "")],
    [".000", `.${micros.slice(0, 3)}`],
    ["2006", year],
    ["01", month],
    ["02", day],
    ["03", hour12.padStart(2, "0")],
    ["04", minute],
    ["05", second],
    ["06", year.slice(2)],
    ["15", hour],
    ["_2", day.replace(/^0/, " ")],
    ["1", String(Number(month))],
    ["2", String(Number(day))],
    ["3", hour12],
    ["4", String(Number(minute))],
    ["5", String(Number(second))],
    ["PM", Number(hour) < 12 ? "AM" : "PM"],
  ]
  let text = ""
  for (let position = 0; position < layout.length;) {
    const literal = layout.charAt(position)
    const [element, value] = elements.find(([name]) => layout.startsWith(name, position)) ?? [literal, literal]
    text += value
    position += element.length
  }
  return text
}

export const layouts = {
  default: "2006-01-02 15:04:05.999999999 -0700 MST",
  ansiC: "Mon Jan _2 15:04:05 2006",
  rfc3339: "2006-01-02T15:04:05.999999999Z07:00",
} as const

export function timeFunctions(now: Instant): Functions {
  const seconds = Math.floor(now / microsPerSecond)
  const time = new GoObject("time.Time", formatGoTime(now, layouts.default), {
    Unix: seconds,
    Year: Number(formatGoTime(now, "2006")),
    Format: fixed([string], (layout) => formatGoTime(now, layout)),
  })
  const instantOf = (value: Value): Instant =>
    typeof value === "number" ? instant(toInteger(value) * microsPerSecond) : now
  return {
    now: fixed([], () => time),
    date: fixed([string, anyValue], (layout, value) => formatGoTime(instantOf(value), layout)),
    htmlDate: fixed([anyValue], (value) => formatGoTime(instantOf(value), "2006-01-02")),
    unixEpoch: fixed([anyValue], () => String(seconds)),
  }
}
