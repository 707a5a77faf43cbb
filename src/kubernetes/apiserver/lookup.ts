import type { ApiObject, Status } from "../../core/api/meta.ts"
import { isFailure } from "../../core/api/status.ts"
import { callEtcd, cached, type RequestFlow } from "./server-calls.ts"
import { objectOf } from "./stored.ts"

/** Reads an object from the cache. On a miss it reads from etcd, because the object may be very new. */
export function* lookUp(key: string): RequestFlow<ApiObject | Status | undefined> {
  return (yield* cached(key)) ?? (yield* readStored(key))
}

/** Reads an object from etcd. */
export function* readStored(key: string): RequestFlow<ApiObject | Status | undefined> {
  const read = yield* callEtcd({ type: "range", key })
  return isFailure(read) ? read : read.kvs[0] && objectOf(read.kvs[0])
}
