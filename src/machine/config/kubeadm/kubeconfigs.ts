// The kubeconfig files under /etc/kubernetes: `kubeadm init phase kubeconfig`.
import { issue, type CertificateProfile, type Issuance, type KeyPair } from "../../../core/api/x509/pki.ts"
import { base64OfBytes } from "../../../core/base/base64.ts"
import { issuanceFor } from "./certificates.ts"
import { apiServerPort, kubernetesDirectory, type ClusterSettings, type Files, type NodeSettings } from "./settings.ts"

export const kubeconfigNames = ["admin", "super-admin", "kubelet", "controller-manager", "scheduler"] as const

export type KubeconfigName = (typeof kubeconfigNames)[number]

export const kubeconfigPath = (name: KubeconfigName | "bootstrap-kubelet"): string =>
  `${kubernetesDirectory}/${name}.conf`

/** Where a kubelet keeps its client certificate and key, together in one file. */
export const kubeletClientPath = "/var/lib/kubelet/pki/kubelet-client-current.pem"

export const serverUrl = (address: string): string => `https://${address}:${apiServerPort}`

/** A kubeconfig with one cluster, user and context. `credentials` has the fields of the user, such as `token`. */
export function kubeconfigText(
  server: string,
  authority: string,
  user: string,
  credentials: Readonly<Record<string, string>>,
): string {
  const fields = Object.entries(credentials).map(([field, value]) => `    ${field}: ${value}\n`)
  return `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${base64OfBytes(authority)}
    server: ${server}
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: ${user}
  name: ${user}@kubernetes
current-context: ${user}@kubernetes
kind: Config
users:
- name: ${user}
  user:
${fields.join("")}`
}

function profileOf(name: KubeconfigName, node: NodeSettings): CertificateProfile {
  const subjects: Readonly<Record<KubeconfigName, readonly [user: string, ...groups: string[]]>> = {
    admin: ["kubernetes-admin", "kubeadm:cluster-admins"],
    "super-admin": ["kubernetes-super-admin", "system:masters"],
    kubelet: [`system:node:${node.name}`, "system:nodes"],
    "controller-manager": ["system:kube-controller-manager"],
    scheduler: ["system:kube-scheduler"],
  }
  const [commonName, ...organizations] = subjects[name]
  return { commonName, organizations, usages: ["client auth"] }
}

/**
 * A kubeconfig with a new client certificate. The components of a control plane node use that node's API
 * server. The kubelet's certificate is in a file of its own, as it is after the kubelet has rotated it.
 */
export function kubeconfigFiles(
  name: KubeconfigName,
  cluster: Pick<ClusterSettings, "endpoint">,
  node: NodeSettings,
  authority: KeyPair,
  issuance: Issuance,
): Files {
  const profile = profileOf(name, node)
  if (name === "kubelet") return kubeletFiles(node.address, node, authority, issuance)
  const { certificate, key } = issue(profile, authority, issuanceFor(issuance, node.name, name))
  const server = serverUrl(name === "controller-manager" || name === "scheduler" ? node.address : cluster.endpoint)
  const credentials = { "client-certificate-data": base64OfBytes(certificate), "client-key-data": base64OfBytes(key) }
  return { [kubeconfigPath(name)]: kubeconfigText(server, authority.certificate, profile.commonName, credentials) }
}

/** The credentials of a kubelet that uses the API server at an address. */
export function kubeletFiles(server: string, node: NodeSettings, authority: KeyPair, issuance: Issuance): Files {
  // All kubelets get the same key: making one each would slow the start of a large cluster.
  const pair = issue(profileOf("kubelet", node), authority, issuanceFor(issuance, "kubelet"))
  return kubeletCredentialFiles(serverUrl(server), authority.certificate, pair)
}

/** The files that a kubelet has after TLS bootstrapping. */
export const kubeletCredentialFiles = (server: string, authority: string, { certificate, key }: KeyPair): Files => ({
  [kubeconfigPath("kubelet")]: kubeconfigText(server, authority, "default-auth", {
    "client-certificate": kubeletClientPath,
    "client-key": kubeletClientPath,
  }),
  [kubeletClientPath]: certificate + key,
})
