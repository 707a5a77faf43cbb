// Sprig's functions for lists, dictionaries, defaults and types.
import { goJson } from "../../../core/api/go-json.ts"
import { deepCopy, own, put } from "../../../machine/command-kit/mutable.ts"
import {
  anyValue,
  bool,
  CallError,
  fixed,
  GoObject,
  int,
  isList,
  isMap,
  isNil,
  isTrue,
  map,
  sortedKeys,
  string,
  toJson,
  typeName,
  unwrapped,
  valueText,
  variadic,
  type Functions,
  type Value,
  type ValueMap,
} from "../../../machine/command-kit/go-template/values.ts"
import { toInteger } from "./numbers.ts"

function kindOf(wrapped: Value): string {
  const value = unwrapped(wrapped)
  if (isNil(value)) return "invalid"
  return isList(value) ? "slice" : isMap(value) ? "map" : typeName(value)
}

/** Integers are not told apart by size here, so `int` also names what Go would call int64. */
const isNamed = (name: string, actual: string): boolean => name === actual || (name === "int" && actual === "int64")

function listOf(wrapped: Value): readonly Value[] {
  const value = unwrapped(wrapped)
  if (!isList(value)) throw new CallError(`expected a list, got type ${kindOf(value)}`)
  return value
}

/** The same text for values that are deeply equal. */
const identityOf = (value: Value): string => `${typeName(value)} ${goJson(toJson(value))}`

const deepEqual = (a: Value, b: Value): boolean => identityOf(a) === identityOf(b)

function slice(wrapped: Value, ...bounds: readonly Value[]): Value {
  const items = listOf(wrapped)
  if (items.length === 0) return undefined
  const [start = 0, end = items.length] = bounds.map(toInteger)
  if (start < 0 || start > end || end > items.length)
    throw new CallError("reflect.Value.Slice: slice index out of bounds")
  return items.slice(start, end)
}

/** Merges into `target`. Without `overwrite`, only its empty values are replaced. */
function mergeInto(target: ValueMap, source: ValueMap, overwrite: boolean): ValueMap {
  for (const [key, value] of Object.entries(source)) {
    const existing = own(target, key)
    if (isMap(existing) && isMap(value)) mergeInto(existing, value, overwrite)
    else if (overwrite || (!isNil(value) && !isTrue(existing))) put(target, key, value)
  }
  return target
}

const merge = (overwrite: boolean) =>
  variadic([map], map, (target, ...sources) =>
    sources.reduce((merged, source) => mergeInto(merged, source, overwrite), target),
  )

function dig(...args: readonly Value[]): Value {
  if (args.length < 3) throw new CallError("dig needs at least three arguments")
  let value = unwrapped(args.at(-1))
  for (const key of args.slice(0, -2).map(valueText)) {
    if (!isMap(value))
      throw new CallError(`interface conversion: interface {} is ${typeName(value)}, not map[string]interface {}`)
    if (!Object.hasOwn(value, key)) return args.at(-2)
    value = value[key]
  }
  return value
}

const pluck = (key: string, ...dictionaries: ValueMap[]): Value =>
  dictionaries.filter((each) => Object.hasOwn(each, key)).map((each) => each[key])

const append = fixed([anyValue, anyValue], (list, item) => [...listOf(list), item])
const list = variadic([], anyValue, (...items) => items)

export const collectionFunctions: Functions = {
  default: variadic([anyValue], anyValue, (fallback, ...given) => (isTrue(given[0]) ? given[0] : fallback)),
  empty: fixed([anyValue], (value) => !isTrue(value)),
  coalesce: variadic([], anyValue, (...values) => values.find(isTrue)),
  all: variadic([], anyValue, (...values) => values.every(isTrue)),
  any: variadic([], anyValue, (...values) => values.some(isTrue)),
  ternary: fixed([anyValue, anyValue, bool], (ifTrue, ifFalse, condition) => (condition ? ifTrue : ifFalse)),

  typeOf: fixed([anyValue], typeName),
  kindOf: fixed([anyValue], kindOf),
  typeIs: fixed([string, anyValue], (name, value) => isNamed(name, typeName(value))),
  typeIsLike: fixed([string, anyValue], (name, value) => isNamed(name, typeName(value))),
  kindIs: fixed([string, anyValue], (name, value) => isNamed(name, kindOf(value))),
  deepEqual: fixed([anyValue, anyValue], deepEqual),
  deepCopy: fixed([anyValue], (value) => (value instanceof GoObject ? value : deepCopy(value))),

  list,
  tuple: list,
  append,
  push: append,
  prepend: fixed([anyValue, anyValue], (items, item) => [item, ...listOf(items)]),
  concat: variadic([], anyValue, (...lists) => lists.flatMap(listOf)),
  first: fixed([anyValue], (items) => listOf(items)[0]),
  last: fixed([anyValue], (items) => listOf(items).at(-1)),
  rest: fixed([anyValue], (items) => listOf(items).slice(1)),
  initial: fixed([anyValue], (items) => listOf(items).slice(0, -1)),
  reverse: fixed([anyValue], (items) => listOf(items).toReversed()),
  compact: fixed([anyValue], (items) => listOf(items).filter(isTrue)),
  uniq: fixed([anyValue], (items) => [...new Map(listOf(items).map((item) => [identityOf(item), item])).values()]),
  without: variadic([anyValue], anyValue, (items, ...unwanted) => {
    const identities = new Set(unwanted.map(identityOf))
    return listOf(items).filter((item) => !identities.has(identityOf(item)))
  }),
  has: fixed(
    [anyValue, anyValue],
    (item, items) => !isNil(items) && listOf(items).map(identityOf).includes(identityOf(item)),
  ),
  slice: variadic([anyValue], anyValue, slice),
  chunk: fixed([int, anyValue], (size, items) => {
    if (size < 1) throw new CallError("the size of a chunk must be positive")
    const all = listOf(items)
    return Array.from({ length: Math.ceil(all.length / size) }, (_, i) => all.slice(i * size, (i + 1) * size))
  }),

  dict: variadic([], anyValue, (...items) =>
    Object.fromEntries(
      items.flatMap((key, i) => (i % 2 === 0 ? [[valueText(key), i + 1 < items.length ? items[i + 1] : ""]] : [])),
    ),
  ),
  get: fixed([map, string], (dictionary, key) => (Object.hasOwn(dictionary, key) ? dictionary[key] : "")),
  set: fixed([map, string, anyValue], (dictionary, key, value) => {
    put(dictionary, key, value)
    return dictionary
  }),
  unset: fixed([map, string], (dictionary, key) => {
    delete dictionary[key]
    return dictionary
  }),
  hasKey: fixed([map, string], (dictionary, key) => Object.hasOwn(dictionary, key)),
  // Go's order is random; a simulation has to choose one.
  keys: variadic([], map, (...dictionaries) => dictionaries.flatMap(sortedKeys)),
  values: fixed([map], (dictionary) => sortedKeys(dictionary).map((key) => dictionary[key])),
  pluck: variadic([string], map, pluck),
  pick: variadic([map], string, (dictionary, ...keys) =>
    Object.fromEntries(Object.entries(dictionary).filter(([key]) => keys.includes(key))),
  ),
  omit: variadic([map], string, (dictionary, ...keys) =>
    Object.fromEntries(Object.entries(dictionary).filter(([key]) => !keys.includes(key))),
  ),
  dig: variadic([], anyValue, dig),
  merge: merge(false),
  mergeOverwrite: merge(true),
}
