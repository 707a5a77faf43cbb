import { never, type Micros } from "../base/time.ts"

/** The simulated time later than `after`, up to and including `until`. Nothing happens at time 0. */
export interface Period {
  readonly after: Micros
  readonly until: Micros
}

export const allTime: Period = { after: 0 as Micros, until: never }

export const isDuring = (at: number, { after, until }: Period): boolean => at > after && at <= until
