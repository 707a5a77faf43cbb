// The certificates that kubeadm renews: those in `pki/`, and those embedded in kubeconfig files.
// https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
import type { Certificate } from "../../core/api/x509/certificates.ts"
import { readCertificate, reissue } from "../../core/api/x509/pki.ts"
import { base64OfBytes, bytesIn } from "../../core/base/base64.ts"
import {
  certificatePath,
  keyPath,
  leafCertificates,
  type AuthorityName,
  type LeafName,
} from "../../machine/config/kubeadm/certificates.ts"
import { kubeconfigPath, type KubeconfigName } from "../../machine/config/kubeadm/kubeconfigs.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import { instantNow } from "../../machine/terminal/effects.ts"
import type { Step } from "./command.ts"
import { displayName, readAuthority } from "./credentials.ts"
import { exists, read, readIfPresent, write } from "./disk.ts"

export interface Renewable {
  readonly name: string
  readonly description: string
  readonly path: string
  readonly authority: AuthorityName
}

const leaf = (name: LeafName, description: string): Renewable => ({
  name: displayName(name),
  description,
  path: certificatePath(name),
  authority: leafCertificates[name].authority,
})

const embedded = (name: KubeconfigName, purpose: string): Renewable => ({
  name: `${name}.conf`,
  description: `certificate embedded in the kubeconfig file for ${purpose}`,
  path: kubeconfigPath(name),
  authority: "ca",
})

/** Sorted by name. The kubelet's certificate is not among them: the kubelet rotates it by itself. */
export const renewables: readonly Renewable[] = [
  embedded("admin", "the admin to use and for kubeadm itself"),
  leaf("apiserver", "certificate for serving the Kubernetes API"),
  leaf("apiserver-etcd-client", "certificate the apiserver uses to access etcd"),
  leaf("apiserver-kubelet-client", "certificate for the API server to connect to kubelet"),
  embedded("controller-manager", "the controller manager to use"),
  leaf("etcd/healthcheck-client", "certificate for liveness probes to healthcheck etcd"),
  leaf("etcd/peer", "certificate for etcd nodes to communicate with each other"),
  leaf("etcd/server", "certificate for serving etcd"),
  leaf("front-proxy-client", "certificate for the front proxy client"),
  embedded("scheduler", "the scheduler manager to use"),
  embedded("super-admin", "the super-admin"),
]

const embeddedCertificate = /(?<=client-certificate-data: *)\S+/

const isKubeconfig = (path: string): boolean => path.endsWith(".conf")

/** The certificate in a PEM file or a kubeconfig; undefined if the file is missing. */
export function* certificateIn(path: string): Step<Certificate | undefined> {
  const text = yield* readIfPresent(path)
  if (text === undefined) return undefined
  const certificate = readCertificate(isKubeconfig(path) ? bytesIn(embeddedCertificate.exec(text)?.[0] ?? "") : text)
  if (certificate) return certificate
  throw commandError(
    isKubeconfig(path)
      ? `kubeConfig file ${path} does not have an embedded client certificate`
      : `couldn't load the certificate file ${path}: error reading ${path}: data does not contain any valid RSA or ECDSA certificates`,
  )
}

/** A CA whose key is not on the node cannot sign here. */
export function* isExternal(authority: AuthorityName): Step<boolean> {
  return !(yield* exists(keyPath(authority)))
}

/** Issues the certificate again for a year, with the same subject and names. Unlike kubeadm, it keeps the key. */
export function* renew({ path, authority }: Renewable): Step<"renewed" | "missing" | "external"> {
  const current = yield* certificateIn(path)
  if (!current) return "missing"
  if (yield* isExternal(authority)) return "external"
  const pem = reissue(current, yield* readAuthority(authority), yield* instantNow())
  yield* write({
    [path]: isKubeconfig(path) ? (yield* read(path)).replace(embeddedCertificate, base64OfBytes(pem)) : pem,
  })
  return "renewed"
}
