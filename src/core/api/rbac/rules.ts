// Matching and comparing RBAC rules. https://kubernetes.io/docs/reference/access-authn-authz/rbac/
import { goQuote } from "../go-text.ts"

export type PolicyRule = {
  readonly verbs: readonly string[]
  readonly apiGroups?: readonly string[]
  readonly resources?: readonly string[]
  readonly resourceNames?: readonly string[]
  readonly nonResourceURLs?: readonly string[]
}

/** A request's attributes, as authorizers see them. A `RequestInfo` satisfies this type. */
export interface Action {
  readonly verb: string
  /** False for URLs such as /healthz, of which only `path` counts. */
  readonly isResourceRequest: boolean
  readonly path: string
  readonly apiGroup: string
  readonly resource: string
  readonly subresource: string
  readonly namespace: string
  readonly name: string
  readonly fieldSelector?: string
}

/** An action on a resource. Fields that are left out are empty. */
export const resourceAction = (fields: Partial<Action> & Pick<Action, "verb" | "resource">): Action => ({
  isResourceRequest: true,
  path: "",
  apiGroup: "",
  subresource: "",
  namespace: "",
  name: "",
  ...fields,
})

export const pathAction = (verb: string, path: string): Action =>
  resourceAction({ verb, resource: "", isResourceRequest: false, path })

/** "pods" or "pods/log". */
export const resourcePath = ({ resource, subresource }: Pick<Action, "resource" | "subresource">): string =>
  subresource === "" ? resource : `${resource}/${subresource}`

const lists = (values: readonly string[] | undefined, value: string): boolean =>
  values !== undefined && (values.includes(value) || values.includes("*"))

export function ruleAllows(rule: PolicyRule, action: Action): boolean {
  if (!lists(rule.verbs, action.verb)) return false
  if (!action.isResourceRequest) return rule.nonResourceURLs?.some((url) => urlMatches(url, action.path)) ?? false
  const { resources, resourceNames } = rule
  return (
    lists(rule.apiGroups, action.apiGroup) &&
    (lists(resources, resourcePath(action)) ||
      (action.subresource !== "" && resources?.includes(`*/${action.subresource}`) === true)) &&
    (!resourceNames?.length || resourceNames.includes(action.name))
  )
}

const urlMatches = (pattern: string, path: string): boolean =>
  pattern === path || (pattern.endsWith("*") && path.startsWith(pattern.replace(/\*+$/, "")))

/** Splits a rule into rules of one verb and one resource, name or URL each. */
export function breakDown(rule: PolicyRule): readonly PolicyRule[] {
  const { apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule
  // The escalation check runs before validation, so the verbs may be missing.
  const verbs = rule.verbs ?? []
  const names = resourceNames.length > 0 ? resourceNames.map((name) => ({ resourceNames: [name] })) : [{}]
  return [
    ...apiGroups.flatMap((group) =>
      resources.flatMap((resource) =>
        verbs.flatMap((verb) =>
          names.map((name) => ({ verbs: [verb], apiGroups: [group], resources: [resource], ...name })),
        ),
      ),
    ),
    ...nonResourceURLs.flatMap((url) => verbs.map((verb) => ({ verbs: [verb], nonResourceURLs: [url] }))),
  ]
}

/** The permissions of `requested` that `held` does not include, one per rule. */
export const uncovered = (held: readonly PolicyRule[], requested: readonly PolicyRule[]): readonly PolicyRule[] =>
  requested.flatMap(breakDown).filter((single) => !held.some((rule) => covers(rule, single)))

function covers(rule: PolicyRule, single: PolicyRule): boolean {
  const verb = single.verbs[0] ?? ""
  const url = single.nonResourceURLs?.[0]
  if (url !== undefined) return ruleAllows(rule, pathAction(verb, url))
  const name = single.resourceNames?.[0]
  if (name === undefined && rule.resourceNames?.length) return false
  const [resource = "", ...below] = (single.resources?.[0] ?? "").split("/")
  const apiGroup = single.apiGroups?.[0] ?? ""
  return ruleAllows(rule, resourceAction({ verb, apiGroup, resource, subresource: below.join("/"), name: name ?? "" }))
}

/** Identifies the target of a rule that names one resource of one group, and at most one object. */
export function simpleTarget({
  apiGroups,
  resources,
  resourceNames = [],
  nonResourceURLs,
}: PolicyRule): string | undefined {
  const isSimple = apiGroups?.length === 1 && resources?.length === 1 && resourceNames.length <= 1
  return isSimple && !nonResourceURLs?.length ? JSON.stringify([apiGroups, resources, resourceNames]) : undefined
}

/** Merges the verbs of rules that have the same simple target. */
export function compact(rules: readonly PolicyRule[]): readonly PolicyRule[] {
  const merged = new Map<string, PolicyRule>()
  const others: PolicyRule[] = []
  for (const rule of rules) {
    const target = simpleTarget(rule)
    if (target === undefined) others.push(rule)
    else merged.set(target, { ...rule, verbs: [...new Set([...(merged.get(target)?.verbs ?? []), ...rule.verbs])] })
  }
  return [...others, ...merged.values()]
}

/** A list as Go's `%q` prints it. */
export const quotedList = (values: readonly string[]): string => `[${values.map(goQuote).join(" ")}]`

/** `{APIGroups:[""], Resources:["pods"], Verbs:["get"]}` */
export function ruleText({ apiGroups, resources, nonResourceURLs, resourceNames, verbs }: PolicyRule): string {
  const fields = {
    APIGroups: apiGroups,
    Resources: resources,
    NonResourceURLs: nonResourceURLs,
    ResourceNames: resourceNames,
    Verbs: verbs,
  }
  const parts = Object.entries(fields).flatMap(([name, values]) =>
    values?.length ? `${name}:${quotedList(values)}` : [],
  )
  return `{${parts.join(", ")}}`
}
