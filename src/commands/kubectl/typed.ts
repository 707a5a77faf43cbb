import { decodeObject } from "../../core/api/schema/decode.ts"
import type { ResourceType } from "../../core/api/resource-type.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { builtIn } from "./discovery.ts"
import { commandError } from "../../machine/command-kit/errors.ts"

/**
 * Decodes an object with its built-in schema, as the real kubectl does with its Go type. This drops unknown fields and
 * adds those that Go always serializes. Objects of other types, such as custom resources, are returned unchanged.
 */
export function asTyped(kind: ResourceType, object: JsonObject): JsonObject {
  const known = builtIn(kind)
  if (!known || known.schema === "") return object
  const read = decodeObject(known.schema, object)
  if (!read.ok) throw commandError(read.error)
  return { kind: kind.kind, apiVersion: kind.apiVersion, ...(read.value.value as JsonObject) }
}
