import { core, read, recordEvents, rule, watch } from "../../../core/api/rbac/bootstrap/rule.ts"
import { rbacGroup, type Subject } from "../../../core/api/rbac/policy.ts"
import type { PolicyRule } from "../../../core/api/rbac/rules.ts"
import type { JsonObject } from "../../../core/base/json.ts"

const apiVersion = `${rbacGroup}/v1`

const binding = (name: string, role: string, subject: Subject): JsonObject => ({
  apiVersion,
  kind: "ClusterRoleBinding",
  metadata: { name },
  roleRef: { apiGroup: rbacGroup, kind: "ClusterRole", name: role },
  subjects: [{ ...subject }],
})

export const boundRole = (name: string, subject: Subject, rules: readonly PolicyRule[]): readonly JsonObject[] => [
  { apiVersion, kind: "ClusterRole", metadata: { name }, rules },
  binding(name, name, subject),
]

export const account = (name: string, namespace = "kube-system"): Subject => ({
  kind: "ServiceAccount",
  name,
  namespace,
})

export const kindnetRole = boundRole("kindnet", account("kindnet"), [
  rule(watch, core, ["nodes", "pods", "namespaces"]),
  rule(watch, "networking.k8s.io", ["networkpolicies"]),
])

/** The roles and bindings that kubeadm and the add-ons bring. Unlike the default ones, nothing restores them. */
export const addonRoles: readonly JsonObject[] = [
  binding("kubeadm:cluster-admins", "cluster-admin", { kind: "Group", name: "kubeadm:cluster-admins" }),
  binding("kubeadm:node-proxier", "system:node-proxier", account("kube-proxy")),
  ...kindnetRole,
  ...boundRole("system:coredns", account("coredns"), [
    rule(watch, core, ["endpoints", "services", "pods", "namespaces"]),
    rule(watch, "discovery.k8s.io", ["endpointslices"]),
  ]),
  // The simulated ingress-nginx always uses this account, and its example manifest has no RBAC objects.
  ...boundRole("orrery:ingress-nginx", account("ingress-nginx", "ingress-nginx"), [
    rule(read, core, ["secrets", "services"]),
    rule(read, "discovery.k8s.io", ["endpointslices"]),
    rule(read, "networking.k8s.io", ["ingresses", "ingressclasses"]),
    rule(["patch", "update"], "networking.k8s.io", ["ingresses/status"]),
    recordEvents,
  ]),
]
