import { formatDuration } from "../../../core/base/duration.ts"
import { millis, nextOnGrid, seconds, type Micros } from "../../../core/base/time.ts"
import { isSidecar, type Container, type Probe } from "../../../core/api/kinds/core/pod/types.ts"
import type { Body, Context } from "../../../core/sim/types.ts"
import type { ProbeView } from "../status/container-statuses.ts"
import type { KubeletState } from "../kubelet-state.ts"
import type { Worker } from "../pod-workers/state.ts"
import { explain } from "../pod-workers/evidence.ts"
import { probeKey, type ProbeKind, type ProbeWorker } from "./state.ts"
import { targetOf, type ProbeTarget } from "./target.ts"
import { addressOf, connect, dialError, isRemoteTarget, stepAfter, type Reply } from "./connection.ts"
import { execError } from "../kuberuntime/exec-error.ts"
import { everyContainer } from "../kuberuntime/restart-policy.ts"
import { refusedCall, sendToRuntime } from "../kuberuntime/runtime-client.ts"
import { latest, podIn, processIn } from "../../../machine/containers/runtime/records.ts"

/**
 * Timer for a periodic probe ("probe/turn"), a probe triggered by a Pod sync ("probe/prompted"), or a probe's timeout
 * ("probe/late").
 */
interface ProbeTimer {
  readonly type: "probe/turn" | "probe/prompted" | "probe/late"
  readonly key: string
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    prober: ProbeTimer
  }
}

/**
 * The delay of a triggered probe, so that the status computed by the same sync is sent before the probe's result
 * arrives.
 */
const triggerMicros = millis(2)

/** The outcome of a probe for the Pod worker: whether the result changed, and the Event to record. */
export interface ProbeUpdate {
  readonly uid: string
  readonly changed: boolean
  readonly event: { readonly container: string; readonly message: string; readonly reason?: string } | undefined
}

/** The results of a container that has not been probed yet. */
const initial: Readonly<Record<ProbeKind, ProbeWorker["result"]>> = {
  startup: undefined,
  liveness: "success",
  readiness: "failure",
}

const kinds: readonly ProbeKind[] = ["startup", "liveness", "readiness"]

export const isProbeTimer = (body: Body): body is ProbeTimer =>
  body.type === "probe/turn" || body.type === "probe/prompted" || body.type === "probe/late"
export const isProbeOutcome = ({ tag }: Pick<Reply, "tag">): boolean => tag.startsWith("probe/")

const probeOf = (container: Container, kind: ProbeKind): Probe | undefined =>
  kind === "startup" ? container.startupProbe : kind === "liveness" ? container.livenessProbe : container.readinessProbe

/**
 * Creates the Pod's missing probe workers. For each container instance that has newly started running, resets its
 * workers and schedules their first probes.
 */
export function ensureProbes(state: KubeletState, context: Context, { uid, pod }: Worker): void {
  const { probes } = state.pods
  for (const container of everyContainer(pod.spec)) {
    const inits = pod.spec.initContainers ?? []
    if (inits.includes(container) && !isSidecar(container)) continue
    for (const kind of kinds) {
      const probe = probeOf(container, kind)
      if (!probe) continue
      const key = probeKey(uid, container.name, kind)
      const known =
        probes.workers.get(key) ??
        put(state, key, {
          uid,
          container: container.name,
          kind,
          id: "",
          result: undefined,
          last: undefined,
          inARow: 0,
          onHold: false,
          isNew: false,
          origin: context.now,
          attempt: 0,
          inFlight: false,
        })
      const record = latest(podIn(context.disk, uid), container.name)
      if (record?.state !== "running" || record.id === known.id) continue
      // A timeout of the previous instance must not count against this one.
      context.cancel(`late/${key}`)
      const fresh = put(state, key, {
        ...known,
        id: record.id,
        result: initial[kind],
        last: undefined,
        inARow: 0,
        onHold: false,
        isNew: true,
        inFlight: false,
      })
      arm(context, key, firstProbeAt(fresh, probe, record.startedAt ?? context.now, context.now))
    }
  }
}

/** The worker's first periodic tick after the initial delay. */
const firstProbeAt = ({ origin }: ProbeWorker, probe: Probe, startedAt: Micros, now: Micros): Micros =>
  nextOnGrid(origin, periodOf(probe), Math.max(now, startedAt + seconds(probe.initialDelaySeconds ?? 0) - 1) as Micros)

/**
 * On every Pod sync, triggers the readiness probes of containers that have started and are not ready. Upstream:
 * UpdatePodStatus of the prober's manager.
 */
export function triggerReadinessProbes(state: KubeletState, context: Context, { uid, pod }: Worker): void {
  for (const { name, readinessProbe } of everyContainer(pod.spec)) {
    const key = probeKey(uid, name, "readiness")
    const worker = state.pods.probes.workers.get(key)
    const startup = state.pods.probes.workers.get(probeKey(uid, name, "startup"))
    if (
      !readinessProbe ||
      !worker ||
      worker.id === "" ||
      worker.result === "success" ||
      (startup && startup.result !== "success")
    )
      continue
    const timer: ProbeTimer = { type: "probe/prompted", key }
    if (latest(podIn(context.disk, uid), name)?.id === worker.id)
      context.timer(`probe/${key}`, (context.now + triggerMicros) as Micros, timer)
  }
}

const periodOf = ({ periodSeconds }: Probe): Micros => seconds(periodSeconds ?? 10)

/**
 * Schedules the next probe. While the probe is succeeding, it uses a background timer, which records no cause, so that
 * "Why?" does not attribute routine probes to the current event.
 */
function arm(context: Context, key: string, at: Micros, result?: ProbeWorker["result"]): void {
  const timer: ProbeTimer = { type: "probe/turn", key }
  if (result === "success") context.backgroundTimer(`probe/${key}`, at, timer)
  else context.timer(`probe/${key}`, at, timer)
}

function put({ pods }: KubeletState, key: string, worker: ProbeWorker): ProbeWorker {
  pods.probes.workers.set(key, worker)
  return worker
}

interface ResolvedProbe {
  readonly worker: ProbeWorker
  readonly probe: Probe
  readonly target: ProbeTarget
  readonly podAddress: string
}

function resolveProbe({ pods }: KubeletState, { disk }: Context, key: string): ResolvedProbe | undefined {
  const worker = pods.probes.workers.get(key)
  const pod = worker && pods.workers.get(worker.uid)?.pod
  const container = pod && everyContainer(pod.spec).find(({ name }) => name === worker.container)
  const probe = container && probeOf(container, worker.kind)
  if (!worker || !probe) return undefined
  const podAddress = podIn(disk, worker.uid).sandboxes[0]?.ip ?? ""
  return { worker, probe, podAddress, target: targetOf(probe, container, podAddress) }
}

/**
 * Handles a probe timer. A timeout records the probe's result. Any other timer runs the probe, unless the container is
 * gone or the probe must wait.
 */
export function onProbeTimer(
  state: KubeletState,
  context: Context,
  { key, type }: ProbeTimer,
): ProbeUpdate | undefined {
  const { pods } = state
  const resolved = resolveProbe(state, context, key)
  const process = resolved && processIn(context.disk, resolved.worker.uid, resolved.worker.id)
  if (!resolved || process === undefined) return undefined
  const { worker, probe, target, podAddress } = resolved
  const isInstant = target.type === "connect" && addressOf(context, target.host) === podAddress
  const isTriggered = type === "probe/prompted" && worker.result !== "success"
  if (type === "probe/late")
    return recordResult(
      state,
      context,
      key,
      { ...worker, attempt: worker.attempt + 1, inFlight: false },
      probe,
      isInstant,
      timeoutMessage(worker.followUp ?? target, probe),
    )
  const startup = pods.probes.workers.get(probeKey(worker.uid, worker.container, "startup"))
  if (worker.onHold || (worker.kind === "startup" && worker.result === "success")) return undefined
  // A triggered probe restarts the period.
  const own = isTriggered ? put(state, key, { ...worker, isNew: false, origin: context.now }) : worker
  // The first triggered probe of a container instance reports its initial not-ready result as a change, so the Pod is
  // synced once more.
  const update = isTriggered && worker.isNew ? { uid: worker.uid, changed: true, event: undefined } : undefined
  arm(context, key, nextOnGrid(own.origin, periodOf(probe), context.now), worker.result)
  if (worker.kind !== "startup" && startup && startup.result !== "success") return update
  if (isInInitialDelay(context, probe, worker)) return update
  if (target.type === "invalid") return { ...errored(worker, target.error), changed: update !== undefined }
  if (context.conditionOf(process) === "hung" && !isRemoteTarget(context, target, podAddress)) {
    if (context.armed(`late/${key}`) === undefined) armTimeout(context, key, probe)
    return update
  }
  // Only one probe is in flight at a time, until it completes or times out.
  if (worker.inFlight) return update
  const attempt = own.attempt + 1
  const tag = tagOf(key, attempt)
  put(state, key, { ...own, attempt, inFlight: !isInstant, followUp: undefined })
  if (target.type === "exec") {
    const { argv } = target
    const words = { type: "container/exec", argv, timeoutMicros: timeoutOf(probe), isProbeOrHook: true } as const
    sendToRuntime(context, { type: "cri/Exec", uid: worker.uid, id: worker.id, words }, tag)
  } else {
    connect(context, target, podAddress, "probe", tag)
    if (!isInstant) armTimeout(context, key, probe)
  }
  return update
}

/**
 * Arms the probe's timeout. When it fires, the probe fails, except that a `tcpSocket` probe of the Pod's own address
 * succeeds, because the kernel accepts connections even for a frozen process.
 */
function armTimeout(context: Context, key: string, probe: Probe): void {
  const late: ProbeTimer = { type: "probe/late", key }
  context.backgroundTimer(`late/${key}`, (context.now + timeoutOf(probe)) as Micros, late)
}

/** Whether the probe's initial delay is still running. */
const isInInitialDelay = (
  { disk, now }: Context,
  { initialDelaySeconds = 0 }: Probe,
  { uid, container }: ProbeWorker,
): boolean => now - (latest(podIn(disk, uid), container)?.startedAt ?? now) < seconds(initialDelaySeconds)

const tagOf = (key: string, attempt: number): string => `probe/${attempt}/${key}`

/** A probe that could not run. Its result is thrown away, so the container is neither restarted nor marked ready. */
const errored = (worker: ProbeWorker, error: string): ProbeUpdate => ({
  uid: worker.uid,
  changed: false,
  event: {
    container: worker.container,
    message: `${nameOf(worker)} probe errored and resulted in unknown state: ${error}`,
  },
})

/** Handles the response to a probe. */
export function onProbeOutcome(state: KubeletState, context: Context, reply: Reply): ProbeUpdate | undefined {
  const { tag } = reply
  const key = tag.slice(tag.indexOf("/", "probe/".length) + 1)
  const resolved = resolveProbe(state, context, key)
  if (!resolved || tag !== tagOf(key, resolved.worker.attempt)) return undefined
  const { probe, podAddress } = resolved
  const { uid, container, followUp } = resolved.worker
  const target = followUp ?? resolved.target
  const step = target.type === "get" ? stepAfter(context, target, reply, false) : {}
  const warning = step.warning && { container, ...step.warning }
  if (step.next) {
    put(state, key, { ...resolved.worker, followUp: step.next })
    connect(context, step.next, podAddress, "probe", tag)
    // Once for each run of equal results is enough.
    return { uid, changed: false, event: resolved.worker.inARow > 1 ? undefined : warning }
  }
  const worker = put(state, key, { ...resolved.worker, inFlight: false, followUp: undefined })
  context.cancel(`late/${key}`)
  const result = reply.type === "container/outcome" ? reply.result : undefined
  if (target.type === "exec" && result?.type === "refused") return errored(worker, refusedCall(context))
  if (result?.type === "missing")
    return errored(worker, execError(context, result, tag, "rpc error: code = Unknown desc = "))
  const failure = step.error ?? failureOf(context, reply, target, probe)
  const update = recordResult(state, context, key, worker, probe, failure === undefined, failure ?? "")
  if (failure !== undefined) return warning && worker.last !== "failure" ? { ...update, event: warning } : update
  if (result?.type === "http" && result.status >= 300) {
    const message = `${nameOf(worker)} probe warning: Probe terminated redirects, Response body: ${result.body}`
    return { ...update, event: { container, reason: "ProbeWarning", message } }
  }
  // `steady` means that the probe will keep succeeding, so stop probing until the process reports a change, exits or is
  // frozen. Only the Pod's own processes report that.
  const isOwn = !followUp?.redirects && (!("host" in target) || addressOf(context, target.host) === podAddress)
  if ("steady" in reply && reply.steady && isOwn && probeResult(state, uid, worker.id, worker.kind) === "success")
    context.cancel(`probe/${key}`)
  // Nobody sees the output of a successful probe, so a notice in it becomes an Event.
  const isFirstExit = result?.type === "exited" && worker.last !== "success"
  const message = isFirstExit ? /^Orrery: (.*not simulate.*)/m.exec(result.output)?.[1] : undefined
  return message ? { ...update, event: { container, reason: "NotSimulated", message } } : update
}

/**
 * Reschedules the probes of a container process (`actor`) whose responses have changed, or that was frozen or resumed.
 * If it was resumed (`isThawed`), a probe that was waiting for it runs again immediately.
 */
export function wakeProbes(state: KubeletState, context: Context, actor: number, isThawed: boolean): void {
  for (const [key, worker] of state.pods.probes.workers.entries()) {
    if (worker.id === "" || processIn(context.disk, worker.uid, worker.id) !== actor) continue
    const resolved = resolveProbe(state, context, key)
    // A probe of another host does not wait for this process, and must keep its timeout.
    if (resolved && isRemoteTarget(context, resolved.target, resolved.podAddress)) continue
    const probe = resolved?.probe
    const waited = context.armed(`late/${key}`) !== undefined
    context.cancel(`late/${key}`)
    if (probe)
      arm(
        context,
        key,
        isThawed && waited ? ((context.now + 1) as Micros) : nextOnGrid(worker.origin, periodOf(probe), context.now),
      )
  }
}

const timeoutOf = ({ timeoutSeconds }: Probe): Micros => seconds(timeoutSeconds ?? 1)

function timeoutMessage(target: ProbeTarget, probe: Probe): string {
  if (target.type === "connect") return `dial tcp ${target.host}:${target.port}: i/o timeout`
  if (target.type === "health") return `timeout: health rpc did not complete within ${formatDuration(timeoutOf(probe))}`
  if (target.type === "get")
    return `Get "${target.url}": context deadline exceeded (Client.Timeout exceeded while awaiting headers)`
  return `command timed out: "${target.type === "exec" ? target.argv.join(" ") : ""}" timed out after ${formatDuration(timeoutOf(probe))}`
}

/** Why a probe failed. Undefined if it succeeded. */
function failureOf(context: Context, reply: Reply, target: ProbeTarget, probe: Probe): string | undefined {
  if (target.type === "connect") return dialError(context, target, reply)
  if (reply.type === "exchange/failed") return reply.error.message
  const { result } = reply
  if (result.type === "late") return timeoutMessage(target, probe)
  if (result.type === "not serving") return 'service unhealthy (responded with "NOT_SERVING")'
  // A server that does not speak gRPC never completes the connection, so it looks like a closed port.
  if (target.type === "health" && result.type !== "serving")
    return `timeout: failed to connect service "${target.host}:${target.port}" within ${formatDuration(timeoutOf(probe))}: context deadline exceeded`
  if (result.type === "exited" && result.code !== 0) return result.output.trimEnd()
  if (result.type === "http" && (result.status < 200 || result.status >= 400))
    return `HTTP probe failed with statuscode: ${result.status}`
  return undefined
}

/**
 * Records a probe's outcome. The worker's `result` changes only once enough consecutive probes have had that outcome to
 * reach the success or failure threshold. Upstream: doProbe of the prober's workers.
 */
function recordResult(
  state: KubeletState,
  context: Context,
  key: string,
  worker: ProbeWorker,
  probe: Probe,
  ok: boolean,
  message: string,
): ProbeUpdate {
  const outcome = ok ? "success" : "failure"
  const inARow = worker.last === outcome ? worker.inARow + 1 : 1
  const reachedThreshold = inARow >= (ok ? (probe.successThreshold ?? 1) : (probe.failureThreshold ?? 3))
  const changed = reachedThreshold && worker.result !== outcome
  // A container that is about to be killed is not probed again.
  const onHold = reachedThreshold && !ok && worker.kind !== "readiness"
  put(state, key, {
    ...worker,
    last: outcome,
    inARow: onHold ? 0 : inARow,
    result: reachedThreshold ? outcome : worker.result,
    onHold,
  })
  const pod = state.pods.workers.get(worker.uid)?.pod
  if (pod && (changed || !ok)) {
    const about = {
      container: worker.container,
      probe: worker.kind,
      times: inARow,
      threshold: ok ? (probe.successThreshold ?? 1) : (probe.failureThreshold ?? 3),
      message,
    }
    explain(context, pod, ok ? "kubelet/probe-succeeded" : "kubelet/probe-failed", {
      ...about,
      ...(reachedThreshold ? { context: worker.kind } : {}),
    })
  }
  return {
    uid: worker.uid,
    changed,
    event: ok ? undefined : { container: worker.container, message: `${nameOf(worker)} probe failed: ${message}` },
  }
}

const nameOf = ({ kind }: ProbeWorker): string => `${kind.charAt(0).toUpperCase()}${kind.slice(1)}`

/** The current probe result of a container instance. */
export function probeResult(
  { pods }: KubeletState,
  uid: string,
  id: string,
  kind: ProbeKind,
): "success" | "failure" | undefined {
  const worker = pods.probes.workers.values(`${uid}/`, `${uid}0`).find((each) => each.kind === kind && each.id === id)
  return worker?.result
}

/** Looks up a Pod's startup and readiness results, for generating its container statuses. */
export function probeView(state: KubeletState, uid: string): ProbeView {
  const hasSucceeded = (container: Container, id: string, kind: ProbeKind): boolean | undefined =>
    probeOf(container, kind) ? probeResult(state, uid, id, kind) === "success" : undefined
  return {
    started: (container, id) => hasSucceeded(container, id, "startup"),
    ready: (container, id) => hasSucceeded(container, id, "readiness"),
  }
}

/** Stops all of a Pod's probes. */
export function forgetProbes({ pods }: KubeletState, context: Context, uid: string): void {
  for (const key of pods.probes.workers.keys(`${uid}/`, `${uid}0`)) {
    pods.probes.workers.delete(key)
    context.cancel(`probe/${key}`)
    context.cancel(`late/${key}`)
  }
}
