import { assert } from "../../base/assert.ts"
import type { PatchField, PatchSchema } from "../patch/patch-schema.ts"
import { definitions as text } from "./definitions.ts"

/**
 * One API type: a kind, or a part of one. The generated text has one per line: its name, then its fields as
 * `[!][=~?]name:type[merge]`. A leading "!" means required, and the next character says when the field is serialized
 * (see {@link FieldDefinition}). In the type, `[` is a list, `{` a map and `@n` a reference to the n-th definition
 * (base 36). In the merge settings, `*key` is a list that merges, "!" one that is replaced, and `^` retainKeys.
 */
export interface Definition {
  /** The type's API version and name, such as "v1/Pod", "apps/v1/DeploymentSpec" or "meta/v1/ObjectMeta". */
  readonly id: string
  /** The last segment of the id: the Go type name, which error messages use. */
  readonly name: string
  readonly fields: ReadonlyMap<string, FieldDefinition>
  /** The fields that are serialized even when unset. */
  readonly always: readonly FieldDefinition[]
}

export interface FieldDefinition {
  readonly name: string
  readonly required: boolean
  /**
   * When the field is serialized. "always": even if unset, as "", 0, false or {}. "said": unless it is empty, zero or
   * false (Go's omitempty). "given": whenever it was set, even to a zero value.
   */
  readonly writing: "always" | "said" | "given"
  readonly type: FieldType
  readonly merge?: { readonly strategy: "merge" | "replace" | ""; readonly key: string; readonly retainKeys: boolean }
}

export type FieldType =
  | { readonly is: Scalar }
  | { readonly is: "list" | "map"; readonly of: FieldType }
  | { readonly is: "ref"; readonly number: number }

/** "any" is any JSON value, and "bytes" is base64. */
export type Scalar =
  | "string"
  | "bool"
  | "int32"
  | "int64"
  | "double"
  | "quantity"
  | "intOrString"
  | "time"
  | "microTime"
  | "bytes"
  | "any"

const letters: Readonly<Record<string, Scalar>> = {
  s: "string",
  b: "bool",
  i: "int32",
  l: "int64",
  d: "double",
  q: "quantity",
  x: "intOrString",
  t: "time",
  m: "microTime",
  y: "bytes",
  j: "any",
}
const writings: Readonly<Record<string, FieldDefinition["writing"]>> = { "=": "always", "~": "said", "?": "given" }

const lines = text.split("\n")
const idOf = (line: string): string => line.split(" ", 1)[0] as string
const numbers = new Map(lines.map((line, i) => [idOf(line), i]))

// The definitions parsed so far. Each is parsed on first use, because few simulated clusters use the whole API.
const read: (Definition | undefined)[] = []

export const isDefined = (id: string): boolean => numbers.has(id)

export function definitionOf(id: string): Definition {
  const number = numbers.get(id)
  assert(number !== undefined, `${id} must be defined`)
  return definitionAt(number)
}

export function definitionAt(number: number): Definition {
  return (read[number] ??= parse(lines[number] as string))
}

/** The ids of all definitions. */
export function definitionIds(): string[] {
  return [...numbers.keys()]
}

function parse(line: string): Definition {
  const [id = "", ...rest] = line.split(" ")
  const fields = rest.map(parseField)
  return {
    id,
    name: id.slice(id.lastIndexOf("/") + 1),
    fields: new Map(fields.map((field) => [field.name, field])),
    always: fields.filter(({ writing }) => writing === "always"),
  }
}

const fieldShape = /^(!?)([=~?])([^:]+):([[{]*)(@[0-9a-z]+|[a-z])(?:(\*|!)?([\w-]*))(\^?)$/

function parseField(text: string): FieldDefinition {
  const [, required, sign = "", name = "", wraps = "", inner = "", strategy, key = "", retain] =
    fieldShape.exec(text) ?? []
  assert(name, `${text} must be a field`)
  let type: FieldType = inner.startsWith("@")
    ? { is: "ref", number: Number.parseInt(inner.slice(1), 36) }
    : { is: letters[inner] as Scalar }
  for (const wrap of wraps.split("").reverse()) type = { is: wrap === "[" ? "list" : "map", of: type }
  const field = { name, required: required !== "", writing: writings[sign] as FieldDefinition["writing"], type }
  if (!strategy && !retain) return field
  return {
    ...field,
    merge: { strategy: strategy === "*" ? "merge" : strategy === "!" ? "replace" : "", key, retainKeys: retain !== "" },
  }
}

/** The strategic merge patch schema of a definition. */
export function patchSchemaOf(definition: Definition): PatchSchema {
  return {
    name: definition.name,
    field: (name) => {
      const field = definition.fields.get(name)
      return field && patchField(field.type, field.merge)
    },
  }
}

function patchField(type: FieldType, merge?: FieldDefinition["merge"]): PatchField {
  return {
    schema: innerSchema(type),
    strategy: merge?.strategy ?? "",
    retainKeys: merge?.retainKeys ?? false,
    mergeKey: merge?.key ?? "",
  }
}

function innerSchema(type: FieldType): PatchSchema {
  if (type.is === "ref") return patchSchemaOf(definitionAt(type.number))
  if (type.is === "list") return innerSchema(type.of)
  // Every key of a map is a field of the same type, and so is every key of untyped JSON.
  return { name: type.is, field: () => (type.is === "map" ? patchField(type.of) : patchField({ is: "any" })) }
}
