import { decodeCertificate, digest } from "../../core/api/x509/certificates.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Endpoint } from "../../machine/terminal/effects.ts"

const hexOf = (bytes: string): string =>
  Array.from(bytes, (byte) => byte.charCodeAt(0).toString(16).padStart(2, "0")).join("")

/** The SHA-256 hash of a CA certificate's public key, which lets a new node recognise its cluster. */
export function publicKeyPin(certificate: string): string {
  const publicKey = decodeCertificate(certificate)?.publicKey
  if (publicKey === undefined)
    throw commandError("failed to parse CA certificate: data does not contain any valid RSA or ECDSA certificates")
  return `sha256:${hexOf(digest(publicKey))}`
}

/** The command that joins a node to the cluster at that endpoint, over several lines. */
export function joinCommand(
  { server, authority = "" }: Endpoint,
  token: string,
  controlPlane?: { readonly certificateKey: string | undefined },
): string {
  const key = controlPlane?.certificateKey
  return [
    `kubeadm join ${server.replace(/^https:\/\//, "")} --token ${token} `,
    `--discovery-token-ca-cert-hash ${publicKeyPin(authority)} `,
    ...(controlPlane ? [`--control-plane ${key === undefined ? "" : `--certificate-key ${key}`}`] : []),
  ].join("\\\n\t")
}
