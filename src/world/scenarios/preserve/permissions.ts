// The permissions that users, groups and ServiceAccounts have gained and lost, whichever roles and bindings did that.
import {
  accountOfUser,
  accountUser,
  grantsOf,
  roleOf,
  rulesOf,
  type Binding,
  type Identity,
  type Policy,
  type Role,
  type Subject,
} from "../../../core/api/rbac/policy.ts"
import { uncovered } from "../../../core/api/rbac/rules.ts"
import { equalJson } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import { hasEffect, permissionText } from "../conditions/access.ts"
import type { Change } from "./change.ts"
import { counterpartIn, ofKind, type Inventory } from "./inventory.ts"

export const rbacKinds: readonly string[] = ["Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding"]

const policyOf = derived((inventory: Inventory): Policy => ({
  roles: ofKind(inventory, "Role", "ClusterRole") as Role[],
  bindings: ofKind(inventory, "RoleBinding", "ClusterRoleBinding") as Binding[],
}))

export const permissionChanges = (before: Inventory, after: Inventory): readonly Change[] => [
  ...surplus(after, before).map(({ subject, verb, resource, scope, where }): Change => {
    const aspect = `${verb} ${resource}`.includes("*") ? "wildcard" : "grant"
    return { ...subject, aspect, details: [verb, resource, scope], text: `may now ${verb} ${resource} ${where}` }
  }),
  ...surplus(before, after).map(({ subject, verb, resource, scope, where }): Change => {
    const text = `may no longer ${verb} ${resource} ${where}`
    return { ...subject, aspect: "revoke", details: [verb, resource, scope], text }
  }),
]

interface Permission {
  readonly subject: Pick<Change, "kind" | "name" | "namespace" | "scopes">
  readonly verb: string
  readonly resource: string
  /** A namespace, or "cluster". */
  readonly scope: string
  readonly where: string
}

/** What the bindings of `more` allow, and those of `less` do not. */
function surplus(more: Inventory, less: Inventory): readonly Permission[] {
  const isInBoth = (object: Role | Binding): boolean => equalJson(object, counterpartIn(less, object))
  return policyOf(more).bindings.flatMap((binding) => {
    const role = roleOf(policyOf(more), binding)
    if (!role || (isInBoth(role) && isInBoth(binding))) return []
    const scope = binding.metadata.namespace ?? ""
    const where = scope ? `in the namespace ${scope}` : "in the whole cluster"
    return (binding.subjects ?? []).flatMap((each) => {
      const { identity, ...subject } = holderOf(each, scope)
      const held = rulesOf(grantsOf(policyOf(less), identity, scope))
      return uncovered(held, role.rules ?? [])
        .filter(hasEffect)
        .map((rule) => {
          const [verb = "", resource = ""] = permissionText(rule).split(" ")
          return { subject, verb, resource, scope: scope || "cluster", where }
        })
    })
  })
}

/** A ServiceAccount is the same subject whether a binding names it as such or as a user. */
function holderOf(subject: Subject, scope: string): Permission["subject"] & { readonly identity: Identity } {
  const { kind, name } = subject
  const account = kind === "ServiceAccount" ? { namespace: subject.namespace || scope, name } : accountOfUser(name)
  if (account && kind !== "Group") {
    const identity = accountUser(account.namespace, account.name)
    return { kind: "ServiceAccount", ...account, scopes: [account.namespace, scope || "cluster"], identity }
  }
  const identity = kind === "Group" ? { name: "", groups: [name] } : { name, groups: ["system:authenticated"] }
  return { kind, name, namespace: "", scopes: [name, scope || "cluster"], identity }
}
