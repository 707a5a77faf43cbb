// Keys, certificate requests and certificates in their real formats. The cryptography is not simulated: a key is
// random numbers, and a signature is a hash of the signed data and the signer's public key. Neither protects anything.
import { sha256 } from "@noble/hashes/sha2.js"
import { textOfBytes, utf8 } from "../../base/base64.ts"
import { formatTime, parseInstant, type Instant } from "../../base/instant.ts"
import {
  bitString,
  bytesOf,
  childrenOf,
  codesOf,
  decode,
  encode,
  fromPem,
  integer,
  objectId,
  sequence,
  tags,
  toPem,
  type Element,
} from "./der.ts"

/** A distinguished name, such as `[["CN", "jane"], ["O", "developers"]]`. */
export type Name = readonly (readonly [attribute: string, value: string])[]

export const nameAttributes: Readonly<Record<string, string>> = {
  CN: "2.5.4.3",
  C: "2.5.4.6",
  L: "2.5.4.7",
  ST: "2.5.4.8",
  O: "2.5.4.10",
  OU: "2.5.4.11",
  emailAddress: "1.2.840.113549.1.9.1",
}

export const valuesIn = (name: Name, attribute: string): readonly string[] =>
  name.filter(([each]) => each === attribute).map(([, value]) => value)

const encodeName = (name: Name): string =>
  sequence(
    ...name.map(([attribute, value]) =>
      encode(tags.set, sequence(objectId(nameAttributes[attribute] ?? ""), encode(tags.utf8String, utf8(value)))),
    ),
  )

function decodeName(element: Element | undefined): Name {
  return childrenOf(element)
    .flatMap(childrenOf)
    .flatMap((pair) => {
      const [id, value] = childrenOf(pair)
      const [attribute] = Object.entries(nameAttributes).find(([, dotted]) => objectId(dotted) === id?.encoded) ?? []
      return attribute && value ? [[attribute, textOfBytes(value.content)] as const] : []
    })
}

const rsaEncryption = sequence(objectId("1.2.840.113549.1.1.1"), encode(tags.null))
const sha256WithRsa = sequence(objectId("1.2.840.113549.1.1.11"), encode(tags.null))
const publicExponent = integer("\x01\x00\x01")
const zero = integer("\0")

export const digest = (bytes: string): string => bytesOf(sha256(codesOf(bytes)))

/** A private key in PKCS #8. The same seed gives the same key. */
export function generateKey(seed: string, bits: number): string {
  const number = (purpose: number, size: number): string => {
    let bytes = "\xc0"
    while (bytes.length < size) bytes += digest(`${seed}/${purpose}/${bytes.length}`)
    return integer(bytes.slice(0, size))
  }
  const size = Math.ceil(bits / 8)
  const factors = [2, 3, 4, 5, 6].map((purpose) => number(purpose, size >> 1))
  const key = sequence(zero, number(0, size), publicExponent, number(1, size), ...factors)
  return toPem("PRIVATE KEY", sequence(zero, rsaEncryption, encode(tags.octetString, key)))
}

const ecPublicKey = objectId("1.2.840.10045.2.1")

/** The NIST curves, with OpenSSL's name for each. */
export const curves = [
  { names: ["prime256v1", "P-256"], id: objectId("1.2.840.10045.3.1.7"), bytes: 32 },
  { names: ["secp384r1", "P-384"], id: objectId("1.3.132.0.34"), bytes: 48 },
  { names: ["secp521r1", "P-521"], id: objectId("1.3.132.0.35"), bytes: 66 },
]
export type Curve = (typeof curves)[number]

/** An elliptic curve private key. The same seed gives the same key. */
export function generateEcKey(seed: string, { id, bytes }: Curve, format: "SEC 1" | "PKCS #8"): string {
  const number = (purpose: string): string =>
    [0, 1, 2]
      .map((block) => digest(`${seed}/${purpose}/${block}`))
      .join("")
      .slice(0, bytes)
  const point = encode(tags.context + 1, bitString(`\x04${number("x")}${number("y")}`))
  const keyWith = (parameters: string): string =>
    sequence(integer("\x01"), encode(tags.octetString, number("d")), parameters, point)
  return format === "SEC 1"
    ? toPem("EC PRIVATE KEY", keyWith(encode(tags.context, id)))
    : toPem("PRIVATE KEY", sequence(zero, sequence(ecPublicKey, id), encode(tags.octetString, keyWith(""))))
}

/** The encoded public key that an ECPrivateKey (RFC 5915) holds. In PKCS #8, the curve is named outside it. */
function ecPublicKeyOf(key: Element | undefined, outerCurve: string | undefined): string | undefined {
  const field = (number: number): string | undefined =>
    childrenOf(key).find(({ tag }) => tag === tags.context + number)?.content
  const [curve, point] = [field(0) ?? outerCurve, field(1)]
  return curve && point ? sequence(sequence(ecPublicKey, curve), point) : undefined
}

const ed25519 = sequence(objectId("1.3.101.112"))
/** The field `[1] IMPLICIT BIT STRING` of RFC 5958. */
const embeddedPublicKeyTag = 0x81

/** An Ed25519 private key. It embeds its public key, which is not derived from it. */
export function generateEd25519Key(seed: string): string {
  const key = encode(tags.octetString, encode(tags.octetString, digest(`${seed}/private`)))
  const publicKey = encode(embeddedPublicKeyTag, `\0${digest(`${seed}/public`)}`)
  return toPem("PRIVATE KEY", sequence(integer("\x01"), ed25519, key, publicKey))
}

export const isRsaKey = (publicKey: string): boolean => childrenOf(decode(publicKey)[0])[0]?.encoded === rsaEncryption

/** The encoded public key of an RSA, EC or Ed25519 private key; undefined if the text holds none. */
export function publicKeyOf(keyPem: string): string | undefined {
  const [, algorithm, wrapped, embedded] = childrenOf(fromPem("PRIVATE KEY", keyPem))
  if (algorithm?.encoded === ed25519)
    return embedded?.tag === embeddedPublicKeyTag
      ? sequence(ed25519, encode(tags.bitString, embedded.content))
      : undefined
  const [type, curve] = childrenOf(algorithm)
  const ecKey = type?.encoded === ecPublicKey ? decode(wrapped?.content)[0] : fromPem("EC PRIVATE KEY", keyPem)
  if (ecKey) return ecPublicKeyOf(ecKey, curve?.encoded)
  const [, modulus, exponent] = childrenOf(fromPem("RSA PRIVATE KEY", keyPem) ?? decode(wrapped?.content)[0])
  if (modulus?.tag !== tags.integer || !exponent) return undefined
  return sequence(rsaEncryption, bitString(sequence(modulus.encoded, exponent.encoded)))
}

const signatureOf = (data: string, signerKey: string): string => bitString(digest(signerKey + data))

const signed = (data: string, signerKey: string): string => sequence(data, sha256WithRsa, signatureOf(data, signerKey))

export interface CertificateRequest {
  readonly subject: Name
  readonly publicKey: string
  /** DNS names and IPv4 addresses. */
  readonly altNames?: readonly string[]
}

const extensionRequest = objectId("1.2.840.113549.1.9.14")

export function encodeRequest({ subject, publicKey, altNames = [] }: CertificateRequest): string {
  const requested =
    altNames.length === 0 ? "" : sequence(extensionRequest, encode(tags.set, sequence(altNameExtension(altNames))))
  return toPem(
    "CERTIFICATE REQUEST",
    signed(sequence(zero, encodeName(subject), publicKey, encode(tags.context, requested)), publicKey),
  )
}

export function decodeRequest(pem: string): CertificateRequest | undefined {
  const [, subject, publicKey, attributes] = childrenOf(childrenOf(fromPem("CERTIFICATE REQUEST", pem))[0])
  if (publicKey?.tag !== tags.sequence) return undefined
  const requested = childrenOf(attributes).find(({ content }) => content.startsWith(extensionRequest))
  const altNames = altNamesIn(childrenOf(requested)[1])
  return { subject: decodeName(subject), publicKey: publicKey.encoded, ...(altNames.length > 0 && { altNames }) }
}

const purposes = { "server auth": "1.3.6.1.5.5.7.3.1", "client auth": "1.3.6.1.5.5.7.3.2" } as const
const extendedKeyUsage = objectId("2.5.29.37")
const subjectAltName = objectId("2.5.29.17")
const basicConstraints = objectId("2.5.29.19")
const altNameTags = { dns: 0x82, address: 0x87 } as const
const derTrue = encode(tags.boolean, "\xff")

export const isAddress = (name: string): boolean => /^\d+(\.\d+){3}$/.test(name)

export interface Certificate extends CertificateRequest {
  readonly serial: string
  readonly issuer: Name
  readonly notBefore: Instant
  readonly notAfter: Instant
  /** "client auth" and "server auth"; other usages are not encoded. None means any. */
  readonly usages: readonly string[]
  readonly isAuthority?: boolean
}

/** RFC 5280 has two-digit years until 2049. */
function encodeTime(time: Instant): string {
  const text = formatTime(time).replace(/[-:T]/g, "")
  return text < "2050" ? encode(tags.utcTime, text.slice(2)) : encode(tags.generalizedTime, text)
}

function decodeTime({ tag, content }: Element): Instant | undefined {
  const text = tag === tags.utcTime ? `${content < "50" ? "20" : "19"}${content}` : content
  return parseInstant(text.replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)Z$/, "$1-$2-$3T$4:$5:$6Z"))
}

const extension = (id: string, values: readonly string[]): string =>
  values.length > 0 ? sequence(id, encode(tags.octetString, sequence(...values))) : ""

const altNameExtension = (altNames: readonly string[]): string =>
  extension(subjectAltName, [
    ...altNames.filter((name) => !isAddress(name)).map((name) => encode(altNameTags.dns, name)),
    ...altNames.filter(isAddress).map((name) => encode(altNameTags.address, bytesOf(name.split(".").map(Number)))),
  ])

/** The values of one extension. `holder` is the element around the sequence of extensions. */
function extensionValues(holder: Element | undefined, id: string): readonly Element[] {
  const found = childrenOf(childrenOf(holder)[0]).find(({ content }) => content.startsWith(id))
  return childrenOf(childrenOf(childrenOf(found).at(-1))[0])
}

const altNamesIn = (holder: Element | undefined): readonly string[] =>
  extensionValues(holder, subjectAltName).map(({ tag, content }) =>
    tag === altNameTags.address ? codesOf(content).join(".") : content,
  )

export function encodeCertificate(certificate: Certificate, signerKey: string): string {
  const { serial, issuer, notBefore, notAfter, subject, publicKey, usages, altNames = [], isAuthority } = certificate
  const ids = Object.entries(purposes).flatMap(([usage, id]) => (usages.includes(usage) ? objectId(id) : []))
  const extensions =
    extension(extendedKeyUsage, ids) +
    extension(basicConstraints, isAuthority ? [derTrue] : []) +
    altNameExtension(altNames)
  const version3 = encode(tags.context, integer("\x02"))
  const data = sequence(
    version3,
    integer(serial),
    sha256WithRsa,
    encodeName(issuer),
    sequence(encodeTime(notBefore), encodeTime(notAfter)),
    encodeName(subject),
    publicKey,
    extensions === "" ? "" : encode(tags.context + 3, sequence(extensions)),
  )
  return toPem("CERTIFICATE", signed(data, signerKey))
}

export function decodeCertificate(pem: string): Certificate | undefined {
  const fields = childrenOf(childrenOf(fromPem("CERTIFICATE", pem))[0])
  const [serial, , issuer, validity, subject, publicKey, extensions] = fields.filter(({ tag }) => tag !== tags.context)
  const [notBefore, notAfter] = childrenOf(validity).map(decodeTime)
  if (!serial || !publicKey || notBefore === undefined || notAfter === undefined) return undefined
  const valuesOf = (id: string): readonly Element[] => extensionValues(extensions, id)
  const usages = valuesOf(extendedKeyUsage).map(({ encoded }) => encoded)
  const altNames = altNamesIn(extensions)
  return {
    serial: serial.content,
    issuer: decodeName(issuer),
    notBefore,
    notAfter,
    subject: decodeName(subject),
    publicKey: publicKey.encoded,
    usages: Object.entries(purposes).flatMap(([name, id]) => (usages.includes(objectId(id)) ? name : [])),
    ...(altNames.length > 0 ? { altNames } : {}),
    ...(valuesOf(basicConstraints)[0]?.encoded === derTrue ? { isAuthority: true } : {}),
  }
}

export function isSignedBy(pem: string, signerKey: string): boolean {
  const [data, , signature] = childrenOf(fromPem("CERTIFICATE", pem))
  return data !== undefined && signature?.encoded === signatureOf(data.encoded, signerKey)
}

/** The CA that signs CertificateSigningRequests and that API servers trust. It is the same in all clusters. */
export const clusterAuthority = { name: [["CN", "kubernetes"]] as Name, key: "simulated cluster CA" } as const

/** A name as openssl prints it. */
export const nameText = (name: Name): string => name.map(([attribute, value]) => `${attribute}=${value}`).join(", ")
