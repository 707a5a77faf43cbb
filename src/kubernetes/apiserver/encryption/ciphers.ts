// Encrypted values in etcd. The ciphers and the stored format are upstream's, but the plaintext is JSON, not protobuf.
import { bytesToUtf8, concatBytes, utf8ToBytes } from "@noble/ciphers/utils.js"
import { sha256 } from "@noble/hashes/sha2.js"
import { codesOf } from "../../../core/api/x509/der.ts"
import { bytesIn } from "../../../core/base/base64.ts"
import { bytesOfArray } from "../../../core/base/binary-text.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import type { Json } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import { isEncrypted, type EncryptedValue } from "../../etcd/encrypted-value.ts"
import { cbc, gcm, xsalsa20poly1305 } from "./algorithms.on-demand.ts"

interface Cipher {
  readonly nonceBytes: number
  readonly keyBytes: readonly number[]
  /** Upstream's errors if no key has the name in a value's prefix, and if that key has another secret. */
  readonly unknownKey: string
  readonly wrongKey: string
  readonly create: (
    key: Uint8Array,
    nonce: Uint8Array,
    etcdKey: Uint8Array,
  ) => Record<"encrypt" | "decrypt", (bytes: Uint8Array) => Uint8Array>
}

const aes = { keyBytes: [16, 24, 32], unknownKey: "no matching key was found for the provided AES transformer" }

export type CipherName = "aescbc" | "aesgcm" | "secretbox"

export const ciphers: Readonly<Record<CipherName, Cipher>> = {
  aescbc: {
    ...aes,
    nonceBytes: 16,
    wrongKey: "invalid PKCS7 data (empty or not padded)",
    create: (key, nonce) => cbc(key, nonce),
  },
  aesgcm: { ...aes, nonceBytes: 12, wrongKey: "cipher: message authentication failed", create: gcm },
  secretbox: {
    nonceBytes: 24,
    keyBytes: [32],
    unknownKey: "no matching key was found for the provided Secretbox transformer",
    wrongKey: "output array was not large enough for encryption",
    create: (key, nonce) => xsalsa20poly1305(key, nonce),
  },
}

export interface EncryptionKey {
  readonly provider: CipherName
  readonly name: string
  /** In base64. */
  readonly secret: string
}

export const storedPrefixOf = ({ provider, name }: EncryptionKey): string => `k8s:enc:${provider}:v1:${name}:`

/** Encrypts the value of an etcd key. The nonce is derived from `random`. */
export function encrypt(key: EncryptionKey, etcdKey: string, value: Json, random: number): EncryptedValue {
  const { nonceBytes, create } = ciphers[key.provider]
  const nonce = sha256(utf8ToBytes(`${etcdKey} ${random}`)).slice(0, nonceBytes)
  const cipher = create(codesOf(bytesIn(key.secret)), nonce, utf8ToBytes(etcdKey))
  const data = bytesOfArray(concatBytes(nonce, cipher.encrypt(utf8ToBytes(JSON.stringify(value)))))
  return deepFreeze({ prefix: storedPrefixOf(key), data, encryptedWith: { ...key, etcdKey } })
}

/** The key with which a value was encrypted; undefined for a plain value. */
export const keyOfValue = (value: Json): EncryptionKey | undefined =>
  isEncrypted(value) ? (value.encryptedWith as unknown as EncryptionKey) : undefined

const decrypt = derived(({ data, encryptedWith }: EncryptedValue): Json => {
  const { provider, secret, etcdKey } = encryptedWith
  const { nonceBytes, create } = ciphers[provider as CipherName]
  const bytes = codesOf(data)
  const cipher = create(codesOf(bytesIn(secret)), bytes.slice(0, nonceBytes), utf8ToBytes(etcdKey))
  return deepFreeze(JSON.parse(bytesToUtf8(cipher.decrypt(bytes.slice(nonceBytes)))) as Json)
})

/** A stored value as plaintext. An API server must first check that it has the key (`decryptionError`). */
export const plaintextOf = (value: Json): Json => (isEncrypted(value) ? decrypt(value) : value)
