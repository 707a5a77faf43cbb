// The certificates, kubeconfigs and kubelet files that kubeadm has left on the machines of a new cluster.
import type { Issuance, KeyPair } from "../../core/api/x509/pki.ts"
import type { Instant } from "../../core/base/instant.ts"
import { textAt } from "../../core/base/json-path.ts"
import { memoised } from "../../core/base/memo.ts"
import {
  authorities,
  certificatePath,
  createAuthority,
  createCertificate,
  leafCertificates,
  pairFiles,
  serviceAccountKeyFiles,
  type AuthorityName,
  type LeafName,
} from "../../machine/config/kubeadm/certificates.ts"
import {
  kubeconfigFiles,
  kubeconfigNames,
  kubeconfigPath,
  kubeletFiles,
  serverUrl,
} from "../../machine/config/kubeadm/kubeconfigs.ts"
import {
  kubeletConfiguration,
  kubeletPackageFiles,
  kubeletStartFiles,
} from "../../machine/config/kubeadm/kubelet-files.ts"
import type { ClusterSettings, Files, NodeSettings } from "../../machine/config/kubeadm/settings.ts"
import { manifestsFolder } from "../../kubernetes/kubelet/static-pods/static-pods.ts"
import type { HostSpec } from "../../core/sim/types.ts"
import { clusterSettingsOf, hasAddons } from "./hosts.ts"
import { profileOf } from "./profiles.ts"
import type { Topology } from "./topology.ts"
import { toYaml } from "../../core/api/yaml-writer.ts"
import { kubeconfigOf } from "../../commands/kubectl/kubeconfig-text.ts"

type Authorities = Readonly<Record<AuthorityName, KeyPair>>

const issuanceAt = (epochMicros: number): Issuance => ({ seed: "cluster", now: epochMicros as Instant })

const authorityNames = Object.keys(authorities) as AuthorityName[]
const epochsMax = 4

const authoritiesAt = memoised((epoch) => {
  const pairs = authorityNames.map((name) => [name, createAuthority(name, issuanceAt(Number(epoch)))])
  return Object.fromEntries(pairs) as Authorities
}, epochsMax)

/** Adds those files to a machine that has a kubelet. Certificates are issued at the cluster's epoch. */
export function withNodeFiles(spec: HostSpec, topology: Topology, epochMicros: number): HostSpec {
  const cluster = clusterSettingsOf(topology)
  if (spec.facts["role"] === "laptop")
    return { ...spec, disk: { ...spec.disk, "/home/learner/.kube/config": laptopKubeconfig(topology, epochMicros) } }
  const isEtcd = spec.facts["role"] === "etcd"
  if (!isEtcd && !spec.units.some(({ name }) => name === "kubelet")) return spec
  const node = { name: spec.name, address: textAt(spec.facts, "address") }
  const signers = authoritiesAt(String(epochMicros))
  const issuance = issuanceAt(epochMicros)
  if (isEtcd) {
    const leaves = (Object.keys(leafCertificates) as LeafName[])
      .filter((name) => leafCertificates[name].authority === "etcd/ca")
      .flatMap((name) =>
        Object.entries(pairFiles(name, createCertificate(name, cluster, node, signers["etcd/ca"], issuance))),
      )
    const authority = { [certificatePath("etcd/ca")]: signers["etcd/ca"].certificate }
    return { ...spec, disk: { ...authority, ...Object.fromEntries(leaves), ...spec.disk } }
  }
  const disk = {
    [manifestsFolder]: { type: "directory" },
    [certificatePath("ca")]: signers.ca.certificate,
    ...kubeletPackageFiles,
    ...kubeletStartFiles(kubeletConfiguration(cluster, topology.nodeSize.pods)),
    ...kubeletFiles(cluster.endpoint, node, signers.ca, issuance),
    ...(spec.facts["role"] === "control-plane" ? controlPlaneFiles(cluster, node, signers, issuance) : {}),
    ...spec.disk,
  }
  return { ...spec, disk }
}

export function laptopKubeconfig(topology: Topology, epochMicros: number): string | undefined {
  const cluster = clusterSettingsOf(topology)
  const { ca } = authoritiesAt(String(epochMicros))
  // The binding that gives the certificate its rights is installed with the add-ons.
  if (!profileOf(topology).adminCertificate || !hasAddons(topology))
    return toYaml(kubeconfigOf(serverUrl(cluster.endpoint), "admin-token", ca.certificate))
  const owner = { name: "laptop", address: cluster.endpoint }
  return kubeconfigFiles("admin", cluster, owner, ca, issuanceAt(epochMicros))[kubeconfigPath("admin")]
}

function controlPlaneFiles(
  cluster: ClusterSettings,
  node: NodeSettings,
  signers: Authorities,
  issuance: Issuance,
): Files {
  const leaves = (Object.keys(leafCertificates) as LeafName[]).map((name) =>
    pairFiles(name, createCertificate(name, cluster, node, signers[leafCertificates[name].authority], issuance)),
  )
  const files = [
    ...authorityNames.map((name) => pairFiles(name, signers[name])),
    ...leaves,
    serviceAccountKeyFiles(issuance),
    ...kubeconfigNames.map((name) => kubeconfigFiles(name, cluster, node, signers.ca, issuance)),
  ]
  // With an external etcd, a control plane node needs only the CA's certificate from pki/etcd.
  const isNeeded = (path: string): boolean =>
    !cluster.externalEtcd || !path.includes("/pki/etcd/") || path === certificatePath("etcd/ca")
  return Object.fromEntries(files.flatMap((each) => Object.entries(each)).filter(([path]) => isNeeded(path)))
}
