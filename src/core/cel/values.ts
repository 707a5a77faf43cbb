import type { Address, Cidr } from "../base/cidr.ts"
import { compareQuantity, type Quantity } from "../base/quantity.ts"

/** A CEL value. Ints are bigints, and doubles are numbers. https://kubernetes.io/docs/reference/using-api/cel/ */
export type Value = null | boolean | string | number | bigint | Fields | List | Special

/** A map or an object. */
export interface Fields extends Iterable<readonly [Key, Value]> {
  readonly size: number
  has(key: Key): boolean
  get(key: Key): Value | undefined
}
export type Key = string | bigint | boolean

/**
 * A CEL list. `kind` is the schema's `x-kubernetes-list-type`, and `keys` are the fields that identify an item of a map
 * list. Set and map lists are compared without regard to order.
 */
export interface List {
  readonly is: "list"
  readonly items: readonly Value[]
  readonly kind: "atomic" | "set" | "map"
  readonly keys: readonly string[]
}

export interface Specials {
  readonly uint: bigint
  /** `duration` and `timestamp` are in microseconds. Timestamps count from 1970. */
  readonly duration: bigint
  readonly timestamp: bigint
  /** One character per byte. */
  readonly bytes: string
  /** The type's name. */
  readonly type: string
  readonly format: string
  readonly optional: Value | undefined
  readonly quantity: Quantity
  readonly ip: Address
  readonly cidr: Cidr
  readonly url: Url
  readonly semver: Version
}

export interface SpecialOf<K extends keyof Specials> {
  readonly is: K
  readonly value: Specials[K]
}
export type Special = { readonly [K in keyof Specials]: SpecialOf<K> }[keyof Specials]

/** A semantic version (https://semver.org). `prerelease` holds the pre-release identifiers. */
export interface Version {
  readonly numbers: readonly [major: bigint, minor: bigint, patch: bigint]
  readonly prerelease: readonly string[]
}

export interface Url {
  readonly scheme: string
  readonly host: string
  readonly path: string
  readonly query: string
}

/** An evaluation error. For errors that cel-go also reports, the message is cel-go's. */
export class NoValue extends Error {}

/** The value is still being fetched, so not even `has()` can say whether it exists. */
export class NoValueYet extends NoValue {}

/**
 * A number that nothing was measured for, such as a percentile of no requests. Every comparison with it is false, and
 * anything else that uses it has no value.
 */
export class Unmeasured extends NoValue {}

export const noOverload = (): NoValue => new NoValue("no such overload")

export const listOf = (items: readonly Value[]): List => ({ is: "list", items, kind: "atomic", keys: [] })
export const optionalOf = (value: Value | undefined): Value => ({ is: "optional", value })

export const isFields = (value: Value): value is Fields =>
  typeof value === "object" && value !== null && !("is" in value)
export const isList = (value: Value): value is List => isTagged(value) && value.is === "list"
const isTagged = (value: Value): value is List | Special => typeof value === "object" && value !== null && "is" in value

const plainTypes: Readonly<Record<string, string>> = {
  boolean: "bool",
  string: "string",
  number: "double",
  bigint: "int",
}
const longTypes: Readonly<Record<string, string>> = {
  duration: "google.protobuf.Duration",
  timestamp: "google.protobuf.Timestamp",
  optional: "optional_type",
  quantity: "kubernetes.Quantity",
  ip: "net.IP",
  cidr: "net.CIDR",
  url: "kubernetes.URL",
  semver: "kubernetes.Semver",
  format: "kubernetes.NamedFormat",
}

export function typeName(value: Value): string {
  if (value === null) return "null_type"
  if (!isTagged(value)) return isFields(value) ? "map" : (plainTypes[typeof value] ?? "")
  return longTypes[value.is] ?? value.is
}

const isNumber = (
  value: Value,
): value is number | bigint | Extract<Special, { is: "uint" | "duration" | "timestamp" }> =>
  typeof value === "number" || typeof value === "bigint" || (isTagged(value) && value.is === "uint")
const numberOf = (value: Value): number | bigint =>
  isTagged(value) ? (value as { value: bigint }).value : (value as number | bigint)

/** Charges evaluation steps to the cost budget. */
export type Spend = (steps: number) => void

export function equal(a: Value, b: Value, spend: Spend): boolean {
  if (a === b) return true
  spend(1)
  // Numbers of different types can be equal.
  if (isNumber(a) && isNumber(b)) return numberOf(a) == numberOf(b) // eslint-disable-line eqeqeq
  if (isFields(a))
    return (
      isFields(b) &&
      a.size === b.size &&
      [...a].every(([key, value]) => b.has(key) && equal(value, b.get(key) ?? null, spend))
    )
  if (isList(a)) return isList(b) && equalLists(a, b, spend)
  if (!isTagged(a) || !isTagged(b) || a.is !== b.is) return false
  if (a.is === "quantity") return compareQuantity(a.value, (b as typeof a).value) === 0
  if (a.is === "optional")
    return (
      equal(a.value ?? null, (b as typeof a).value ?? null, spend) &&
      (a.value === undefined) === ((b as typeof a).value === undefined)
    )
  return textOfParts(a) === textOfParts(b as Special)
}

const textOfParts = ({ value }: Special): string =>
  JSON.stringify(value, (_, part: unknown) => (typeof part === "bigint" ? String(part) : part))

function equalLists(a: List, b: List, spend: Spend): boolean {
  if (a.items.length !== b.items.length) return false
  const [one, other] = a.kind === "atomic" ? [b, a] : [a, b]
  if (one.kind === "atomic") return a.items.every((item, i) => equal(item, b.items[i] ?? null, spend))
  return one.items.every((item) => other.items.some((each) => equal(item, each, spend)))
}

/** A sort comparator: negative if `a` comes first. */
export function compare(a: Value, b: Value): number {
  if (isNumber(a) && isNumber(b)) {
    const [left, right] = [numberOf(a), numberOf(b)]
    return left < right ? -1 : left > right ? 1 : 0
  }
  if (typeof a === typeof b && (typeof a === "string" || typeof a === "boolean"))
    return a < (b as typeof a) ? -1 : a === b ? 0 : 1
  if (
    isTagged(a) &&
    isTagged(b) &&
    a.is === b.is &&
    (a.is === "duration" || a.is === "timestamp" || a.is === "bytes")
  ) {
    const [left, right] = [a.value, (b as typeof a).value]
    return left < right ? -1 : left > right ? 1 : 0
  }
  throw noOverload()
}
