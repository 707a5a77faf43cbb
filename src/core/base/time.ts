import type { Brand } from "./brand.ts"

/** Simulated time or a duration, in whole microseconds. Times count from the start of the simulation. */
export type Micros = Brand<number, "Micros">

/** Marks a whole number as microseconds. */
export const micros = (value: number): Micros => value as Micros
export const millis = (value: number): Micros => Math.round(value * 1_000) as Micros
export const seconds = (value: number): Micros => Math.round(value * 1_000_000) as Micros
export const minutes = (value: number): Micros => seconds(value * 60)

/** A time that is never reached. */
export const never = Number.MAX_SAFE_INTEGER as Micros

export const plus = (at: Micros, by: Micros): Micros => (at + by) as Micros

/** The first time `origin + n * period` (n >= 0) strictly after `after`: the next tick of a polling loop. */
export function nextOnGrid(origin: Micros, period: Micros, after: Micros): Micros {
  if (after < origin) return origin
  return (origin + (Math.floor((after - origin) / period) + 1) * period) as Micros
}
