// Sprig's keys, certificates and password hashes. Their formats are real; the cryptography is not (see core/api/x509).
import { digest } from "../../../core/api/x509/certificates.ts"
import { issue, newAuthority, newKey, readCertificate, readKey, type KeyPair } from "../../../core/api/x509/pki.ts"
import { base64OfBytes, fromBase64, utf8 } from "../../../core/base/base64.ts"
import type { Instant } from "../../../core/base/instant.ts"
import { stringAt } from "../../../machine/command-kit/mutable.ts"
import {
  anyValue,
  CallError,
  fixed,
  int,
  isList,
  string,
  valueText,
  type Functions,
  type Value,
} from "../../../machine/command-kit/go-template/values.ts"

const dayMicros = 24 * 3_600 * 1_000_000
/** A later expiry could not be counted in microseconds. */
const daysMax = 80_000
/** Each key takes far longer than a template's ordinary step. */
const keysMax = 500

const asValue = ({ certificate, key }: KeyPair): Value => ({ Cert: certificate, Key: key })

function asPair(value: Value): KeyPair {
  const pair = { certificate: stringAt(value, "Cert"), key: stringAt(value, "Key") }
  if (!readCertificate(pair.certificate)) throw new CallError("unable to decode certificate")
  if (!readKey(pair.key)) throw new CallError("error parsing private key: no PEM data in input")
  return pair
}

const namesIn = (list: Value): string[] => (isList(list) ? list.map(valueText) : [])

export function cryptoFunctions(now: Instant, seed: number): Functions {
  const seedsByKey = new Map<string, string>()
  let count = 0
  const newSeed = (): string => {
    if (++count > keysMax) throw new CallError(`more than ${keysMax} keys in one release are not simulated`)
    return `helm/${seed}/${count}`
  }
  const seedOf = (key: string | undefined): string => {
    const known = key === undefined ? newSeed() : seedsByKey.get(key)
    if (known === undefined) throw new CallError("a key that genPrivateKey did not just make is not simulated")
    return known
  }
  const issuance = (days: number, key?: string): Parameters<typeof newAuthority>[1] => ({
    seed: seedOf(key),
    now,
    validityMicros: Math.max(0, Math.min(days, daysMax)) * dayMicros,
  })
  const authority = (name: string, days: number, key?: string): Value =>
    asValue(newAuthority(name, issuance(days, key)))
  /** Without a CA, the certificate signs itself. */
  const certificate = (commonName: string, ips: Value, hosts: Value, days: number, ca: Value, key?: string): Value => {
    const issued = issuance(days, key)
    const signer = ca === undefined ? newAuthority(commonName, issued) : asPair(ca)
    const altNames = [...namesIn(hosts), ...namesIn(ips)]
    return asValue(issue({ commonName, usages: ["server auth", "client auth"], altNames }, signer, issued))
  }
  const bcrypt = (password: string): string => {
    const salt = digest(newSeed())
    const characters = base64OfBytes(salt + digest(salt + utf8(password)))
    return `$2a$10$${characters.replaceAll("+", ".").slice(0, 53)}`
  }
  return {
    genPrivateKey: fixed([string], (type) => {
      if (!["", "rsa", "dsa", "ecdsa", "ed25519"].includes(type)) return `Unknown type ${type}`
      const keySeed = newSeed()
      seedsByKey.set(newKey(keySeed), keySeed)
      return newKey(keySeed)
    }),
    genCA: fixed([string, int], authority),
    genCAWithKey: fixed([string, int, string], authority),
    genSignedCert: fixed([string, anyValue, anyValue, int, anyValue], certificate),
    genSignedCertWithKey: fixed([string, anyValue, anyValue, int, anyValue, string], certificate),
    genSelfSignedCert: fixed([string, anyValue, anyValue, int], (...args) => certificate(...args, undefined)),
    genSelfSignedCertWithKey: fixed([string, anyValue, anyValue, int, string], (name, ips, hosts, days, key) =>
      certificate(name, ips, hosts, days, undefined, key),
    ),
    buildCustomCert: fixed([string, string], (pem, key) =>
      asValue(asPair({ Cert: fromBase64(pem), Key: fromBase64(key) })),
    ),
    bcrypt: fixed([string], bcrypt),
    htpasswd: fixed([string, string], (user, password) =>
      user.includes(":") ? `invalid username: ${user}` : `${user}:${bcrypt(password)}`,
    ),
  }
}
