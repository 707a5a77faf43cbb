// The files under /etc/kubernetes/pki: `kubeadm init phase certs`.
// https://kubernetes.io/docs/setup/best-practices/certificates/
import { toPem } from "../../../core/api/x509/der.ts"
import {
  issue,
  newAuthority,
  newKey,
  readKey,
  type CertificateProfile,
  type Issuance,
  type KeyPair,
} from "../../../core/api/x509/pki.ts"
import {
  clusterDomain,
  pkiDirectory,
  serviceAddress,
  type ClusterSettings,
  type Files,
  type NodeSettings,
} from "./settings.ts"

/** The common name of each CA, by the base name of its files. */
export const authorities = { ca: "kubernetes", "front-proxy-ca": "front-proxy-ca", "etcd/ca": "etcd-ca" } as const

export type AuthorityName = keyof typeof authorities

interface Leaf {
  readonly authority: AuthorityName
  readonly profile: (cluster: ClusterSettings, node: NodeSettings) => CertificateProfile
}

const client = (authority: AuthorityName, commonName: string): Leaf => ({
  authority,
  profile: () => ({ commonName, usages: ["client auth"] }),
})

const etcdMember: Leaf = {
  authority: "etcd/ca",
  profile: (_, { name, address }) => ({
    commonName: name,
    usages: ["server auth", "client auth"],
    altNames: [name, "localhost", address, "127.0.0.1"],
  }),
}

const serviceNames = ["kubernetes", "kubernetes.default", "kubernetes.default.svc"]

/** The certificates that the CAs sign, by the base name of their files, in kubeadm's order. */
export const leafCertificates = {
  apiserver: {
    authority: "ca",
    profile: (cluster, { name, address }) => ({
      commonName: "kube-apiserver",
      usages: ["server auth"],
      altNames: [
        ...new Set([
          name,
          ...serviceNames,
          `kubernetes.default.svc.${clusterDomain}`,
          serviceAddress(cluster, 1),
          address,
          cluster.endpoint,
          ...(cluster.certSANs ?? []),
        ]),
      ],
    }),
  },
  "apiserver-kubelet-client": client("ca", "kube-apiserver-kubelet-client"),
  "front-proxy-client": client("front-proxy-ca", "front-proxy-client"),
  "etcd/server": etcdMember,
  "etcd/peer": etcdMember,
  "etcd/healthcheck-client": client("etcd/ca", "kube-etcd-healthcheck-client"),
  "apiserver-etcd-client": client("etcd/ca", "kube-apiserver-etcd-client"),
} as const satisfies Readonly<Record<string, Leaf>>

export type LeafName = keyof typeof leafCertificates

export const certificatePath = (name: AuthorityName | LeafName): string => `${pkiDirectory}/${name}.crt`
export const keyPath = (name: AuthorityName | LeafName): string => `${pkiDirectory}/${name}.key`

export const pairFiles = (name: AuthorityName | LeafName, { certificate, key }: KeyPair): Files => ({
  [certificatePath(name)]: certificate,
  [keyPath(name)]: key,
})

/** A certificate and its key from a node's files; undefined if one of them is missing. */
export function readPair(
  name: AuthorityName | LeafName,
  read: (path: string) => string | undefined,
): KeyPair | undefined {
  const [certificate, key] = [read(certificatePath(name)), read(keyPath(name))]
  return certificate === undefined || key === undefined ? undefined : { certificate, key }
}

/** Derives the issuance parameters for one of several keys that share a seed. */
export const issuanceFor = (issuance: Issuance, ...purpose: readonly string[]): Issuance => ({
  ...issuance,
  seed: [issuance.seed, ...purpose].join("/"),
})

export const createAuthority = (name: AuthorityName, issuance: Issuance): KeyPair =>
  newAuthority(authorities[name], issuanceFor(issuance, name))

/** `authority` is the pair that `leafCertificates[name].authority` names. */
export const createCertificate = (
  name: LeafName,
  cluster: ClusterSettings,
  node: NodeSettings,
  authority: KeyPair,
  issuance: Issuance,
): KeyPair => issue(leafCertificates[name].profile(cluster, node), authority, issuanceFor(issuance, node.name, name))

/** The key that signs ServiceAccount tokens. */
export function serviceAccountKeyFiles({ seed }: Issuance): Files {
  const key = newKey(`${seed}/sa`)
  return { [`${pkiDirectory}/sa.key`]: key, [`${pkiDirectory}/sa.pub`]: toPem("PUBLIC KEY", readKey(key) ?? "") }
}
