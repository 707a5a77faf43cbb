import type { Micros } from "../base/time.ts"
import { daysSince1970, type Instant } from "../base/instant.ts"

// oxlint-disable-next-line no-restricted-globals -- only the runtime's time zone database is read, which depends on no locale.
const { DateTimeFormat } = Intl

const formats = new Map<string, Intl.DateTimeFormat | undefined>()

function formatOf(zone: string): Intl.DateTimeFormat | undefined {
  if (formats.has(zone)) return formats.get(zone)
  const format = /^[A-Za-z][\w+/-]*$/.test(zone) ? open(zone) : undefined
  formats.set(zone, format)
  return format
}

function open(zone: string): Intl.DateTimeFormat | undefined {
  try {
    const format = new DateTimeFormat("en-US", {
      timeZone: zone,
      hourCycle: "h23",
      year: "numeric",
      month: "2-digit",
      day: "2-digit",
      hour: "2-digit",
      minute: "2-digit",
      second: "2-digit",
    })
    // Reject a name that differs from the zone's only in case. `Intl` accepts it, but zone names are case-sensitive in
    // Go, because they are file names.
    const { timeZone } = format.resolvedOptions()
    return timeZone !== zone && timeZone.toLowerCase() === zone.toLowerCase() ? undefined : format
  } catch {
    return undefined
  }
}

/** Whether the IANA database has a zone with this name, such as "Europe/Rome". */
export const isTimeZone = (zone: string): boolean => zone === "UTC" || formatOf(zone) !== undefined

/** A zone's offset from UTC at an instant, or 0 for an unknown zone. */
export function zoneOffset(zone: string, at: Instant): Micros {
  const format = zone === "UTC" ? undefined : formatOf(zone)
  if (!format) return 0 as Micros
  const parts = Object.fromEntries(
    format.formatToParts(Math.floor(at / 1_000)).map(({ type, value }) => [type, Number(value)]),
  )
  const { year = 0, month = 1, day = 1, hour = 0, minute = 0, second = 0 } = parts
  const local = (daysSince1970(year, month, day) * 86_400 + hour * 3_600 + minute * 60 + second) * 1_000_000
  return (local - Math.floor(at / 1_000_000) * 1_000_000) as Micros
}
