// What a request asks for, beside the role that grants it or comes closest.
import {
  accountOfUser,
  findGrant,
  grantsOf,
  roleOf,
  type Binding,
  type Identity,
  type Policy,
} from "../../../../core/api/rbac/policy.ts"
import { resourcePath, ruleAllows, type Action, type PolicyRule } from "../../../../core/api/rbac/rules.ts"
import { evidenceOf, type Reason } from "../../cause.ts"
import {
  fact,
  fieldOf,
  kubectl,
  listed,
  pair,
  scopeCard,
  type Card,
  type Evidence,
  type Field,
} from "../../evidence.ts"
import { words } from "../../phrases.ts"

/** "system:serviceaccount:shop:ci" is "shop/ci". */
export const shortUser = (name: string): string => name.replace(/^system:serviceaccount:([^:]+):/, "$1/")

export const bindingKey = ({ metadata: { name, namespace } }: Binding): string =>
  namespace ? `rolebindings/${namespace}/${name}` : `clusterrolebindings/${name}`

const isBuiltIn = ({ metadata: { name } }: Binding): boolean => /^(system:|kubeadm:|cluster-admin$)/.test(name)

/** The fields of a rule, each with what the request has there. */
const aspectsOf = (
  action: Action,
): readonly (readonly [
  field: "verbs" | "resources" | "apiGroups" | "resourceNames",
  label: string,
  asked: string,
])[] => [
  ["verbs", "verb", action.verb],
  ["resources", "resource", resourcePath(action)],
  ["apiGroups", "apiGroup", action.apiGroup],
  ["resourceNames", "name", action.name],
]

const requestBy = (user: Identity): Card => ({ kind: words("request-by"), name: shortUser(user.name) })
const listPermissions = (user: Identity, { namespace }: Action): string =>
  kubectl(`auth can-i --list --as=${user.name}`, namespace)
const bindingField = (binding: Binding, path: string): Field => ({ ...fieldOf(binding, path), kind: binding.kind })

/** The rule that allows a request. */
export function grantEvidence(policy: Policy, user: Identity, action: Action): Evidence | undefined {
  const binding = action.isResourceRequest ? findGrant(policy, user, action)?.binding : undefined
  return binding && ruleEvidence(policy, binding, user, action)
}

/** `nearMiss` is about the binding that comes closest to allowing the request. */
export function refusalByRoles(
  policy: Policy,
  user: Identity,
  action: Action,
  nearMiss?: Reason,
): Evidence | undefined {
  if (!action.isResourceRequest) return undefined
  const closest = policy.bindings.find((each) => bindingKey(each) === nearMiss?.subject && !isBuiltIn(each))
  if (closest) return evidenceOf(nearMiss) ?? ruleEvidence(policy, closest, user, action)
  const own = grantsOf(policy, user, action.namespace).find(({ binding }) => !isBuiltIn(binding))
  if (own) return ruleEvidence(policy, own.binding, user, action)
  return {
    cards: [requestBy(user), scopeCard(action.namespace)],
    rows: [pair(fact(action.verb, resourcePath(action)), fact(words("bindings-for-user"), listed([])), false)],
    command: listPermissions(user, action),
  }
}

export function subjectEvidence(binding: Binding, user: Identity, action: Action): Evidence {
  const { kind, metadata, subjects = [] } = binding
  const homeOf = ({ kind: own, namespace }: (typeof subjects)[number]): string =>
    own === "ServiceAccount" ? `${namespace || (metadata.namespace ?? "")}/` : ""
  const texts = subjects.map((each) => `${each.kind} ${homeOf(each)}${each.name}`)
  const asking = `${accountOfUser(user.name) ? "ServiceAccount" : "User"} ${shortUser(user.name)}`
  return {
    cards: [requestBy(user), { kind, name: metadata.name }],
    rows: [pair(fact("user", asking), fact("subjects", listed(texts)), false)],
    field: bindingField(binding, "subjects"),
    command: listPermissions(user, action),
  }
}

export function namespaceEvidence(binding: Binding, user: Identity, action: Action): Evidence {
  const { kind, metadata } = binding
  const asked = fact("namespace", action.namespace || words("all-namespaces"))
  return {
    cards: [requestBy(user), { kind, name: metadata.name }],
    rows: [pair(asked, fact("namespace", metadata.namespace), false)],
    field: bindingField(binding, action.namespace ? "metadata.namespace" : "kind"),
    command: listPermissions(user, action),
  }
}

const missingRoleEvidence = (binding: Binding): Evidence => {
  const { kind, metadata, roleRef } = binding
  const missing = fact(roleRef.kind, words("missing", { name: roleRef.name }))
  return {
    cards: [{ kind, name: metadata.name }, scopeCard()],
    rows: [pair(fact("roleRef", `${roleRef.kind} ${roleRef.name}`), missing, false)],
    field: bindingField(binding, "roleRef.name"),
    command: kubectl(`describe ${kind.toLowerCase()} ${metadata.name}`, metadata.namespace),
  }
}

/** The request, beside the rule of a binding's role that is most like it. */
function ruleEvidence(policy: Policy, binding: Binding, user: Identity, action: Action): Evidence {
  const { roleRef } = binding
  const role = roleOf(policy, binding)
  if (!role) return missingRoleEvidence(binding)
  const rules = role.rules ?? []
  const anything = { verbs: ["*"], resources: ["*"], apiGroups: ["*"], resourceNames: [] }
  const allows = (rule: PolicyRule, field: keyof typeof anything): boolean =>
    ruleAllows({ ...anything, [field]: rule[field] ?? [] }, action)
  // The resource says most about which rule was meant.
  const scoreOf = (rule: PolicyRule): number =>
    aspectsOf(action).reduce((sum, [field]) => sum + (allows(rule, field) ? (field === "resources" ? 2 : 1) : 0), 0)
  const [rule = { verbs: [] }] = rules.toSorted((a, b) => scoreOf(b) - scoreOf(a))
  const shown = aspectsOf(action).filter(
    ([field]) => field === "verbs" || field === "resources" || !allows(rule, field),
  )
  const [wrong] = shown.find(([field]) => !allows(rule, field)) ?? []
  const quoted = (values: readonly string[]): readonly string[] => values.map((value) => value || '""')
  return {
    cards: [requestBy(user), { kind: roleRef.kind, name: roleRef.name }],
    rows: shown.map(([field, label, asked]) =>
      pair(
        fact(label, field === "apiGroups" ? quoted([asked])[0] : asked),
        fact(field, listed(quoted(rule[field] ?? []), asked)),
        allows(rule, field),
      ),
    ),
    field: {
      ...fieldOf(role, `rules[${Math.max(0, rules.indexOf(rule))}]${wrong ? `.${wrong}` : ""}`),
      kind: roleRef.kind,
    },
    command: listPermissions(user, action),
  }
}
