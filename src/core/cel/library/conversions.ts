import { textOfBytes, utf8 } from "../../base/base64.ts"
import { formatAddress, formatCidr } from "../../base/cidr.ts"
import { parseDuration } from "../../base/duration.ts"
import { formatQuantity } from "../../base/quantity.ts"
import { civil, daysSince1970, formatTime, instant, parseInstant } from "../../base/instant.ts"
import { checked } from "./lists.ts"
import { textOf, intOf, type LibraryFunction } from "./strings.ts"
import {
  isFields,
  isList,
  noOverload,
  NoValue,
  typeName,
  type Special,
  type SpecialOf,
  type Specials,
  type Value,
} from "../values.ts"

const second = 1_000_000n
const day = 86_400n * second

export const isA = <T extends Special["is"]>(value: Value | undefined, is: T): value is Value & SpecialOf<T> =>
  typeof value === "object" && value !== null && "is" in value && value.is === is
export function unwrap<T extends Special["is"]>(value: Value | undefined, is: T): Specials[T] {
  if (!isA(value, is)) throw noOverload()
  return value.value
}

function timeOf(text: string): Value {
  const at = parseInstant(text)
  if (at === undefined) throw new NoValue(`invalid timestamp: ${text}`)
  return { is: "timestamp", value: BigInt(at) }
}

function durationOf(text: string): Value {
  const value = parseDuration(text)
  if (value === undefined) throw new NoValue(`invalid duration: ${text}`)
  return { is: "duration", value: BigInt(value) }
}

function toInt(value: Value | undefined): bigint {
  if (typeof value === "bigint") return value
  if (typeof value === "number") {
    if (!Number.isFinite(value)) throw new NoValue("integer overflow")
    return checked(BigInt(Math.trunc(value)))
  }
  if (typeof value === "string" && /^[+-]?\d+$/.test(value)) return checked(BigInt(value))
  if (typeof value === "string") throw new NoValue(`strconv.ParseInt: parsing ${JSON.stringify(value)}: invalid syntax`)
  return isA(value, "timestamp") ? value.value / second : unwrap(value, "uint")
}

function toDouble(value: Value | undefined): number {
  if (typeof value === "number" || typeof value === "bigint") return Number(value)
  if (typeof value !== "string") return Number(unwrap(value, "uint"))
  if (!/^[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i.test(value))
    throw new NoValue(`strconv.ParseFloat: parsing ${JSON.stringify(value)}: invalid syntax`)
  return Number(value)
}

/** Implements string(). */
export function celString(value: Value | undefined): string {
  if (typeof value === "string") return value
  if (typeof value === "number" || typeof value === "bigint" || typeof value === "boolean") return String(value)
  if (isA(value, "timestamp"))
    return `${formatTime(instant(Number(value.value))).slice(0, -1)}${fraction(value.value % second)}Z`
  if (isA(value, "duration"))
    return `${value.value < 0 ? "-" : ""}${magnitude(value.value) / second}${fraction(value.value % second)}s`
  if (isA(value, "bytes")) return textOfBytes(value.value)
  if (isA(value, "quantity")) return formatQuantity(value.value)
  if (isA(value, "ip")) return formatAddress(value.value)
  if (isA(value, "cidr")) return formatCidr(value.value)
  return String(unwrap(value, "uint"))
}

const magnitude = (value: bigint): bigint => (value < 0n ? -value : value)
const fraction = (micros: bigint): string =>
  micros === 0n ? "" : `.${String(magnitude(micros)).padStart(6, "0").replace(/0+$/, "")}`

function size([value]: readonly Value[]): Value {
  if (typeof value === "string") return BigInt(Array.from(value).length)
  if (value !== undefined && isList(value)) return BigInt(value.items.length)
  return BigInt(value !== undefined && isFields(value) ? value.size : unwrap(value, "bytes").length)
}

/**
 * Builds a getter such as `getHours`. For a timestamp, the getter returns the number of `unit`s since the start of the
 * enclosing period `within` (hours within a day), in UTC or at an offset such as "-08:00". For a duration, it returns
 * the whole duration in `unit`s.
 */
const part =
  (unit: bigint, within: bigint): LibraryFunction =>
  ([value, zone]) => {
    if (isA(value, "duration")) return value.value / unit
    const rest = shifted(value, zone) % within
    return (rest < 0n ? rest + within : rest) / unit
  }

/** A timestamp shifted to local time in `zone`. */
function shifted(value: Value | undefined, zone: Value | undefined): bigint {
  const at = unwrap(value, "timestamp")
  if (zone === undefined || zone === "UTC" || zone === "") return at
  const [, sign, hours, minutes] = /^([+-]?)(\d\d):(\d\d)$/.exec(textOf(zone)) ?? []
  if (hours === undefined || minutes === undefined) throw new NoValue(`unknown time zone ${textOf(zone)}`)
  return at + (sign === "-" ? -1n : 1n) * (BigInt(hours) * 60n + BigInt(minutes)) * 60n * second
}

/** A getter for one component of a date. `pick` receives the date and the days since 1970. */
const ofDate =
  (pick: (date: readonly [year: number, month: number, date: number], day: number) => number): LibraryFunction =>
  ([value, zone]) => {
    const at = shifted(value, zone)
    const days = Number((at - (((at % day) + day) % day)) / day)
    return BigInt(pick(civil(days), days))
  }

/**
 * Type conversions and time functions.
 * https://github.com/google/cel-spec/blob/master/doc/langdef.md#list-of-standard-definitions
 */
export const conversions: Readonly<Record<string, LibraryFunction>> = {
  size,
  int: ([value]) => toInt(value),
  double: ([value]) => toDouble(value),
  string: ([value]) => celString(value),
  dyn: ([value = null]) => value,
  type: ([value = null]) => ({ is: "type", value: typeName(value) }),
  uint([value]) {
    const whole = toInt(value)
    if (whole < 0n) throw new NoValue("unsigned integer overflow")
    return { is: "uint", value: whole }
  },
  bool([value]) {
    if (typeof value === "boolean") return value
    const text = textOf(value)
    if (!/^(?:1|t|true|TRUE|True|0|f|false|FALSE|False)$/.test(text))
      throw new NoValue(`strconv.ParseBool: parsing ${JSON.stringify(text)}: invalid syntax`)
    return /^[1tT]/.test(text)
  },
  bytes: ([value]) => (isA(value, "bytes") ? value : { is: "bytes", value: utf8(textOf(value)) }),
  duration: ([value]) => (isA(value, "duration") ? value : durationOf(textOf(value))),
  timestamp: ([value]) =>
    isA(value, "timestamp")
      ? value
      : typeof value === "bigint"
        ? { is: "timestamp", value: BigInt(intOf(value)) * second }
        : timeOf(textOf(value)),
  getHours: part(3_600n * second, day),
  getMinutes: part(60n * second, 3_600n * second),
  getSeconds: part(second, 60n * second),
  getMilliseconds: part(1_000n, second),
  getFullYear: ofDate(([year]) => year),
  getMonth: ofDate(([, month]) => month - 1),
  getDate: ofDate(([, , date]) => date),
  getDayOfMonth: ofDate(([, , date]) => date - 1),
  getDayOfYear: ofDate(([year], days) => days - daysSince1970(year, 1, 1)),
  getDayOfWeek: ofDate((_, days) => (((days + 4) % 7) + 7) % 7),
}
