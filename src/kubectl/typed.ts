import { decodeObject } from "../api/schema/decode.ts"
import type { ResourceType } from "../api/resource-type.ts"
import type { JsonObject } from "../base/json.ts"
import { builtIn } from "./discovery.ts"
import { refuse } from "../command-kit/errors.ts"

/**
 * An object as it is once it was read into the type that kubectl was built with: unknown fields are gone, and what is always written is
 * there. An object of another type stays as it is.
 */
export function asTyped(kind: ResourceType, object: JsonObject): JsonObject {
  const known = builtIn(kind)
  if (!known || known.schema === "") return object
  const read = decodeObject(known.schema, object)
  if (!read.ok) throw refuse(read.error)
  return { kind: kind.kind, apiVersion: kind.apiVersion, ...(read.value.value as unknown as JsonObject) }
}
