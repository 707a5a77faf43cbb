import type { Container, Pod, Volume } from "../../../core/api/kinds/core/pod/types.ts"
import { containerFieldPath } from "../container-field-path.ts"
import { formatDuration } from "../../../core/base/duration.ts"
import type { Result } from "../../../core/base/result.ts"
import { never, type Micros } from "../../../core/base/time.ts"
import {
  request,
  pullImage,
  type ImageSource,
  type ImageView,
  type SyncFlow,
  type SyncView,
} from "../pod-workers/sync-requests.ts"
import type { ContainerConfigResult } from "./container-config.ts"
import type { Delays } from "../../../machine/containers/delays.ts"
import type { RuntimeContainer } from "../../../machine/containers/runtime/records.ts"
import { stopContainer } from "./stop-containers.ts"
import type { FailedHook } from "../pod-workers/state.ts"
import type { SyncFailure } from "../pod-workers/resync.ts"

interface Started {
  readonly changed: boolean
  readonly failure: SyncFailure | undefined
}

/**
 * Starts the planned containers one at a time: ephemeral containers, init containers, then regular containers. Like the
 * other generators here, it acts by yielding requests to the kubelet (see `pod-workers/sync-requests.ts`).
 */
export function* startContainers({ pod, actions, runtime }: SyncView, delays: Delays): SyncFlow<Started> {
  const { spec } = pod
  const isStarting = actions.ephemeralToStart.length + actions.initToStart.length + actions.toStart.length > 0
  if (isStarting && spec.imagePullSecrets?.length) yield* fetchPullSecrets()
  const view = (container: Container | undefined): Starting => ({
    pod,
    container: container as Container,
    path: containerFieldPath(pod, container?.name ?? ""),
    exited: runtime.containers.find(({ name, state }) => name === container?.name && state === "exited"),
  })
  let changed = false
  let failure: SyncFailure | undefined
  const note = (outcome: Outcome): boolean => {
    changed ||= outcome === "started"
    if (outcome === "started") return true
    failure = pickFailure(failure, outcome)
    return false
  }
  for (const i of actions.ephemeralToStart)
    note(yield* startOne(view(spec.ephemeralContainers?.[i] as Container | undefined), delays))
  for (const i of actions.initToStart) {
    const container = spec.initContainers?.[i]
    const ok = note(yield* startOne(view(container), delays))
    // An init container that fails to start blocks all later containers, unless it is a sidecar.
    if (!ok && container?.restartPolicy !== "Always") return { changed, failure }
  }
  for (const i of actions.toStart) note(yield* startOne(view(spec.containers[i]), delays))
  return { changed, failure }
}

function* fetchPullSecrets(): SyncFlow<void> {
  yield* request({ type: "objects" })
  const missing = yield* request<readonly string[]>({ type: "missing pull secrets" })
  if (missing.length === 0) return
  const message = `Unable to retrieve some image pull secrets (${missing.join(", ")}); attempting to pull the image may not succeed.`
  yield* request({ type: "event", kind: "Warning", reason: "FailedToRetrieveImagePullSecret", message })
}

type Outcome = "started" | SyncFailure

/**
 * Of two failures, picks the one that decides when the sync is retried. A back-off takes precedence over other
 * failures, and a shorter back-off over a longer one.
 */
function pickFailure(before: SyncFailure | undefined, next: SyncFailure): SyncFailure {
  if (before?.type === "backoff" && next.type === "backoff") return before.leftMicros <= next.leftMicros ? before : next
  return before?.type === "backoff" ? before : next
}

interface Starting {
  readonly pod: Pod
  readonly container: Container
  /** The container's fieldPath in Events. */
  readonly path: string
  /**
   * The latest instance that had exited when the sync began. If a probe has just killed the container, this is the one
   * before it, so the restart is immediate until the back-off exceeds the container's lifetime. Upstream: doBackOff.
   */
  readonly exited: RuntimeContainer | undefined
}

function* startOne(starting: Starting, delays: Delays): SyncFlow<Outcome> {
  const { container, path, exited } = starting
  const { name } = container
  const wait = yield* request<{ readonly leftMicros: number; readonly event: string } | null>({
    type: "hold off",
    container: name,
    exited,
  })
  if (wait) {
    yield* request({ type: "event", kind: "Warning", reason: "BackOff", message: wait.event, container: path })
    return { type: "backoff", leftMicros: wait.leftMicros }
  }
  if (!(yield* ensureVolumeImages(starting))) return { type: "error" }
  const image = yield* ensureImage(starting, container)
  if (image === undefined) return { type: "error" }
  yield* request({ type: "objects" })
  const configured = yield* request<ContainerConfigResult>({ type: "configure", container: name })
  if (!configured.ok) return yield* failed(starting, "CreateContainerConfigError", configured.error)
  const created = yield* request<Result<string>>({ type: "create", container: name, image })
  if (!created.ok) return yield* failed(starting, "CreateContainerError", created.error)
  yield* request({ type: "event", kind: "Normal", reason: "Created", message: "Container created", container: path })
  const started = yield* request<Result<null>>({
    type: "start",
    container: name,
    id: created.value,
    setting: configured.value,
    micros: delays.startMicros,
  })
  if (!started.ok) return yield* failed(starting, "RunContainerError", started.error)
  yield* request({ type: "runs", container: name })
  yield* request({ type: "event", kind: "Normal", reason: "Started", message: "Container started", container: path })
  if (!(yield* runPostStartHook(starting, created.value, delays))) return { type: "error" }
  yield* request({ type: "started", container: name })
  return "started"
}

/** Reports a failure to create or start the container. Its status shows the reason until the next attempt. */
function* failed({ container, path }: Starting, reason: string, message: string): SyncFlow<Outcome> {
  yield* request({ type: "failure", container: container.name, reason, message })
  yield* request({ type: "event", kind: "Warning", reason: "Failed", message: `Error: ${message}`, container: path })
  return { type: "error" }
}

/**
 * Runs the postStart hook. Until it finishes, the container does not count as running and no other container starts. If
 * it fails, kills the container and returns false.
 */
function* runPostStartHook({ pod, container, path }: Starting, id: string, delays: Delays): SyncFlow<boolean> {
  const handler = container.lifecycle?.postStart
  const [failure] = handler
    ? yield* request<readonly FailedHook[]>({
        type: "hooks",
        hooks: [{ id, container, handler }],
        micros: never,
        last: false,
      })
    : []
  if (!failure) return true
  yield* request({
    type: "event",
    kind: "Warning",
    reason: "FailedPostStartHook",
    message: "PostStartHook failed",
    container: path,
  })
  yield* stopContainer(pod, { id, container, message: "FailedPostStartHook", reason: "" }, delays)
  yield* request({ type: "failure", container: container.name, reason: "PostStartHookError", message: failure.message })
  return false
}

/**
 * Pulls the images of the image volumes that a container mounts. Returns false if one is unavailable. Upstream pulls
 * them once for the whole Pod.
 */
function* ensureVolumeImages(starting: Starting): SyncFlow<boolean> {
  if (!starting.pod.spec.volumes?.some(({ image }) => image)) return true
  for (const { name, image } of yield* request<readonly Volume[]>({ type: "image volumes" })) {
    if (!starting.container.volumeMounts?.some((mount) => mount.name === name)) continue
    const source = { image: image?.reference ?? "", imagePullPolicy: image?.pullPolicy ?? "IfNotPresent" }
    if ((yield* ensureImage(starting, source)) === undefined) return false
  }
  return true
}

/** Pulls the image if needed. Returns its full name, or undefined if it is unavailable. Upstream: EnsureImageExists. */
function* ensureImage({ container, path }: Starting, source: ImageSource): SyncFlow<string | undefined> {
  const imageName = source.image ?? ""
  const event = (kind: "Normal" | "Warning", reason: string, message: string): SyncFlow<unknown> =>
    request({ type: "event", kind, reason, message, container: path })
  const fail = function* (reason: string, message: string): SyncFlow<undefined> {
    yield* event("Warning", "Failed", `Error: ${reason}`)
    yield* request({ type: "failure", container: container.name, reason, message })
  }
  const found = yield* request<ImageView>({ type: "image", source })
  switch (found.type) {
    case "invalid": {
      const message = `Failed to apply default image tag "${imageName}": couldn't parse image name "${imageName}": ${found.error}`
      yield* event("Warning", "InspectFailed", message)
      return yield* fail("InvalidImageName", message)
    }
    case "present":
      yield* event(
        "Normal",
        "Pulled",
        `Container image "${imageName}" already present on machine and can be accessed by the pod`,
      )
      return found.full
    case "never": {
      const message = `Container image "${imageName}" is not present with pull policy of Never`
      yield* event("Warning", "ErrImageNeverPull", message)
      return yield* fail("ErrImageNeverPull", message)
    }
    case "backed off":
      yield* event("Normal", "BackOff", `Back-off pulling image "${imageName}"`)
      return yield* fail("ImagePullBackOff", `Back-off pulling image "${imageName}": ErrImagePull: ${found.error}`)
    default:
  }
  yield* event("Normal", "Pulling", `Pulling image "${imageName}"`)
  const pulled = yield* pullImage(found.full)
  if (pulled.ok) {
    const formatMillis = (micros: number): string => formatDuration((Math.floor(micros / 1_000) * 1_000) as Micros)
    yield* event(
      "Normal",
      "Pulled",
      `Successfully pulled image "${imageName}" in ${formatMillis(pulled.value.micros)} (${formatMillis(pulled.value.waitedMicros)} including waiting). Image size: ${pulled.value.sizeBytes} bytes.`,
    )
    return found.full
  }
  yield* event("Warning", "Failed", `Failed to pull image "${imageName}": ${pulled.error}`)
  yield* request({ type: "pull trouble", image: imageName, error: pulled.error })
  return yield* fail("ErrImagePull", pulled.error)
}
