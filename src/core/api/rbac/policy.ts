// The RBAC authorizer: which bindings apply to a user, and what their roles allow.
import { derived } from "../../base/memo.ts"
import { goQuote } from "../go-text.ts"
import type { ApiObject } from "../meta.ts"
import type { SelectorObject } from "../selectors.ts"
import { ruleAllows, type Action, type PolicyRule } from "./rules.ts"

export const rbacGroup = "rbac.authorization.k8s.io"

/** Members of this group bypass authorization. */
export const mastersGroup = "system:masters"

/** A Role or a ClusterRole. */
export type Role = ApiObject & {
  readonly rules?: readonly PolicyRule[] | null
  readonly aggregationRule?: { readonly clusterRoleSelectors?: readonly SelectorObject[] }
}

export type Subject = {
  readonly kind: string
  readonly name: string
  readonly namespace?: string
  readonly apiGroup?: string
}

/** A RoleBinding or a ClusterRoleBinding. */
export type Binding = ApiObject & {
  readonly roleRef: { readonly kind: string; readonly name: string; readonly apiGroup?: string }
  readonly subjects?: readonly Subject[]
}

/** All RBAC objects of a cluster. Those without a namespace are cluster-wide. Never changed, so its index is cached. */
export interface Policy {
  readonly roles: readonly Role[]
  readonly bindings: readonly Binding[]
}

export interface Identity {
  readonly name: string
  readonly groups: readonly string[]
}

/** One subject of one binding. */
export interface Grant {
  readonly binding: Binding
  readonly subject: Subject
  /** Undefined if the binding refers to a role that does not exist. */
  readonly role: Role | undefined
}

const accountPrefix = "system:serviceaccount:"

export const accountUser = (namespace: string, name: string): Identity => ({
  name: `${accountPrefix}${namespace}:${name}`,
  groups: ["system:serviceaccounts", `system:serviceaccounts:${namespace}`, "system:authenticated"],
})

/** The ServiceAccount that a user name denotes, if any. */
export function accountOfUser(user: string): { readonly namespace: string; readonly name: string } | undefined {
  if (!user.startsWith(accountPrefix)) return undefined
  const [namespace, name, ...more] = user.slice(accountPrefix.length).split(":")
  return namespace && name && more.length === 0 ? { namespace, name } : undefined
}

/** The user name that a User or ServiceAccount subject matches. A ServiceAccount defaults to the binding's namespace. */
function userOfSubject({ kind, name, namespace }: Subject, binding: Binding): string | undefined {
  if (kind === "User") return name
  const home = namespace || binding.metadata.namespace
  return kind === "ServiceAccount" && home ? `${accountPrefix}${home}:${name}` : undefined
}

const roleKey = (namespace: string | undefined, name: string): string => `${namespace ?? ""}/${name}`

const rolesOf = derived(
  ({ roles }: Policy) => new Map(roles.map((role) => [roleKey(role.metadata.namespace, role.metadata.name), role])),
)

/** The role that a binding refers to. */
export const roleOf = (policy: Policy, { roleRef, metadata }: Binding): Role | undefined =>
  rolesOf(policy).get(roleKey(roleRef.kind === "Role" ? metadata.namespace : "", roleRef.name))

const indexOf = derived((policy: Policy) => {
  const users = new Map<string, Grant[]>()
  const groups = new Map<string, Grant[]>()
  for (const binding of policy.bindings)
    for (const subject of binding.subjects ?? []) {
      const [grants, key] = subject.kind === "Group" ? [groups, subject.name] : [users, userOfSubject(subject, binding)]
      if (key === undefined) continue
      if (!grants.has(key)) grants.set(key, [])
      grants.get(key)?.push({ binding, subject, role: roleOf(policy, binding) })
    }
  return { users, groups }
})

const appliesIn = ({ binding: { metadata } }: Grant, namespace: string): boolean =>
  !metadata.namespace || metadata.namespace === namespace

/** The grants of a user in every namespace, one per binding. */
export function allGrantsOf(policy: Policy, user: Identity): readonly Grant[] {
  const { users, groups } = indexOf(policy)
  const grants = [...(users.get(user.name) ?? []), ...user.groups.flatMap((group) => groups.get(group) ?? [])]
  return grants.filter((grant, i) => grants.findIndex(({ binding }) => binding === grant.binding) === i)
}

/** The grants that apply to a user in a namespace; "" is the cluster scope. */
export const grantsOf = (policy: Policy, user: Identity, namespace: string): readonly Grant[] =>
  allGrantsOf(policy, user).filter((grant) => appliesIn(grant, namespace))

export const rulesOf = (grants: readonly Grant[]): readonly PolicyRule[] =>
  grants.flatMap(({ role }) => role?.rules ?? [])

export const roleAllows = (role: Role | undefined, action: Action): boolean =>
  role?.rules?.some((rule) => ruleAllows(rule, action)) ?? false

/** A grant that allows an action. RBAC has no deny rules, so any one is enough. Every API request calls this. */
export function findGrant(policy: Policy, user: Identity, action: Action): Grant | undefined {
  const { users, groups } = indexOf(policy)
  const allows = (grant: Grant): boolean => appliesIn(grant, action.namespace) && roleAllows(grant.role, action)
  let found = users.get(user.name)?.find(allows)
  for (const group of user.groups) found ??= groups.get(group)?.find(allows)
  return found
}

/** `RoleBinding "read/shop" of Role "reader" to User "jane"`, as in the audit log. */
export const grantText = derived(({ binding: { metadata, roleRef }, subject }: Grant): string => {
  const { name, namespace } = metadata
  const binding = namespace ? `RoleBinding ${goQuote(`${name}/${namespace}`)}` : `ClusterRoleBinding ${goQuote(name)}`
  const who = subject.kind === "ServiceAccount" ? `${subject.name}/${subject.namespace || namespace}` : subject.name
  return `${binding} of ${roleRef.kind} ${goQuote(roleRef.name)} to ${subject.kind} ${goQuote(who)}`
})

/** The errors of grants whose role does not exist, joined as Go joins errors; "" if there are none. */
export function missingRolesText(grants: readonly Grant[]): string {
  const errors = new Set(
    grants
      .filter(({ role }) => !role)
      .map(
        ({ binding: { roleRef } }) => `${roleRef.kind.toLowerCase()}.${rbacGroup} ${goQuote(roleRef.name)} not found`,
      ),
  )
  const joined = [...errors].join(", ")
  return errors.size > 1 ? `[${joined}]` : joined
}
