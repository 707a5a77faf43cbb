import type { IDeploymentSpec } from "kubernetes-models/apps/v1"
import { invalid, required, type FieldError } from "../../field-error.ts"
import { validateSelector } from "../../rules/selector-rules.ts"
import { fromObject } from "../../selectors.ts"

/**
 * Requires a selector that is present, non-empty and valid. `kind` appears in the error for an empty selector.
 * ReplicaSets use the default, "deployment", as upstream's message does.
 */
export function requiredSelector(
  selector: IDeploymentSpec["selector"] | undefined,
  kind = "deployment",
  unreadable = "invalid label selector",
): FieldError[] {
  const path = "spec.selector"
  if (!selector) return [required(path)]
  const empty = Object.keys(selector.matchLabels ?? {}).length + (selector.matchExpressions?.length ?? 0) === 0
  return [
    ...validateSelector(selector, path),
    ...(empty ? [invalid(path, selector, `empty selector is invalid for ${kind}`)] : []),
    ...(fromObject(selector).ok ? [] : [invalid(path, selector, unreadable)]),
  ]
}
