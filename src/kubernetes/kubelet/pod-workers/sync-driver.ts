import { sandboxOptionsOf, seccompProfileOf } from "../kuberuntime/security-context.ts"
import { isCniReady } from "../node-status/status-loop.ts"
import { unreachable } from "../../../core/base/assert.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { minutes, type Micros } from "../../../core/base/time.ts"
import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { involving } from "../../client/event-correlation.ts"
import type { FlowDriver, FlowRecord } from "../../../core/sim/flows.ts"
import type { Context } from "../../../core/sim/types.ts"
import { backoffKeyPrefix, increaseBackoff, backoffUntil, backoffUntilSince } from "../kuberuntime/backoff.ts"
import { configure, processOf } from "../kuberuntime/container-config.ts"
import { runHooks } from "../lifecycle/hooks.ts"
import { parseReference } from "../../../core/api/images/reference.ts"
import { recordEvent, type KubeletState } from "../kubelet-state.ts"
import { imageChanged, podActions } from "../kuberuntime/pod-actions.ts"
import { mayUseImage, missingPullSecrets, pullCredentials } from "../kuberuntime/pull-secrets.ts"
import { explain } from "./evidence.ts"
import type { ImageSource, ImageView, SyncRequest, SyncView } from "./sync-requests.ts"
import { syncTerminatedPod, syncTerminatingPod } from "../kuberuntime/stop-containers.ts"
import { syncPod } from "./sync-pod.ts"
import { ensureProbes, forgetProbes, probeResult, triggerReadinessProbes } from "../prober/prober.ts"
import { everyContainer, isHostNetwork } from "../kuberuntime/restart-policy.ts"
import { podMemoryLimit } from "../kuberuntime/pod-resources.ts"
import { callRuntime, stopByRuntime, sendToRuntime } from "../kuberuntime/runtime-client.ts"
import {
  imageIn,
  latest,
  podIn,
  processIn,
  type RuntimeContainer,
} from "../../../machine/containers/runtime/records.ts"
import { setTerminalStatus, setSandboxReady, updatePodStatus } from "../status/status-manager.ts"
import type { Worker } from "./state.ts"
import { terminationMessageSourceOf } from "../../../machine/containers/runtime/termination-message.ts"
import { waitForObjects } from "../volumes/objects.ts"
import { releaseCsiVolumes } from "../volumes/csi-volumes.ts"
import { mountVolumes, removeVolumes, unsimulatedVolumes } from "../volumes/pod-volumes.ts"
import { awaitMount } from "../volumes/retry-mounts.ts"
import { fetchTokens } from "../volumes/tokens.ts"
import { actuateResize, completeResize } from "../allocation/actuation.ts"
import { imageVolumesOf } from "../volumes/image-volumes.ts"
import { log } from "../journal.ts"
import { checkContainerStart } from "../invariants.ts"

declare module "../../../core/sim/types.ts" {
  interface Messages {
    podSync: { readonly type: "pod/grace over"; readonly flow: number }
  }
}

type RequestResult = { readonly now: unknown } | "later"

/**
 * Runs Pod syncs, which are generator flows (see `core/sim/flows.ts`): one generator per worker stage, and the handler of
 * the requests that they yield (described in `sync-requests.ts`). `pleg/pleg.ts` adds the `done` handler.
 */
export const syncDriver: Omit<FlowDriver<SyncRequest, KubeletState>, "done"> = {
  bodies: { sync: syncPod, ending: (given) => syncTerminatingPod(given), cleaning: () => syncTerminatedPod() },
  flows: ({ pods }) => pods.flows,
  request: handleRequest,
}

/** The uid of the Pod that a flow syncs. */
export const podOfFlow = (record: FlowRecord | undefined): string =>
  (record?.args as { readonly uid: string } | undefined)?.uid ?? ""

const now = (value: unknown): RequestResult => ({ now: value ?? null })

function handleRequest(state: KubeletState, context: Context, flow: number, request: SyncRequest): RequestResult {
  const { pods } = state
  const worker = pods.workers.get(podOfFlow(pods.flows.running.get(flow)))
  if (!worker) return now(null)
  const { uid, pod } = worker
  switch (request.type) {
    case "look":
      return now(viewOf(state, context, worker))
    case "status":
      if (worker.stage === "sync") triggerReadinessProbes(state, context, worker)
      return now(updatePodStatus(state, context, completeResize(state, context, worker), request.ended))
    case "sandbox status":
      return now(setSandboxReady(state, context, worker))
    case "last words":
      return now(setTerminalStatus(state, context, worker))
    case "event":
      return now(recordPodEvent(state, context, pod, request))
    case "sandbox":
      return callRuntime(
        state,
        context,
        flow,
        {
          type: "cri/RunPodSandbox",
          uid,
          name: pod.metadata.name,
          namespace: pod.metadata.namespace ?? "default",
          ...(pod.metadata.labels && { labels: pod.metadata.labels }),
          attempt: request.attempt,
          options: sandboxOptionsOf(pod),
          ...podMemoryLimit(pod),
          address: isHostNetwork(pod) ? { host: state.config.address } : { range: podRange(state, context) },
          portMappings: pod.spec.containers
            .flatMap(({ ports = [] }) => ports)
            .flatMap(({ protocol = "TCP", hostIP = "", hostPort, containerPort }) =>
              hostPort ? { protocol: protocol.toLowerCase(), hostIP, hostPort, containerPort } : [],
            ),
        },
        request.micros,
      )
    case "stop sandbox":
      return callRuntime(state, context, flow, { type: "cri/StopPodSandbox", uid })
    case "resize":
      return actuateResize(state, context, flow, worker)
    case "end probes":
      return now(forgetProbes(state, context, uid))
    case "image":
      return now(imageOf(state, context, worker, request.source))
    case "image volumes":
      return now(imageVolumesOf(pod))
    case "missing pull secrets":
      return now(missingPullSecrets(state, pod))
    case "pull": {
      const credentials = pullCredentials(state, context, pod, request.image)
      const auth = credentials.length > 0 ? { credentials } : {}
      return callRuntime(state, context, flow, { type: "cri/PullImage", image: request.image, ...auth })
    }
    case "pull trouble":
      increaseBackoff(pods.pullBackoffs, pullKey(uid, request.image), context.now, context.now)
      explain(context, pod, "kubelet/pull-failed", {
        image: request.image,
        error: request.error,
        ...waitOf(pods.pullBackoffs.get(pullKey(uid, request.image))?.micros),
      })
      return now(pods.pullErrors.set(pullKey(uid, request.image), request.error))
    case "failure":
      if (request.reason === "RunContainerError")
        explain(context, pod, "kubelet/start-failed", {
          error: request.message,
          ...startOf(context, worker, request.container),
        })
      return now(
        pods.failures.set(
          `${uid}/${request.container}`,
          Object.freeze({ reason: request.reason, message: request.message }),
        ),
      )
    case "mount":
      return now(mountVolumes(state, context, pod))
    case "await mount":
      awaitMount(context, flow, request.micros)
      return "later"
    case "unsimulated volumes":
      return now(unsimulatedVolumes(pod))
    case "remove volumes":
      releaseCsiVolumes(state, context, uid)
      return now(removeVolumes(context, uid))
    case "objects":
      return waitForObjects(state, context, flow, pod) ? now(null) : "later"
    case "token":
      return fetchTokens(state, context, flow, pod) ? "later" : now(false)
    case "hooks":
      return runHooks(state, context, flow, pod, request)
    case "until ended":
      return awaitExit(state, context, flow, uid, request.ids, request.micros)
    default:
      return onContainer(state, context, flow, worker, request)
  }
}

type ContainerRequest = Extract<
  SyncRequest,
  { type: "create" | "configure" | "start" | "runs" | "started" | "hold off" | "reset" | "signal" | "kill" }
>

function onContainer(
  state: KubeletState,
  context: Context,
  flow: number,
  worker: Worker,
  request: ContainerRequest,
): RequestResult {
  const { uid, pod } = worker
  switch (request.type) {
    case "create": {
      const before = latest(podIn(context.disk, uid), request.container)
      const restartCount = before ? before.restartCount + 1 : restartCountFromStatus(state, worker, request.container)
      const profile = seccompProfileOf(pod, containerOf(pod, request.container))
      const container = {
        ...(typeof profile === "object" && { seccompFile: profile.file }),
        name: request.container,
        asked: containerOf(pod, request.container).image ?? "",
        image: request.image,
        restartCount,
        lastWords: terminationMessageSourceOf(containerOf(pod, request.container)),
      }
      return callRuntime(state, context, flow, { type: "cri/CreateContainer", uid, container })
    }
    case "start": {
      if (context.strict) checkContainerStart(pod, podIn(context.disk, uid), request.container)
      const address = podIn(context.disk, uid).sandboxes[0]?.ip ?? ""
      return callRuntime(
        state,
        context,
        flow,
        {
          type: "cri/StartContainer",
          uid,
          id: request.id,
          process: processOf(pod, containerOf(pod, request.container), address, request.setting),
        },
        request.micros,
      )
    }
    case "configure":
      return now(configure(state, context, worker, containerOf(pod, request.container)))
    case "runs":
      return now(explain(context, pod, "kubelet/started", startOf(context, worker, request.container)))
    case "started":
      state.pods.failures.delete(`${uid}/${request.container}`)
      return now(ensureProbes(state, context, worker))
    case "hold off":
      return now(checkRestartBackoff(state, context, worker, containerOf(pod, request.container), request.exited))
    case "reset":
      return now(sendToRuntime(context, { type: "cri/RemoveContainer", uid, ids: request.ids }))
    case "signal":
    case "kill":
      return now(stopByRuntime(context, flow, { uid, ids: request.ids, force: request.type === "kill" }))
    default:
      return unreachable(request)
  }
}

/**
 * The parameters of the message that explains a container's start to the user. `context: "again"` selects the wording
 * for a restart.
 */
function startOf({ disk }: Context, { uid }: Worker, container: string): JsonObject {
  const restarts = latest(podIn(disk, uid), container)?.restartCount ?? 0
  return { container, restarts, ...(restarts > 0 ? { context: "again" } : {}) }
}

const containerOf = ({ spec }: Pod, name: string): Container =>
  [...everyContainer(spec), ...((spec.ephemeralContainers ?? []) as Container[])].find(
    (each) => each.name === name,
  ) as Container

function viewOf(state: KubeletState, context: Context, { uid, pod }: Worker): SyncView {
  const runtime = podIn(context.disk, uid)
  const facts = {
    liveness: (id: string) => probeResult(state, uid, id, "liveness"),
    startup: (id: string) => probeResult(state, uid, id, "startup"),
    changed: imageChanged,
  }
  return {
    pod,
    runtime,
    actions: podActions(pod, runtime, facts),
    networkReady: isHostNetwork(pod) || (podRange(state, context) !== undefined && isCniReady(state, context)),
    isRepeated: state.pods.workers.get(pod.metadata.uid ?? "")?.turnedAt !== undefined,
    now: context.now,
  }
}

/** The node's Pod CIDR, from its Node object. */
function podRange(state: KubeletState, context: Context): string | undefined {
  const node = state.nodes.cache.get(context.hostName) as { readonly spec?: { readonly podCIDR?: string } } | undefined
  return node?.spec?.podCIDR
}

/**
 * The restart count for a new instance according to the Pod's status, used when the runtime has lost the previous
 * instances.
 */
function restartCountFromStatus({ pods }: KubeletState, { uid, pod }: Worker, name: string): number {
  const status = pods.statuses.get(uid)?.status ?? pod.status
  const previous = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].find(
    (each) => each.name === name,
  )
  return previous?.containerID === undefined ? 0 : previous.restartCount + 1
}

function recordPodEvent(
  state: KubeletState,
  context: Context,
  pod: Pod,
  { kind, reason, message, container }: Extract<SyncRequest, { type: "event" }>,
): void {
  if (reason === "Killing") explain(context, pod, "kubelet/kill", { message })
  const involved = {
    ...involving({ apiVersion: "v1", kind: "Pod" }, pod.metadata),
    ...(container === undefined ? {} : { fieldPath: container }),
  }
  recordEvent(state, context, { involved, type: kind, reason, message })
}

const pullKey = (uid: string, image: string): string => `${uid}/${image}`

function imageOf(state: KubeletState, context: Context, { uid, pod }: Worker, source: ImageSource): ImageView {
  const { pods } = state
  const reference = parseReference(source.image ?? "")
  if ("error" in reference) return { type: "invalid", error: reference.error }
  const { full } = reference
  const stored = imageIn(context.disk, full)
  const policy = source.imagePullPolicy ?? (reference.tag === "latest" ? "Always" : "IfNotPresent")
  if (stored && policy !== "Always" && mayUseImage(state, context, pod, full, stored))
    return { type: "present", full, sizeBytes: stored.sizeBytes }
  if (policy === "Never") return { type: "never", full }
  const key = pullKey(uid, source.image ?? "")
  const until = backoffUntil(pods.pullBackoffs, key, context.now)
  if (until !== undefined)
    explain(context, pod, "kubelet/pull-waits", {
      image: source.image ?? "",
      error: pods.pullErrors.get(key) ?? "",
      until,
      ...waitOf(until - context.now),
    })
  if (until !== undefined) return { type: "backed off", full, error: pods.pullErrors.get(key) ?? "" }
  return { type: "absent", full }
}

/**
 * Returns the remaining restart back-off of an exited container, and records CrashLoopBackOff for its status. If no
 * back-off remains, increases it for the next exit and returns undefined. Upstream: doBackOff.
 */
function checkRestartBackoff(
  { pods }: KubeletState,
  context: Context,
  { uid, pod }: Worker,
  container: Container,
  record: RuntimeContainer | undefined,
): { leftMicros: number; event: string } | undefined {
  if (!record) return undefined
  const { name, namespace = "" } = pod.metadata
  const key = `${backoffKeyPrefix(pod)}${container.name}/${container.image ?? ""}`
  const since = record.finishedAt ?? context.now
  const until = backoffUntilSince(pods.backoffs, key, since, context.now)
  if (until === undefined) {
    increaseBackoff(pods.backoffs, key, since, context.now)
    return undefined
  }
  const wait = pods.backoffs.get(key)?.micros ?? 0
  explain(context, pod, "kubelet/back-off", {
    container: container.name,
    code: record.exitCode ?? 0,
    until,
    ...waitOf(wait),
  })
  const duration =
    wait >= minutes(1) ? `${Math.floor(wait / minutes(1))}m${(wait % minutes(1)) / 1_000_000}s` : `${wait / 1_000_000}s`
  const podRef = `pod=${name}_${namespace}(${uid})`
  const message = `back-off ${duration} restarting failed container=${container.name} ${podRef}`
  const failureKey = `${uid}/${container.name}`
  // Upstream logs this at every sync, which would push everything else out of the short journal here.
  if (pods.failures.get(failureKey)?.message !== message) {
    const error = JSON.stringify(
      `failed to "StartContainer" for "${container.name}" with CrashLoopBackOff: "${message}"`,
    )
    log(
      context,
      "E",
      `pod_workers.go:1324] "Error syncing pod, skipping" err=${error} pod="${namespace}/${name}" podUID="${uid}"`,
    )
  }
  pods.failures.set(failureKey, Object.freeze({ reason: "CrashLoopBackOff", message }))
  return {
    leftMicros: until - context.now,
    event: `Back-off restarting failed container ${container.name} in pod ${name}_${namespace}(${uid})`,
  }
}

const waitOf = (micros = 0): { readonly seconds: number } => ({ seconds: Math.round(micros / 1_000_000) })

function awaitExit(
  { pods }: KubeletState,
  context: Context,
  flow: number,
  uid: string,
  ids: readonly string[],
  micros: Micros,
): RequestResult {
  const running = ids.filter((id) => processIn(context.disk, uid, id) !== undefined)
  if (running.length === 0) return now(true)
  pods.exitWaits.set(flow, Object.freeze(running))
  context.timer(`ending/${flow}`, (context.now + micros) as Micros, { type: "pod/grace over", flow } as never)
  return "later"
}
