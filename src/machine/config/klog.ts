// The text of the components' log lines. Upstream: k8s.io/klog.
import { goQuote } from "../../core/api/go-text.ts"
import { formatMicroTime, type Instant } from "../../core/base/instant.ts"

export type Level = "I" | "W" | "E" | "F"

/** `"Message" key="value"`, after the upstream source location, such as `run.go:72`. */
export function structured(
  source: string,
  message: string,
  fields: Readonly<Record<string, string | number>> = {},
): string {
  const pairs = Object.entries(fields).map(
    ([key, value]) => ` ${key}=${typeof value === "string" ? goQuote(value) : value}`,
  )
  return `${source}] ${goQuote(message)}${pairs.join("")}`
}

/** `I0101 12:00:00.000000       1 ` and the text. */
export function klogLine(level: Level, at: Instant, pid: number, text: string): string {
  const time = formatMicroTime(at)
  return `${level}${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, -1)} ${String(pid).padStart(7)} ${text}`
}

export const commandFailed = (error: string): string => structured("run.go:72", "command failed", { err: error })

/** For a flag or a field of a configuration file that is valid and has no effect here. */
export const notSimulated = (setting: string): string => `orrery] ${setting} is not simulated and has no effect`
