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
import type { Reason } from "../../../why/contract.ts"
import type { Evidence, Field } from "../../../path/contract.ts"
import { fact, fieldOf, kubectl, listed, pair, scopeCard, words } from "../../evidence.ts"

/** "system:serviceaccount:shop:ci" is "shop/ci". */
export const shortUser = (name: string): string => name.replace(/^system:serviceaccount:([^:]+):/, "$1/")

const keyOf = ({ metadata: { name, namespace } }: Binding): string =>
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

/** `nearMiss` is the first reason after the refusal itself, if the request was refused. */
export function authorizationEvidence(
  policy: Policy,
  user: Identity,
  action: Action,
  isAllowed: boolean,
  nearMiss: Reason | undefined,
): Evidence | undefined {
  if (!action.isResourceRequest) return undefined
  const request = { kind: words("request-by"), name: shortUser(user.name) }
  const command = kubectl(`auth can-i --list --as=${user.name}`, action.namespace)
  const binding = isAllowed
    ? findGrant(policy, user, action)?.binding
    : (policy.bindings.find((each) => keyOf(each) === nearMiss?.subject && !isBuiltIn(each)) ??
      grantsOf(policy, user, action.namespace).find((grant) => !isBuiltIn(grant.binding))?.binding)
  if (!binding) {
    const asked = fact(action.verb, resourcePath(action))
    const scope = scopeCard(action.namespace)
    return isAllowed
      ? undefined
      : { cards: [request, scope], rows: [pair(asked, fact(words("bindings-for-user"), listed([])), false)], command }
  }
  const { name, namespace = "" } = binding.metadata
  const ofBinding = (path: string): Field => ({
    ...fieldOf(binding, path),
    kind: binding.kind,
  })
  const cards = [request, { kind: binding.kind, name }] as const
  const role = roleOf(policy, binding)
  const { roleRef, subjects = [] } = binding
  if (!role)
    return {
      cards: [cards[1], scopeCard()],
      rows: [
        pair(
          fact("roleRef", `${roleRef.kind} ${roleRef.name}`),
          fact(roleRef.kind, words("missing", { name: roleRef.name })),
          false,
        ),
      ],
      field: ofBinding("roleRef.name"),
      command: kubectl(`describe ${binding.kind.toLowerCase()} ${name}`, namespace),
    }
  const miss = nearMiss?.subject === keyOf(binding) ? nearMiss.say : undefined
  if (miss === "not/other-subject") {
    const texts = subjects.map(
      (each) => `${each.kind} ${each.kind === "ServiceAccount" ? `${each.namespace || namespace}/` : ""}${each.name}`,
    )
    const own = `${accountOfUser(user.name) ? "ServiceAccount" : "User"} ${shortUser(user.name)}`
    return {
      cards,
      rows: [pair(fact("user", own), fact("subjects", listed(texts)), false)],
      field: ofBinding("subjects"),
      command,
    }
  }
  if (miss === "not/other-namespace") {
    const row = pair(
      fact("namespace", action.namespace || words("all-namespaces")),
      fact("namespace", namespace),
      false,
    )
    return { cards, rows: [row], field: ofBinding(action.namespace ? "metadata.namespace" : "kind"), command }
  }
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
    cards: [request, { kind: roleRef.kind, name: roleRef.name }],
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
    command,
  }
}
