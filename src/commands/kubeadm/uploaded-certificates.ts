// `--upload-certs`: the CA keys reach further control plane nodes through a Secret that is encrypted with a key of the user's.
// The cipher stands in for AES-GCM and protects nothing, but a wrong key fails as it does there.
import { tokenSecret } from "../../core/api/bootstrap-token.ts"
import { digest } from "../../core/api/x509/certificates.ts"
import { base64OfBytes, bytesIn } from "../../core/base/base64.ts"
import { nameOf, textAt } from "../../core/base/json-path.ts"
import { minutes } from "../../core/base/time.ts"
import { pkiDirectory } from "../../machine/config/kubeadm/settings.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import { secretsPath, type Api } from "./api.ts"
import type { ClusterConfiguration } from "./cluster-configuration.ts"
import { uploadedCertificatesAccess } from "./cluster-objects.ts"
import { randomText, say, type Step } from "./command.ts"
import { read, write } from "./disk.ts"
import { expiryAfter, generateToken } from "./token.ts"

const secretName = "kubeadm-certs"
const secretTtl = minutes(120)
const keyBytes = 32
const tagBytes = 16

/** The files under `pki/` that must be the same on every control plane node. */
export const sharedFiles = ({ externalEtcd }: ClusterConfiguration): readonly string[] => [
  ...["ca", "front-proxy-ca"].flatMap((name) => [`${name}.crt`, `${name}.key`]),
  "etcd/ca.crt",
  ...(externalEtcd ? ["apiserver-etcd-client.crt", "apiserver-etcd-client.key"] : ["etcd/ca.key"]),
  "sa.key",
  "sa.pub",
]

const entryOf = (file: string): string => file.replace("/", "-")

export const generateCertificateKey = (): Step<string> => randomText("0123456789abcdef", 2 * keyBytes)

export function validateCertificateKey(key: string, field: string): void {
  const lead = `${field}: Invalid value: ${JSON.stringify(key)}`
  if (!/^([\da-f]{2})*$/i.test(key))
    throw commandError(`${lead}: certificate key decoding error: not a hexadecimal string`)
  if (key.length !== 2 * keyBytes)
    throw commandError(
      `${lead}: invalid certificate key size ${key.length / 2}, the key must be an AES key of size ${keyBytes}`,
    )
}

function mask(bytes: string, key: string): string {
  const pad = digest(key.toLowerCase())
  return Array.from(bytes, (byte, i) => String.fromCharCode(byte.charCodeAt(0) ^ pad.charCodeAt(i % pad.length))).join(
    "",
  )
}

const tagOf = (text: string): string => digest(text).slice(0, tagBytes)

const encrypt = (text: string, key: string): string => base64OfBytes(mask(tagOf(text) + text, key))

function decrypt(encoded: string, key: string): string {
  const bytes = mask(bytesIn(encoded), key)
  const text = bytes.slice(tagBytes)
  if (bytes.startsWith(tagOf(text))) return text
  throw commandError("error decoding secret data with provided key: cipher: message authentication failed")
}

/** The Secret's owner is a bootstrap token: when the token cleaner deletes that, the garbage collector deletes the Secret. */
export function* uploadCertificates(api: Api, key: string, cluster: ClusterConfiguration): Step {
  yield* say(`[upload-certs] Storing the certificates in Secret "${secretName}" in the "kube-system" Namespace`)
  const data: Record<string, string> = {}
  for (const file of sharedFiles(cluster)) data[entryOf(file)] = encrypt(yield* read(`${pkiDirectory}/${file}`), key)
  const owner = yield* api.createOrUpdate(
    tokenSecret({
      ...(yield* generateToken()),
      description: "Proxy for managing TTL for the kubeadm-certs secret",
      expires: yield* expiryAfter(secretTtl),
      usages: [],
      groups: [],
    }),
  )
  const uid = textAt(owner, "metadata", "uid")
  const ownerReferences = [
    { apiVersion: "v1", kind: "Secret", name: nameOf(owner), uid, controller: true, blockOwnerDeletion: true },
  ]
  const metadata = { name: secretName, namespace: "kube-system", ownerReferences }
  for (const object of [{ apiVersion: "v1", kind: "Secret", metadata, data }, ...uploadedCertificatesAccess])
    yield* api.createOrUpdate(object)
}

export function* downloadCertificates(api: Api, key: string, cluster: ClusterConfiguration): Step {
  yield* say(`[download-certs] Downloading the certificates in Secret "${secretName}" in the "kube-system" Namespace`)
  const secret = yield* api.find(`${secretsPath}/${secretName}`)
  if (!secret)
    throw commandError(
      `error downloading the secret: Secret "${secretName}" was not found in the "kube-system" Namespace. This Secret might have expired. Please, run \`kubeadm init phase upload-certs --upload-certs\` on a control plane to generate a new one`,
    )
  const files = sharedFiles(cluster).map(
    (file) => [`${pkiDirectory}/${file}`, decrypt(textAt(secret, "data", entryOf(file)), key)] as const,
  )
  yield* say(`[download-certs] Saving the certificates to the folder: "${pkiDirectory}"`)
  yield* write(Object.fromEntries(files))
}
