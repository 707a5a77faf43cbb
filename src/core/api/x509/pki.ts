// Issues and verifies certificates. The formats and error messages are real; the cryptography is not (certificates.ts).
import { formatTime, instant, type Instant } from "../../base/instant.ts"
import { derived, memoised } from "../../base/memo.ts"
import {
  decodeCertificate,
  digest,
  encodeCertificate,
  generateKey,
  isAddress,
  isSignedBy,
  publicKeyOf,
  valuesIn,
  type Certificate,
  type Name,
} from "./certificates.ts"

/** A certificate and its private key, both in PEM. */
export interface KeyPair {
  readonly certificate: string
  readonly key: string
}

export type Usage = "server auth" | "client auth"

export interface CertificateProfile {
  readonly commonName: string
  readonly organizations?: readonly string[]
  readonly usages: readonly Usage[]
  /** DNS names and IPv4 addresses. */
  readonly altNames?: readonly string[]
}

/** When a certificate is issued, and the seed of its key: the same seed gives the same key. */
export interface Issuance {
  readonly seed: string
  readonly now: Instant
  /** A year unless given; ten years for a CA. */
  readonly validityMicros?: number
}

export const yearMicros = 365 * 24 * 3_600 * 1_000_000
/** Certificates are valid five minutes early, in case clocks differ. */
const backdateMicros = 5 * 60 * 1_000_000
const serialBytes = 8
const keyBits = 2_048
const cachedMax = 4_000
const pemLengthMax = 4_000

export const newKey = memoised((seed) => generateKey(seed, keyBits), cachedMax)

/** The first certificate of a PEM text; undefined if it has none. */
export const readCertificate = memoised(decodeCertificate, cachedMax, pemLengthMax)

/** The public key of a private key; undefined if the text holds none. */
export const readKey = memoised(publicKeyOf, cachedMax, pemLengthMax)

export const commonNameOf = (name: Name): string => valuesIn(name, "CN").at(-1) ?? ""

type Unsigned = Omit<Certificate, "serial" | "notBefore" | "notAfter">

function sign(fields: Unsigned, signerKey: string, now: Instant, validityMicros: number): string {
  const serial = digest(`${commonNameOf(fields.subject)}/${now}`).slice(0, serialBytes)
  const validity = { notBefore: instant(now - backdateMicros), notAfter: instant(now + validityMicros) }
  return encodeCertificate({ ...fields, serial, ...validity }, signerKey)
}

/** A self-signed certificate authority. */
export function newAuthority(commonName: string, { seed, now, validityMicros = 10 * yearMicros }: Issuance): KeyPair {
  const key = newKey(seed)
  const publicKey = readKey(key) ?? ""
  const name: Name = [["CN", commonName]]
  const fields = { subject: name, issuer: name, publicKey, usages: [], altNames: [commonName], isAuthority: true }
  return { key, certificate: sign(fields, publicKey, now, validityMicros) }
}

/** A new key, and a certificate for it that the authority signs. */
export function issue(profile: CertificateProfile, authority: KeyPair, issuance: Issuance): KeyPair {
  const { commonName, organizations = [], usages, altNames = [] } = profile
  const key = newKey(issuance.seed)
  const subject: Name = [...organizations.map((name) => ["O", name] as const), ["CN", commonName]]
  const fields = { subject, publicKey: readKey(key) ?? "", usages, altNames }
  return { key, certificate: reissue(fields, authority, issuance.now, issuance.validityMicros) }
}

/** A certificate for the same subject, key and names, valid from `now`. */
export function reissue(
  certificate: Omit<Unsigned, "issuer">,
  authority: KeyPair,
  now: Instant,
  validityMicros = yearMicros,
): string {
  const issuer = readCertificate(authority.certificate)?.subject ?? []
  return sign({ ...certificate, issuer }, readKey(authority.key) ?? "", now, validityMicros)
}

/** Why a certificate and a key cannot be used together, in the wording of Go's crypto/tls. */
export function keyPairError({ certificate, key }: KeyPair): string | undefined {
  const read = readCertificate(certificate)
  const hasPem = (text: string): boolean => text.includes("-----BEGIN ")
  if (!read && readKey(certificate))
    return "tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched"
  if (!read)
    return hasPem(certificate) ? "x509: malformed certificate" : "tls: failed to find any PEM data in certificate input"
  const publicKey = readKey(key)
  if (!publicKey && readCertificate(key))
    return "tls: found a certificate rather than a key in the PEM for the private key"
  if (!publicKey)
    return hasPem(key) ? "tls: failed to parse private key" : "tls: failed to find any PEM data in key input"
  return publicKey === read.publicKey ? undefined : "tls: private key does not match public key"
}

const certificateBlock = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g

/** The certificates of a CA bundle. */
export const readBundle = memoised(
  (pem) => (pem.match(certificateBlock) ?? []).flatMap((block) => readCertificate(block) ?? []),
  cachedMax,
  pemLengthMax,
)

/** The authorities of a bundle that have the name of a certificate's issuer, and the one that signed it. */
interface Issuers {
  readonly candidates: readonly Certificate[]
  readonly signer: Certificate | undefined
}

/** By bundle, then by certificate. Every request of a client checks the same pair. */
const knownIssuers = derived((_authorities: readonly Certificate[]) => new WeakMap<Certificate, Issuers>())

function issuersOf(certificate: Certificate, pem: string, authorities: readonly Certificate[]): Issuers {
  const known = knownIssuers(authorities).get(certificate)
  if (known) return known
  const candidates = authorities.filter(({ subject }) => subject.join() === certificate.issuer.join())
  const issuers = { candidates, signer: candidates.find(({ publicKey }) => isSignedBy(pem, publicKey)) }
  knownIssuers(authorities).set(certificate, issuers)
  return issuers
}

/**
 * Why a certificate is not valid at `now` for a usage and, if given, a server name; undefined if it is valid.
 * The checks have the order and the messages of Go's crypto/x509.
 */
export function verify(pem: string, bundle: string, now: Instant, usage: Usage, name?: string): string | undefined {
  const certificate = readCertificate(pem)
  if (!certificate) return "x509: malformed certificate"
  const problem = validityError(certificate, now) ?? (name === undefined ? undefined : nameError(certificate, name))
  if (problem) return problem
  const { candidates, signer } = issuersOf(certificate, pem, readBundle(bundle))
  if (!signer) {
    const hint = ` (possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "${commonNameOf(certificate.issuer)}")`
    return `x509: certificate signed by unknown authority${candidates.length > 0 ? hint : ""}`
  }
  const isUsable = certificate.usages.length === 0 || certificate.usages.includes(usage)
  return validityError(signer, now) ?? (isUsable ? undefined : "x509: certificate specifies an incompatible key usage")
}

export function validityError({ notBefore, notAfter }: Certificate, now: Instant): string | undefined {
  if (now >= notBefore && now <= notAfter) return undefined
  const limit = now < notBefore ? `before ${formatTime(notBefore)}` : `after ${formatTime(notAfter)}`
  return `x509: certificate has expired or is not yet valid: current time ${formatTime(now)} is ${limit}`
}

function nameError({ altNames = [] }: Certificate, name: string): string | undefined {
  const candidates = altNames.filter((each) => isAddress(each) === isAddress(name))
  if (candidates.includes(name)) return undefined
  if (candidates.length > 0) return `x509: certificate is valid for ${candidates.join(", ")}, not ${name}`
  return isAddress(name)
    ? `x509: cannot validate certificate for ${name} because it doesn't contain any IP SANs`
    : `x509: certificate is not valid for any names, but wanted to match ${name}`
}
