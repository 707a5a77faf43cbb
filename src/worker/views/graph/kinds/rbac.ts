// ServiceAccount → binding → role. The cluster's own roles and bindings are left out.
import type { ApiObject } from "../../../../core/api/meta.ts"
import type { Binding, Role } from "../../../../core/api/rbac/policy.ts"
import { optionalAddonNames } from "../../../../core/base/addons.ts"
import { derived } from "../../../../core/base/memo.ts"
import type { GraphKind, Reference } from "../contract.ts"
import { pluralOf, type ObjectIndex } from "../object-index.ts"

const rulesShown = 2

const isBuiltIn = ({ metadata }: ApiObject): boolean =>
  metadata.labels?.["kubernetes.io/bootstrapping"] !== undefined ||
  /^(system:|kubeadm:|orrery:|(kindnet|csi-controller)$)/.test(metadata.name)

const accountKeys = ({ subjects = [], metadata }: Binding): readonly string[] =>
  subjects
    .filter(({ kind }) => kind === "ServiceAccount")
    .map(({ namespace, name }) => `serviceaccounts/${namespace || metadata.namespace}/${name}`)

const roleKey = ({ roleRef, metadata }: Binding): string =>
  roleRef.kind === "Role" ? `roles/${metadata.namespace}/${roleRef.name}` : `clusterroles/${roleRef.name}`

const bindingsOf = derived((index: ObjectIndex): readonly Binding[] =>
  [...index.all]
    .filter(([key, object]) => ["rolebindings", "clusterrolebindings"].includes(pluralOf(key)) && !isBuiltIn(object))
    .map(([, binding]) => binding as Binding),
)

/** The keys of the accounts and roles that the drawn bindings refer to. */
const boundKeys = derived(
  (index: ObjectIndex): ReadonlySet<string> =>
    new Set(bindingsOf(index).flatMap((binding) => [...accountKeys(binding), roleKey(binding)])),
)

/** The keys of the ClusterRoleBindings and ClusterRoles that serve only accounts in the hidden namespaces of add-ons. */
export function hiddenAddonPermissions(index: ObjectIndex, hiddenNamespaces: readonly string[]): ReadonlySet<string> {
  const hidden: readonly string[] = optionalAddonNames.filter((name) => hiddenNamespaces.includes(name))
  const isHidden = ({ metadata, subjects = [] }: Binding): boolean =>
    !metadata.namespace && subjects.length > 0 && subjects.every(({ namespace = "" }) => hidden.includes(namespace))
  const bindings = bindingsOf(index)
  const keys = new Set(
    bindings.filter(isHidden).flatMap((each) => [`clusterrolebindings/${each.metadata.name}`, roleKey(each)]),
  )
  for (const binding of bindings) if (!isHidden(binding)) keys.delete(roleKey(binding))
  return keys
}

export const serviceAccount: GraphKind = {
  kind: "ServiceAccount",
  plural: "serviceaccounts",
  role: "attachment",
  describe({ metadata }, index, { key }) {
    const isImplicit = metadata.name === "default" || metadata.namespace === "kube-system"
    return isImplicit && !boundKeys(index).has(key) ? undefined : { status: { say: "identity" } }
  },
}

export const roleBinding: GraphKind<Binding> = {
  kind: "RoleBinding",
  plural: "rolebindings",
  role: "binding",
  describe(binding) {
    if (isBuiltIn(binding)) return undefined
    const { metadata, subjects = [] } = binding
    const others = subjects.filter(({ kind }) => kind !== "ServiceAccount").map(({ kind, name }) => `${kind} ${name}`)
    return {
      status: metadata.namespace
        ? { say: "appliesIn", about: { namespace: metadata.namespace } }
        : { say: "appliesEverywhere" },
      detail: others.join(", ") || undefined,
      references: [
        ...accountKeys(binding).map((key): Reference => ({ key, type: "subject", reversed: true })),
        { key: roleKey(binding), type: "grants" },
      ],
    }
  },
}

export const role: GraphKind<Role> = {
  kind: "Role",
  plural: "roles",
  role: "permissions",
  describe(object, index, { key }) {
    if (isBuiltIn(object) && !boundKeys(index).has(key)) return undefined
    const rules = (object.rules ?? []).map(
      ({ verbs, resources, nonResourceURLs }) =>
        `${verbs.join(", ")}: ${(resources ?? nonResourceURLs ?? []).join(", ")}`,
    )
    return {
      status: { say: "rules", about: { count: rules.length } },
      detail: rules.length <= rulesShown ? rules.join(" · ") || undefined : undefined,
    }
  },
}

export const clusterRoleBinding: typeof roleBinding = {
  ...roleBinding,
  kind: "ClusterRoleBinding",
  plural: "clusterrolebindings",
}
export const clusterRole: typeof role = { ...role, kind: "ClusterRole", plural: "clusterroles" }
