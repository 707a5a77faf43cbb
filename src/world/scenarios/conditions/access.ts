// Expressions about permissions and selectors.
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { bootstrapPolicy } from "../../../core/api/rbac/bootstrap/index.ts"
import {
  accountOfUser,
  accountUser,
  allGrantsOf,
  findGrant,
  grantsOf,
  rulesOf,
  type Binding,
  type Identity,
  type Policy,
} from "../../../core/api/rbac/policy.ts"
import { breakDown, resourceAction, ruleAllows, type Action, type PolicyRule } from "../../../core/api/rbac/rules.ts"
import { fromObject, matches, type Labels, type SelectorObject } from "../../../core/api/selectors.ts"
import { isObject } from "../../../core/base/json.ts"
import { derived, memoised } from "../../../core/base/memo.ts"
import { asText, type Vocabulary } from "../../../core/cel/compile.ts"
import { listOf } from "../../../core/cel/types.ts"
import { NoValue } from "../../../core/cel/values.ts"
import { etcdDown, kindOf } from "./objects.ts"
import type { EvalContext } from "./eval-context.ts"

function policyIn({ reader: { store } }: EvalContext): Policy {
  if (!store) throw new NoValue(etcdDown)
  const list = (name: string) => {
    const kind = kindOf(store, name)
    return kind instanceof NoValue ? [] : store.objects(kind)
  }
  const roles = ["clusterroles", "roles"].flatMap(list)
  const bindings = ["clusterrolebindings", "rolebindings"].flatMap(list) as Binding[]
  if (!areSame(roles, last.policy.roles) || !areSame(bindings, last.policy.bindings)) last.policy = { roles, bindings }
  return last.policy
}

/** A policy's index is built once for each Policy value, and goals query it several times every 100 ms. */
const last: { policy: Policy } = { policy: { roles: [], bindings: [] } }

const areSame = (a: readonly object[], b: readonly object[]): boolean =>
  a.length === b.length && a.every((each, i) => each === b[i])

/** The user that `kubectl --as` would impersonate. */
export function userNamed(name: string): Identity {
  const account = accountOfUser(name)
  return account ? accountUser(account.namespace, account.name) : { name, groups: ["system:authenticated"] }
}

/** "get pods/log", "list deployments.apps" or "get /healthz". */
export function permissionText({ verbs, apiGroups, resources, nonResourceURLs }: PolicyRule): string {
  const [resource = "", ...subresource] = (resources?.[0] ?? "").split("/")
  const target = [apiGroups?.[0] ? `${resource}.${apiGroups[0]}` : resource, ...subresource].join("/")
  return `${verbs[0]} ${nonResourceURLs?.[0] ?? target}`
}

const builtinResources = new Set(builtinRegistry.kinds.map(({ plural }) => plural))
const builtinGroups = new Set(["extensions", ...builtinRegistry.kinds.map(({ group }) => group)])
const servedResources = new Set(builtinRegistry.kinds.map(({ group, plural }) => `${plural}.${group}`))

/**
 * False for a built-in resource in a group that does not have it, such as `pods.apps`. A rule that lists several groups
 * and resources has such combinations, and they permit no request.
 */
export function hasEffect({ apiGroups: [group = ""] = [], resources: [target = ""] = [] }: PolicyRule): boolean {
  const [resource = ""] = target.split("/")
  return !builtinGroups.has(group) || !builtinResources.has(resource) || servedResources.has(`${resource}.${group}`)
}

const defaultBindings = new Set(bootstrapPolicy.bindings.map(({ metadata }) => metadata.name))

/** By policy, namespace and user. A role such as `view` has hundreds of permissions, so each list is made once. */
const permissionsIn = derived((policy: Policy) =>
  memoised((namespace) => memoised((name) => addedPermissions(policy, userNamed(name), namespace))),
)

const grantsIn = (policy: Policy, user: Identity, namespace: string): ReturnType<typeof grantsOf> =>
  namespace === "*" ? allGrantsOf(policy, user) : grantsOf(policy, user, namespace)

/** `target` is like "secrets", "deployments.apps" or "pods/log", and `verbs` like "get,list". */
export function actionsOn(target: string, verbs: string): readonly Action[] {
  const [, resource = "", apiGroup = "", subresource = ""] = /^([^./]*)\.?([^/]*)\/?(.*)$/.exec(target) ?? []
  return verbs.split(",").map((verb) => resourceAction({ verb: verb.trim(), resource, apiGroup, subresource }))
}

function addedPermissions(policy: Policy, user: Identity, namespace: string): readonly string[] {
  const added = grantsIn(policy, user, namespace).filter(
    ({ binding: { metadata }, subject }) =>
      subject.kind !== "Group" || metadata.namespace || !defaultBindings.has(metadata.name),
  )
  return [...new Set(rulesOf(added).flatMap(breakDown).filter(hasEffect).map(permissionText))].sort()
}

export const permissionsOf = (evalContext: EvalContext, user: string, namespace: string): readonly string[] =>
  permissionsIn(policyIn(evalContext))(namespace)(user)

/** The bindings that give a user any of the verbs on any object of a resource. */
export function bindingsThatAllow(
  evalContext: EvalContext,
  user: string,
  verbs: string,
  target: string,
  namespace: string,
): readonly Binding[] {
  const actions = actionsOn(target, verbs)
  const allows = (rule: PolicyRule): boolean =>
    actions.some((action) => ruleAllows({ ...rule, resourceNames: [] }, action))
  return grantsIn(policyIn(evalContext), userNamed(user), namespace)
    .filter((grant) => rulesOf([grant]).some(allows))
    .map(({ binding }) => binding)
}

export const accessFunctions: Vocabulary<EvalContext>["functions"] = {
  can: {
    takes: ["string", "string", "string", "string", "string"],
    optional: 2,
    gives: "bool",
    run(evalContext, user = "", verbs = "", target = "", namespace = "default", name = "") {
      const [policy, identity] = [policyIn(evalContext), userNamed(asText(user))]
      const where = { namespace: asText(namespace), name: asText(name) }
      return actionsOn(asText(target), asText(verbs)).every((action) =>
        findGrant(policy, identity, { ...action, ...where }),
      )
    },
  },
  canAny: {
    takes: ["string", "string", "string", "string"],
    optional: 1,
    gives: "bool",
    run: (evalContext, user = "", verbs = "", target = "", namespace = "default") =>
      bindingsThatAllow(evalContext, asText(user), asText(verbs), asText(target), asText(namespace)).length > 0,
  },
  permissions: {
    takes: ["string", "string"],
    optional: 1,
    gives: listOf("string"),
    run: (evalContext, name = "", namespace = "default") => permissionsOf(evalContext, asText(name), asText(namespace)),
  },
  selects: {
    takes: ["dyn", "dyn"],
    gives: "bool",
    run(_, selector = null, labels = null) {
      if (!isObject(selector) || !isObject(labels))
        return new NoValue("selects takes a label selector and a map of labels")
      const isWellFormed = Object.entries(selector).every(([field, value]) =>
        field === "matchExpressions"
          ? Array.isArray(value) && value.every(isObject)
          : field === "matchLabels" && isObject(value),
      )
      if (!isWellFormed) return new NoValue("a label selector has matchLabels and matchExpressions")
      const parsed = fromObject(selector as SelectorObject)
      return parsed.ok ? matches(parsed.value, labels as Labels) : new NoValue(parsed.error)
    },
  },
}
