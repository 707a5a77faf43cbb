// The objects that kubeadm stores in a cluster, from which later nodes configure themselves.
import { core, rule } from "../../core/api/rbac/bootstrap/rule.ts"
import { rbacGroup } from "../../core/api/rbac/policy.ts"
import type { PolicyRule } from "../../core/api/rbac/rules.ts"
import { toYaml } from "../../core/api/yaml-writer.ts"
import { base64 } from "../../core/base/base64.ts"
import type { Json, JsonObject } from "../../core/base/json.ts"
import { clusterConfigurationText, type ClusterConfiguration } from "./cluster-configuration.ts"

/** The group that kubeadm gives to its bootstrap tokens, and to which it binds what a joining node needs. */
export const nodeTokenGroup = "system:bootstrappers:kubeadm:default-node-token"
const nodesGroup = "system:nodes"

const apiVersion = `${rbacGroup}/v1`
const group = (name: string): JsonObject => ({ apiGroup: rbacGroup, kind: "Group", name })
const user = (name: string): JsonObject => ({ apiGroup: rbacGroup, kind: "User", name })

const clusterBinding = (name: string, role: string, subject: JsonObject): JsonObject => ({
  apiVersion,
  kind: "ClusterRoleBinding",
  metadata: { name },
  roleRef: { apiGroup: rbacGroup, kind: "ClusterRole", name: role },
  subjects: [subject],
})

const rulesOf = (only: PolicyRule): Json => [only]

/** A Role and its RoleBinding that let the subjects read one object. */
const readAccess = (
  name: string,
  [namespace, resource, object]: readonly [string, string, string],
  subjects: readonly JsonObject[],
): readonly JsonObject[] => [
  {
    apiVersion,
    kind: "Role",
    metadata: { name, namespace },
    rules: rulesOf(rule(["get"], core, [resource], [object])),
  },
  {
    apiVersion,
    kind: "RoleBinding",
    metadata: { name, namespace },
    roleRef: { apiGroup: rbacGroup, kind: "Role", name },
    subjects,
  },
]

const configMap = (namespace: string, name: string, data: JsonObject): JsonObject => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name, namespace },
  data,
})

const nodesAndTokens = [group(nodeTokenGroup), group(nodesGroup)]

export const kubeadmConfigObjects = (cluster: ClusterConfiguration): readonly JsonObject[] => [
  configMap("kube-system", "kubeadm-config", { ClusterConfiguration: clusterConfigurationText(cluster) }),
  ...readAccess("kubeadm:nodes-kubeadm-config", ["kube-system", "configmaps", "kubeadm-config"], nodesAndTokens),
]

export const kubeletConfigObjects = (kubelet: string): readonly JsonObject[] => [
  configMap("kube-system", "kubelet-config", { kubelet }),
  ...readAccess("kubeadm:kubelet-config", ["kube-system", "configmaps", "kubelet-config"], nodesAndTokens),
]

export const uploadedCertificatesAccess = readAccess(
  "kubeadm:kubeadm-certs",
  ["kube-system", "secrets", "kubeadm-certs"],
  [group(nodeTokenGroup)],
)

/** The binding that gives `admin.conf` cluster-admin rights. */
export const adminsBinding = clusterBinding("kubeadm:cluster-admins", "cluster-admin", group("kubeadm:cluster-admins"))

const autoApproval = "system:certificates.k8s.io:certificatesigningrequests"

/** The RBAC objects of the bootstrap-token phase, by what they allow. */
export const bootstrapAccess: Readonly<Record<string, readonly JsonObject[]>> = {
  "Node Bootstrap tokens to get nodes": [
    {
      apiVersion,
      kind: "ClusterRole",
      metadata: { name: "kubeadm:get-nodes" },
      rules: rulesOf(rule(["get"], core, ["nodes"])),
    },
    clusterBinding("kubeadm:get-nodes", "kubeadm:get-nodes", group(nodeTokenGroup)),
  ],
  "Node Bootstrap tokens to post CSRs in order for nodes to get long term certificate credentials": [
    clusterBinding("kubeadm:kubelet-bootstrap", "system:node-bootstrapper", group(nodeTokenGroup)),
  ],
  "the csrapprover controller automatically approve CSRs from a Node Bootstrap Token": [
    clusterBinding("kubeadm:node-autoapprove-bootstrap", `${autoApproval}:nodeclient`, group(nodeTokenGroup)),
  ],
  "certificate rotation for all node client certificates in the cluster": [
    clusterBinding(
      "kubeadm:node-autoapprove-certificate-rotation",
      `${autoApproval}:selfnodeclient`,
      group(nodesGroup),
    ),
  ],
  "the API server kubelet client certificate to access the kubelet API": [
    clusterBinding(
      "kubeadm:apiserver-kubelet-client",
      "system:kubelet-api-admin",
      user("kube-apiserver-kubelet-client"),
    ),
  ],
}

/** The ConfigMap that anyone may read to learn the cluster's address and CA certificate. */
export function clusterInfoObjects(server: string, authority: string): readonly JsonObject[] {
  const kubeconfig = toYaml({
    apiVersion: "v1",
    clusters: [{ cluster: { "certificate-authority-data": base64(authority), server }, name: "" }],
    contexts: null,
    "current-context": "",
    kind: "Config",
    users: null,
  })
  return [
    configMap("kube-public", "cluster-info", { kubeconfig }),
    ...readAccess(
      "kubeadm:bootstrap-signer-clusterinfo",
      ["kube-public", "configmaps", "cluster-info"],
      [user("system:anonymous")],
    ),
  ]
}
