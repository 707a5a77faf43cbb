// Sprig's arithmetic and conversions. A value that is not a number counts as 0.
import {
  anyValue,
  CallError,
  fixed,
  Float,
  int,
  string,
  valueText,
  variadic,
  type Functions,
  type Value,
} from "../../../machine/command-kit/go-template/values.ts"

function toNumber(value: Value): number {
  if (value instanceof Float) return value.value
  return typeof value === "object" ? 0 : Number(value) || 0
}

/** A string is read as a Go literal, so "0755" is octal. */
export function toInteger(value: Value): number {
  if (typeof value !== "string") return Math.trunc(toNumber(value))
  const [, sign, digits = ""] = /^([-+]?)(\d+|0[box][\da-f]+)(?:\.0*)?$/i.exec(value) ?? []
  return Number(digits.replace(/^0(?=\d)/, "0o")) * (sign === "-" ? -1 : 1) || 0
}

const lengthMax = 100_000

function sequence(start: number, end: number, step: number): number[] {
  const length = step === 0 ? 0 : Math.max(0, Math.ceil((end - start) / step))
  if (length > lengthMax) throw new CallError(`lists of more than ${lengthMax} numbers are not simulated`)
  return Array.from({ length }, (_, i) => start + i * step)
}

function divisor(value: number): number {
  if (value === 0) throw new CallError("runtime error: integer divide by zero")
  return value
}

type Operation = (a: number, b: number) => number

const integers = (operation: Operation) =>
  variadic([anyValue], anyValue, (...values) => values.map(toInteger).reduce(operation))
const twoIntegers = (operation: Operation) =>
  fixed([anyValue, anyValue], (a, b) => operation(toInteger(a), toInteger(b)))

/** Sprig computes with decimals, so 0.1 + 0.2 is 0.3. */
const decimalDigits = 15
const floats = (operation: Operation) =>
  variadic(
    [anyValue],
    anyValue,
    (...values) => new Float(Number(values.map(toNumber).reduce(operation).toPrecision(decimalDigits))),
  )

export const numberFunctions: Functions = {
  int: fixed([anyValue], toInteger),
  int64: fixed([anyValue], toInteger),
  atoi: fixed([string], (text) => (/^[-+]?\d+$/.test(text) ? Number(text) : 0)),
  float64: fixed([anyValue], (value) => new Float(toNumber(value))),
  add: integers((a, b) => a + b),
  add1: fixed([anyValue], (value) => toInteger(value) + 1),
  sub: twoIntegers((a, b) => a - b),
  mul: integers((a, b) => a * b),
  div: twoIntegers((a, b) => Math.trunc(a / divisor(b))),
  mod: twoIntegers((a, b) => a % divisor(b)),
  max: integers((a, b) => Math.max(a, b)),
  min: integers((a, b) => Math.min(a, b)),
  biggest: integers((a, b) => Math.max(a, b)),
  add1f: fixed([anyValue], (value) => new Float(toNumber(value) + 1)),
  toDecimal: fixed([anyValue], (value) => Number(`0o${valueText(value)}`) || 0),
  addf: floats((a, b) => a + b),
  subf: floats((a, b) => a - b),
  mulf: floats((a, b) => a * b),
  divf: floats((a, b) => a / divisor(b)),
  maxf: floats((a, b) => Math.max(a, b)),
  minf: floats((a, b) => Math.min(a, b)),
  floor: fixed([anyValue], (value) => new Float(Math.floor(toNumber(value)))),
  ceil: fixed([anyValue], (value) => new Float(Math.ceil(toNumber(value)))),
  round: fixed([anyValue, int], (value, digits) => {
    const scale = Number(`1e${digits}`)
    return new Float(Math.round(toNumber(value) * scale) / scale)
  }),
  until: fixed([int], (end) => sequence(0, end, Math.sign(end))),
  seq: variadic([], int, (...bounds) => {
    const [start = 1, end = 0] = bounds.length === 1 ? [1, ...bounds] : [bounds[0], bounds.at(-1)]
    const direction = end < start ? -1 : 1
    return sequence(start, end + direction, bounds.length === 3 ? (bounds[1] ?? 0) : direction).join(" ")
  }),
  untilStep: fixed([int, int, int], sequence),
}
