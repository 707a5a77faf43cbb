import { isObject, type Json, type JsonObject } from "../../base/json.ts"
import { success, type Result } from "../../base/result.ts"
import { invalid, required, type FieldError } from "../field-error.ts"
import { validateMetadata } from "../metadata.ts"
import type { ApiObject } from "../meta.ts"
import { isKindName } from "../kinds/string-formats.ts"
import { decodeObject } from "../schema/decode.ts"
import type { Schema } from "./structural-schema.ts"
import { pathTo } from "./list-errors.ts"
import { schemaOfField, schemaOfItems, type Fields } from "./shape.ts"

// Embedded resources (x-kubernetes-embedded-resource), which have a kind, an apiVersion and metadata like any other
// object.

/** Decodes an ObjectMeta. The paths of unknown fields are relative to the root object. */
export function readMetadata(
  metadata: Json,
  at: string,
): Result<{ readonly metadata: JsonObject; readonly unknownFields: readonly string[] }> {
  const decoded = decodeObject("meta/v1/ObjectMeta", metadata)
  if (!decoded.ok) return decoded
  return success({
    metadata: decoded.value.value,
    unknownFields: decoded.value.unknownFields.map((path) => `${at}${at === "" ? "" : "."}metadata.${path}`),
  })
}

/**
 * Normalizes the metadata of embedded resources in place. Returns the paths of unknown fields, or a decoding error.
 * Upstream: objectmeta's Coerce.
 */
export function readEmbedded(value: Json, schema: Schema | undefined, at = ""): readonly string[] | FieldError {
  const unknown: string[] = []
  const path = (name: string): string => (at === "" ? name : `${at}.${name}`)
  if (schema?.["x-kubernetes-embedded-resource"] && isObject(value)) {
    for (const name of ["apiVersion", "kind"])
      if (value[name] !== undefined && typeof value[name] !== "string")
        return invalid(path(name), value[name], "must be a string")
    if (value["metadata"] !== undefined) {
      const read = readMetadata(value["metadata"], at)
      if (!read.ok) return invalid(path("metadata"), value["metadata"], read.error)
      ;(value as Fields)["metadata"] = read.value.metadata
      unknown.push(...read.value.unknownFields)
    }
  }
  for (const part of partsOf(value, schema, at)) {
    const read = readEmbedded(part.inner, part.of, part.path)
    if ("field" in read) return read
    unknown.push(...read)
  }
  return unknown.toSorted()
}

interface Part {
  readonly inner: Json
  readonly of: Schema | undefined
  readonly path: string
}

function partsOf(value: Json, schema: Schema | undefined, at: string): readonly Part[] {
  if (!schema) return []
  if (Array.isArray(value))
    return value.map((inner: Json, i) => ({ inner, of: schemaOfItems(schema), path: `${at}[${i}]` }))
  return isObject(value)
    ? Object.entries(value).map(([name, inner]) => ({
        inner,
        of: schemaOfField(schema, name),
        path: pathTo(schema, at, name),
      }))
    : []
}

/** Validates the embedded resources in a value. Upstream: objectmeta's Validate. */
export function embeddedErrors(value: Json, schema: Schema | undefined, at = ""): FieldError[] {
  const own = schema?.["x-kubernetes-embedded-resource"] && isObject(value) ? resourceErrors(value, at) : []
  return [...own, ...partsOf(value, schema, at).flatMap(({ inner, of, path }) => embeddedErrors(inner, of, path))]
}

function resourceErrors(resource: JsonObject, at: string): FieldError[] {
  const path = (name: string): string => (at === "" ? name : `${at}.${name}`)
  const { apiVersion, kind, metadata } = resource
  return [
    ...(apiVersion === undefined ? [required(path("apiVersion"))] : []),
    ...(kind === undefined ? [required(path("kind"))] : []),
    ...(apiVersion === undefined
      ? []
      : nameErrors(apiVersion, path("apiVersion"), (text) =>
          text.split("/").length > 2 ? [`unexpected GroupVersion string: ${text}`] : [],
        )),
    ...(kind === undefined ? [] : nameErrors(kind, path("kind"), isKindName)),
    ...(isObject(metadata)
      ? validateMetadata(
          { namespaced: Boolean(metadata["namespace"]), nameFormat: "path" },
          { metadata: { ...metadata, name: metadata["name"] ?? "fakename" } } as unknown as ApiObject,
          undefined,
          path("metadata"),
        )
      : []),
  ]
}

function nameErrors(name: Json, at: string, format: (text: string) => readonly string[]): FieldError[] {
  if (typeof name !== "string") return [invalid(at, name, "must be a string")]
  return name === "" ? [invalid(at, "", "must not be empty")] : format(name).map((why) => invalid(at, name, why))
}
