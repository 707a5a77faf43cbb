// The roles and bindings that an API server creates when it starts.
// https://kubernetes.io/docs/reference/access-authn-authz/rbac/#default-roles-and-role-bindings
import { deepFreeze } from "../../../base/freeze.ts"
import { aggregatedRules } from "../aggregation.ts"
import { mastersGroup, rbacGroup, type Binding, type Policy, type Role, type Subject } from "../policy.ts"
import { clusterRoleRules } from "./cluster-roles.ts"
import { controllerRules } from "./controller-roles.ts"
import { namespaceRoleRules } from "./namespace-roles.ts"

/** Set to "false" on a default role or binding, it stops the API server from restoring it. */
export const autoUpdateAnnotation = "rbac.authorization.kubernetes.io/autoupdate"

const apiVersion = `${rbacGroup}/v1`
const defaultLabels = { "kubernetes.io/bootstrapping": "rbac-defaults" }
const annotations = { [autoUpdateAnnotation]: "true" }

const aggregateTo = (role: string): Record<string, string> => ({ [`${rbacGroup}/aggregate-to-${role}`]: "true" })

/** The role into which a ClusterRole is aggregated. */
const aggregatedInto: Readonly<Record<string, string>> = {
  "system:aggregate-to-view": "view",
  "system:aggregate-to-edit": "edit",
  "system:aggregate-to-admin": "admin",
  view: "edit",
  edit: "admin",
}

function metadataOf(name: string, namespace: string | undefined, target?: string): Role["metadata"] {
  const labels = target ? { ...defaultLabels, ...aggregateTo(target) } : defaultLabels
  return { name, ...(namespace ? { namespace } : {}), labels, annotations }
}

const role = (name: string, fields: Pick<Role, "rules" | "aggregationRule">, namespace?: string): Role => ({
  apiVersion,
  kind: namespace ? "Role" : "ClusterRole",
  metadata: metadataOf(name, namespace, aggregatedInto[name]),
  ...fields,
})

const binding = (name: string, subjects: readonly Subject[], namespace?: string, roleName = name): Binding => ({
  apiVersion,
  kind: namespace ? "RoleBinding" : "ClusterRoleBinding",
  metadata: metadataOf(name, namespace),
  ...(subjects.length > 0 ? { subjects } : {}),
  roleRef: { apiGroup: rbacGroup, kind: namespace ? "Role" : "ClusterRole", name: roleName },
})

const system = "kube-system"
const user = (name: string): Subject => ({ kind: "User", apiGroup: rbacGroup, name })
const group = (name: string): Subject => ({ kind: "Group", apiGroup: rbacGroup, name })
const account = (name: string): Subject => ({ kind: "ServiceAccount", name, namespace: system })

const authenticated = group("system:authenticated")
const controllerManager = user("system:kube-controller-manager")
const scheduler = user("system:kube-scheduler")
const controllerRole = (name: string): string => `system:controller:${name}`

/** view, edit and admin start with the rules that the aggregation controller would give them. */
function clusterRoles(): readonly Role[] {
  const roles = [
    ...Object.entries(clusterRoleRules).map(([name, rules]) => role(name, { rules })),
    ...Object.entries(controllerRules).map(([name, rules]) => role(controllerRole(name), { rules })),
  ]
  for (const name of ["view", "edit", "admin"]) {
    const empty = role(name, { aggregationRule: { clusterRoleSelectors: [{ matchLabels: aggregateTo(name) }] } })
    const byName = roles.toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))
    roles.push({ ...empty, rules: aggregatedRules(empty, byName) })
  }
  return roles
}

const namespaceRoles = Object.entries(namespaceRoleRules).map(([key, rules]) => {
  const [namespace, name = ""] = key.split("/")
  return role(name, { rules }, namespace)
})

const authenticationReader = "extension-apiserver-authentication-reader"

export const bootstrapPolicy: Policy = deepFreeze({
  roles: [...clusterRoles(), ...namespaceRoles],
  bindings: [
    binding("cluster-admin", [group(mastersGroup)]),
    binding("system:basic-user", [authenticated]),
    binding("system:discovery", [authenticated]),
    binding("system:kube-controller-manager", [controllerManager]),
    binding("system:kube-dns", [account("kube-dns")]),
    binding("system:kube-scheduler", [scheduler]),
    binding("system:monitoring", [group("system:monitoring")]),
    binding("system:node", []),
    binding("system:node-proxier", [user("system:kube-proxy")]),
    binding("system:public-info-viewer", [authenticated, group("system:unauthenticated")]),
    binding("system:service-account-issuer-discovery", [group("system:serviceaccounts")]),
    binding("system:volume-scheduler", [scheduler]),
    ...Object.keys(controllerRules).map((name) => binding(controllerRole(name), [account(name)])),
    binding(controllerRole("bootstrap-signer"), [account("bootstrap-signer")], "kube-public"),
    binding(`system::${authenticationReader}`, [controllerManager, scheduler], system, authenticationReader),
    binding(
      "system::leader-locking-kube-controller-manager",
      [controllerManager, account("kube-controller-manager"), account("leader-election-controller")],
      system,
    ),
    binding("system::leader-locking-kube-scheduler", [scheduler, account("kube-scheduler")], system),
    ...["bootstrap-signer", "cloud-provider", "token-cleaner"].map((name) =>
      binding(controllerRole(name), [account(name)], system),
    ),
  ],
})
