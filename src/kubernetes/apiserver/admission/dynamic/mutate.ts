import { draftOf } from "../../../../core/api/draft.ts"
import type { ApiObject } from "../../../../core/api/meta.ts"
import { decodeObject } from "../../../../core/api/schema/decode.ts"
import { equalJson, isObject, type Json } from "../../../../core/base/json.ts"
import type { Result } from "../../../../core/base/result.ts"
import type { Resource } from "../../resources.ts"
import type { Attributes } from "../plugin.ts"
import { convert, isOfResource } from "./review.ts"

/** Replaces the object with the output of a webhook or policy, decoded and defaulted. Returns whether it changed. */
export function replaceObject(attributes: Attributes, matched: Resource, patched: Json): Result<boolean> {
  const { object, resource, reinvocation } = attributes
  const { kind } = matched
  if (!isObject(patched) || !isObject(patched["metadata"]))
    return { ok: false, error: "the patched object has no metadata" }
  if (patched["kind"] !== object.kind) return { ok: false, error: "the patch changes the kind of the object" }
  let replacement = draftOf(patched) as ApiObject
  if (isOfResource(object, resource)) {
    const decoded = kind.defined ? kind.defined.read(patched) : decodeObject(kind.schema, patched)
    if (!decoded.ok) return decoded
    replacement = draftOf(decoded.value.value)
    kind.defaults(replacement)
    replacement = draftOf(convert(replacement, matched, resource))
  } else if (object.kind === "Scale") {
    const decoded = decodeObject("autoscaling/v1/Scale", patched)
    if (!decoded.ok) return decoded
  }
  if (equalJson(replacement, object)) return { ok: true, value: false }
  // The field manager has recorded the client's fields already; decoding must not disturb that record.
  const { managedFields } = object.metadata
  if (managedFields) replacement.metadata.managedFields = managedFields
  for (const field of Object.keys(object)) Reflect.deleteProperty(object, field)
  Object.assign(object, replacement)
  reinvocation.isNeeded = true
  return { ok: true, value: true }
}

/** In the second pass, only a mutator with `reinvocationPolicy: IfNeeded` runs, and only if the object changed after it. */
export function isDue({ reinvocation, object }: Attributes, id: string): boolean {
  if (!reinvocation.isSecondPass) return true
  const output = reinvocation.outputs.get(id)
  return output !== undefined && output !== JSON.stringify(object)
}

export function noteInvoked(
  { reinvocation, object }: Attributes,
  id: string,
  reinvocationPolicy: string | undefined,
): void {
  if (reinvocationPolicy === "IfNeeded") reinvocation.outputs.set(id, JSON.stringify(object))
}
