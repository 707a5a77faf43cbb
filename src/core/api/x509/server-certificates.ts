// Certificate handling for web servers and for clients such as curl.
import { fromBase64 } from "../../base/base64.ts"
import { instant } from "../../base/instant.ts"
import { textAt } from "../../base/json-path.ts"
import type { JsonObject } from "../../base/json.ts"
import { refusal, success, type Result } from "../../base/result.ts"
import { encodeCertificate, isSignedBy, valuesIn, type Name } from "./certificates.ts"
import { keyPairError, newKey, readBundle, readCertificate, readKey, yearMicros } from "./pki.ts"

interface Authority {
  readonly name: Name
  readonly key: string
}

/** The CA that clients trust by default. It signs the certificates of the simulated sites outside the cluster. */
export const publicAuthority: Authority = { name: [["CN", "Orrery Public CA"]], key: "simulated public CA" }

/** A certificate for a year from `now`. Without an authority it is self-signed. */
export function serverCertificate(subject: Name, altNames: readonly string[], now: number, by?: Authority): string {
  const publicKey = readKey(newKey(altNames.join())) ?? ""
  const validity = { notBefore: instant(now), notAfter: instant(now + yearMicros) }
  const fields = { serial: "\x01", subject, issuer: by?.name ?? subject, publicKey, usages: ["server auth"], altNames }
  return encodeCertificate({ ...fields, ...validity }, by?.key ?? publicKey)
}

/** The certificate of a TLS Secret, or Go's error for a pair that does not load. */
export function certificateIn(secret: JsonObject): Result<string> {
  const certificate = fromBase64(textAt(secret, "data", "tls.crt"))
  const error = keyPairError({ certificate, key: fromBase64(textAt(secret, "data", "tls.key")) })
  return error === undefined ? success(certificate) : refusal(error)
}

/** A wildcard matches one label. The common name counts only in a certificate without alternative names. */
export function isValidFor(pem: string, host: string): boolean {
  const { subject = [], altNames = valuesIn(subject, "CN") } = readCertificate(pem) ?? {}
  const expected = host.toLowerCase()
  return altNames.some((name) => [expected, expected.replace(/^[^.]+/, "*")].includes(name.toLowerCase()))
}

export type CertificateProblem = "untrusted" | "self-signed" | "expired" | "wrong name"

/** Why a client rejects a server's certificate. `trusted` holds the certificates that replace the system's own. */
export function problemOf(
  pem: string,
  host: string,
  now: number,
  trusted: string | undefined,
): CertificateProblem | undefined {
  const certificate = readCertificate(pem)
  if (!certificate) return "untrusted"
  const keys = trusted === undefined ? [publicAuthority.key] : readBundle(trusted).map(({ publicKey }) => publicKey)
  if (!keys.some((key) => isSignedBy(pem, key)))
    return certificate.issuer.join() === certificate.subject.join() ? "self-signed" : "untrusted"
  if (now > certificate.notAfter) return "expired"
  return isValidFor(pem, host) ? undefined : "wrong name"
}
