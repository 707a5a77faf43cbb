import {
  compare,
  equal,
  isFields,
  isList,
  listOf,
  noOverload,
  NoValue,
  type List,
  type Spend,
  type Value,
} from "../values.ts"
import { indexOfText, lastIndexOfText, textOf, intOf, type LibraryFunction } from "./strings.ts"

const itemsOf = (value: Value | undefined): readonly Value[] => {
  if (value === undefined || !isList(value)) throw noOverload()
  return value.items
}

const extreme =
  (sign: 1 | -1, name: string): LibraryFunction =>
  (args) => {
    const items = itemsOf(args[0])
    if (items.length === 0) throw new NoValue(`${name} called on empty list`)
    return items.reduce((best, each) => (compare(each, best) * sign > 0 ? each : best))
  }

/** Implements the `+` operator. */
export function add(a: Value, b: Value, spend: Spend): Value {
  if ((typeof a === "number" && typeof b === "number") || (typeof a === "string" && typeof b === "string"))
    return (a as number) + (b as number)
  if (typeof a === "bigint" && typeof b === "bigint") return checked(a + b)
  if (a === null || b === null || typeof a !== "object" || typeof b !== "object" || isFields(a) || isFields(b))
    throw noOverload()
  if (a.is === "list" && b.is === "list") return joined(a, b, spend)
  if (a.is === "bytes" && b.is === "bytes") return { is: "bytes", value: a.value + b.value }
  if (a.is === "uint" && b.is === "uint") return { is: "uint", value: a.value + b.value }
  const [time, span] = a.is === "duration" ? [b, a] : [a, b]
  if ((time.is === "timestamp" || time.is === "duration") && span.is === "duration")
    return { is: time.is, value: time.value + span.value }
  throw noOverload()
}

const int64Max = 9_223_372_036_854_775_807n

/** Throws if the value overflows int64. */
export function checked(value: bigint): bigint {
  if (value > int64Max || value < -int64Max - 1n) throw new NoValue("integer overflow")
  return value
}

/**
 * Concatenates lists according to the `x-kubernetes-list-type` of `a`. A set gains only new items. In a map list, an
 * item of `b` replaces the item of `a` that has the same keys.
 */
function joined(a: List, b: List, spend: Spend): List {
  if (a.kind === "atomic") return { ...a, items: [...a.items, ...b.items] }
  const isSame = (one: Value, other: Value): boolean =>
    a.kind === "set"
      ? equal(one, other, spend)
      : isFields(one) &&
        isFields(other) &&
        a.keys.every((key) => equal(one.get(key) ?? null, other.get(key) ?? null, spend))
  const merged = a.items.map((item) => b.items.find((each) => isSame(item, each)) ?? item)
  return { ...a, items: [...merged, ...b.items.filter((item) => !a.items.some((each) => isSame(each, item)))] }
}

const contains = (all: readonly Value[], some: readonly Value[], spend: Spend): boolean =>
  some.every((item) => all.some((each) => equal(item, each, spend)))

function flattened(items: readonly Value[], depth: number): readonly Value[] {
  return items.flatMap((item) => (isList(item) && depth > 0 ? flattened(item.items, depth - 1) : [item]))
}

function indexIn(args: readonly Value[], last: boolean, spend: Spend): Value {
  const [list, needle = null] = args
  if (typeof list === "string") return last ? lastIndexOfText(args, spend) : indexOfText(args, spend)
  const items = itemsOf(list)
  return BigInt(
    last
      ? items.findLastIndex((item) => equal(item, needle, spend))
      : items.findIndex((item) => equal(item, needle, spend)),
  )
}

const reversed = (value: Value | undefined): Value =>
  typeof value === "string" ? Array.from(value).toReversed().join("") : listOf(itemsOf(value).toReversed())

/** List and set functions. https://kubernetes.io/docs/reference/using-api/cel/#kubernetes-list-library */
export const lists: Readonly<Record<string, LibraryFunction>> = {
  isSorted: ([list]) => itemsOf(list).every((item, i, items) => i === 0 || compare(items[i - 1] ?? null, item) <= 0),
  sum: ([list], spend) =>
    itemsOf(list).length === 0 ? 0n : itemsOf(list).reduce((sum, each) => add(sum, each, spend)),
  min: extreme(-1, "min"),
  max: extreme(1, "max"),
  indexOf: (args, spend) => indexIn(args, false, spend),
  lastIndexOf: (args, spend) => indexIn(args, true, spend),
  join([list, between], spend) {
    const parts = itemsOf(list).map(textOf)
    const sign = between === undefined ? "" : textOf(between)
    spend(parts.reduce((sum, part) => sum + part.length + sign.length, 0) / 10)
    return parts.join(sign)
  },
  reverse: ([list]) => reversed(list),
  sort: ([list]) => listOf(itemsOf(list).toSorted(compare)),
  distinct: ([list], spend) =>
    listOf(itemsOf(list).filter((item, i, items) => items.findIndex((each) => equal(each, item, spend)) === i)),
  flatten([list, depth]) {
    const levels = depth === undefined ? 1 : intOf(depth)
    if (levels < 0) throw new NoValue("level must be non-negative")
    return listOf(flattened(itemsOf(list), levels))
  },
  slice([list, from, to]) {
    const [items, start, end] = [itemsOf(list), intOf(from), intOf(to)]
    if (start < 0 || end < 0) throw new NoValue(`cannot slice(${start}, ${end}), negative indexes not supported`)
    if (start > end)
      throw new NoValue(`cannot slice(${start}, ${end}), start index must be less than or equal to end index`)
    if (end > items.length) throw new NoValue(`cannot slice(${start}, ${end}), list is length ${items.length}`)
    return listOf(items.slice(start, end))
  },
  "lists.range"([count], spend) {
    const length = Math.max(0, Math.min(intOf(count), 100_000))
    spend(length / 10)
    return listOf(Array.from({ length }, (_, i) => BigInt(i)))
  },
  "sets.contains": ([all, some], spend) => contains(itemsOf(all), itemsOf(some), spend),
  "sets.equivalent": ([a, b], spend) =>
    contains(itemsOf(a), itemsOf(b), spend) && contains(itemsOf(b), itemsOf(a), spend),
  "sets.intersects": ([a, b], spend) => itemsOf(a).some((item) => itemsOf(b).some((each) => equal(item, each, spend))),
}
