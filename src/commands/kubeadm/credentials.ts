// The phases that create certificates and kubeconfig files. They keep files that exist and are valid.
import { isSignedBy } from "../../core/api/x509/certificates.ts"
import { readCertificate, type Issuance, type KeyPair } from "../../core/api/x509/pki.ts"
import { parseAddress } from "../../core/base/cidr.ts"
import {
  certificatePath,
  createAuthority,
  createCertificate,
  keyPath,
  leafCertificates,
  pairFiles,
  serviceAccountKeyFiles,
  type AuthorityName,
  type LeafName,
} from "../../machine/config/kubeadm/certificates.ts"
import { kubeconfigFiles, kubeconfigPath, type KubeconfigName } from "../../machine/config/kubeadm/kubeconfigs.ts"
import { pkiDirectory, type ClusterSettings, type NodeSettings } from "../../machine/config/kubeadm/settings.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import { instantNow } from "../../machine/terminal/effects.ts"
import { apiFrom } from "./api.ts"
import { randomText, say, wrap, type Step } from "./command.ts"
import { exists, read, readIfPresent, write } from "./disk.ts"

export type CredentialName = AuthorityName | LeafName | "sa"

/** In the order in which kubeadm creates them. */
export const credentialNames: readonly CredentialName[] = [
  "ca",
  "apiserver",
  "apiserver-kubelet-client",
  "front-proxy-ca",
  "front-proxy-client",
  "etcd/ca",
  "etcd/server",
  "etcd/peer",
  "etcd/healthcheck-client",
  "apiserver-etcd-client",
  "sa",
]

export const isLeaf = (name: string): name is LeafName => Object.hasOwn(leafCertificates, name)

/** How commands and tables spell a certificate: "etcd-server" for the files `etcd/server.*`. */
export const displayName = (name: string): string => name.replace("/", "-")

export function* newIssuance(): Step<Issuance> {
  return { seed: yield* randomText("0123456789abcdef", 8), now: yield* instantNow() }
}

export function* readAuthority(name: AuthorityName): Step<KeyPair> {
  const context = `couldn't load CA certificate ${displayName(name)}`
  const certificate = yield* wrap(context, read(certificatePath(name)))
  if (!readCertificate(certificate))
    throw commandError(`${context}: data does not contain any valid RSA or ECDSA certificates`)
  return { certificate, key: yield* wrap(context, read(keyPath(name))) }
}

export function* ensureCredential(name: CredentialName, cluster: ClusterSettings, node: NodeSettings): Step {
  if (cluster.externalEtcd && name.includes("etcd")) {
    const what = isLeaf(name) ? "certificate" : "certificate authority"
    return yield* say(`[certs] External etcd mode: Skipping ${name} ${what} generation`)
  }
  if (name === "sa") return yield* ensureServiceAccountKey()
  if (isLeaf(name)) return yield* ensureLeaf(name, cluster, node)
  if (yield* exists(certificatePath(name))) return yield* say(`[certs] Using existing ${name} certificate authority`)
  yield* say(`[certs] Generating "${name}" certificate and key`)
  yield* write(pairFiles(name, createAuthority(name, yield* newIssuance())))
}

function* ensureServiceAccountKey(): Step {
  if (yield* exists(`${pkiDirectory}/sa.key`)) return yield* say('[certs] Using the existing "sa" key')
  yield* say('[certs] Generating "sa" key and public key')
  yield* write(serviceAccountKeyFiles(yield* newIssuance()))
}

function* ensureLeaf(name: LeafName, cluster: ClusterSettings, node: NodeSettings): Step {
  const signer = leafCertificates[name].authority
  const authority = yield* readAuthority(signer)
  const existing = yield* readIfPresent(certificatePath(name))
  if (existing !== undefined && (yield* exists(keyPath(name)))) {
    if (!isSignedBy(existing, readCertificate(authority.certificate)?.publicKey ?? ""))
      throw commandError(
        `[certs] certificate ${name} not signed by CA certificate ${signer}: x509: certificate signed by unknown authority`,
      )
    return yield* say(`[certs] Using existing ${name} certificate and key on disk`)
  }
  const pair = createCertificate(name, cluster, node, authority, yield* newIssuance())
  yield* write(pairFiles(name, pair))
  yield* say(`[certs] Generating "${name}" certificate and key`)
  const altNames = readCertificate(pair.certificate)?.altNames ?? []
  const names = altNames.filter((each) => !parseAddress(each)).toSorted()
  const addresses = altNames.filter((each) => parseAddress(each))
  if (altNames.length > 0)
    yield* say(
      `[certs] ${name} serving cert is signed for DNS names [${names.join(" ")}] and IPs [${addresses.join(" ")}]`,
    )
}

export function* ensureKubeconfig(name: KubeconfigName, cluster: ClusterSettings, node: NodeSettings): Step {
  const path = kubeconfigPath(name)
  const authority = yield* readAuthority("ca")
  if (yield* exists(path)) {
    if ((yield* apiFrom(path)).connection.endpoint.authority !== authority.certificate)
      throw commandError(`a kubeconfig file "${path}" exists already but has got the wrong CA cert`)
    return yield* say(`[kubeconfig] Using existing kubeconfig file: "${path}"`)
  }
  // The kubelet of a control plane node uses the API server of that node.
  const target = name === "kubelet" ? { endpoint: node.address } : cluster
  yield* say(`[kubeconfig] Writing "${name}.conf" kubeconfig file`)
  yield* write(kubeconfigFiles(name, target, node, authority, yield* newIssuance()))
}
