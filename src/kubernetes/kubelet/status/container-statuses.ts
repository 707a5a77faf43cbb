import type { Micros } from "../../../core/base/time.ts"
import { isSidecar, type Container, type ContainerStatus, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { allContainersRestart, shouldStart, restartingAll } from "../kuberuntime/restart-policy.ts"
import type { RuntimeContainer, RuntimePod } from "../../../machine/containers/runtime/records.ts"

type State = NonNullable<ContainerStatus["state"]>

/** Why the last attempt to start a container failed, as shown in its status. */
export interface StartFailure {
  readonly reason: string
  readonly message: string
}

/** A container's probe results so far. */
export interface ProbeView {
  /**
   * Whether the startup probe (`started`) or the readiness probe (`ready`) has succeeded. Undefined if the container
   * has no such probe, in which case running is enough.
   */
  readonly started: (container: Container, id: string) => boolean | undefined
  readonly ready: (container: Container, id: string) => boolean | undefined
}

export interface StatusInput {
  readonly pod: Pod
  readonly runtime: RuntimePod
  readonly timeOf: (at: Micros) => string
  readonly failureOf: (container: string) => StartFailure | undefined
  readonly probes: ProbeView
}

const unseenMessage = "The container could not be located when the pod was terminated"
const lostMessage = "The container could not be located when the pod was deleted.  The container used to be Running"

/**
 * The statuses of the given containers of a Pod. They are sorted by name, except that init containers keep the order of
 * the spec. Upstream: convertToAPIContainerStatuses.
 */
export function containerStatuses(
  input: StatusInput,
  containers: readonly Container[],
  previous: readonly ContainerStatus[],
  areInits = false,
): ContainerStatus[] {
  const restarting = allContainersRestart(input.pod, input.runtime, undefined)
  const statuses = containers.map((container) => {
    const before = previous.find(({ name }) => name === container.name)
    const found = containerStatus(input, container, before, areInits)
    const status =
      before && isReset(input, before) ? withUnobservedExit(found, before) : restarting ? withRestartAll(found) : found
    return withProbeResults(input, container, status, areInits)
  })
  return areInits ? statuses : statuses.sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0))
}

/**
 * The statuses of a Pod's ephemeral containers, sorted by name. These containers are never restarted, and never count
 * as ready.
 */
export function ephemeralStatuses(input: StatusInput, previous: readonly ContainerStatus[]): ContainerStatus[] {
  const containers = (input.pod.spec.ephemeralContainers ?? []) as readonly Container[]
  const failureOf = (name: string): StartFailure | undefined =>
    input.runtime.containers.some((each) => each.name === name) ? undefined : input.failureOf(name)
  return containers
    .map((container) => {
      const before = previous.find(({ name }) => name === container.name)
      return containerStatus({ ...input, failureOf }, container, before, false)
    })
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
}

/** Whether the container was running when RestartAllContainers began, and was removed before its exit was observed. */
function isReset({ pod: { status }, runtime }: StatusInput, before: ContainerStatus): boolean {
  const others = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
  return (
    before.state?.running !== undefined &&
    !runtime.containers.some(({ name }) => name === before.name) &&
    others.some(({ state }) => state?.waiting?.reason === restartingAll)
  )
}

const waitsForAll: State = { waiting: { reason: restartingAll } }

/** A container's status during RestartAllContainers: once it has terminated, it waits to be started again. */
function withRestartAll(status: ContainerStatus): ContainerStatus {
  return status.state?.terminated ? { ...status, lastState: status.state, state: waitsForAll } : status
}

function withUnobservedExit(status: ContainerStatus, { restartCount }: ContainerStatus): ContainerStatus {
  return {
    ...status,
    restartCount: restartCount + 1,
    lastState: { terminated: { exitCode: 137, reason: restartingAll, message: unseenMessage } },
    state: waitsForAll,
  }
}

function containerStatus(
  input: StatusInput,
  container: Container,
  before: ContainerStatus | undefined,
  areInits: boolean,
): ContainerStatus {
  const { pod, runtime } = input
  const instances = runtime.containers.filter(({ name }) => name === container.name)
  const [newest, older] = instances
  const status = newest
    ? fromRuntime(input, container, newest, older, before)
    : withoutInstance(input, container, before)
  if (areInits && newest?.state === "exited" && newest.exitCode === 0) return status
  // Report the container as waiting if it should be started but the last attempt to start it failed.
  const failure = shouldStart(container, pod, runtime) ? input.failureOf(container.name) : undefined
  if (!failure) return status
  const lastState = status.state?.terminated ? status.state : (status.lastState ?? {})
  return {
    ...status,
    lastState,
    state: { waiting: { reason: failure.reason, ...(failure.message === "" ? {} : { message: failure.message }) } },
  }
}

/** The status of a container with no instance in the runtime: it has not been created yet, or was removed. */
function withoutInstance(
  { pod }: StatusInput,
  container: Container,
  before: ContainerStatus | undefined,
): ContainerStatus {
  const waiting = (pod.spec.initContainers?.length ?? 0) > 0 ? "PodInitializing" : "ContainerCreating"
  if (before?.state?.terminated || before?.state?.waiting?.reason === restartingAll) return before
  const vanished = before?.state?.running !== undefined && before.lastState?.terminated === undefined
  const lastState = vanished
    ? { terminated: { exitCode: 137, reason: "ContainerStatusUnknown", message: lostMessage } }
    : (before?.lastState ?? {})
  const counted = vanished && pod.metadata?.deletionTimestamp === undefined ? 1 : 0
  return {
    name: container.name,
    state: { waiting: { reason: waiting } },
    lastState: lastState as State,
    ready: false,
    restartCount: (before?.restartCount ?? 0) + counted,
    image: container.image ?? "",
    imageID: "",
    ...mountsOf(container),
  }
}

function fromRuntime(
  input: StatusInput,
  container: Container,
  newest: RuntimeContainer,
  older: RuntimeContainer | undefined,
  before: ContainerStatus | undefined,
): ContainerStatus {
  const state = stateOf(input, newest, before)
  return {
    name: container.name,
    state,
    lastState: older ? stateOf(input, older, before) : carriedLastState(newest, before),
    ready: false,
    restartCount: restartCount(newest, before),
    image: newest.image,
    imageID: newest.imageRef,
    containerID: newest.id,
    ...resourcesOf(container),
    ...(newest.state === "running" && newest.resources ? { resources: newest.resources } : {}),
    ...userOf(newest),
    ...(before?.volumeMounts ? { volumeMounts: before.volumeMounts } : mountsOf(container)),
  }
}

const userOf = ({ user }: RuntimeContainer): Pick<ContainerStatus, "user"> =>
  user ? { user: { linux: { uid: user.uid, gid: user.gid, supplementalGroups: [...user.groups] } } } : {}

/** The lastState when the runtime has lost the previous instance, carried over from the previous status. */
function carriedLastState({ id }: RuntimeContainer, before: ContainerStatus | undefined): State {
  if (before?.containerID !== id && before?.state?.terminated) return before.state
  return before?.lastState?.terminated ? before.lastState : {}
}

/**
 * A container's `restartCount`. It never decreases, even if a runtime that lost its containers counts from zero again.
 * An instance whose exit was not observed counts too.
 */
function restartCount({ state, restartCount: count }: RuntimeContainer, before: ContainerStatus | undefined): number {
  if (!before) return count
  const unseen =
    (state === "unknown" && before.state?.running !== undefined) ||
    (state === "running" && before.state?.terminated !== undefined && before.restartCount >= count)
  return unseen ? before.restartCount + 1 : Math.max(count, before.restartCount)
}

function stateOf({ timeOf }: StatusInput, record: RuntimeContainer, before: ContainerStatus | undefined): State {
  const { state, startedAt, finishedAt, exitCode, reason, message, id } = record
  const startedText = startedAt === undefined ? {} : { startedAt: timeOf(startedAt) }
  if (state === "running") return { running: startedText }
  if (state === "exited") {
    const details = { ...(reason === "" ? {} : { reason }), ...(message === "" ? {} : { message }) }
    return {
      terminated: {
        exitCode,
        ...details,
        ...startedText,
        ...(finishedAt === undefined ? {} : { finishedAt: timeOf(finishedAt) }),
        containerID: id,
      },
    }
  }
  if (state === "unknown" && before?.state?.running)
    return { terminated: { exitCode: 137, reason: "ContainerStatusUnknown", message: unseenMessage } }
  return { waiting: {} } as State
}

/** The container's resources. Its requests are also reported as allocatedResources. */
function resourcesOf({ resources }: Container): Pick<ContainerStatus, "resources" | "allocatedResources"> {
  const { limits, requests } = resources ?? {}
  return {
    ...(requests ? { allocatedResources: requests } : {}),
    resources: { ...(limits ? { limits } : {}), ...(requests ? { requests } : {}) },
  }
}

function mountsOf({ volumeMounts }: Container): Pick<ContainerStatus, "volumeMounts"> {
  if (!volumeMounts?.length) return {}
  const shown = volumeMounts.map(({ name, mountPath, readOnly }) => ({
    name,
    mountPath,
    ...(readOnly ? { readOnly, recursiveReadOnly: "Disabled" } : {}),
  }))
  return { volumeMounts: shown }
}

/**
 * Sets `started` and `ready` from the probe results. Without probes, a running container is both. An init container
 * other than a sidecar is ready once it has succeeded.
 */
function withProbeResults(
  { probes }: StatusInput,
  container: Container,
  status: ContainerStatus,
  areInits: boolean,
): ContainerStatus {
  const id = status.containerID ?? ""
  const running = status.state?.running !== undefined
  const started = running && (probes.started(container, id) ?? true)
  if (areInits && !isSidecar(container)) return { ...status, started, ready: status.state?.terminated?.exitCode === 0 }
  return { ...status, started, ready: started && (probes.ready(container, id) ?? true) }
}
