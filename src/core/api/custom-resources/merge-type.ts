import { typeOfDefinition } from "../field-management/builtin-types.ts"
import { deducedType, fieldType, type ListType, type MapType, type MergeType } from "../field-management/merge-type.ts"
import { definitionOf } from "../schema/definition.ts"
import { isSingleSchema, type Schema } from "./structural-schema.ts"

/** The merge type of a custom resource, from the `x-kubernetes-list-type` and `x-kubernetes-map-type` of its schema. */
export const mergeTypeOfSchema = (schema: Schema = { "x-kubernetes-preserve-unknown-fields": true }): MergeType =>
  typeOf({ ...schema, type: "object", "x-kubernetes-embedded-resource": true }, false)

function typeOf(schema: Schema, isOpenAbove: boolean): MergeType {
  const isOpen = isOpenAbove || schema["x-kubernetes-preserve-unknown-fields"] === true
  switch (schema.type) {
    case "object":
      return { map: mapOf(schema, isOpen) }
    case "array":
      return { list: listOf(schema, isOpen) }
    case "string":
      return { scalar: !schema.format || schema.format === "byte" ? "string" : "untyped" }
    case "integer":
    case "number":
      return { scalar: "numeric" }
    case "boolean":
      return { scalar: "boolean" }
    default:
      return { scalar: "untyped", list: listOf(schema, isOpen), map: mapOf(schema, isOpen) }
  }
}

function listOf(schema: Schema, isOpen: boolean): ListType {
  const { items, "x-kubernetes-list-type": listType = "atomic", "x-kubernetes-list-map-keys": keys = [] } = schema
  return {
    item: isSingleSchema(items) ? typeOf(items, isOpen) : deducedType,
    atomic: listType === "atomic",
    keys: keys.toSorted(),
  }
}

function mapOf(schema: Schema, isOpen: boolean): MapType {
  const { properties = {}, additionalProperties: additional } = schema
  const fields = Object.entries(properties).map(([name, each]) => fieldType(name, typeOf(each, isOpen), each.default))
  const takesAny = additional ?? (isOpen || fields.length === 0)
  if (schema["x-kubernetes-embedded-resource"])
    fields.push(
      fieldType("apiVersion", { scalar: "string" }),
      fieldType("kind", { scalar: "string" }),
      fieldType("metadata", typeOfDefinition(definitionOf("meta/v1/ObjectMeta"))),
    )
  return {
    atomic: schema["x-kubernetes-map-type"] === "atomic",
    fields: new Map(fields),
    ...(takesAny && { others: isSingleSchema(additional) ? typeOf(additional, isOpen) : deducedType }),
  }
}
