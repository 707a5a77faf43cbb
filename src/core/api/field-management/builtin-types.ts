import type { Json } from "../../base/json.ts"
import { derived } from "../../base/memo.ts"
import { definitionAt, type Definition, type FieldDefinition, type FieldType } from "../schema/definition.ts"
import { atomicStructs, keyDefaults, listKeysOf, mapTypes, type ListKeys } from "../schema/list-types.ts"
import { nullFieldsOf } from "../schema/null-fields.ts"
import { atomicType, fieldType, noFields, type MapType, type MergeType } from "./merge-type.ts"

/** Definitions that contain themselves. They occur only inside atomic lists. */
const recursive: ReadonlySet<string> = new Set(["apiextensions.k8s.io/v1/JSONSchemaProps"])

/** The merge type of a built-in kind or of a part of one. */
export const typeOfDefinition: (definition: Definition) => { readonly map: MapType } = derived((definition) => {
  const nullable = nullFieldsOf(definition)
  const fields = [...definition.fields.values()].map((field) =>
    fieldType(field.name, typeOfField(definition, field), keyDefault(definition, field)),
  )
  return {
    map: {
      atomic: atomicStructs.has(definition.id),
      fields: new Map(fields),
      ...(nullable.length > 0 && { nullable }),
    },
  }
})

function keyDefault({ id }: Definition, { name, writing, type }: FieldDefinition): Json | undefined {
  if (writing !== "always") return keyDefaults[`${id}.${name}`]
  return type.is === "string" ? "" : type.is === "int32" ? 0 : undefined
}

function typeOfField(definition: Definition, field: FieldDefinition): MergeType {
  const type = typeOf(field.type, listKeysOf(definition, field))
  const override = mapTypes[`${definition.id}.${field.name}`]
  return override && type.map ? { map: { ...type.map, atomic: override === "atomic" } } : type
}

function typeOf(type: FieldType, keys: ListKeys = "atomic"): MergeType {
  switch (type.is) {
    case "ref": {
      const definition = definitionAt(type.number)
      return recursive.has(definition.id) ? atomicType : typeOfDefinition(definition)
    }
    case "list":
      return {
        list: { item: typeOf(type.of), atomic: keys === "atomic", keys: keys === "atomic" ? [] : keys.toSorted() },
      }
    case "map":
      return { map: { atomic: false, fields: noFields, others: typeOf(type.of) } }
    case "any":
      return atomicType
    case "string":
    case "bytes":
      return { scalar: "string" }
    case "bool":
      return { scalar: "boolean" }
    case "int32":
    case "int64":
    case "double":
      return { scalar: "numeric" }
    case "quantity":
    case "intOrString":
    case "time":
    case "microTime":
      return { scalar: "untyped" }
  }
}
