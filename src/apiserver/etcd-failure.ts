import type { Status } from "../api/meta.ts"
import { failure, timeout } from "../api/status.ts"
import type { EtcdError } from "../etcd/client.ts"

/**
 * Converts an etcd error to a Status. As upstream does for unknown errors, the message goes unchanged into a 500
 * without a reason.
 */
export const etcdFailure = ({ error }: EtcdError): Status =>
  error === "context deadline exceeded"
    ? timeout(`request did not complete within requested timeout - ${error}`)
    : failure(500, undefined, error)
