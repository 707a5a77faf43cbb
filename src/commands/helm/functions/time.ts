import { formatRfc1123, formatTime, instant, parseInstant, type Instant } from "../../../core/base/instant.ts"
import {
  anyValue,
  CallError,
  fixed,
  GoObject,
  string,
  type Functions,
  type Value,
} from "../../../machine/command-kit/go-template/values.ts"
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

const instants = new WeakMap<GoObject, Instant>()

function timeValue(at: Instant): GoObject {
  const time: GoObject = new GoObject("time.Time", formatGoTime(at, layouts.default), {
    Unix: Math.floor(at / microsPerSecond),
    Year: Number(formatGoTime(at, "2006")),
    UTC: fixed([], () => time),
    Format: fixed([string], (layout) => formatGoTime(at, layout)),
  })
  instants.set(time, at)
  return time
}

const unitSeconds = { y: 365 * 86_400, mo: 30 * 86_400, d: 86_400, h: 3_600, m: 60, s: 1, ms: 0.001 }

/** The seconds of a Go duration such as "-1h30m", or 0 if it is none. */
function secondsIn(text: string): number {
  if (!/^[-+]?(\d+(\.\d+)?(ms|[hms]))+$/.test(text)) return 0
  const terms = Array.from(text.matchAll(/([\d.]+)(ms|[hms])/g), ([, n, unit]) => Number(n) * unitSeconds[unit as "s"])
  return terms.reduce((sum, term) => sum + term) * (text.startsWith("-") ? -1 : 1)
}

function durationText(seconds: number): string {
  if (seconds < 0) return `-${durationText(-seconds)}`
  const [hours, minutes] = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60]
  return `${hours > 0 ? `${hours}h` : ""}${seconds >= 60 ? `${minutes}m` : ""}${seconds % 60}s`
}

function roundedDuration(seconds: number): string {
  const [unit, size] = Object.entries(unitSeconds).find(([, each]) => each >= 1 && seconds > each) ?? []
  return unit && size ? `${Math.floor(seconds / size)}${unit}` : "0s"
}

function checkedInstant(micros: number): Instant {
  if (!Number.isSafeInteger(micros) || micros < 0)
    throw new CallError("times before 1970 or after 2255 are not simulated")
  return instant(micros)
}

export function timeFunctions(now: Instant): Functions {
  const instantOf = (value: Value): Instant =>
    typeof value === "number"
      ? checkedInstant(toInteger(value) * microsPerSecond)
      : ((value instanceof GoObject ? instants.get(value) : undefined) ?? now)
  const secondsSince = (value: Value): number => Math.round((now - instantOf(value)) / microsPerSecond)
  const inZone = (layout: string, value: Value, zone: string): string => {
    if (!["UTC", "Local", ""].includes(zone)) throw new CallError("time zones other than UTC are not simulated")
    return formatGoTime(instantOf(value), layout)
  }
  const dateInZone = fixed([string, anyValue, string], inZone)
  const dateModify = fixed([string, anyValue], (change, value) =>
    timeValue(checkedInstant(instantOf(value) + Math.round(secondsIn(change) * microsPerSecond))),
  )
  return {
    now: fixed([], () => timeValue(now)),
    date: fixed([string, anyValue], (layout, value) => inZone(layout, value, "UTC")),
    dateInZone,
    date_in_zone: dateInZone,
    dateModify,
    date_modify: dateModify,
    htmlDate: fixed([anyValue], (value) => inZone("2006-01-02", value, "UTC")),
    htmlDateInZone: fixed([anyValue, string], (value, zone) => inZone("2006-01-02", value, zone)),
    unixEpoch: fixed([anyValue], (value) => String(Math.floor(instantOf(value) / microsPerSecond))),
    toDate: fixed([string, string], (layout, text) => {
      const at = parseInstant(layout === "2006-01-02" ? `${text}T00:00:00Z` : text)
      if (at === undefined) throw new CallError("only dates in the layouts of RFC 3339 are simulated")
      return timeValue(at)
    }),
    ago: fixed([anyValue], (value) => durationText(secondsSince(value))),
    duration: fixed([anyValue], (value) => durationText(typeof value === "object" ? 0 : toInteger(value))),
    durationRound: fixed([anyValue], (value) =>
      roundedDuration(Math.abs(typeof value === "string" ? secondsIn(value) : secondsSince(value))),
    ),
  }
}
