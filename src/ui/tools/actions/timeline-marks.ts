import type { Micros } from "../../../core/base/time.ts"
import type { EventLogLine } from "../../../worker/protocol/protocol.ts"
import { positionOf, type TrackScale } from "./timeline-scale.ts"

/**
 * The category of a mark, which is a notable line of the event log shown on the timeline. The user's own actions are a
 * "write" such as a command, an injected "fault" or a "recovery" from one. Otherwise a warning is a "failure"
 * and anything else is a "change".
 */
export type MarkCategory = "write" | "fault" | "recovery" | "failure" | "change"

/** Which mark is shown where several overlap: the highest rank. */
const ranks: Readonly<Record<MarkCategory, number>> = { fault: 4, write: 3, recovery: 2, failure: 1, change: 0 }

/** Marks closer than this are grouped. */
const minGapPixels = 11

/** A group of overlapping marks, oldest first. */
export interface MarkGroup {
  /** The position of the mark that is shown, from 0 to 1. */
  readonly at: number
  readonly sort: MarkCategory
  /** The mark that is shown, and that a click seeks to. */
  readonly line: EventLogLine
  readonly lines: readonly EventLogLine[]
}

const recoveries: readonly string[] = [
  "host/resume",
  "host/restart",
  "process/start",
  "process/resume",
  "link/heal",
  "play/recovered",
]

/** The category of a line's mark. */
export function categoryOf({ tone, say }: Pick<EventLogLine, "tone" | "say">): MarkCategory {
  if (tone === "warning") return "failure"
  if (tone === "normal") return "change"
  if (recoveries.includes(say)) return "recovery"
  return /^(host|process|link|fault)\//.test(say) ? "fault" : "write"
}

/**
 * Groups marks that would overlap on a track of this width. Each group shows its mark of the highest rank: the user's
 * own action if it has one, or else a failure, or else a change.
 */
export function groupMarks(marks: readonly EventLogLine[], scale: TrackScale, pixels: number): readonly MarkGroup[] {
  const groups: { from: number; lines: EventLogLine[] }[] = []
  for (const line of marks) {
    const at = positionOf(line.at, scale) * pixels
    const last = groups.at(-1)
    if (last && at - last.from < minGapPixels) last.lines.push(line)
    else groups.push({ from: at, lines: [line] })
  }
  return groups.map(({ lines }) => {
    const line = lines.reduce((best, each) => (ranks[categoryOf(each)] > ranks[categoryOf(best)] ? each : best))
    return { at: positionOf(line.at, scale), sort: categoryOf(line), line, lines }
  })
}

/** The last mark before a time. `markAfter` finds the first one after it. */
export const markBefore = (marks: readonly EventLogLine[], at: Micros): EventLogLine | undefined =>
  marks.findLast((line) => line.at < at)
export const markAfter = (marks: readonly EventLogLine[], at: Micros): EventLogLine | undefined =>
  marks.find((line) => line.at > at)
