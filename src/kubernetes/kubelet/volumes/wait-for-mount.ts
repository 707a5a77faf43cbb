import type { Pod, Volume } from "../../../core/api/kinds/core/pod/types.ts"
import { millis, seconds, type Micros } from "../../../core/base/time.ts"
import { isBelowUnsimulatedDirectory } from "../../../machine/containers/files/unsimulated-paths.ts"
import { normalizePath } from "../../../machine/containers/files/filesystem.ts"
import { request, sleep, type SyncFlow } from "../pod-workers/sync-requests.ts"
import type { SyncFailure } from "../pod-workers/resync.ts"
import { typeOfVolume, type Mounted } from "./pod-volumes.ts"

/** The kubelet polls for a Pod's volumes every 300 ms, for just over two minutes. */
const pollMicros = millis(300)
const mountTimeout = seconds(123)
/** A failed mount is retried after 500 ms. The delay doubles up to about two minutes. */
const retryFirst = millis(500)
const retryMax = seconds(122)

/**
 * Mounts a Pod's volumes or updates their contents, retrying until all are mounted or `mountTimeout` expires. `isNew`
 * is true if the Pod has no sandbox yet. Upstream: WaitForAttachAndMount. Upstream's backoff has reached its maximum
 * when a sync is repeated, so such a sync reports each failure only once.
 */
export function* mountVolumes(pod: Pod, isNew: boolean, isRepeated = false): SyncFlow<SyncFailure | undefined> {
  const { volumes = [] } = pod.spec
  if (volumes.length === 0) return undefined
  if (isNew) {
    yield* warnOfUnsimulatedVolumes()
    yield* warnOfUncheckedHostPaths(volumes)
  }
  const startedAt = yield* request<Micros>({ type: "now" })
  const reported = new Set<string>()
  for (let wait: number = retryFirst; ;) {
    const failures = yield* tryAll()
    const now = yield* request<Micros>({ type: "now" })
    if (failures.length === 0) {
      // The kubelet notices the mounts at its next poll.
      if (isNew || now > startedAt) yield* sleep((pollMicros - ((now - startedAt) % pollMicros)) as Micros)
      return undefined
    }
    const messages = failures.flatMap(({ message }) => message ?? [])
    for (const message of messages) {
      if (!reported.has(message)) yield* request({ type: "event", kind: "Warning", reason: "FailedMount", message })
      if (isRepeated) reported.add(message)
    }
    const left = startedAt + mountTimeout - now
    if (messages.length === 0) {
      // An attach or a mount is still in progress. The kubelet records no Event for that.
      if (left <= 0) return { type: "error" }
      yield* request({ type: "await mount", micros: left as Micros })
      continue
    }
    yield* sleep(Math.max(1, Math.min(wait, left)) as Micros)
    if (wait >= left) return { type: "error" }
    wait = Math.min(retryMax, wait * 2)
  }
}

function* tryAll(): SyncFlow<Mounted["failures"]> {
  yield* request({ type: "objects" })
  let fetched = true
  while (fetched) fetched = yield* request<boolean>({ type: "token" })
  const { failures } = yield* request<Mounted>({ type: "mount" })
  return failures
}

/** Records a warning for each hostPath that must exist, where the simulated node cannot tell whether it does. */
function* warnOfUncheckedHostPaths(volumes: readonly Volume[]): SyncFlow<void> {
  for (const { name, hostPath } of volumes) {
    if (!hostPath?.type || hostPath.type.endsWith("OrCreate")) continue
    if (!isBelowUnsimulatedDirectory(normalizePath(hostPath.path))) continue
    const message = `volume ${name}: the type check of ${hostPath.path} is not simulated; on a real node, the mount fails if the path is missing`
    yield* request({ type: "event", kind: "Warning", reason: "NotSimulated", message })
  }
}

/** Records one warning for the volumes whose types are not simulated. */
function* warnOfUnsimulatedVolumes(): SyncFlow<void> {
  const volumes = yield* request<readonly Volume[]>({ type: "unsimulated volumes" })
  const descriptions = volumes.map((volume) => `volume ${volume.name} (${typeOfVolume(volume)})`)
  if (descriptions.length > 0)
    yield* request({
      type: "event",
      kind: "Warning",
      reason: "NotSimulated",
      message: `${descriptions.join(", ")}: not simulated; the containers see an empty directory`,
    })
}
