import type { ContainerStatus, Pod, PodStatus } from "../../../core/api/kinds/core/pod/types.ts"
import { parseInstant } from "../../../core/base/instant.ts"
import { first } from "../../../core/api/path.ts"
import { micros, plus, seconds, type Micros } from "../../../core/base/time.ts"
import { end, push, respond, type Handle } from "../../../machine/net/rpc.ts"
import { processWatch, type Context } from "../../../core/sim/types.ts"
import { followersKey, followersRoot } from "../../../machine/containers/files/disk-layout.ts"
import type { KubeletState } from "../kubelet-state.ts"
import { readLog, type LogOptions } from "../../../machine/containers/log-lines.ts"
import type { LogGrown } from "../../../machine/containers/programs/contract.ts"
import { everyContainer } from "../kuberuntime/restart-policy.ts"
import { podIn, processIn } from "../../../machine/containers/runtime/records.ts"
import { isSet, plainText, podOf, type ContainerRequest } from "./request.ts"
import { streamKey, type Follower } from "./state.ts"

/**
 * Serves a container's log, streaming it until the container exits if `follow` is set. Upstream: the kubelet's
 * getContainerLogs.
 */
export function containerLogs(state: KubeletState, context: Context, stream: Handle, request: ContainerRequest): void {
  const found = logOf(state, context, request)
  if ("status" in found) return respond(context, state.net, stream, plainText(found.status, found.message))
  const { uid, container } = found
  const part = partOf(request, context)
  const running = processIn(context.disk, uid, container) !== undefined
  // The runtime writes whole lines. An unfinished line, such as a prompt, is not in the log until the process writes
  // the newline or exits.
  const written = running ? { ...part, until: plus(context.now, micros(1)) } : part
  if (!isSet(request, "follow"))
    return respond(
      context,
      state.net,
      stream,
      plainText(200, readLog(context.disk, container, context.epochMicros, written).text),
    )
  respond(context, state.net, stream, plainText(200, ""), "more")
  const follower: Follower = Object.freeze({
    stream,
    uid,
    container,
    from: context.now,
    timestamps: part.timestamps ?? false,
    bytesLeft: part.limitBytes,
  })
  state.server.followers.set(streamKey(stream), follower)
  sendLog(state, context, follower, running ? { ...part, until: context.now } : part)
  if (!running) return stop(state, context, follower)
  // `sendLog` has already closed the stream if it reached `limitBytes`.
  if (!state.server.followers.has(streamKey(stream))) return
  context.disk.write(followersKey(container), true)
  // Check the log again one microsecond from now, to send any output that is written in the current microsecond.
  const grown: LogGrown = { type: "log/grown", binding: processWatch, container }
  context.timer(`log/${container}`, plus(context.now, micros(1)), grown)
}

/** Sends a container's new output to its followers. */
export function logGrown(state: KubeletState, context: Context, container: string): void {
  for (const follower of followersIn(state, container))
    sendLog(state, context, follower, { from: follower.from, until: context.now })
}

/** A container has exited: sends the rest of its log to its followers and closes their streams. */
export function logEnded(state: KubeletState, context: Context, container: string): void {
  for (const follower of followersIn(state, container)) {
    sendLog(state, context, follower, { from: follower.from })
    stop(state, context, follower)
  }
}

/** Closes the log streams of containers that no longer run. */
export function closeOrphanedLogStreams(state: KubeletState, context: Context): void {
  for (const { uid, container } of state.server.followers.values())
    if (processIn(context.disk, uid, container) === undefined) logEnded(state, context, container)
}

/** Handles a client that has closed its log stream. */
export function unfollow(state: KubeletState, context: Context, stream: Handle): void {
  const follower = state.server.followers.get(streamKey(stream))
  if (follower) forget(state, context, follower)
}

/**
 * Clears the disk entries that mark which containers' logs are being followed, since a newly started kubelet has no
 * open streams.
 */
export function forgetFollowers({ disk }: Context): void {
  for (const key of Array.from(disk.entries(followersRoot, `${followersRoot}~`), ([each]) => each)) disk.remove(key)
}

const followersIn = ({ server }: KubeletState, container: string): readonly Follower[] =>
  server.followers.values().filter((each) => each.container === container)

function sendLog(state: KubeletState, context: Context, follower: Follower, part: LogOptions): void {
  const { stream, container, timestamps, bytesLeft } = follower
  const { text, bytes } = readLog(context.disk, container, context.epochMicros, {
    ...part,
    timestamps,
    ...(bytesLeft === undefined ? {} : { limitBytes: bytesLeft }),
  })
  if (text !== "") push(context, state.net, stream, Object.freeze([text]))
  const left = bytesLeft === undefined ? undefined : bytesLeft - bytes
  const next: Follower = Object.freeze({ ...follower, from: context.now, bytesLeft: left })
  state.server.followers.set(streamKey(stream), next)
  if (left === 0) stop(state, context, next)
}

function stop(state: KubeletState, context: Context, follower: Follower): void {
  end(context, state.net, follower.stream)
  forget(state, context, follower)
}

function forget(state: KubeletState, context: Context, { stream, container }: Follower): void {
  state.server.followers.delete(streamKey(stream))
  if (followersIn(state, container).length === 0) context.disk.remove(followersKey(container))
}

interface Refusal {
  readonly status: number
  readonly message: string
}

/** The container instance that a log request refers to, or the kubelet's error. */
function logOf(
  state: KubeletState,
  { disk }: Context,
  request: ContainerRequest,
): { readonly uid: string; readonly container: string } | Refusal {
  const { pods, runtime } = state
  const worker = podOf(state, request)
  if (!worker) return { status: 404, message: `pod "${request.pod}" does not exist\n` }
  const { uid, pod } = worker
  if (!containersOf(pod).includes(request.container))
    return { status: 404, message: `container "${request.container}" not found in pod "${request.pod}"\n` }
  const id = instanceOf(pods.statuses.get(uid)?.status ?? pod.status, request)
  if (typeof id !== "string") return id
  // The log is unavailable if the runtime does not respond or no longer has the container instance.
  if (runtime.lostAt !== undefined || !podIn(disk, uid).containers.some((record) => record.id === id))
    return { status: 400, message: `unable to retrieve container logs for ${id}` }
  return { uid, container: id }
}

const containersOf = ({ spec }: Pod): readonly string[] =>
  [...everyContainer(spec), ...(spec.ephemeralContainers ?? [])].map(({ name }) => name)

/** Picks the container instance from the Pod's status. Upstream: validateContainerLogStatus. */
export function instanceOf(
  { containerStatuses = [], initContainerStatuses = [], ephemeralContainerStatuses = [] }: PodStatus,
  request: ContainerRequest,
): string | Refusal {
  const { container, pod } = request
  const refuse = (why: string): Refusal => ({ status: 400, message: `${why}` })
  const status = [...containerStatuses, ...initContainerStatuses, ...ephemeralContainerStatuses].find(
    ({ name }) => name === container,
  ) as ContainerStatus | undefined
  if (!status) return refuse(`container "${container}" in pod "${pod}" is not available`)
  const { containerID = "", state: { waiting, running, terminated } = {}, lastState } = status
  const last = lastState?.terminated?.containerID
  if (isSet(request, "previous"))
    return last || refuse(`previous terminated container "${container}" in pod "${pod}" not found`)
  if (running) return containerID
  const gone = (): Refusal => refuse(`container "${container}" in pod "${pod}" is terminated`)
  if (terminated) return terminated.containerID || last || gone()
  if (lastState?.terminated) return last || gone()
  return refuse(
    `container "${container}" in pod "${pod}" is waiting to start${waiting ? `: ${waitingMessages[waiting.reason ?? ""] ?? waiting.reason ?? ""}` : " - no logs yet"}`,
  )
}

const waitingMessages: Readonly<Record<string, string>> = {
  ErrImagePull: "image can't be pulled",
  ImagePullBackOff: "trying and failing to pull image",
}

function partOf(request: ContainerRequest, { now, epochMicros }: Context): LogOptions {
  const number = (name: string): number | undefined => {
    const text = first(request.query, name)
    // Ignore a malformed number. The API server validates these parameters, but clients can also reach the kubelet's
    // port directly.
    return text !== undefined && /^\d{1,15}$/.test(text) ? Number(text) : undefined
  }
  const [tailLines, limitBytes, sinceSeconds, sinceTime] = [
    number("tailLines"),
    number("limitBytes"),
    number("sinceSeconds"),
    first(request.query, "sinceTime"),
  ]
  const since = sinceSeconds === undefined ? parseInstant(sinceTime ?? "") : now + epochMicros - seconds(sinceSeconds)
  return {
    timestamps: isSet(request, "timestamps"),
    ...(tailLines === undefined ? {} : { tailLines }),
    ...(limitBytes === undefined ? {} : { limitBytes }),
    ...(since === undefined ? {} : { since: (since - epochMicros) as Micros }),
  }
}
