import type { IPolicyRule } from "kubernetes-models/rbac.authorization.k8s.io/v1"
import { invalid, required, type FieldError } from "../../field-error.ts"

/** Validates the rules of a Role or ClusterRole. */
export const rulesErrors = (rules: readonly IPolicyRule[], isNamespaced: boolean): FieldError[] =>
  rules.flatMap((rule, i) => ruleErrors(rule, isNamespaced, `rules[${i}]`))

/** Validates one rule, which covers either resources or non-resource URLs. Upstream: ValidatePolicyRule. */
function ruleErrors(
  { verbs = [], nonResourceURLs: urls = [], apiGroups = [], resources = [], resourceNames = [] }: Partial<IPolicyRule>,
  isNamespaced: boolean,
  at: string,
): FieldError[] {
  const errors = verbs.length ? [] : [required(`${at}.verbs`, "verbs must contain at least one value")]
  if (urls.length) {
    if (isNamespaced)
      errors.push(invalid(`${at}.nonResourceURLs`, urls, "namespaced rules cannot apply to non-resource URLs"))
    if (apiGroups.length || resources.length || resourceNames.length)
      errors.push(
        invalid(`${at}.nonResourceURLs`, urls, "rules cannot apply to both regular resources and non-resource URLs"),
      )
    return errors
  }
  if (!apiGroups.length) errors.push(required(`${at}.apiGroups`, "resource rules must supply at least one api group"))
  return resources.length
    ? errors
    : [...errors, required(`${at}.resources`, "resource rules must supply at least one resource")]
}
