import { equalJson } from "../base/json.ts"
import type { Json } from "../base/json.ts"
import { dropDisabledFields } from "./disabled-fields.ts"
import type { Kind, RequestContext } from "./kind.ts"
import type { FieldError } from "./field-error.ts"
import { validateMetadata } from "./metadata.ts"
import { fieldsOf } from "./meta.ts"
import type { ApiObject } from "./meta.ts"
import { emptyField } from "./schema/decode.ts"

/**
 * Prepares a new object for validation, in place. Resets its status if the kind has a status subresource and does not
 * keep the status on create, and sets its generation to 1 if the kind has `generationFrom` fields. Then it runs the
 * kind's own preparation. Upstream: each resource's strategy.go.
 */
export function prepareForCreate<T extends ApiObject>(kind: Kind<T>, draft: T, context: RequestContext): void {
  if (kind.subresources.includes("status") && !kind.keepsStatusOnCreate) resetStatus(kind, draft)
  delete draft.metadata.generation
  if (kind.generationFrom.length) draft.metadata.generation = 1
  dropDisabledFields(kind, draft)
  kind.prepareForCreate(draft, context)
}

function resetStatus<T extends ApiObject>(kind: Kind<T>, draft: ApiObject): void {
  const fields = fieldsOf(draft)
  delete fields["status"]
  const empty = kind.schema ? emptyField(kind.schema, "status") : undefined
  if (empty !== undefined) fields["status"] = empty as Json
}

/**
 * Prepares an update, in place. If the kind has a status subresource, a write to the object itself cannot change the
 * status, and a write to `/status` can change only the status and the metadata. The generation increments if one of the
 * kind's `generationFrom` fields changed.
 */
export function prepareForUpdate<T extends ApiObject>(kind: Kind<T>, draft: T, old: T, context: RequestContext): void {
  dropDisabledFields(kind, draft)
  if (context.subresource === "status") keepAllBut(["status", "metadata", "apiVersion", "kind"], draft, old)
  else if (context.subresource === "" && kind.subresources.includes("status")) restoreField("status", draft, old)
  delete draft.metadata.generation
  // Keep the new `managedFields`, even if the kind's `prepareForUpdate` restores the old metadata.
  const { managedFields } = draft.metadata
  kind.prepareForUpdate(draft, old, context)
  if (managedFields) draft.metadata.managedFields = managedFields
  if (kind.generationFrom.length === 0) return
  const annotated =
    kind.generationFrom.includes("annotations") &&
    context.subresource === "" &&
    !equalJson(draft.metadata.annotations, old.metadata.annotations)
  const changed =
    annotated || kind.generationFrom.some((field) => !equalJson(fieldsOf(draft)[field], fieldsOf(old)[field]))
  const generation = (old.metadata.generation ?? 0) + (changed ? 1 : 0)
  if (generation > 0) draft.metadata.generation = generation
}

/** All validation errors of an object, with metadata errors first. */
export function validateObject<T extends ApiObject>(
  kind: Kind<T>,
  object: T,
  old: T | undefined,
  context: RequestContext,
): FieldError[] {
  return [...validateMetadata(kind, object, old), ...kind.validate(object, old, context)]
}

/** Copies one top-level field from the old object to `draft`, or deletes it if the old object has none. */
function restoreField<T extends ApiObject>(field: string, draft: T, old: T): void {
  const [to, from] = [fieldsOf(draft), fieldsOf(old)]
  if (from[field] === undefined) delete to[field]
  else to[field] = from[field]
}

function keepAllBut<T extends ApiObject>(kept: readonly string[], draft: T, old: T): void {
  for (const field of new Set([...Object.keys(draft), ...Object.keys(old)]))
    if (!kept.includes(field)) restoreField(field, draft, old)
}
