import { isObject, type Json, type JsonObject } from "../../base/json.ts"
import { elementText } from "../../base/managed-fields.ts"
import { goText } from "../go-values.ts"
import { elementOf, type ListType, type MapType, type MergeType } from "./merge-type.ts"

/** The API server's error for an applied configuration that does not match its type, or undefined. */
export function whyMistyped(value: Json, type: MergeType): string | undefined {
  const errors = errorsOf(value, type, "")
  return errors.length > 1 ? ["errors:", ...errors].join("\n  ") : errors[0]
}

const at = (path: string, message: string): string => (path ? `${path}: ${message}` : message)

function errorsOf(value: Json, { scalar, list, map }: MergeType, path: string): string[] {
  if (value === null) return []
  if (isObject(value) && map) return mapErrors(value, map, path)
  if (Array.isArray(value) && list) return listErrors(value, list, path)
  if (!scalar) return [at(path, `expected ${map ? "map" : "list"}, got &{${goText(value)}}`)]
  const problem = scalarProblem(value, scalar)
  return problem ? [at(path, problem)] : []
}

function scalarProblem(value: Json, scalar: NonNullable<MergeType["scalar"]>): string | undefined {
  switch (scalar) {
    case "string":
      return typeof value === "string"
        ? undefined
        : `expected string, got &value.valueUnstructured{Value:${goSyntax(value)}}`
    case "numeric":
      return typeof value === "number" ? undefined : `expected numeric (int or float), got ${goType(value)}`
    case "boolean":
      return typeof value === "boolean" ? undefined : `expected boolean, got &{${goText(value)}}`
    case "untyped":
      return typeof value === "object" ? `expected any scalar, got &{${goText(value)}}` : undefined
  }
}

function goType(value: Json): string {
  if (Array.isArray(value)) return "[]interface {}"
  if (isObject(value)) return "map[string]interface {}"
  return typeof value === "boolean" ? "bool" : "string"
}

/** A value as Go's `%#v` prints it. */
function goSyntax(value: Json): string {
  if (value === null) return "interface {}(nil)"
  if (typeof value !== "object") return JSON.stringify(value)
  const parts = isObject(value)
    ? Object.keys(value)
        .toSorted()
        .map((name) => `${JSON.stringify(name)}:${goSyntax(value[name] as Json)}`)
    : value.map(goSyntax)
  return `${goType(value)}{${parts.join(", ")}}`
}

function mapErrors(value: JsonObject, map: MapType, path: string): string[] {
  const errors: string[] = []
  for (const [name, item] of Object.entries(value)) {
    const type = map.fields.get(name)?.type ?? map.others
    if (!type) return [...errors, `${path}.${name}: field not declared in schema`]
    errors.push(...errorsOf(item, type, `${path}.${name}`))
  }
  return errors
}

function listErrors(items: readonly Json[], list: ListType, path: string): string[] {
  if (list.atomic) return items.flatMap((item, i) => errorsOf(item, list.item, `${path}[${i}]`))
  const errors: string[] = []
  const seen = new Set<string>()
  for (const [i, item] of items.entries()) {
    const problem = whyNoKey(item, list)
    if (problem) return [...errors, at(path, `element ${i}: ${problem}`)]
    const key = elementText(elementOf(list, item))
    if (seen.has(key)) errors.push(at(path, `duplicate entries for key ${key}`))
    seen.add(key)
    errors.push(...errorsOf(item, list.item, path + key))
  }
  return errors
}

function whyNoKey(item: Json, list: ListType): string | undefined {
  if (list.keys.length === 0) {
    if (item === null) return "associative list without keys has an element that's an explicit null"
    if (isObject(item)) return "associative list without keys has an element that's a map type"
    return Array.isArray(item) ? "not supported: associative list with lists as elements" : undefined
  }
  if (item === null) return "associative list with keys may not have a null element"
  if (!isObject(item)) return "associative list with keys may not have non-map elements"
  if (elementOf(list, item) !== "k:{}") return undefined
  const keys = list.keys.map((key) => JSON.stringify(key)).join(" ")
  return `associative list with keys has an element that omits all key fields [${keys}] (and doesn't have default values for any key fields)`
}
