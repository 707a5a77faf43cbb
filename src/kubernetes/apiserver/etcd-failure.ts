import type { Status } from "../../core/api/meta.ts"
import { failure, internal, timeout } from "../../core/api/status.ts"
import type { EtcdError } from "../etcd/client.ts"

/** `unreadableKey` is set if etcd answered, but the server could not decrypt the value of that key. */
export type StorageError = EtcdError & { readonly unreadableKey?: string }

/**
 * Converts an etcd error to a Status. An exceeded deadline becomes a 504 Timeout. Any other message goes unchanged into
 * a 500 without a reason, as upstream does for unknown errors.
 */
export const etcdFailure = ({ error, unreadableKey }: StorageError): Status =>
  error === "context deadline exceeded"
    ? timeout(`request did not complete within requested timeout - ${error}`)
    : unreadableKey
      ? internal(error)
      : failure(500, undefined, error)
