import type { JsonObject } from "../../base/json.ts"
import type { Operation, Route } from "./operations.ts"
import { gvk, info, json, patchTypes, reasons, security } from "./path-items.ts"
import type { Schema } from "./texts.ts"

/** Builds an OpenAPI v2 (Swagger) document, which has `definitions` instead of component schemas. */
export function swagger(routes: readonly Route[], schemas: Readonly<Record<string, Schema>>): JsonObject {
  const definitions = Object.fromEntries(Object.entries(schemas).map(([name, schema]) => [name, v2Definition(schema)]))
  const paths = Object.fromEntries(routes.map((route) => [route.path, v2PathItem(route)]))
  return { swagger: "2.0", info, paths, definitions, securityDefinitions: security, security: [{ BearerToken: [] }] }
}

const isNullable = (schema: Schema | undefined): boolean => (schema as JsonObject | undefined)?.["nullable"] === true

/**
 * Converts a top-level schema to v2. A kind that preserves unknown fields at its root is published as an object without
 * declared fields.
 */
function v2Definition(schema: Schema): JsonObject {
  const kinds = schema["x-kubernetes-group-version-kind"]
  if (!kinds || !("x-kubernetes-preserve-unknown-fields" in schema)) return v2Schema(schema)
  return { type: "object", "x-kubernetes-group-version-kind": kinds }
}

/** Converts a schema to v2, in which a reference is not wrapped in allOf and points to `#/definitions/`. */
function v2Schema(schema: Schema): JsonObject {
  const {
    allOf,
    oneOf,
    anyOf: _anyOf,
    not: _not,
    nullable: _nullable,
    default: _default,
    ...rest
  } = schema as Schema & JsonObject
  const { properties, items, additionalProperties: values, ...own } = rest as Schema
  const $ref = (schema.$ref ?? allOf?.[0]?.$ref)?.replace("#/components/schemas/", "#/definitions/")
  // OpenAPI v2 cannot express `nullable` or preserved unknown fields, so clients would reject such values. These
  // schemas therefore lose their type, items and properties.
  const isOpen = isNullable(schema) || "x-kubernetes-preserve-unknown-fields" in own
  const older: Record<string, unknown> = { ...own, ...($ref && { $ref }) }
  if (isOpen) delete older["type"]
  if (own.required && properties) older["required"] = own.required.filter((name) => !isNullable(properties[name]))
  if (oneOf && !own.type) older["type"] = "string"
  if (values !== undefined) older["additionalProperties"] = typeof values === "object" ? v2Schema(values) : values
  if (items && !isOpen) older["items"] = v2Schema(items)
  if (properties && !isOpen)
    older["properties"] = Object.fromEntries(Object.entries(properties).map(([name, each]) => [name, v2Schema(each)]))
  return older as JsonObject
}

function v2PathItem({ names, operations }: Route): JsonObject {
  const inPath = [
    ...names.map((name) => ({ uniqueItems: true, type: "string", name, in: "path", required: true })),
    { uniqueItems: true, type: "string", name: "pretty", in: "query" },
  ]
  return {
    ...Object.fromEntries(operations.map((operation) => [operation.method, v2Operation(operation)])),
    parameters: inPath,
  }
}

function v2Operation(operation: Operation): JsonObject {
  const { query, id, tag, description, body, response, codes, action } = operation
  const ref = (name: string): JsonObject => ({ $ref: `#/definitions/${name}` })
  const responses = codes.map((code) => [
    String(code),
    { description: reasons[code] as string, ...(response === undefined ? {} : { schema: ref(response) }) },
  ])
  return {
    description,
    consumes: action === "patch" ? patchTypes : ["*/*"],
    produces: [json, "application/yaml"],
    schemes: ["https"],
    tags: [tag],
    operationId: id,
    parameters: [
      ...(body === undefined
        ? []
        : [
            { name: "body", in: "body", ...(action.startsWith("delete") ? {} : { required: true }), schema: ref(body) },
          ]),
      ...query.map(({ name, type }) => ({ uniqueItems: true, type, name, in: "query" })),
    ],
    responses: { ...(Object.fromEntries(responses) as JsonObject), "401": { description: "Unauthorized" } },
    "x-kubernetes-action": action,
    "x-kubernetes-group-version-kind": gvk(operation),
  }
}
