import type { Container, LifecycleHandler, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { never, seconds, type Micros } from "../../../core/base/time.ts"
import { requestLocally } from "../../../machine/net/local.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"
import type { FailedHook, HookWait } from "../pod-workers/state.ts"
import { customHeaders, portOf, requestPathOf, urlOf } from "../prober/target.ts"
import { portBinding, type Outcome } from "../../../machine/containers/programs/contract.ts"
import { sendToRuntime } from "../kuberuntime/runtime-client.ts"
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
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    lifecycleHooks: HookTimer | { readonly type: "pod/hooks over"; readonly flow: number }
  }
}

const tagPrefix = "hook/"
const timerOf = (flow: number): string => `hooks/${flow}`
const sleepOf = (flow: number, id: string): string => `hooks/${flow}/${id}`

export const isHookOutcome = ({ tag }: Outcome): boolean => tag.startsWith(tagPrefix)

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
  const address = podIn(context.disk, uid).sandboxes[0]?.ip ?? ""
  state.pods.hooks.set(
    flow,
    Object.freeze({
      uid,
      left: Object.freeze(running.map(({ id }) => id)),
      failed: Object.freeze([]),
      last,
      failurePrefixes: Object.freeze(
        Object.fromEntries(running.map((hook) => [hook.id, failurePrefixOf(hook, pod, address)])),
      ),
    }),
  )
  for (const hook of running) startHook(state, context, flow, uid, hook, address)
  if (micros < never)
    context.timer(timerOf(flow), (context.now + micros) as Micros, { type: "pod/hooks over", flow } as never)
  return "later"
}

function startHook(
  { config }: KubeletState,
  context: Context,
  flow: number,
  uid: string,
  { id, container, handler }: Hook,
  address: string,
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
  } else
    requestLocally(context, {
      type: "container/get",
      path: requestPathOf(httpGet?.path),
      agent: "kube-lifecycle/1.36",
      client: config.address,
      ...customHeaders(httpGet),
      binding: portBinding(httpGet?.host || address, portOf(httpGet?.port, container) ?? 0),
      from: context.self,
      tag,
    })
}

/** The start of the hook's failure message. The details are appended when it fails. */
function failurePrefixOf(
  { container, handler: { exec, httpGet } }: Hook,
  { metadata: { name, namespace = "", uid = "" } }: Pod,
  address: string,
): string {
  const subject = `for Container "${container.name}" in Pod "${name}_${namespace}(${uid})" failed - error:`
  if (exec)
    return `Exec lifecycle hook ([${(exec.command ?? []).join(" ")}]) ${subject} command '${(exec.command ?? []).join(" ")}' exited with`
  const host = httpGet?.host || address
  const port = portOf(httpGet?.port, container) ?? 0
  return `HTTP lifecycle hook (${httpGet?.path ?? ""}) ${subject} Get "${urlOf(httpGet?.scheme ?? "http", host, port, httpGet?.path ?? "")}": dial tcp ${host}:${port}: connect: connection refused`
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
export function onHookOutcome(state: KubeletState, context: Context, { tag, result }: Outcome): HooksDone | undefined {
  const end = tag.indexOf("/", tagPrefix.length)
  const failure =
    result.type === "exited"
      ? result.code === 0
        ? undefined
        : ` ${result.code}: , message: ${JSON.stringify(result.output)}`
      : result.type === "http"
        ? undefined
        : ""
  return finishHook(state, context, Number(tag.slice(tagPrefix.length, end)), tag.slice(end + 1), failure)
}

/** Handles the end of a sleep hook. */
export const onSleepHookDone = (state: KubeletState, context: Context, body: HookTimer): HooksDone | undefined =>
  finishHook(state, context, body.flow, body.id, undefined)

/** Ends the hooks of a container that has exited. This counts as a failure only for a postStart hook. */
export function hooksEndedWith(state: KubeletState, context: Context, id: string): readonly HooksDone[] {
  const { hooks } = state.pods
  return hooks.keys().flatMap((flow) => {
    const wait = hooks.get(flow)
    return wait?.left.includes(id)
      ? (finishHook(state, context, flow, id, wait.last ? undefined : ' 137: , message: ""') ?? [])
      : []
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
