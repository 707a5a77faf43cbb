// The changes that the CertificatesExpired fault makes to a node's files.
import { readCertificate, reissue, yearMicros } from "../../core/api/x509/pki.ts"
import { base64OfBytes, bytesIn } from "../../core/base/base64.ts"
import { instant } from "../../core/base/instant.ts"
import { minutes } from "../../core/base/time.ts"
import {
  certificatePath,
  leafCertificates,
  readPair,
  type AuthorityName,
  type LeafName,
} from "../../machine/config/kubeadm/certificates.ts"
import { kubernetesDirectory } from "../../machine/config/kubeadm/settings.ts"
import type { CertificateChange } from "../scenarios/agent-protocol.ts"
import type { Context } from "../../core/sim/types.ts"

const expiredSince = minutes(10)
/** A copy of admin.conf. */
const rootKubeconfig = "/root/.kube/config"

/** Issues the certificates again, either as of now or as of a little over a year ago. Missing files stay missing. */
export function changeCertificates({ disk, epochMicros, now }: Context, { names, expired }: CertificateChange): void {
  const issuedAt = instant(epochMicros + now - (expired ? yearMicros + expiredSince : 0))
  const read = (path: string): string | undefined => {
    const entry = disk.read(path)
    return typeof entry === "string" ? entry : undefined
  }
  const again = (pem: string, signer: AuthorityName): string => {
    const [certificate, authority] = [readCertificate(pem), readPair(signer, read)]
    return certificate && authority ? reissue(certificate, authority, issuedAt) : pem
  }
  const rewrite = (path: string, change: (text: string) => string): void => {
    const text = read(path)
    if (text !== undefined) disk.write(path, change(text))
  }
  const inKubeconfig = (text: string): string =>
    text.replace(/(?<=client-certificate-data: )\S+/, (data) => base64OfBytes(again(bytesIn(data), "ca")))
  for (const name of names) {
    if (name === "admin.conf") rewrite(rootKubeconfig, inKubeconfig)
    if (name.endsWith(".conf")) rewrite(`${kubernetesDirectory}/${name}`, inKubeconfig)
    else {
      const leaf = name.replace(/^etcd-/, "etcd/") as LeafName
      rewrite(certificatePath(leaf), (pem) => again(pem, leafCertificates[leaf].authority))
    }
  }
  disk.sync({ type: "agent/synced" })
}
