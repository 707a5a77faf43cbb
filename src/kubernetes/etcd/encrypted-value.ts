import { isObject, type Json } from "../../core/base/json.ts"

/** A value that an API server has encrypted. On a real cluster it is the bytes of `prefix` and `data`. */
export type EncryptedValue = {
  /** Such as "k8s:enc:aescbc:v1:key1:". */
  readonly prefix: string
  /** The nonce and the ciphertext, one character per byte. */
  readonly data: string
  /**
   * Not part of the value, and never shown by etcdctl. The diagram and goals observe etcd from outside the simulation,
   * and need the objects even after the cluster has lost the key.
   */
  readonly encryptedWith: Readonly<Record<"provider" | "name" | "secret" | "etcdKey", string>>
}

/** API objects always have `metadata`, so a custom resource with the same fields is not mistaken for one. */
export const isEncrypted = (value: Json): value is EncryptedValue =>
  isObject(value) && value["metadata"] === undefined && value["encryptedWith"] !== undefined
