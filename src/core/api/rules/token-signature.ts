// RS256 signatures that any JWT library can verify against the cluster's published keys.
//
// The keys in simulated files are random numbers (x509/certificates.ts), so each stands for an RSA key that is derived
// from it. That key's modulus is the product of 80 small primes. It protects nothing, but generating it and signing
// with it take a small fraction of the time of an ordinary key, and every Pod needs a token.
import { sha256 } from "@noble/hashes/sha2.js"
import { bytesToHex, hexToBytes } from "@noble/hashes/utils.js"
import { base64Url, fromBase64Url } from "../../base/base64.ts"
import { bytesOfArray } from "../../base/binary-text.ts"
import { memoised } from "../../base/memo.ts"
import { digest } from "../x509/certificates.ts"
import { codesOf } from "../x509/der.ts"

const publicExponent = 65_537
const modulusDigits = 512
/** Any 80 numbers of this range have a product of 2,048 bits, and the product of two is exact in a double. */
const primeCount = 80
const primeMin = 50_430_000
const primeSpread = 400_000

interface Factor {
  readonly prime: number
  /** The private exponent for this prime. */
  readonly exponent: number
  /** 1 modulo this prime, and 0 modulo the others (Chinese remainder theorem). */
  readonly basis: bigint
}

function isPrime(odd: number): boolean {
  for (let divisor = 3; divisor * divisor <= odd; divisor += 2) if (odd % divisor === 0) return false
  return true
}

function power(base: number, exponent: number, modulus: number): number {
  // `%` is several times slower on numbers beyond 32 bits.
  const times = (a: number, b: number): number => a * b - Math.floor((a * b) / modulus) * modulus
  let result = 1
  for (let rest = exponent, square = base; rest > 0; rest >>>= 1, square = times(square, square))
    if (rest & 1) result = times(result, square)
  return result
}

function factorOf(prime: number, modulus: bigint): Factor {
  // The public exponent is prime, so Fermat's little theorem gives the k for which it divides k(p - 1) + 1.
  const k = publicExponent - power((prime - 1) % publicExponent, publicExponent - 2, publicExponent)
  const others = modulus / BigInt(prime)
  const inverse = power(Number(others % BigInt(prime)), prime - 2, prime)
  return { prime, exponent: (k * (prime - 1) + 1) / publicExponent, basis: others * BigInt(inverse) }
}

const rsaKeyOf = memoised((publicKey) => {
  const primes = new Set<number>()
  for (let i = 0; primes.size < primeCount; i++) {
    const [a = 0, b = 0, c = 0] = codesOf(digest(`${publicKey}/${i}`))
    let candidate = (primeMin + (((a << 16) | (b << 8) | c) % primeSpread)) | 1
    while (!isPrime(candidate) || candidate % publicExponent === 1) candidate += 2
    primes.add(candidate)
  }
  const modulus = [...primes].reduce((product, prime) => product * BigInt(prime), 1n)
  return { modulus, factors: [...primes].map((prime) => factorOf(prime, modulus)) }
}, 50)

const encoded = (number: bigint): string =>
  base64Url(bytesOfArray(hexToBytes(number.toString(16).padStart(modulusDigits, "0"))))

const decoded = (digits: string): bigint => BigInt(`0x0${bytesToHex(codesOf(fromBase64Url(digits) ?? ""))}`)

/** PKCS #1 v1.5 padding with the identifier of SHA-256 (RFC 8017, section 9.2). */
const padding = `0x0001${"ff".repeat(202)}003031300d060960864801650304020105000420`
const paddedHash = (text: string): bigint => BigInt(padding + bytesToHex(sha256(codesOf(text))))

/** The signature of a text in base64url. `publicKey` is in DER, as `readKey` returns it. */
export function sign(publicKey: string, text: string): string {
  const { modulus, factors } = rsaKeyOf(publicKey)
  const message = paddedHash(text)
  let sum = 0n
  for (const { prime, exponent, basis } of factors)
    sum += basis * BigInt(power(Number(message % BigInt(prime)), exponent, prime))
  return encoded(sum % modulus)
}

/** An RSA public key as a JSON Web Key (RFC 7517). */
export type WebKey = Readonly<Record<"use" | "kty" | "kid" | "alg" | "n" | "e", string>>

export const webKeyOf = memoised(
  (publicKey): WebKey => ({
    use: "sig",
    kty: "RSA",
    kid: base64Url(digest(publicKey)),
    alg: "RS256",
    n: encoded(rsaKeyOf(publicKey).modulus),
    e: "AQAB",
  }),
  50,
)

export function isSignature({ n }: Pick<WebKey, "n">, text: string, signature: string): boolean {
  if (signature.length !== n.length) return false
  const [modulus, number] = [decoded(n), decoded(signature)]
  if (number >= modulus) return false
  let square = number
  for (let exponent = 2; exponent < publicExponent; exponent *= 2) square = (square * square) % modulus
  return (square * number) % modulus === paddedHash(text)
}
