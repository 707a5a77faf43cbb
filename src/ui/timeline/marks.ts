import type { Micros } from "../../base/time.ts"
import type { Line } from "../../protocol/protocol.ts"
import { placeOf } from "./scale.ts"

/** A mark's category: the user's write, fault or recovery ("mend"), a failure, or another change. */
export type Sort = "write" | "fault" | "mend" | "failure" | "change"

/** Which mark is shown where several overlap: the highest rank. */
const ranks: Readonly<Record<Sort, number>> = { fault: 4, write: 3, mend: 2, failure: 1, change: 0 }

/** Marks closer than this are grouped. */
const apartPixels = 11

/** A group of overlapping marks, oldest first. */
export interface Placed {
  /** The position of the mark that is shown, from 0 to 1. */
  readonly at: number
  readonly sort: Sort
  /** The mark that is shown, and that a click seeks to. */
  readonly line: Line
  readonly lines: readonly Line[]
}

const mends: readonly string[] = [
  "host/resume",
  "host/restart",
  "process/start",
  "process/resume",
  "link/heal",
  "play/recovered",
]

/** The category of a line's mark. */
export function sortOf({ tone, say }: Pick<Line, "tone" | "say">): Sort {
  if (tone === "warning") return "failure"
  if (tone === "normal") return "change"
  if (mends.includes(say)) return "mend"
  return /^(host|process|link|fault)\//.test(say) ? "fault" : "write"
}

/** Groups marks for a track of this width. Each group shows the user's own action if it has one, or else a failure. */
export function placed(marks: readonly Line[], span: Micros, pixels: number): readonly Placed[] {
  const groups: { from: number; lines: Line[] }[] = []
  for (const line of marks) {
    const at = placeOf(line.at, span) * pixels
    const last = groups.at(-1)
    if (last && at - last.from < apartPixels) last.lines.push(line)
    else groups.push({ from: at, lines: [line] })
  }
  return groups.map(({ lines }) => {
    const line = lines.reduce((best, each) => (ranks[sortOf(each)] > ranks[sortOf(best)] ? each : best))
    return { at: placeOf(line.at, span), sort: sortOf(line), line, lines }
  })
}

/** The last mark before a time. `markAfter` finds the first one after it. */
export const markBefore = (marks: readonly Line[], at: Micros): Line | undefined =>
  marks.findLast((line) => line.at < at)
export const markAfter = (marks: readonly Line[], at: Micros): Line | undefined => marks.find((line) => line.at > at)
