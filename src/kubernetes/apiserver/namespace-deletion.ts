import { draftOf } from "../../core/api/draft.ts"
import { formatTime, type Instant } from "../../core/base/instant.ts"
import type { ApiObject } from "../../core/api/meta.ts"

interface Namespace extends ApiObject {
  spec?: { finalizers?: string[] }
  status?: { phase?: string }
}

const isNamespace = (object: ApiObject): object is Namespace =>
  object.kind === "Namespace" && object.apiVersion === "v1"

/**
 * Whether an object is a namespace that may still contain objects. The namespace controller removes `spec.finalizers`
 * once the namespace is empty.
 */
export const holdsContent = (object: ApiObject): boolean =>
  isNamespace(object) && Boolean(object.spec?.finalizers?.length)

/**
 * Marks a namespace as Terminating, unless it already is. Deleting a namespace that may contain objects does only this
 * (upstream: the namespace registry's Delete).
 */
export function markTerminating(current: ApiObject, now: Instant): ApiObject {
  if (current.metadata.deletionTimestamp !== undefined) return current
  const draft: Namespace = draftOf(current)
  draft.metadata.deletionTimestamp = formatTime(now)
  draft.status = { ...draft.status, phase: "Terminating" }
  return draft
}
