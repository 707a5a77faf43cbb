// ServiceAccount → binding → role. The cluster's own roles and bindings are left out.
import type { ApiObject } from "../../../../core/api/meta.ts"
import type { Binding, Role } from "../../../../core/api/rbac/policy.ts"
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

/** The keys of the accounts and roles that the drawn bindings refer to. */
const boundKeys = derived((index: ObjectIndex): ReadonlySet<string> => {
  const bindings = [...index.all]
    .filter(([key, object]) => ["rolebindings", "clusterrolebindings"].includes(pluralOf(key)) && !isBuiltIn(object))
    .map(([, binding]) => binding as Binding)
  return new Set(bindings.flatMap((binding) => [...accountKeys(binding), roleKey(binding)]))
})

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
  describe(binding, index) {
    if (isBuiltIn(binding)) return undefined
    const { metadata, roleRef, subjects = [] } = binding
    const others = subjects.filter(({ kind }) => kind !== "ServiceAccount").map(({ kind, name }) => `${kind} ${name}`)
    return {
      status: metadata.namespace
        ? { say: "appliesIn", about: { namespace: metadata.namespace } }
        : { say: "appliesEverywhere" },
      detail: others.join(", ") || undefined,
      problem: index.all.has(roleKey(binding))
        ? undefined
        : { say: "notFound", about: { kind: roleRef.kind, name: roleRef.name } },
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
