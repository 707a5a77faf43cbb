import { seconds, type Micros } from "../../../core/base/time.ts"

/** Why a Pod sync failed. */
export type SyncFailure =
  | { readonly type: "error" }
  | { readonly type: "network" }
  | { readonly type: "backoff"; readonly leftMicros: number }

/** The interval between periodic syncs of a healthy Pod. Relevant changes trigger a sync in between. */
const resyncInterval = seconds(60)
const errorWait = seconds(10)
const networkWait = seconds(1)

/**
 * The minimum delay before the Pod's next sync. The worker adds up to 50% jitter. Upstream: completeWork of the pod
 * workers.
 */
export function resyncWait(failure: SyncFailure | undefined, interval = resyncInterval): Micros {
  switch (failure?.type) {
    case undefined:
      return interval
    case "network":
      return networkWait
    case "backoff":
      return Math.min(interval, Math.max(0, failure.leftMicros)) as Micros
    default:
      return errorWait
  }
}
