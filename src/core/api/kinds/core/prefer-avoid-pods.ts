import { isObject, type Json } from "../../../base/json.ts"
import type { FieldError } from "../../field-error.ts"
import { invalid, required } from "../../field-error.ts"
import type { ApiObject } from "../../meta.ts"

const avoided = "scheduler.alpha.kubernetes.io/preferAvoidPods"

/** Validates the deprecated `preferAvoidPods` annotation of a Node. Upstream: ValidateAvoidPodsInNodeAnnotations. */
export function preferAvoidPodsErrors({ metadata }: ApiObject, old: ApiObject | undefined): FieldError[] {
  const annotation = metadata.annotations?.[avoided]
  if (!annotation) return []
  const entries = entriesOf(annotation)
  const errors = entries.flatMap((entry, i): FieldError[] => {
    const at = `metadata.annotations.${avoided}[${i}].PodSignature`
    const signature = isObject(entry) ? entry["podSignature"] : undefined
    const controller = isObject(signature) ? signature["podController"] : undefined
    if (!isObject(controller)) return [required(at)]
    return controller["controller"] === false
      ? [invalid(`${at}.PodController.Controller`, false, "must point to a controller")]
      : []
  })
  // Each error of an update is reported twice, because upstream validates an update twice.
  return old ? [...errors, ...errors] : errors
}

function entriesOf(text: string): readonly Json[] {
  try {
    const parsed = JSON.parse(text) as Json
    const entries = isObject(parsed) ? parsed["preferAvoidPods"] : undefined
    return Array.isArray(entries) ? entries : []
  } catch {
    return []
  }
}
