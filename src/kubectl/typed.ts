import { decodeObject } from "../api/schema/decode.ts"
import type { ResourceType } from "../api/resource-type.ts"
import type { JsonObject } from "../base/json.ts"
import { builtIn } from "./discovery.ts"
import { commandError } from "../command-kit/errors.ts"

/**
 * Round-trips an object through its compiled-in type: drops unknown fields and adds those that are always serialized.
 * Objects of other types are returned unchanged.
 */
export function asTyped(kind: ResourceType, object: JsonObject): JsonObject {
  const known = builtIn(kind)
  if (!known || known.schema === "") return object
  const read = decodeObject(known.schema, object)
  if (!read.ok) throw commandError(read.error)
  return { kind: kind.kind, apiVersion: kind.apiVersion, ...(read.value.value as unknown as JsonObject) }
}
