import type { JsonObject } from "../../core/base/json.ts"
import { isObject } from "../../core/base/json.ts"
import { goJson, goJsonOfType } from "../../core/api/go-json.ts"

/** The annotation in which `kubectl apply` stores the last applied manifest. */
export const lastAppliedAnnotation = "kubectl.kubernetes.io/last-applied-configuration"

const metadataOf = (object: JsonObject): JsonObject => (isObject(object["metadata"]) ? object["metadata"] : {})

function annotationsOf(object: JsonObject): JsonObject {
  const { annotations } = metadataOf(object)
  return isObject(annotations) ? annotations : {}
}

/** The last applied configuration as text; undefined if there is none. */
export function lastApplied(object: JsonObject): string | undefined {
  const text = annotationsOf(object)[lastAppliedAnnotation]
  return typeof text === "string" ? text : undefined
}

/** Adds a last-applied annotation that holds the object itself. Upstream: kubectl's util.GetModifiedConfiguration. */
export function withLastApplied(object: JsonObject): JsonObject {
  const bare = withoutLastApplied(object)
  return withAnnotations(object, { ...annotationsOf(bare), [lastAppliedAnnotation]: `${goJson(bare)}\n` })
}

/** Removes the last-applied annotation, leaving only the desired state. */
export function withoutLastApplied(object: JsonObject): JsonObject {
  const { [lastAppliedAnnotation]: _before, ...annotations } = annotationsOf(object)
  return withAnnotations(object, annotations)
}

/**
 * Like {@link withLastApplied}, for an object that kubectl generated. The annotation keeps the fields in the order of
 * the object's Go struct instead of sorting them.
 */
export function withLastAppliedOfType(object: JsonObject): JsonObject {
  const noted = { ...annotationsOf(object), [lastAppliedAnnotation]: `${goJsonOfType(object)}\n` }
  const { ownerReferences, ...metadata } = metadataOf(object)
  return {
    ...object,
    metadata: { ...metadata, annotations: noted, ...(ownerReferences === undefined ? {} : { ownerReferences }) },
  }
}

const withAnnotations = (object: JsonObject, annotations: JsonObject): JsonObject => ({
  ...object,
  metadata: { ...metadataOf(object), annotations },
})
