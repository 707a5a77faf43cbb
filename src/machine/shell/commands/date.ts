// `date`, always in UTC. Setting the clock is not simulated.
import { months, civil, daysSince1970, formatTime, instant, parseInstant } from "../../../core/base/instant.ts"
import { own } from "../variables.ts"
import { dateText } from "./clock.ts"
import { done, failed, type Command } from "./contract.ts"
import { parseOptions, type OptionSpec } from "./options.ts"

const second = 1_000_000
const day = 86_400 * second

const microsPerUnit: Readonly<Record<string, number>> = {
  sec: second,
  second,
  min: 60 * second,
  minute: 60 * second,
  hour: 3_600 * second,
  day,
  week: 7 * day,
}
const monthsPerUnit: Readonly<Record<string, number>> = { month: 1, year: 12 }

const relativeWords: Readonly<Record<string, string>> = {
  now: "",
  today: "",
  tomorrow: "1 day",
  yesterday: "-1 day",
  next: "1",
  last: "-1",
}

const isoDate = /^(\d{4}-\d\d-\d\d)(?:[t ](\d\d:\d\d)(:\d\d(?:\.\d+)?)? ?(z|utc|gmt|[-+]\d\d:?\d\d)?)?/
/** As `date` and `openssl x509 -enddate` print it. */
const spelledDate = /^(?:[a-z]{3} )?([a-z]{3}) (\d\d?) (\d\d:\d\d:\d\d) (?:utc )?(\d{4})(?: gmt)?/

/** The time that a text starts with, or `now` if it starts with none, and the rest of the text. */
function splitBase(text: string, now: number): readonly [base: number | undefined, rest: string] {
  const inIso = text.replace(spelledDate, (_, name: string, date: string, time: string, year: string) => {
    const month = months.findIndex((each) => each.toLowerCase() === name) + 1
    return `${year}-${String(month).padStart(2, "0")}-${date.padStart(2, "0")}t${time}z`
  })
  const [whole, date, time = "00:00", seconds = ":00", zone = "z"] = isoDate.exec(inIso) ?? []
  if (whole === undefined) return [now, text]
  const offset = /^[-+]/.test(zone) ? `${zone.slice(0, 3)}:${zone.slice(-2)}` : "Z"
  return [parseInstant(`${date}T${time}${seconds}${offset}`), inIso.slice(whole.length)]
}

/** A day that the new month lacks overflows into the next, as in GNU's `date`. */
function plusMonths(at: number, count: number): number {
  const days = Math.floor(at / day)
  const [year, month, date] = civil(days)
  const total = year * 12 + month - 1 + count
  return at + (daysSince1970(Math.floor(total / 12), (total % 12) + 1, 1) + date - 1 - days) * day
}

/** Reads "@SECONDS", or an optional date followed by amounts such as "+2 hours" or "3 days ago". */
function parseDate(given: string, now: number): number | undefined {
  const text = given.trim().toLowerCase().replaceAll(/\s+/g, " ")
  if (/^@\d+(\.\d+)?$/.test(text)) return Math.round(Number(text.slice(1)) * second)
  const [base, rest] = splitBase(text, text === "" ? now - (now % day) : now)
  let [micros, monthCount] = [0, 0]
  const unread = rest
    .replaceAll(/[a-z]+/g, (word) => own(relativeWords, word) ?? word)
    .replaceAll(/(?:([-+]?) ?(\d+) ?)?([a-z]+?)s?\b( ago)?/g, (all, sign = "", digits = "1", unit: string, ago) => {
      const count = Number(sign + digits) * (ago ? -1 : 1)
      micros += count * (own(microsPerUnit, unit) ?? 0)
      monthCount += count * (own(monthsPerUnit, unit) ?? 0)
      return (own(microsPerUnit, unit) ?? own(monthsPerUnit, unit)) ? "" : all
    })
  return base === undefined || unread.trim() !== "" ? undefined : plusMonths(base, monthCount) + micros
}

const spec: OptionSpec = {
  flags: "uR",
  valued: "d",
  long: { date: "d", utc: "u", universal: "u", "rfc-email": "R", "iso-8601": "=", "rfc-3339": "=" },
}

const formats: Readonly<Record<string, string>> = {
  R: "%a, %d %b %Y %H:%M:%S +0000",
  "iso-8601=date": "%F",
  "iso-8601=minutes": "%FT%R+00:00",
  "iso-8601=seconds": "%FT%T+00:00",
  "rfc-3339=date": "%F",
  "rfc-3339=seconds": "%F %T+00:00",
}

export const date: Command = (args, { now }) => {
  // The precision of -I is optional, and so must be attached to it.
  const words = args.flatMap((arg) => {
    const [whole, utc, precision] = /^(?:-(u)?I|--iso-8601(?:=|$))(.*)$/.exec(arg) ?? []
    return whole === undefined ? arg : [...(utc ? ["-u"] : []), `--iso-8601=${precision || "date"}`]
  })
  const options = parseOptions("date", words, spec)
  if ("type" in options) return { ...options, code: 1 }
  const chosen = options.given
    .filter(([name]) => name !== "u" && name !== "d")
    .map((option) => option.filter(Boolean).join("="))
  const odd = chosen.find((each) => !own(formats, each)) ?? options.rest.find((each) => !each.startsWith("+"))
  if (odd !== undefined) return failed("date", `${odd} is not simulated: use date [-d DATE] [+FORMAT]`)
  const [format = "%a %b %e %H:%M:%S UTC %Y", another] = [
    ...chosen.map((each) => formats[each]),
    ...options.rest.map((each) => each.slice(1)),
  ]
  if (another !== undefined) return failed("date", "multiple output formats specified")
  const requested = options.value("d")
  const at = requested === undefined ? now : parseDate(requested, now)
  if (at === undefined || at < 0 || !Number.isSafeInteger(at))
    return failed("date", `invalid date '${requested}', or its form is not simulated`)
  return done(0, `${dateText(format, at, formatTime(instant(at)))}\n`)
}
