import { parseDuration } from "../base/duration.ts"
import { refusal, success, type Result } from "../base/result.ts"
import { minutes, seconds, type Micros } from "../base/time.ts"
import { goQuote } from "./go-text.ts"
import { civil, daysSince1970, type Instant } from "../base/instant.ts"
import { zoneOffset } from "./time-zone.ts"

/** A CronJob's schedule: each minute that matches its fields, or a fixed interval. */
export type Schedule = Fields | { readonly every: Micros }

interface Fields {
  readonly minute: Field
  readonly hour: Field
  readonly date: Field
  readonly month: Field
  readonly weekday: Field
}

interface Field {
  readonly values: ReadonlySet<number>
  /** Whether the field has a "*" or "?" without a step above 1, and so matches every value. */
  readonly isWildcard: boolean
}

interface Bounds {
  readonly min: number
  readonly max: number
  /** Names of the values, starting at `min`. */
  readonly names?: readonly string[]
}

const bounds: Readonly<Record<keyof Fields, Bounds>> = {
  minute: { min: 0, max: 59 },
  hour: { min: 0, max: 23 },
  date: { min: 1, max: 31 },
  month: {
    min: 1,
    max: 12,
    names: ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"],
  },
  weekday: { min: 0, max: 6, names: ["sun", "mon", "tue", "wed", "thu", "fri", "sat"] },
}

const shorthands: Readonly<Record<string, string>> = {
  "@yearly": "0 0 1 1 *",
  "@annually": "0 0 1 1 *",
  "@monthly": "0 0 1 * *",
  "@weekly": "0 0 * * 0",
  "@daily": "0 0 * * *",
  "@midnight": "0 0 * * *",
  "@hourly": "0 * * * *",
}

/**
 * Parses "30 6-16/4 * * mon-fri", "@hourly" or "@every 90m". Errors use the wording of Kubernetes' parser
 * (robfig/cron).
 */
export function parseSchedule(text: string): Result<Schedule> {
  if (text.startsWith("@every ")) {
    const every = parseDuration(text.slice("@every ".length))
    if (every === undefined)
      return refusal(
        `failed to parse duration ${text}: time: invalid duration ${goQuote(text.slice("@every ".length))}`,
      )
    return success({ every: Math.max(seconds(1), Math.floor(every / seconds(1)) * seconds(1)) as Micros })
  }
  const line = Object.hasOwn(shorthands, text) ? (shorthands[text] as string) : text
  if (line.startsWith("@")) return refusal(`unrecognized descriptor: ${text}`)
  const words = line.split(/\s+/).filter((word) => word !== "")
  const names = Object.keys(bounds) as (keyof Fields)[]
  if (words.length !== names.length)
    return refusal(`expected exactly ${names.length} fields, found ${words.length}: [${words.join(" ")}]`)
  const fields: Partial<Record<keyof Fields, Field>> = {}
  for (const [i, name] of names.entries()) {
    const field = parseField(words[i] as string, bounds[name])
    if (!field.ok) return field
    fields[name] = field.value
  }
  return success(fields as Fields)
}

function parseField(text: string, limits: Bounds): Result<Field> {
  const ranges: Field[] = []
  for (const part of text.split(",").filter((each) => each !== "")) {
    const range = parseRange(part, limits)
    if (!range.ok) return range
    ranges.push(range.value)
  }
  return success({
    values: new Set(ranges.flatMap(({ values }) => [...values])),
    isWildcard: ranges.some(({ isWildcard }) => isWildcard),
  })
}

/**
 * Parses one comma-separated part of a field: "*", "5", "mon-fri", "10/5" (every 5, starting at 10), or a star followed
 * by a step such as "/15".
 */
function parseRange(text: string, { min, max, names }: Bounds): Result<Field> {
  const [range = "", ...steps] = text.split("/")
  const [low = "", ...highs] = range.split("-")
  const isWildcard = low === "*" || low === "?"
  const start = isWildcard ? success(min) : number(low, { min, max, ...(names ? { names } : {}) })
  if (!start.ok) return start
  if (!isWildcard && highs.length > 1) return refusal(`too many hyphens: ${text}`)
  const high = isWildcard
    ? success(max)
    : highs[0] === undefined
      ? start
      : number(highs[0], { min, max, ...(names ? { names } : {}) })
  if (!high.ok) return high
  if (steps.length > 1) return refusal(`too many slashes: ${text}`)
  const step = steps[0] === undefined ? success(1) : number(steps[0], { min, max })
  if (!step.ok) return step
  const end = steps.length > 0 && highs.length === 0 ? max : high.value
  if (start.value < min) return refusal(`beginning of range (${start.value}) below minimum (${min}): ${text}`)
  if (end > max) return refusal(`end of range (${end}) above maximum (${max}): ${text}`)
  if (start.value > end) return refusal(`beginning of range (${start.value}) beyond end of range (${end}): ${text}`)
  if (step.value === 0) return refusal(`step of range should be a positive number: ${text}`)
  const values = new Set<number>()
  for (let value = start.value; value <= end; value += step.value) values.add(value)
  return success({ values, isWildcard: isWildcard && step.value === 1 })
}

function number(text: string, { min, names = [] }: Bounds): Result<number> {
  const named = names.indexOf(text.toLowerCase())
  if (named >= 0) return success(min + named)
  if (!/^[+-]?\d+$/.test(text))
    return refusal(`failed to parse int from ${text}: strconv.Atoi: parsing ${goQuote(text)}: invalid syntax`)
  return success(Number(text))
}

const day = 86_400_000_000

/** How far ahead `nextTime` searches. Like Kubernetes, it gives up after five years. */
const horizon = 5 * 366 * day

/**
 * The first scheduled time after `after`, in the time zone `zone`. Undefined if there is none within five years, as for
 * a schedule on February 31.
 */
export function nextTime(schedule: Schedule, after: Instant, zone = "UTC"): Instant | undefined {
  if ("every" in schedule) return (Math.floor((after + schedule.every) / seconds(1)) * seconds(1)) as Instant
  for (let at = afterMinute(after); at <= after + horizon;) {
    const local = at + zoneOffset(zone, at)
    const days = Math.floor(local / day)
    const [year, month, date] = civil(days)
    const [hour, minute] = [Math.floor((local - days * day) / minutes(60)), Math.floor(local / minutes(1)) % 60]
    if (!schedule.month.values.has(month))
      at = midnight(month === 12 ? daysSince1970(year + 1, 1, 1) : daysSince1970(year, month + 1, 1), at, zone)
    else if (!isDay(schedule, date, (((days + 4) % 7) + 7) % 7)) at = midnight(days + 1, at, zone)
    else if (!schedule.hour.values.has(hour)) at = (at + minutes(60 - minute)) as Instant
    else if (!schedule.minute.values.has(minute)) at = afterMinute(at)
    else return at
  }
  return undefined
}

const afterMinute = (at: Instant): Instant => ((Math.floor(at / minutes(1)) + 1) * minutes(1)) as Instant

/**
 * Whether a day matches the schedule. As in cron, if both the day of the month and the weekday are restricted, matching
 * either is enough.
 */
function isDay({ date, weekday }: Fields, ofMonth: number, ofWeek: number): boolean {
  const [fitsDate, fitsWeekday] = [date.values.has(ofMonth), weekday.values.has(ofWeek)]
  return date.isWildcard || weekday.isWildcard ? fitsDate && fitsWeekday : fitsDate || fitsWeekday
}

/** The start of a day (`days` since 1970) in a time zone, but no earlier than the minute after `near`. */
function midnight(days: number, near: Instant, zone: string): Instant {
  const guess = (days * day - zoneOffset(zone, near)) as Instant
  return Math.max(afterMinute(near), days * day - zoneOffset(zone, guess)) as Instant
}
