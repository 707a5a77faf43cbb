import { formatMicroTime, formatTime, instant } from "../../../core/base/instant.ts"
import { definitionAt, definitionOf, type Definition, type FieldType } from "../../../core/api/schema/definition.ts"
import type { Json } from "../../../core/base/json.ts"
import { fieldNames } from "./messages.ts"
import { fieldsIn, MalformedMessage, packedNumbers, type WireField } from "./wire.ts"

export const protobufType = "application/vnd.kubernetes.protobuf"

type WireValue = WireField["value"]
/** An object or map being decoded. It has no prototype, because a label may have any name. */
type Draft = Record<string, Json>
const emptyDraft = (): Draft => Object.create(null) as Draft

/** The magic prefix before the message: "k8s" and a zero byte. */
const prefix = Buffer.from("k8s\0")
const depthMax = 100

/**
 * Converts a protobuf object, which Go's typed clients send for every write, to JSON text. Returns undefined for
 * malformed bytes or an unknown type. Zero-valued fields, which protobuf includes and JSON omits, are left for the API
 * server to drop.
 * https://kubernetes.io/docs/reference/using-api/api-concepts/#protobuf-encoding
 */
export function jsonOfProtobuf(body: Buffer): string | undefined {
  if (!body.subarray(0, prefix.length).equals(prefix)) return undefined
  try {
    const [type, raw] = firstThree(body.subarray(prefix.length))
    const [apiVersion, kind] = firstThree(bytesOf(type)).map(textOf)
    // Fall back to meta/v1 for kinds such as DeleteOptions. They carry the apiVersion of the target's group, but all
    // groups share one message type.
    const message = [`${apiVersion}/${kind}`, `meta/v1/${kind}`].find((each) => fieldNames(each) !== undefined)
    if (message === undefined) return undefined
    return JSON.stringify({
      kind,
      apiVersion,
      ...readMessage(bytesOf(raw), message, definitionOf(message), emptyDraft(), 0),
    })
  } catch (error) {
    if (error instanceof MalformedMessage || error instanceof SyntaxError) return undefined
    throw error
  }
}

/** Decodes a message's fields into the draft of the corresponding JSON object. */
function readMessage(bytes: Uint8Array, message: string, definition: Definition, draft: Draft, depth: number): Draft {
  if (depth > depthMax) throw new MalformedMessage("nested too deeply")
  const names = fieldNames(message)
  for (const { number, value } of fieldsIn(bytes)) {
    const name = names?.get(number)
    if (name === undefined) continue
    const type = definition.fields.get(name)?.type
    if (name.startsWith(">")) readMessage(bytesOf(value), name.slice(1), definition, draft, depth + 1)
    else if (type)
      draft[name] =
        message === schemaOfSchemas && type.is === "any" && choices[name]
          ? readChoice(value, choices[name], depth)
          : readField(value, type, draft[name], depth)
  }
  return draft
}

const schemaOfSchemas = "apiextensions.k8s.io/v1/JSONSchemaProps"
const schema: FieldType = definitionOf(schemaOfSchemas).fields.get("not")?.type ?? { is: "any" }
/**
 * Fields of JSONSchemaProps that may have either of two types in JSON. In protobuf, each is a message with one field
 * per type.
 */
const choices: Readonly<Record<string, readonly FieldType[]>> = {
  items: [schema, { is: "list", of: schema }],
  additionalItems: [{ is: "bool" }, schema],
  additionalProperties: [{ is: "bool" }, schema],
}

function readChoice(value: WireValue, types: readonly FieldType[], depth: number): Json {
  let chosen: Json | undefined
  for (const field of fieldsIn(bytesOf(value))) {
    const type = types[field.number - 1]
    if (type) chosen = readField(field.value, type, type.is === "list" ? chosen : undefined, depth)
  }
  return chosen ?? null
}

/** Merges one occurrence of a field into its earlier value, because lists and maps arrive one entry at a time. */
function readField(value: WireValue, type: FieldType, before: Json | undefined, depth: number): Json {
  if (type.is === "list") {
    const items = (before ?? []) as Json[]
    const packed = (type.of.is === "int32" || type.of.is === "int64") && typeof value !== "bigint"
    for (const item of packed ? packedNumbers(value) : [value]) items.push(readValue(item, type.of, depth))
    return items
  }
  if (type.is !== "map") return readValue(value, type, depth)
  const entries = (before ?? emptyDraft()) as Draft
  const [key, entry] = firstThree(bytesOf(value))
  entries[textOf(key)] = entry === undefined ? null : readValue(entry, type.of, depth)
  return entries
}

function readValue(value: WireValue, type: FieldType, depth: number): Json {
  switch (type.is) {
    case "ref": {
      const definition = definitionAt(type.number)
      return readMessage(bytesOf(value), definition.id, definition, emptyDraft(), depth + 1)
    }
    case "list":
      // A list inside a map is a message with a single repeated field.
      return Array.from(fieldsIn(bytesOf(value)), (item) => readValue(item.value, type.of, depth))
    case "map":
      throw new MalformedMessage("no map lies in a list or a map")
    case "bool":
      return numberOf(value) !== 0
    case "int32":
    case "int64":
      return numberOf(value)
    case "double":
      return Buffer.from(bytesOf(value)).readDoubleLE()
    case "string":
      return textOf(value)
    case "bytes":
      return Buffer.from(bytesOf(value)).toString("base64")
    default:
      return readSpecialType(bytesOf(value), type.is)
  }
}

/** Decodes the types that have a custom JSON form. */
function readSpecialType(bytes: Uint8Array, type: "quantity" | "intOrString" | "time" | "microTime" | "any"): Json {
  const [first, second, third] = firstThree(bytes)
  switch (type) {
    case "quantity":
      return textOf(first)
    case "intOrString":
      return numberOf(first) === 0 ? numberOf(second) : textOf(third)
    case "time":
      return bytes.length === 0 ? null : formatTime(instant(numberOf(first) * 1_000_000))
    case "microTime":
      return bytes.length === 0
        ? null
        : formatMicroTime(instant(numberOf(first) * 1_000_000 + Math.floor(numberOf(second) / 1_000)))
    case "any":
      return first === undefined ? null : (JSON.parse(textOf(first)) as Json)
  }
}

/** The values of fields 1 to 3 of a message, none of which may be a repeated field. */
function firstThree(bytes: Uint8Array): readonly [WireValue | undefined, WireValue | undefined, WireValue | undefined] {
  const values: WireValue[] = []
  for (const { number, value } of fieldsIn(bytes)) values[number - 1] = value
  return [values[0], values[1], values[2]]
}

function bytesOf(value: WireValue | undefined): Uint8Array {
  if (typeof value === "bigint") throw new MalformedMessage("a number stands for bytes")
  return value ?? new Uint8Array()
}

const textOf = (value: WireValue | undefined): string => Buffer.from(bytesOf(value)).toString("utf8")

function numberOf(value: WireValue | undefined): number {
  if (value instanceof Uint8Array) throw new MalformedMessage("bytes stand for a number")
  return Number(value ?? 0n)
}
