// A run is played in a fixed time, however long it is. Quiet times pass quickly, and the moment that matters slowly.
import type { Interval } from "../../../worker/protocol/history.ts"

/** Converts between the run's seconds and the seconds for which the reader has watched. */
export interface Pace {
  readonly watchedAt: (at: number) => number
  readonly timeAt: (watched: number) => number
}

export const playSeconds = 14
/** The pace is even within each of this many equal parts of the axis. */
export const cells = 60
/** A cell's share of the playing time. */
const weights = { quiet: 1, change: 2, moment: 4 }
/** The share of the axis, on each side of the moment, that is played slowly. */
const momentShare = 0.1

/** `changes` are the times at which something happens. Beyond the axis, the pace of its ends continues. */
export function paceOf({ from, until }: Interval, changes: readonly number[], moment: number): Pace {
  const cellSeconds = (until - from) / cells
  const cellOf = (at: number): number => Math.max(0, Math.min(cells - 1, Math.floor((at - from) / cellSeconds)))
  const changing = new Set(changes.flatMap((at) => [cellOf(at), cellOf(at) + 1]))
  const shares = Array.from({ length: cells }, (_, cell) => {
    const isNearMoment = Math.abs(cell - cellOf(moment)) <= cells * momentShare
    return weights.quiet + (changing.has(cell) ? weights.change : 0) + (isNearMoment ? weights.moment : 0)
  })
  const total = shares.reduce((sum, share) => sum + share)
  const starts = [0]
  for (const share of shares) starts.push((starts.at(-1) ?? 0) + (share / total) * playSeconds)
  const extentOf = (cell: number): readonly [start: number, length: number] => {
    const [start = 0, end = playSeconds] = starts.slice(cell, cell + 2)
    return [start, end - start]
  }
  return {
    watchedAt(at) {
      const cell = cellOf(at)
      const [start, length] = extentOf(cell)
      return start + ((at - from) / cellSeconds - cell) * length
    },
    timeAt(watched) {
      const cell = Math.max(
        0,
        Math.min(
          cells - 1,
          starts.findLastIndex((start) => start <= watched),
        ),
      )
      const [start, length] = extentOf(cell)
      return from + (cell + (watched - start) / length) * cellSeconds
    },
  }
}
