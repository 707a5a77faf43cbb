// Decodes a configuration file with nested fields, with the errors of Go's JSON decoder.
import { goQuote } from "../../core/api/go-text.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { decodeConfig, type ConfigFile } from "./config-file.ts"
import { fail } from "./startup.ts"

/** The type of a value: a scalar, anything, a list with the type of its items, or an object with the types of its fields. */
export type Structure =
  | "string"
  | "number"
  | "boolean"
  | "any"
  | readonly [Structure]
  | { readonly [field: string]: Structure }

interface StructuredType {
  readonly apiVersion: string
  readonly kind: string
  readonly structure: Structure
}

const goTypeOf = (structure: Structure): string =>
  Array.isArray(structure)
    ? `[]${goTypeOf(structure[0] as Structure)}`
    : typeof structure === "string"
      ? structure.replace("boolean", "bool").replace("number", "int32")
      : "struct"

/** The values have the types of `structure`. Unknown and null fields are left out. `prefix` goes before an error. */
export function decodeStructure(
  text: string,
  { apiVersion, kind, structure }: StructuredType,
  prefix: string,
): ConfigFile {
  const unknown: string[] = []
  const decode = (value: Json, expected: Structure, path: string): Json => {
    if (expected === "any" || typeof value === expected) return value
    if (value === null) return expected === "string" ? "" : {}
    if (Array.isArray(expected) && Array.isArray(value))
      return (value as readonly Json[]).map((item, i) => decode(item, expected[0] as Structure, `${path}[${i}]`))
    if (typeof expected === "string" || Array.isArray(expected) || !isObject(value)) {
      const found = Array.isArray(value) ? "array" : (typeof value).replace("boolean", "bool")
      const field = `${kind}.${path.replaceAll(/\[\d+\]/g, "")}`
      return fail(`json: cannot unmarshal ${found} into Go struct field ${field} of type ${goTypeOf(expected)}`, prefix)
    }
    const types = expected as Readonly<Record<string, Structure>>
    const fields: Record<string, Json> = {}
    for (const [name, field] of Object.entries(value)) {
      const at = path === "" ? name : `${path}.${name}`
      if (!Object.hasOwn(types, name)) unknown.push(`unknown field ${goQuote(at)}`)
      else if (field !== null) fields[name] = decode(field, types[name] as Structure, at)
    }
    return fields
  }
  const { values: given } = decodeConfig(text, { apiVersion, kind, fields: new Map() }, prefix)
  const values = decode(given, structure, "") as JsonObject
  return { values, strictError: unknown.length > 0 ? `strict decoding error: ${unknown.join(", ")}` : undefined }
}
