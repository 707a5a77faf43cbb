import { measureText } from "../../../messages/history-text.ts"
import type { SettingValue } from "../../../worker/protocol/experiment.ts"

/**
 * A measured value, rounded as a person would: 1948, 10.8, 6.2. It keeps more digits where it would otherwise reach or
 * cross one of the `bounds`, or become a whole share.
 */
export function amountText(
  value: SettingValue | null,
  unit: string,
  bounds: readonly (number | undefined)[] = [],
): string {
  if (typeof value !== "number") return measureText(value, unit)
  const whole = unit === "%" ? 100 : unit === "" && value < 1 ? 1 : undefined
  const isFaithful = (rounded: number): boolean =>
    [whole, ...bounds].every((bound) => bound === undefined || Math.sign(rounded - bound) === Math.sign(value - bound))
  const digitsMin = Math.abs(value) < 10 ? 2 : Math.max(3, String(Math.round(Math.abs(value))).length)
  const roundings = [0, 1, 2, 3].map((more) => Number(value.toPrecision(digitsMin + more)))
  const rounded = roundings.find(isFaithful) ?? Number(value.toPrecision(digitsMin))
  return measureText(rounded === roundings[0] ? rounded : String(rounded), unit)
}

/** A time or a length of time. An axis keeps to one unit. */
export const timeText = (seconds: number, axisSeconds: number): string =>
  axisSeconds <= 2 ? `${Math.round(seconds * 1_000)} ms` : `${Number(seconds.toFixed(seconds < 10 ? 1 : 0))} s`

export interface ValueRange {
  readonly low: number
  readonly high: number
}

/** The smallest range between round numbers that has 0 and all the values. */
export function roundRange(values: readonly number[]): ValueRange {
  const low = -roundUp(values.reduce((most, value) => Math.max(most, -value), 0)) || 0
  const high = roundUp(values.reduce((most, value) => Math.max(most, value), 0))
  return { low, high: high === low ? 1 : high }
}

function roundUp(value: number): number {
  if (value === 0) return 0
  const magnitude = 10 ** Math.floor(Math.log10(value))
  const factor = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8].find((each) => each * magnitude >= value * (1 - 1e-9)) ?? 10
  return Number((factor * magnitude).toPrecision(2))
}

/** Maps a range to pixels, from `bottom` up to `top`. */
export const verticalScale =
  ({ low, high }: ValueRange, top: number, bottom: number) =>
  (value: number): number =>
    bottom - ((Math.min(high, Math.max(low, value)) - low) / (high - low)) * (bottom - top)

/** At most `max` round numbers from `from` to `until`. */
export function roundTicks(from: number, until: number, max: number, preferred: readonly number[] = []): number[] {
  const stepMin = (until - from) / Math.max(1, max - 1)
  const magnitude = 10 ** Math.floor(Math.log10(stepMin))
  const decimal = ([1, 2, 5].find((each) => each * magnitude >= stepMin) ?? 10) * magnitude
  const step = preferred.find((each) => each >= stepMin && each <= stepMin * 2.5) ?? decimal
  const first = Math.ceil(from / step - 1e-9)
  const count = Math.floor(until / step + 1e-9) - first + 1
  return Array.from({ length: count }, (_, i) => Number(((first + i) * step).toPrecision(12)))
}
