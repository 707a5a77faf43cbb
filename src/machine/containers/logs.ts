import type { Micros } from "../../core/base/time.ts"
import type { Disk } from "../../core/sim/types.ts"
import { logKey } from "./files/disk-layout.ts"

/**
 * A container's log, which the runtime stores on the node's disk. It keeps the newest 256 Ki characters, whereas a real
 * runtime rotates 10 MiB files. A line that repeats at a fixed interval, such as a probe's access log line, is stored
 * as one entry with a count.
 */
export interface Log {
  readonly chars: number
  readonly chunks: readonly (readonly LogEntry[])[]
}

interface LogEntry {
  readonly at: Micros
  readonly text: string
  readonly count: number
  /** The interval between repetitions, or 0 if `count` is 1. */
  readonly every: number
}

const logCharsMax = 256 * 1_024
const chunkMax = 64
/**
 * How many of the latest entries are checked for a repetition. This many periodic lines can be interleaved and still be
 * stored as one entry each.
 */
const repeatingEntriesMax = 4

/**
 * Placeholders for a line's timestamp, in the formats that various servers use. Each is a private-use character that is
 * replaced when the log is read.
 */
export const stamps = {
  /** 01/Jan/2026:12:00:00 +0000 */
  access: "\ue000",
  /** 2026/01/01 12:00:00 */
  error: "\ue001",
  /** 2026-01-01T12:00:00Z for `plain`, and 2026-01-01T12:00:00.000000Z for `micro` */
  plain: "\ue002",
  micro: "\ue003",
  /** 2026-01-01 12:00:00.000 */
  spaced: "\ue004",
  /** 01 Jan 2026 12:00:00.000 */
  words: "\ue005",
  /** 2026-01-01T12:00:00.000Z */
  milli: "\ue006",
} as const

/** Appends a container's output to its log. The text includes its newlines. */
export function appendLog(disk: Disk, container: string, text: string, at: Micros): void {
  if (text === "") return
  const key = logKey(container)
  const { chars, chunks } = (disk.read(key) as Log | undefined) ?? { chars: 0, chunks: [] }
  const last = chunks.at(-1) ?? []
  const repeated = withRepeat(last, text, at)
  const begins = !repeated && (last.length === 0 || last.length >= chunkMax)
  // Freeze the new parts here, so that `disk.write` need not traverse the whole log to freeze it.
  const newest =
    repeated ??
    frozenWith(begins ? [] : last, begins ? 0 : last.length, Object.freeze({ at, text, count: 1, every: 0 }))
  disk.write(
    key,
    bounded({ chars: chars + text.length, chunks: frozenWith(chunks, chunks.length - (begins ? 0 : 1), newest) }),
  )
}

/** Like `list.with`, but it can also append. `with` is many times slower on a frozen list. */
function frozenWith<T>(list: readonly T[], index: number, item: T): readonly T[] {
  const copy = [...list]
  copy[index] = item
  return Object.freeze(copy)
}

/** If the text repeats a recent entry at its interval, returns the chunk with that entry's count incremented. */
function withRepeat(chunk: readonly LogEntry[], text: string, at: Micros): readonly LogEntry[] | undefined {
  for (let i = chunk.length - 1; i >= Math.max(0, chunk.length - repeatingEntriesMax); i--) {
    const entry = chunk[i] as LogEntry
    const every = entry.count === 1 ? at - entry.at : entry.every
    if (every > 0 && entry.at + every * entry.count === at && entry.text === text)
      return frozenWith(chunk, i, Object.freeze({ at: entry.at, text: entry.text, count: entry.count + 1, every }))
  }
  return undefined
}

/** Drops the oldest lines until the log fits its size limit. */
function bounded({ chars, chunks }: Log): Log {
  if (chars <= logCharsMax) return { chars, chunks }
  const [[first, ...others] = [], ...rest] = chunks
  if (!first) return { chars, chunks }
  const left =
    first.count > 1 ? [{ ...first, at: (first.at + first.every) as Micros, count: first.count - 1 }, ...others] : others
  return bounded({ chars: chars - first.text.length, chunks: left.length > 0 ? [left, ...rest] : rest })
}
