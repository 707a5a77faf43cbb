/** The static type of an expression: a name such as "int" or "duration", or "dyn" if it is only known at run time. */
export type Type = string | ListType | MapType | RecordType

export interface ListType {
  readonly list: Type
}

interface MapType {
  readonly map: readonly [key: Type, value: Type]
}

/** An object with declared fields. */
export interface RecordType {
  readonly name: string
  readonly fields: Readonly<Record<string, Type>>
  /** It may have other fields too, as with x-kubernetes-preserve-unknown-fields. */
  readonly open?: boolean
}

/** The parameter and result types of a function. The receiver of a method is its first parameter. */
export interface Signature {
  readonly takes: readonly Type[]
  /** How many of the last parameters may be left out. */
  readonly optional?: number
  readonly gives: Type
}

export const listOf = (item: Type): ListType => ({ list: item })

export const isList = (type: Type): type is ListType => typeof type === "object" && "list" in type
export const isMap = (type: Type): type is MapType => typeof type === "object" && "map" in type
export const isRecord = (type: Type): type is RecordType => typeof type === "object" && "fields" in type
export const isNumber = (type: Type): boolean => type === "int" || type === "uint" || type === "double"

/** The type of a list's items, or "dyn" if the type is not known to be a list. */
export const itemOf = (type: Type): Type => (isList(type) ? type.list : "dyn")

/** A type as cel-go prints it: "list(string)". */
export function nameOf(type: Type): string {
  if (typeof type === "string") return type
  if (isList(type)) return `list(${nameOf(type.list)})`
  return isMap(type) ? `map(${type.map.map(nameOf).join(", ")})` : type.name
}

const isNullable = (type: Type): boolean => type === "timestamp" || type === "duration" || isRecord(type)

/** Whether a value of one type can also be of the other. In lenient mode all numbers are alike. */
export function fits(a: Type, b: Type, lenient = false): boolean {
  if (a === b || a === "dyn" || b === "dyn") return true
  if (a === "null" || b === "null") return isNullable(a) || isNullable(b)
  if (isList(a) && isList(b)) return fits(a.list, b.list, lenient)
  if (isMap(a) && isMap(b)) return fits(a.map[0], b.map[0], lenient) && fits(a.map[1], b.map[1], lenient)
  if (isRecord(a) && isRecord(b)) return a.name === b.name
  return lenient && isNumber(a) && isNumber(b)
}

/** The narrowest type that covers both. */
export function common(a: Type, b: Type): Type {
  if (nameOf(a) === nameOf(b)) return a
  if (isNumber(a) && isNumber(b)) return "double"
  return isList(a) && isList(b) ? listOf(common(a.list, b.list)) : "dyn"
}
