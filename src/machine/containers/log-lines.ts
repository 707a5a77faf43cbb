import { byteLength } from "../../core/api/go-text.ts"
import { months, formatMicroTime, formatTime, instantAt, type Instant } from "../../core/base/instant.ts"
import { micros, type Micros } from "../../core/base/time.ts"
import type { Host } from "../../core/sim/host.ts"
import type { Disk } from "../../core/sim/types.ts"
import { logKey } from "./files/disk-layout.ts"
import { stamps, type Log } from "./logs.ts"
import { podIn } from "./runtime/records.ts"

/** A log line. `at` is when it was completed, or when its last piece was written if it is incomplete. */
interface Line {
  readonly at: Micros
  readonly pieces: readonly Piece[]
  readonly whole: boolean
}

interface Piece {
  readonly at: Micros
  readonly text: string
}

/** Options for reading a log. */
export interface LogOptions {
  /**
   * Selects the lines that ended at or after `from` and before `until`. If `until` is set, an incomplete last line is
   * left out.
   */
  readonly from?: Micros
  readonly until?: Micros
  /** Only lines written at or after this time. */
  readonly since?: Micros
  readonly tailLines?: number
  readonly timestamps?: boolean
  readonly limitBytes?: number
}

/** Reads part of a container's log, and returns its text and size in bytes. */
export function readLog(
  disk: Pick<Disk, "read">,
  container: string,
  epochMicros: number,
  options: LogOptions,
): { readonly text: string; readonly bytes: number } {
  const { from = micros(0), until = Infinity, since = micros(-epochMicros), tailLines, limitBytes = Infinity } = options
  const log = disk.read(logKey(container)) as Log | undefined
  const lines = log
    ? linesOf(log).filter(({ at, whole }) => at >= from && at >= since && at < until && (whole || until === Infinity))
    : []
  const last = tailLines === undefined ? lines : lines.slice(lines.length - Math.min(tailLines, lines.length))
  let text = ""
  let bytes = 0
  for (const line of last) {
    const entry = `${options.timestamps ? `${nanoTime(instantAt(epochMicros as Instant, line.at))} ` : ""}${textOf(line, epochMicros)}${line.whole ? "\n" : ""}`
    const within = cut(entry, limitBytes - bytes)
    text += within
    bytes += byteLength(within)
    if (bytes >= limitBytes) break
  }
  return { text, bytes }
}

/** Truncates text to `bytes` bytes without splitting a character. */
function cut(text: string, bytes: number): string {
  if (byteLength(text) <= bytes) return text
  let fits = ""
  for (const character of text) {
    if (byteLength(fits + character) > bytes) break
    fits += character
  }
  return fits
}

/** The timestamp that runtimes write before each log line, always with nine fractional digits. */
const nanoTime = (at: Instant): string => formatMicroTime(at).replace("Z", "000Z")

/** The lines of a log, oldest first. */
function linesOf({ chunks }: Log): readonly Line[] {
  const pieces = chunks.flat().flatMap((entry) =>
    Array.from({ length: entry.count }, (_, i): Piece => ({
      at: (entry.at + i * entry.every) as Micros,
      text: entry.text,
    })),
  )
  const lines: Line[] = []
  let open: Piece[] = []
  for (const { at, text } of pieces.toSorted((a, b) => a.at - b.at)) {
    const [first = "", ...others] = text.split("\n")
    open.push({ at, text: first })
    for (const other of others) {
      lines.push({ at, pieces: open, whole: true })
      open = other === "" ? [] : [{ at, text: other }]
    }
  }
  const last = open.at(-1)
  return last ? [...lines, { at: last.at, pieces: open, whole: false }] : lines
}

const textOf = ({ pieces }: Line, epochMicros: number): string =>
  pieces.map(({ at, text }) => stamped(text, instantAt(epochMicros as Instant, at))).join("")

/** Replaces the timestamp placeholders in a text. */
export function stamped(text: string, at: Instant): string {
  const micro = formatMicroTime(at)
  const [year = "", month = "", day = "", clock = ""] = formatTime(at).split(/[-TZ]/)
  const name = months[Number(month) - 1]
  const fine = `${clock}${micro.slice(19, 23)}`
  const formats: Readonly<Record<string, string>> = {
    [stamps.access]: `${day}/${name}/${year}:${clock} +0000`,
    [stamps.error]: `${year}/${month}/${day} ${clock}`,
    [stamps.plain]: formatTime(at),
    [stamps.micro]: micro,
    [stamps.spaced]: `${year}-${month}-${day} ${fine}`,
    [stamps.milli]: `${micro.slice(0, 23)}Z`,
    [stamps.words]: `${day} ${name} ${year} ${fine}`,
  }
  return text.replace(/[\ue000-\ue006]/g, (stamp) => formats[stamp] ?? stamp)
}

/**
 * The log lines of the current or previous instance of a Pod's container on `host`, or undefined if there is no such
 * instance. It reads the host's disk directly, for callers outside the simulation such as tests.
 */
export function containerLog(
  host: Host,
  pod: { readonly uid: string },
  container: string,
  epochMicros: number,
  previous = false,
): readonly string[] | undefined {
  const record = podIn({ read: (key) => host.disk.view.get(key) }, pod.uid).containers.filter(
    ({ name }) => name === container,
  )[previous ? 1 : 0]
  if (!record) return undefined
  const log = host.disk.view.get(logKey(record.id)) as Log | undefined
  return log ? linesOf(log).map((line) => textOf(line, epochMicros)) : []
}
