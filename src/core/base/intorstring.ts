import type { Result } from "./result.ts"
import { refusal, success } from "./result.ts"

/** An integer or a string, such as "25%" or a port name. */
export type IntOrString = number | string

/** Parses `text` as a 32-bit integer if possible, and otherwise keeps the string. */
export function parseIntOrString(text: string): IntOrString {
  if (!/^[+-]?\d+$/.test(text)) return text
  const value = Number(text)
  return value >= -2_147_483_648 && value <= 2_147_483_647 ? value : text
}

/**
 * Returns a number unchanged, and scales a percentage to `total`. Other strings fail with Kubernetes' error message.
 */
export function scaledIntOrPercent(value: IntOrString, total: number, roundUp: boolean): Result<number> {
  if (typeof value === "number") return success(value)
  const percent = percentOf(value)
  if (percent === undefined) return refusal(`invalid value for IntOrString: invalid type: string is not a percentage`)
  const share = (percent * total) / 100
  return success(roundUp ? Math.ceil(share) : Math.floor(share))
}

/** Returns 40 for "40%", and undefined for anything but a percentage. */
export function percentOf(value: IntOrString): number | undefined {
  const match = typeof value === "string" ? /^([+-]?\d+)%$/.exec(value) : null
  return match ? Number(match[1]) : undefined
}
