import { utf8ToBytes } from "@noble/hashes/utils.js"
import { byText } from "../../../core/api/go-json.ts"
import { byteLength } from "../../../core/api/go-text.ts"
import { fromBase64 } from "../../../core/base/base64.ts"
import { sprintf } from "./printf.ts"
import {
  anyValue,
  CallError,
  fixed,
  Float,
  isList,
  isMap,
  isNil,
  isTrue,
  shallow,
  string,
  typeName,
  unwrapped,
  valueText,
  variadic,
  type Functions,
  type Value,
} from "./values.ts"

const concatenated = (values: readonly Value[]): string =>
  values
    .map(
      (value, i) =>
        (i > 0 && typeof value !== "string" && typeof values[i - 1] !== "string" ? " " : "") + valueText(value),
    )
    .join("")

/** The functions of every Go template, except `and` and `or`, whose arguments the engine evaluates lazily. */
export const builtinFunctions: Functions = {
  not: shallow(fixed([anyValue], (value) => !isTrue(value))),
  eq: variadic([anyValue], anyValue, (first, ...others) => {
    if (others.length === 0) throw new CallError("missing argument for comparison")
    return others.some((other) => equal(first, other))
  }),
  ne: fixed([anyValue, anyValue], (a, b) => !equal(a, b)),
  lt: fixed([anyValue, anyValue], less),
  le: fixed([anyValue, anyValue], (a, b) => less(a, b) || equal(a, b)),
  gt: fixed([anyValue, anyValue], (a, b) => !less(a, b) && !equal(a, b)),
  ge: fixed([anyValue, anyValue], (a, b) => !less(a, b)),
  len: shallow(fixed([anyValue], (value) => lengthOf(unwrapped(value)))),
  index: shallow(variadic([anyValue], anyValue, (item, ...keys) => keys.reduce<Value>(indexed, unwrapped(item)))),
  slice: variadic([anyValue], anyValue, (item, ...bounds) => sliced(item, bounds[0], bounds[1])),
  print: variadic([], anyValue, (...values) => concatenated(values)),
  println: variadic([], anyValue, (...values) => `${values.map(valueText).join(" ")}\n`),
  printf: variadic([string], anyValue, (format, ...values) => sprintf(format, values)),
  html: variadic([], anyValue, (...values) =>
    concatenated(values).replaceAll(/[<>&'"\0]/g, (character) => htmlEscapes[character] ?? "\ufffd"),
  ),
  urlquery: variadic([], anyValue, (...values) =>
    Array.from(utf8ToBytes(concatenated(values)), (byte) => {
      const character = String.fromCharCode(byte)
      if (/[\w.~-]/.test(character)) return character
      return character === " " ? "+" : `%${byte.toString(16).toUpperCase().padStart(2, "0")}`
    }).join(""),
  ),
}

export const isBase64 = (text: string): boolean => /^[A-Za-z0-9+/]*={0,2}$/.test(text) && text.length % 4 === 0

export const kubectlFunctions: Functions = {
  ...builtinFunctions,
  base64decode: fixed([anyValue], (text) => {
    if (typeof text !== "string" || !isBase64(text)) throw new CallError("base64 decode failed: illegal base64 data")
    return fromBase64(text)
  }),
  exists: shallow(variadic([anyValue], anyValue, (item, ...keys) => exists(item, keys))),
}

const htmlEscapes: Readonly<Record<string, string>> = {
  "<": "&lt;",
  ">": "&gt;",
  "&": "&amp;",
  "'": "&#39;",
  '"': "&#34;",
}

const scalarOf = (value: Value): Value => (value instanceof Float ? value.value : value)

function equal(a: Value, b: Value): boolean {
  if (isNil(a) || isNil(b)) return isNil(a) && isNil(b)
  for (const value of [a, b])
    if (typeof scalarOf(value) === "object")
      throw new CallError(`non-comparable type ${valueText(value)}: ${typeName(value)}`)
  requireSameType(a, b)
  return scalarOf(a) === scalarOf(b)
}

function requireSameType(a: Value, b: Value): void {
  if (typeName(a) !== typeName(b))
    throw new CallError(`incompatible types for comparison: ${typeName(a)} and ${typeName(b)}`)
}

function less(a: Value, b: Value): boolean {
  const [left, right] = [scalarOf(a), scalarOf(b)]
  for (const value of [left, right])
    if (typeof value !== "number" && typeof value !== "string") throw new CallError("invalid type for comparison")
  requireSameType(a, b)
  return typeof left === "string" ? byText(left, right as string) < 0 : (left as number) < (right as number)
}

function lengthOf(value: Value): number {
  if (typeof value === "string") return byteLength(value)
  if (isList(value)) return value.length
  if (isMap(value)) return Object.keys(value).length
  throw new CallError(value === undefined || value === null ? "len of nil pointer" : `len of type ${typeName(value)}`)
}

function indexed(item: Value, key: Value): Value {
  if (item === undefined || item === null) throw new CallError("index of untyped nil")
  if (isList(item)) return item[placeIn(item, key)]
  if (isMap(item)) {
    if (typeof key !== "string") throw new CallError(`value has type ${typeName(key)}; should be string`)
    return Object.hasOwn(item, key) ? item[key] : undefined
  }
  if (typeof item === "string") return utf8ToBytes(item)[placeIn(Array.from(utf8ToBytes(item)), key)]
  throw new CallError(`can't index item of type ${typeName(item)}`)
}

function placeIn(items: readonly unknown[], key: Value): number {
  if (typeof key !== "number")
    throw new CallError(
      key === undefined || key === null
        ? "cannot index slice/array with nil"
        : `cannot index slice/array with type ${typeName(key)}`,
    )
  if (key < 0 || key >= items.length) throw new CallError(`index out of range: ${key}`)
  return key
}

function sliced(
  item: Value,
  from: Value = 0,
  to: Value = isList(item) || typeof item === "string" ? item.length : 0,
): Value {
  if (typeof item !== "string" && !isList(item))
    throw new CallError(
      item === undefined || item === null ? "slice of untyped nil" : `can't slice item of type ${typeName(item)}`,
    )
  for (const place of [from, to])
    if (typeof place !== "number" || place < 0 || place > item.length)
      throw new CallError(`index out of range: ${valueText(place)}`)
  if ((from as number) > (to as number))
    throw new CallError(`invalid slice index: ${valueText(from)} > ${valueText(to)}`)
  return item.slice(from as number, to as number)
}

/** Whether this path of keys leads to a non-nil value. */
function exists(item: Value, keys: readonly Value[]): boolean {
  const found = keys.reduce<Value>((value, key) => {
    if (isList(value)) return typeof key === "number" ? value[key] : undefined
    return isMap(value) && typeof key === "string" && Object.hasOwn(value, key) ? value[key] : undefined
  }, item)
  return found !== undefined && found !== null
}
