import type { Container, LifecycleHandler, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { never, seconds, type Micros } from "../../../core/base/time.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import type { HttpGet, HttpStep } from "../../../machine/net/http-get.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"
import type { FailedHook, HookWait } from "../pod-workers/state.ts"
import { connect, stepAfter, type Reply } from "../prober/connection.ts"
import { httpTargetOf } from "../prober/target.ts"
import { execError } from "../kuberuntime/exec-error.ts"
import { refusedCall, sendToRuntime } from "../kuberuntime/runtime-client.ts"
import { podIn, processIn } from "../../../machine/containers/runtime/records.ts"

// The postStart and preStop lifecycle hooks. In this file, `flow` is the ID of the Pod sync (a suspended generator, see
// `core/sim/flows.ts`) that waits for the hooks. Upstream: pkg/kubelet/lifecycle/handlers.go.

/** A container's hook: an exec, httpGet or sleep handler. */
export interface Hook {
  readonly id: string
  readonly container: Container
  readonly handler: LifecycleHandler
}

interface HookTimer {
  readonly type: "hook/slept"
  readonly flow: number
  readonly id: string
  /** Set if the hook could not start. */
  readonly error?: string
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    lifecycleHooks: HookTimer | { readonly type: "pod/hooks over"; readonly flow: number }
  }
}

const tagPrefix = "hook/"
const timerOf = (flow: number): string => `hooks/${flow}`
const sleepOf = (flow: number, id: string): string => `hooks/${flow}/${id}`

export const isHookOutcome = ({ tag }: Pick<Reply, "tag">): boolean => tag.startsWith(tagPrefix)

/**
 * Hooks of one Pod that run together, with their timeout (`micros`). `last` is true for preStop hooks: each container
 * then gets its stop signal as soon as its own hook finishes.
 */
export interface Hooks {
  readonly hooks: readonly Hook[]
  readonly last: boolean
  readonly micros: Micros
}

/** Runs the hooks in parallel. The flow resumes with the failed hooks when all have finished or the timeout expires. */
export function runHooks(
  state: KubeletState,
  context: Context,
  flow: number,
  pod: Pod,
  { hooks, last, micros }: Hooks,
): { readonly now: readonly FailedHook[] } | "later" {
  const { uid = "" } = pod.metadata
  const running = hooks.filter(({ id }) => processIn(context.disk, uid, id) !== undefined)
  if (running.length === 0) return { now: [] }
  state.pods.hooks.set(
    flow,
    Object.freeze({
      uid,
      left: Object.freeze(running.map(({ id }) => id)),
      failed: Object.freeze([]),
      last,
      commands: Object.freeze(
        Object.fromEntries(running.map(({ id, handler }) => [id, handler.exec?.command?.join(" ") ?? ""])),
      ),
      failurePrefixes: Object.freeze(Object.fromEntries(running.map((hook) => [hook.id, failurePrefixOf(hook, pod)]))),
    }),
  )
  for (const hook of running) startHook(state, context, flow, uid, hook)
  if (micros < never)
    context.timer(timerOf(flow), (context.now + micros) as Micros, { type: "pod/hooks over", flow } as never)
  return "later"
}

function startHook(
  state: KubeletState,
  context: Context,
  flow: number,
  uid: string,
  { id, container, handler }: Hook,
): void {
  const { exec, httpGet, sleep } = handler
  const tag = `${tagPrefix}${flow}/${id}`
  if (exec)
    sendToRuntime(
      context,
      { type: "cri/Exec", uid, id, words: { type: "container/exec", argv: exec.command ?? [], isProbeOrHook: true } },
      tag,
    )
  else if (sleep) {
    const slept: HookTimer = { type: "hook/slept", flow, id }
    context.timer(sleepOf(flow, id), (context.now + Math.max(1, seconds(sleep.seconds))) as Micros, slept)
  } else {
    const target = httpTargetOf(httpGet, container, podAddressOf(context, uid))
    if (target.type === "get") return sendRequest(state, context, flow, id, target)
    const failed: HookTimer = { type: "hook/slept", flow, id, error: target.error }
    context.timer(sleepOf(flow, id), (context.now + 1) as Micros, failed)
  }
}

const podAddressOf = ({ disk }: Context, uid: string): string => podIn(disk, uid).sandboxes[0]?.ip ?? ""

/** Linux gives up on a connection after about two minutes. */
const connectMicros = seconds(130)

function sendRequest({ pods }: KubeletState, context: Context, flow: number, id: string, get: HttpGet): void {
  const wait = pods.hooks.get(flow)
  if (!wait) return
  pods.hooks.set(flow, deepFreeze({ ...wait, requests: { ...wait.requests, [id]: get } }))
  if (!connect(context, get, podAddressOf(context, wait.uid), "lifecycle", `${tagPrefix}${flow}/${id}`)) return
  const error = reportedError(get, `Get "${get.url}": dial tcp ${get.host}:${get.port}: connect: connection timed out`)
  const late: HookTimer = { type: "hook/slept", flow, id, error }
  context.timer(sleepOf(flow, id), (context.now + connectMicros) as Micros, late)
}

/** If a retry without TLS fails too, the kubelet reports the error of the HTTPS request. */
const reportedError = ({ fallbackFrom }: HttpGet, error: string): string => fallbackFrom?.error ?? error

/** The start of the hook's failure message. The error is appended when it fails. */
function failurePrefixOf(
  { container, handler: { exec, httpGet } }: Hook,
  { metadata: { name, namespace = "", uid = "" } }: Pod,
): string {
  const hook = exec
    ? `Exec lifecycle hook ([${(exec.command ?? []).join(" ")}])`
    : `HTTP lifecycle hook (${httpGet?.path ?? ""})`
  return `${hook} for Container "${container.name}" in Pod "${name}_${namespace}(${uid})" failed - error: `
}

/** A flow whose hooks have finished, and the failures to resume it with. */
export interface HooksDone {
  readonly flow: number
  readonly failed: readonly FailedHook[]
}

/**
 * Handles the outcome of an exec or httpGet hook. Any HTTP response counts as success. Returns undefined if other hooks
 * are still running or no flow is waiting.
 */
export function onHookOutcome(
  state: KubeletState,
  context: Context,
  reply: Reply,
  warn: (uid: string, warning: NonNullable<HttpStep["warning"]>) => void,
): HooksDone | undefined {
  const { tag } = reply
  const end = tag.indexOf("/", tagPrefix.length)
  const [flow, id] = [Number(tag.slice(tagPrefix.length, end)), tag.slice(end + 1)]
  const wait = state.pods.hooks.get(flow)
  if (!wait?.left.includes(id)) return undefined
  const get = wait.requests?.[id]
  if (!get) return finishHook(state, context, flow, id, execFailure(context, wait, id, reply))
  const { next, error, warning } = stepAfter(context, get, reply, true)
  if (warning) warn(wait.uid, warning)
  if (next) {
    sendRequest(state, context, flow, id, next)
    return undefined
  }
  if (error !== undefined) return finishHook(state, context, flow, id, reportedError(get, error))
  if (get.fallbackFrom)
    warn(wait.uid, {
      reason: "LifecycleHTTPFallback",
      message: `request to HTTPS lifecycle hook ${get.fallbackFrom.address} got HTTP response, retry with HTTP succeeded`,
    })
  return finishHook(state, context, flow, id, undefined)
}

function execFailure(context: Context, wait: HookWait, id: string, reply: Reply): string | undefined {
  if (reply.type !== "container/outcome") return undefined
  const { result, tag } = reply
  if (result.type === "exited") return result.code === 0 ? undefined : exitError(wait, id, result.code, result.output)
  if (result.type === "http") return undefined
  const error =
    result.type === "missing"
      ? execError(context, result, tag, "rpc error: code = Unknown desc = ")
      : refusedCall(context)
  return `${error}, message: ""`
}

const exitError = ({ commands }: HookWait, id: string, code: number, output: string): string =>
  `command '${commands?.[id] ?? ""}' exited with ${code}: , message: ${JSON.stringify(output)}`

/** Handles the end of a sleep hook, or of one that could not start or connect. */
export const onSleepHookDone = (state: KubeletState, context: Context, body: HookTimer): HooksDone | undefined =>
  finishHook(state, context, body.flow, body.id, body.error)

/** Ends the hooks of a container that has exited. This counts as a failure only for a postStart hook. */
export function hooksEndedWith(state: KubeletState, context: Context, id: string): readonly HooksDone[] {
  const { hooks } = state.pods
  return hooks.keys().flatMap((flow) => {
    const wait = hooks.get(flow)
    if (!wait?.left.includes(id)) return []
    const get = wait.requests?.[id]
    const error = get ? reportedError(get, `Get "${get.url}": EOF`) : exitError(wait, id, 137, "")
    return finishHook(state, context, flow, id, wait.last ? undefined : error) ?? []
  })
}

/**
 * Handles the timeout of a flow's hooks. Hooks that are still running do not count as failed. If they are preStop
 * hooks, their containers now get the stop signal.
 */
export function onHooksTimeout(state: KubeletState, context: Context, flow: number): HooksDone | undefined {
  const wait = state.pods.hooks.get(flow)
  if (wait?.last) terminate(context, wait, wait.left)
  return forgetHooks(state, context, flow)
}

const terminate = (context: Context, { uid }: HookWait, ids: readonly string[]): void =>
  sendToRuntime(context, { type: "cri/StopContainer", uid, ids, force: false })

function finishHook(
  state: KubeletState,
  context: Context,
  flow: number,
  id: string,
  failure: string | undefined,
): HooksDone | undefined {
  const { hooks } = state.pods
  const wait = hooks.get(flow)
  if (!wait?.left.includes(id)) return undefined
  const failed =
    failure === undefined
      ? wait.failed
      : Object.freeze([...wait.failed, Object.freeze({ id, message: `${wait.failurePrefixes[id] ?? ""}${failure}` })])
  const next: HookWait = Object.freeze({
    ...wait,
    left: Object.freeze(wait.left.filter((each) => each !== id)),
    failed,
  })
  hooks.set(flow, next)
  if (wait.last) terminate(context, wait, [id])
  return next.left.length === 0 ? forgetHooks(state, context, flow) : undefined
}

/** Stops waiting for a flow's hooks, and returns the failures so far. */
export function forgetHooks({ pods }: KubeletState, context: Context, flow: number): HooksDone | undefined {
  const wait = pods.hooks.get(flow)
  if (!wait) return undefined
  pods.hooks.delete(flow)
  context.cancel(timerOf(flow))
  for (const id of wait.left) context.cancel(sleepOf(flow, id))
  return { flow, failed: wait.failed }
}
