// Which provider writes and reads a value. Upstream: the prefix transformers of apiserver's storage/value.
// https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/
import type { GroupResource } from "../../../core/api/meta.ts"
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { bytesIn } from "../../../core/base/base64.ts"
import type { KeyValue } from "../../etcd/key-value.ts"
import { prefixOfKey, registryRoot, resourcesOf } from "../resources.ts"
import { ciphers, keyOfValue, storedPrefixOf, type EncryptionKey } from "./ciphers.ts"

/** One key of a provider, or the provider `identity`, which stores plaintext. */
export type Transformer = EncryptionKey | "identity"

export interface EncryptionConfig {
  /** `--encryption-provider-config`, and the text that was read from it. */
  readonly path: string
  readonly text: string
  /** `--encryption-provider-config-automatic-reload` */
  readonly reloads: boolean
  /** By `resource.group`, where both may be `*`. The first writes, and all of them read. */
  readonly transformers: Readonly<Record<string, readonly Transformer[]>>
}

const builtIn = resourcesOf(builtinRegistry)

export function resourceOfPrefix(prefix: string): GroupResource {
  const [group = "", resource = ""] = prefix.slice(registryRoot.length).split("/")
  return builtIn.under(prefix).find(({ kind }) => !kind.view?.of)?.name ?? { group, resource }
}

const plaintextOnly: readonly Transformer[] = ["identity"]

/** Undefined if the configuration does not mention the resource of this etcd key. */
function configuredFor(config: EncryptionConfig | null, etcdKey: string): readonly Transformer[] | undefined {
  const prefix = config && prefixOfKey(etcdKey)
  if (!prefix) return undefined
  const { group, resource } = resourceOfPrefix(prefix)
  const { transformers } = config
  return transformers[`${resource}.${group}`] ?? transformers[`*.${group}`] ?? transformers["*.*"]
}

/** The key that encrypts new values; undefined if they are stored as plaintext. */
export function writingKey(config: EncryptionConfig | null, etcdKey: string): EncryptionKey | undefined {
  const first = configuredFor(config, etcdKey)?.[0]
  return first === "identity" ? undefined : first
}

const isSameKey = (a: EncryptionKey, b: EncryptionKey): boolean =>
  storedPrefixOf(a) === storedPrefixOf(b) && bytesIn(a.secret) === bytesIn(b.secret)

/** Why the server cannot read a value; undefined if it can. Any other secret would fail, so secrets are compared. */
export function decryptionError(config: EncryptionConfig | null, { key, value }: KeyValue): string | undefined {
  const used = keyOfValue(value)
  const configured = configuredFor(config, key)
  const transformers = configured ?? plaintextOnly
  if (!used) return transformers.includes("identity") || value === null ? undefined : "no matching prefix found"
  if (!configured) return "identity transformer tried to read encrypted data"
  const keys = transformers.filter((each) => each !== "identity").filter((each) => each.provider === used.provider)
  if (keys.length === 0) return "no matching prefix found"
  if (keys.some((each) => isSameKey(each, used))) return undefined
  return ciphers[used.provider][keys.some(({ name }) => name === used.name) ? "wrongKey" : "unknownKey"]
}

/** Whether a value was not written by the first provider and key. Then even an update without changes rewrites it. */
export function isStale(config: EncryptionConfig | null, { key, value }: KeyValue): boolean {
  const [used, current] = [keyOfValue(value), writingKey(config, key)]
  return used && current ? !isSameKey(used, current) : used !== current
}

export const listError = (etcdKey: string, error: string): string => `unable to transform key "${etcdKey}": ${error}`
