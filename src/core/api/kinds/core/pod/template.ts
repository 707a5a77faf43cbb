import type { FieldError } from "../../../field-error.ts"
import { forbidden, invalid, notSupported } from "../../../field-error.ts"
import { validateAnnotations, validateLabels } from "../../../metadata.ts"
import { fromObject, matches } from "../../../selectors.ts"
import type { SelectorObject } from "../../../selectors.ts"
import { profileMismatches, validatePodAnnotations } from "./annotations.ts"
import { podSpecDefaults } from "./defaults.ts"
import type { PodTemplate } from "./types.ts"
import { validatePodSpec } from "./validate.ts"

/** Applies the defaults of a controller's Pod template. */
export function templateDefaults(template: PodTemplate | undefined): void {
  if (template?.spec) podSpecDefaults(template.spec)
}

/** Validates a Pod template's metadata and spec. Upstream: core validation's ValidatePodTemplateSpec. */
export function validateTemplate(template: PodTemplate | undefined, path: string): FieldError[] {
  const { annotations = {}, labels } = template?.metadata ?? {}
  const spec = template?.spec ?? { containers: [] }
  return [
    ...validateLabels(labels, `${path}.labels`),
    ...validateAnnotations(annotations, `${path}.annotations`),
    ...validatePodAnnotations(annotations, spec, `${path}.annotations`),
    ...validatePodSpec(spec, "", false, `${path}.spec`),
    ...profileMismatches(annotations, spec, `${path}.spec`),
    ...(spec.ephemeralContainers?.length
      ? [forbidden(`${path}.spec.ephemeralContainers`, "ephemeral containers not allowed in pod template")]
      : []),
  ]
}

/** Validates a template of long-running Pods, for a controller that selects them with `selector`. */
export function validateLongRunningTemplate(
  template: PodTemplate | undefined,
  selector: SelectorObject | undefined,
  kind: string,
  path: string,
): FieldError[] {
  const { restartPolicy, activeDeadlineSeconds } = template?.spec ?? {}
  const errors = [...mismatch(template, selector, path), ...validateTemplate(template, path)]
  if (restartPolicy !== "Always")
    errors.push(notSupported(`${path}.spec.restartPolicy`, restartPolicy ?? "", ["Always"]))
  if (activeDeadlineSeconds === undefined) return errors
  return [
    ...errors,
    forbidden(`${path}.spec.activeDeadlineSeconds`, `activeDeadlineSeconds in ${kind} is not Supported`),
  ]
}

function mismatch(template: PodTemplate | undefined, selector: SelectorObject | undefined, path: string): FieldError[] {
  // A missing selector matches nothing, so it is a mismatch whatever the template's labels are.
  const found = selector ? fromObject(selector) : undefined
  if (found && !found.ok) return []
  const labels = template?.metadata?.labels
  return found && matches(found.value, labels)
    ? []
    : [invalid(`${path}.metadata.labels`, labels ?? null, "`selector` does not match template `labels`")]
}
