import { isSidecar, type Container, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Result } from "../../../core/base/result.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { containerFieldPath } from "../container-field-path.ts"
import { killGraceSeconds } from "../lifecycle/grace-period.ts"
import { request, readSyncView, unchangedResult, sleep, type SyncFlow } from "../pod-workers/sync-requests.ts"
import type { Kill } from "./pod-plan.ts"
import type { Delays } from "../../../machine/containers/delays.ts"
import type { FailedHook } from "../pod-workers/state.ts"
import { everyContainer } from "./restart-policy.ts"
import type { SyncFailure } from "../pod-workers/resync.ts"
import type { RuntimePod } from "../../../machine/containers/runtime/records.ts"

/**
 * Syncs a terminating Pod: stops its containers and reports their final status. It acts by yielding requests to the
 * kubelet (see `pod-workers/sync-requests.ts`). Upstream: SyncTerminatingPod.
 */
export function* syncTerminatingPod({
  delays,
  graceSeconds,
}: {
  readonly delays: Delays
  readonly graceSeconds: number
}): SyncFlow {
  yield* request({ type: "status", ended: true })
  yield* request({ type: "end probes" })
  const { pod, runtime } = yield* readSyncView()
  yield* stopContainers(pod, runtime, delays, graceSeconds)
  const stopped = yield* stopSandbox()
  if (stopped) return { ...unchangedResult, failure: stopped }
  yield* request({ type: "status", ended: true })
  return { changed: false, ended: true, failure: undefined }
}

function* stopSandbox(): SyncFlow<SyncFailure | undefined> {
  const stopped = yield* request<Result<null>>({ type: "stop sandbox" })
  if (stopped.ok) return undefined
  yield* request({
    type: "event",
    kind: "Warning",
    reason: "FailedKillPod",
    message: `error killing pod: failed to "KillPodSandbox" with KillPodSandboxError: ${JSON.stringify(stopped.error)}`,
  })
  return { type: "error" }
}

/**
 * Syncs a Pod whose containers have all stopped: removes its volumes and reports its final status (the "last words"
 * request). Upstream: SyncTerminatedPod.
 */
export function* syncTerminatedPod(): SyncFlow {
  yield* request({ type: "remove volumes" })
  yield* request({ type: "last words" })
  return unchangedResult
}

/**
 * Stops all of a Pod's running containers within one grace period: first all but the sidecars, together, then the
 * sidecars one at a time in reverse order.
 */
export function* stopContainers(pod: Pod, runtime: RuntimePod, delays: Delays, graceSeconds?: number): SyncFlow<void> {
  const ephemeral = (pod.spec.ephemeralContainers ?? []) as readonly Container[]
  const running = [...everyContainer(pod.spec), ...ephemeral].flatMap((container) => {
    const record = runtime.containers.find(({ name }) => name === container.name)
    return record?.state === "running"
      ? [{ container, id: record.id, message: `Stopping container ${container.name}`, reason: "" } as Kill]
      : []
  })
  if (running.length === 0) return
  const startedAt = yield* request<Micros>({ type: "now" })
  const sidecars = running.filter(({ container }) => isSidecar(container)).reverse()
  const groups = [running.filter(({ container }) => !isSidecar(container)), ...sidecars.map((kill) => [kill])].filter(
    (group) => group.length > 0,
  )
  for (const group of groups) {
    const now = yield* request<Micros>({ type: "now" })
    const first = group[0] as Kill
    const grace = seconds(graceSeconds ?? killGraceSeconds(pod, first))
    yield* stopGroup(pod, group, Math.max(0, grace - (now - startedAt)) as Micros, delays)
  }
}

export function* stopContainer(pod: Pod, kill: Kill, delays: Delays): SyncFlow<void> {
  yield* stopGroup(pod, [kill], seconds(killGraceSeconds(pod, kill)), delays)
}

/**
 * Signals the containers to stop, each after its preStop hook, and kills those still running when the grace period
 * expires. With no grace period left, the hooks are skipped.
 */
function* stopGroup(pod: Pod, kills: readonly Kill[], graceMicros: Micros, delays: Delays): SyncFlow<void> {
  const startedAt = yield* request<Micros>({ type: "now" })
  for (const { container, message } of kills)
    yield* request({
      type: "event",
      kind: "Normal",
      reason: "Killing",
      message,
      container: containerFieldPath(pod, container.name),
    })
  const hooked = graceMicros > 0 ? kills.filter(({ container }) => container.lifecycle?.preStop) : []
  const others = kills.filter((kill) => !hooked.includes(kill))
  if (others.length > 0) yield* request({ type: "signal", ids: idsOf(others) })
  if (hooked.length > 0) yield* runPreStopHooks(pod, hooked, graceMicros)
  const now = yield* request<Micros>({ type: "now" })
  const ids = idsOf(kills)
  const all = yield* request<boolean>({
    type: "until ended",
    ids,
    micros: Math.max(shutdownMicrosMin, graceMicros - (now - startedAt)) as Micros,
  })
  if (!all) {
    yield* request({ type: "kill", ids })
    yield* request({ type: "until ended", ids, micros: seconds(1) })
  }
  const after = yield* request<Micros>({ type: "now" })
  const rest = startedAt + delays.stopMicros - after
  if (rest > 0) yield* sleep(rest as Micros)
}

/** The minimum time that a process gets after the stop signal, even if its grace period has expired. */
const shutdownMicrosMin = seconds(2)

const idsOf = (kills: readonly Kill[]): readonly string[] => kills.map(({ id }) => id)

/** Runs preStop hooks within the grace period. Each container is signalled as soon as its own hook finishes. */
function* runPreStopHooks(pod: Pod, kills: readonly Kill[], graceMicros: Micros): SyncFlow<void> {
  const hooks = kills.map(({ id, container }) => ({ id, container, handler: container.lifecycle?.preStop ?? {} }))
  const failed = yield* request<readonly FailedHook[]>({ type: "hooks", hooks, micros: graceMicros, last: true })
  for (const { container } of kills.filter((kill) => failed.some(({ id }) => id === kill.id)))
    yield* request({
      type: "event",
      kind: "Warning",
      reason: "FailedPreStopHook",
      message: "PreStopHook failed",
      container: containerFieldPath(pod, container.name),
    })
}
