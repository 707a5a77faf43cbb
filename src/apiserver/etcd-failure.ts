import type { Status } from "../api/meta.ts"
import { failure, timeout } from "../api/status.ts"
import type { EtcdError } from "../etcd/client.ts"

/**
 * Converts an etcd error to a Status. An exceeded deadline becomes a 504 Timeout. Any other message goes unchanged into
 * a 500 without a reason, as upstream does for unknown errors.
 */
export const etcdFailure = ({ error }: EtcdError): Status =>
  error === "context deadline exceeded"
    ? timeout(`request did not complete within requested timeout - ${error}`)
    : failure(500, undefined, error)
