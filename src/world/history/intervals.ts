import type { Interval } from "./contract.ts"

export const toSeconds = (time: number): number => time / 1e6

export const shifted = ({ from, until }: Interval, by: number): Interval => ({ from: from + by, until: until + by })

export const overlaps = (a: Interval, b: Interval): boolean => a.from < b.until && b.from < a.until

export const includesTime = ({ from, until }: Interval, at: number): boolean => from <= at && at <= until

/** The parts of the intervals that lie within `window`. */
export const clipTo = <T extends Interval>(window: Interval, intervals: readonly T[]): T[] =>
  intervals
    .filter((each) => overlaps(each, window))
    .map((each) => ({ ...each, from: Math.max(each.from, window.from), until: Math.min(each.until, window.until) }))

/** Joins each interval to the one before it, if they touch and are alike. */
export function joinAdjacent<T extends Interval>(intervals: readonly T[], areAlike: (a: T, b: T) => boolean): T[] {
  const joined: T[] = []
  for (const next of intervals) {
    const last = joined.at(-1)
    if (last?.until === next.from && areAlike(last, next)) joined[joined.length - 1] = { ...last, until: next.until }
    else joined.push(next)
  }
  return joined
}

type HeldValue = Interval & { readonly value: unknown }

/** The sum of each number times the seconds for which it held. Null if there is no number. */
export function totalOverTime(held: readonly HeldValue[]): number | null {
  const areas = held.flatMap(({ from, until, value }) => (typeof value === "number" ? [value * (until - from)] : []))
  return areas.length === 0 ? null : Number(areas.reduce((sum, area) => sum + area).toPrecision(9))
}

/** The time without a number does not count. */
export function meanOverTime(held: readonly HeldValue[]): number | null {
  const seconds = totalOverTime(held.map((each) => ({ ...each, value: typeof each.value === "number" ? 1 : null })))
  return seconds ? Number(((totalOverTime(held) ?? 0) / seconds).toPrecision(6)) : null
}
