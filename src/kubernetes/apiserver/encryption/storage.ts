// Encrypts what a server sends to etcd, and refuses what it cannot decrypt.
import type { Json } from "../../../core/base/json.ts"
import { prefixEnd } from "../../../core/base/table.ts"
import { structured } from "../../../machine/config/klog.ts"
import type { StorageError } from "../etcd-failure.ts"
import type { KeyValue } from "../../etcd/key-value.ts"
import type { EtcdResponses } from "../../etcd/protocol.ts"
import type { Operation } from "../../etcd/transaction.ts"
import type { Context } from "../../../core/sim/types.ts"
import { log } from "../log.ts"
import { prefixOfKey } from "../resources.ts"
import type { ApiServerState } from "../state.ts"
import { encrypt } from "./ciphers.ts"
import { decryptionError, listError, resourceOfPrefix, writingKey } from "./providers.ts"

/** The operations of a transaction, with the values encrypted that the configuration covers. */
export const encryptPuts = (
  { config }: ApiServerState,
  context: Context,
  operations: readonly Operation[],
): readonly Operation[] =>
  operations.map((operation) => {
    const key = operation.type === "put" && writingKey(config.encryption, operation.key)
    if (!key) return operation
    const value: Json = encrypt(key, operation.key, operation.value, context.draw("nonce", 2 ** 32))
    return { ...operation, value }
  })

/** The error that replaces etcd's response if it holds a value that the server cannot decrypt. */
export function unreadableIn(
  state: ApiServerState,
  context: Context,
  response: EtcdResponses[keyof EtcdResponses],
): StorageError | undefined {
  if (!state.config.encryption && state.unreadable.size === 0) return undefined
  const ranges: readonly object[] = "responses" in response ? response.responses : [response]
  for (const range of ranges)
    for (const kv of "kvs" in range ? (range.kvs as readonly KeyValue[]) : []) {
      const err = decryptionError(state.config.encryption, kv)
      if (!err) continue
      log(state, context, "E", structured("transformer.go:164", "failed to decrypt data", { err }))
      return { error: err, unreadableKey: kv.key }
    }
  return undefined
}

/**
 * Notes whether the watch cache can take a value, and returns true if it cannot. A real cache stops working as a whole
 * at such a value. This one keeps the other objects, and lists and watches check `unreadableUnder`.
 */
export function noteIfUnreadable(state: ApiServerState, context: Context, prefix: string, kv: KeyValue): boolean {
  const { unreadable, config } = state
  const error = decryptionError(config.encryption, kv)
  if (!error) {
    if (unreadable.size > 0) unreadable.delete(kv.key)
    return false
  }
  const cacher = `cacher (${resourceOfPrefix(prefix).resource}): unexpected ListAndWatch error`
  if (!unreadableUnder(state, prefix))
    log(state, context, "E", `cacher.go:500] ${cacher}: failed to list: ${listError(kv.key, error)}; reinitializing...`)
  unreadable.set(kv.key, kv)
  return true
}

/** The error of a list of the keys that start with `from`; undefined if the server can decrypt all of them. */
export function unreadableUnder({ unreadable, config }: ApiServerState, from: string): string | undefined {
  const [kv] = unreadable.size > 0 && prefixOfKey(from) ? unreadable.values(from, prefixEnd(from)) : []
  return kv && listError(kv.key, decryptionError(config.encryption, kv) ?? "")
}
