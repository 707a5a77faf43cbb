import { formatDuration } from "../../../core/base/duration.ts"
import { refusal, type Result } from "../../../core/base/result.ts"
import { Table } from "../../../core/base/table.ts"
import { minutes, nextOnGrid, seconds, type Micros } from "../../../core/base/time.ts"
import { requestLocally } from "../../../machine/net/local.ts"
import type { Body, Context } from "../../../core/sim/types.ts"
import type { KubeletState, RuntimeLink } from "../kubelet-state.ts"
import { runtimes } from "../../../machine/config/runtimes.ts"
import { connectionError, deadlineExceeded, dialError } from "../../../machine/containers/runtime/connection.ts"
import { kubeletRuntime } from "../../../machine/containers/runtime/records.ts"
import {
  criSockets,
  type RuntimeResponse,
  type RuntimeRequest,
  type RuntimeCall,
} from "../../../machine/containers/runtime/cri.ts"

declare module "../../../core/sim/types.ts" {
  interface Messages {
    runtimeClient: { readonly type: "kubelet/no runtime" | "runtime/late" | "runtime/back" }
  }
}

/**
 * The kubelet checks the container runtime's health every `healthCheckPeriod`. The runtime counts as down once no check
 * has succeeded for `runtimeDownTimeout`. Upstream: updateRuntimeUp, maxWaitForContainerRuntime.
 */
const healthCheckPeriod = seconds(5)
const runtimeDownTimeout = seconds(30)
/**
 * The Pod Lifecycle Event Generator (PLEG) lists the runtime's containers every `relistPeriod`. It is unhealthy once
 * listing has failed for `relistThreshold`. Upstream: relistThreshold.
 */
const relistPeriod = seconds(1)
const relistThreshold = minutes(3)
/** The timeout of runtime calls other than image pulls (runtimeRequestTimeout). */
const callTimeout = minutes(2)

const brokenCall = "rpc error: code = Unavailable desc = error reading from server: EOF"

const socketOf = ({ disk }: Context): string => runtimes[kubeletRuntime(disk)].socket

/** Why the kubelet's runtime cannot be called now; undefined if it can. */
export const runtimeError = (context: Context): string | undefined => connectionError(context, socketOf(context))

/** The error message for a call that was refused because no runtime is listening on the socket. */
export const refusedCall = (context: Context): string => runtimeError(context) ?? dialError(socketOf(context))

export const newRuntimeLink = (origin: Micros): RuntimeLink => ({
  calls: new Table(),
  nextCall: 1,
  lostAt: undefined,
  origin,
})

const versionTag = "version"

/**
 * Sends a CRI Version call at startup to check that the runtime is there. If the call is refused or times out, the
 * kubelet exits and is restarted.
 */
export function findRuntime(context: Context): void {
  sendToRuntime(context, { type: "cri/Version" }, versionTag)
  context.timer("kubelet/begin", (context.now + callTimeout) as Micros, { type: "kubelet/no runtime" })
}

/** Whether this is the response to the Version call, or its refusal. */
export const isVersion = (body: Body): boolean => "tag" in body && body.tag === versionTag

const tagPrefix = "cri/"
export const isRuntimeTag = (tag: string): boolean => tag.startsWith(tagPrefix)

/**
 * Makes a runtime call that takes `micros`, on behalf of `flow`, the ID of a suspended generator (see `core/sim/flows.ts`).
 * Returns "later", which means that the flow is resumed with a {@link Result} when the response arrives.
 */
export function callRuntime(
  { runtime }: KubeletState,
  context: Context,
  flow: number,
  request: RuntimeRequest,
  micros?: Micros,
): "later" {
  const tag = `${tagPrefix}${context.incarnation}/${runtime.nextCall++}`
  runtime.calls.set(tag, flow)
  sendToRuntime(context, request, tag, micros)
  return "later"
}

/** Makes a runtime call that no flow waits for. */
export function sendToRuntime(context: Context, request: RuntimeRequest, tag = "", micros?: Micros): void {
  const call: RuntimeCall = { ...request, binding: criSockets[kubeletRuntime(context.disk)], from: context.self, tag }
  requestLocally(context, call, micros)
}

const stopTagPrefix = "stop/"

/**
 * Asks the runtime to signal or kill containers. `flow` waits for them to exit, not for a response. Its ID goes into
 * the call's tag so that {@link stopRefused} can find it if the call is refused.
 */
export const stopByRuntime = (
  context: Context,
  flow: number,
  stop: Omit<Extract<RuntimeRequest, { type: "cri/StopContainer" }>, "type">,
): void => sendToRuntime(context, { type: "cri/StopContainer", ...stop }, `${stopTagPrefix}${flow}`)

/**
 * Given the tag of a refused call, returns the flow that is waiting for the containers to exit if it was a
 * StopContainer call, and otherwise undefined.
 */
export const stopRefused = (tag: string): number | undefined =>
  tag.startsWith(stopTagPrefix) ? Number(tag.slice(stopTagPrefix.length)) : undefined

/** The result of a runtime call, and the flow to resume with it. */
export interface CallResult {
  readonly flow: number
  readonly result: Result<unknown>
}

/** Completes a call that the runtime answered or refused. Returns undefined if no flow is waiting for it any more. */
export function completeRuntimeCall(
  { runtime }: KubeletState,
  { tag, result }: Pick<RuntimeResponse, "tag" | "result">,
): CallResult | undefined {
  const flow = runtime.calls.get(tag)
  if (flow === undefined) return undefined
  runtime.calls.delete(tag)
  return { flow, result }
}

/**
 * Records that the runtime has exited ("ended") or hangs ("hung"). After an exit, returns all calls in flight as
 * failed. After a hang, returns none and sets the "runtime/late" timer, which times them out.
 */
export function onRuntimeLost(
  { runtime }: KubeletState,
  context: Context,
  how: "ended" | "hung",
): readonly CallResult[] {
  runtime.lostAt ??= context.now
  context.cancel("runtime/back")
  if (how === "ended") return failCalls(runtime, brokenCall)
  context.timer("runtime/late", (context.now + callTimeout) as Micros, { type: "runtime/late" })
  return []
}

/** Times out the calls to a hung runtime. */
export const timeOutCalls = ({ runtime }: KubeletState): readonly CallResult[] => failCalls(runtime, deadlineExceeded)

function failCalls({ calls }: RuntimeLink, error: string): readonly CallResult[] {
  const results = calls.values().map((flow) => ({ flow, result: refusal(error) }))
  calls.clear()
  return results
}

/**
 * Called when the runtime responds again. Sets the "runtime/back" timer for when the kubelet notices: the next relist
 * or, if it had marked the runtime as down, the next health check.
 */
export function onRuntimeRecovered({ runtime, pods }: KubeletState, context: Context): void {
  context.cancel("runtime/late")
  if (runtime.lostAt === undefined) return
  const at = isDown(runtime, context.now)
    ? nextOnGrid(runtime.origin, healthCheckPeriod, context.now)
    : nextOnGrid(pods.relistOrigin, relistPeriod, context.now)
  context.timer("runtime/back", at, { type: "runtime/back" })
}

const lastOnGrid = (origin: Micros, period: Micros, at: Micros): Micros =>
  (nextOnGrid(origin, period, at) - period) as Micros

/** Whether the kubelet considers the runtime down. It then syncs no Pods. */
export const isDown = ({ lostAt, origin }: RuntimeLink, now: Micros): boolean =>
  lostAt !== undefined && now >= lastOnGrid(origin, healthCheckPeriod, lostAt) + runtimeDownTimeout

/**
 * Whether a Pod's sync must wait because the runtime does not respond. Until the runtime counts as down, a Pod may sync
 * once after the last successful relist, using the state from that relist. `syncedAt` is when the Pod's last sync
 * ended.
 */
export function isBlockedByRuntime(
  { runtime, pods }: KubeletState,
  now: Micros,
  syncedAt: Micros | undefined,
): boolean {
  const { lostAt } = runtime
  return (
    lostAt !== undefined &&
    (isDown(runtime, now) || (syncedAt ?? 0) > lastOnGrid(pods.relistOrigin, relistPeriod, lostAt))
  )
}

/** The runtime's reasons for the node not being ready. Upstream: runtimeErrors. */
export function runtimeErrors({ runtime, pods }: KubeletState, now: Micros): readonly string[] {
  const { lostAt } = runtime
  if (lostAt === undefined) return []
  const silence = (now - lastOnGrid(pods.relistOrigin, relistPeriod, lostAt)) as Micros
  return [
    ...(isDown(runtime, now) ? ["container runtime is down"] : []),
    ...(silence > relistThreshold
      ? [
          `PLEG is not healthy: pleg was last seen active ${formatDuration(silence)} ago; threshold is ${formatDuration(relistThreshold)}`,
        ]
      : []),
  ]
}
