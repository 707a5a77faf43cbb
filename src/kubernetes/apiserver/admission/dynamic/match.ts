// Decides which requests a webhook, policy or binding applies to.
// https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#matching-requests-rules
import { fromObject, matches, type Labels, type SelectorObject } from "../../../../core/api/selectors.ts"
import type { Resource } from "../../resources.ts"
import type { Attributes } from "../plugin.ts"

export interface Rule {
  readonly operations?: readonly string[]
  readonly apiGroups?: readonly string[]
  readonly apiVersions?: readonly string[]
  readonly resources?: readonly string[]
  readonly resourceNames?: readonly string[]
  readonly scope?: string
}

export interface Criteria {
  readonly namespaceSelector?: SelectorObject
  readonly objectSelector?: SelectorObject
  readonly matchPolicy?: string
  readonly resourceRules?: readonly Rule[]
  readonly excludeResourceRules?: readonly Rule[]
}

export interface Target {
  readonly operation: string
  readonly group: string
  readonly version: string
  readonly resource: string
  readonly subresource: string
  readonly name: string
  readonly namespaced: boolean
}

const lists = (values: readonly string[] = [], value: string): boolean => values.includes("*") || values.includes(value)

export function ruleMatches(rule: Rule, target: Target): boolean {
  const { scope = "*", resources = [], resourceNames = [] } = rule
  return (
    (scope === "*" || scope === (target.namespaced ? "Namespaced" : "Cluster")) &&
    lists(rule.operations, target.operation) &&
    lists(rule.apiGroups, target.group) &&
    lists(rule.apiVersions, target.version) &&
    resources.some((pattern) => {
      const [resource = "", subresource = ""] = pattern.split("/")
      return lists([resource], target.resource) && lists([subresource], target.subresource)
    }) &&
    (resourceNames.length === 0 || resourceNames.includes(target.name))
  )
}

/** The version of the requested resource that a rule names: the requested one, or else an equivalent one. */
function resourceMatching(
  rules: readonly Rule[],
  matchPolicy: string | undefined,
  attributes: Attributes,
): Resource | undefined {
  const { operation, subresource, name, resource, resources } = attributes
  const equivalents = matchPolicy === "Exact" ? [] : resources.under(resource.prefix)
  return [resource, ...equivalents].find(({ kind: { group, version, plural, namespaced } }) =>
    rules.some((rule) =>
      ruleMatches(rule, { operation, group, version, resource: plural, subresource, name, namespaced }),
    ),
  )
}

/**
 * The resource under which a request matches the rules, or undefined. An empty rule list, as in a binding, matches
 * everything.
 */
export function matchRules(criteria: Criteria, attributes: Attributes): Resource | undefined {
  const { resourceRules, excludeResourceRules = [], matchPolicy } = criteria
  if (resourceMatching(excludeResourceRules, matchPolicy, attributes)) return undefined
  return resourceRules ? resourceMatching(resourceRules, matchPolicy, attributes) : attributes.resource
}

export function selects(selector: SelectorObject | undefined, labels: Labels | undefined): boolean {
  const parsed = fromObject(selector ?? {})
  return parsed.ok && matches(parsed.value, labels)
}

/** `namespaceLabels` is undefined for cluster-scoped objects other than Namespaces, which every namespace selector matches. */
export function matchSelectors(
  { namespaceSelector, objectSelector }: Criteria,
  { object, old }: Pick<Attributes, "object" | "old">,
  namespaceLabels: Labels | undefined,
): boolean {
  if (namespaceLabels && !selects(namespaceSelector, namespaceLabels)) return false
  return [object, old].some((each) => each && selects(objectSelector, each.metadata.labels))
}
