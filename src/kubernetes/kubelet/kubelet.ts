import { deepFreeze } from "../../core/base/freeze.ts"
import { formatRelease } from "../../core/base/release.ts"
import { millis, seconds, type Micros } from "../../core/base/time.ts"
import {
  apiClient,
  requester,
  receiveReplies,
  withCredentials,
  type Requester,
  type ApiReply,
} from "../client/api-client.ts"
import { onRecorderReply, isRecorderTag, recorder, onRecorderTimer } from "../client/event-recorder.ts"
import { isForInformer, startInformer, onInformerInput, informer } from "../client/informer.ts"
import { cniFolder } from "../../machine/config/cni.ts"
import { installedPackage } from "../../machine/config/packages.ts"
import { isProcessRequest } from "../../machine/containers/programs/contract.ts"
import { noSockets } from "../../machine/net/sockets.ts"
import { noticeOf, processWatch, type Body, type Context, type Program } from "../../core/sim/types.ts"
import { log } from "./journal.ts"
import { recordNodeEvent, type KubeletState } from "./kubelet-state.ts"
import { renewLease, onLeaseResponse, newLeaseLoop } from "./node-status/lease-loop.ts"
import type { KubeletConfig } from "./node-status/node-status.ts"
import { watchPods, onPodsBody, onPodsApiEvent, openPods } from "./pod-workers/pods.ts"
import {
  beginRegistration,
  onRegistrationResponse,
  isRegistrationTag,
  newRegistration,
  attemptRegistration,
} from "./node-status/registration.ts"
import { syncMirrors } from "./static-pods/mirror-pods.ts"
import { findRuntime, isVersion, newRuntimeLink, onRuntimeRecovered } from "./kuberuntime/runtime-client.ts"
import { isReviewTag } from "./server/access.ts"
import { onServingResponse, pollServingCertificate, servingTag } from "./server/certificate.ts"
import { healthzBinding, serveHealthz } from "./server/healthz.ts"
import { onPlainRequest, onReviewResponse, onServed, openServer } from "./server/server.ts"
import { noServer } from "./server/state.ts"
import { onVolumesBody, onVolumesApiEvent } from "./volumes/csi-reconciler.ts"
import { retryMounts } from "./volumes/retry-mounts.ts"
import { newVolumeManager } from "./volumes/state.ts"
import { openManifests } from "./static-pods/static-pods.ts"
import {
  onStatusResponse,
  newStatusLoop,
  nodeChanged,
  statusChanged,
  syncNodeStatus,
} from "./node-status/status-loop.ts"
import { bootstrapTag, pollBootstrap, onBootstrapResponse, pendingBootstrap } from "./tls-bootstrap.ts"
import { onRotationResponse, rotationTag, pollRotation, scheduleRotation } from "./certificate-rotation.ts"
import { onEvictionBody, startEvictionManager } from "./eviction/eviction-manager.ts"
import { exitWithoutRuntime, startService } from "./service.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    kubelet: {
      readonly type: "kubelet/begin" | "kubelet/rotate" | "kubelet/rotated" | "kubelet/lease" | "kubelet/status"
    }
  }
}

/** The time from process start to the first request, spent reading the configuration. */
const startupMicros = millis(100)

/** The kubelet's client: 50 QPS with a burst of 100. Events have a separate rate limit. */
const requesterOf = (name: string): Requester =>
  requester({
    name: "kubelet",
    user: { name: `system:node:${name}`, groups: ["system:nodes", "system:authenticated"] },
    qps: 50,
    burst: 100,
  })

/**
 * The node agent. It registers the Node, renews its Lease every 10 s, reports its status on change and every five
 * minutes, and runs the Pods bound to its node.
 */
export const kubelet: Program<KubeletState, KubeletConfig> = {
  name: "kubelet",
  start(context, machine) {
    const config = startService(context, machine)
    // `startService` failed and has exited the process, so this state is never used.
    if (!config) return {} as KubeletState
    const version = formatRelease(installedPackage(context.disk, "kubelet").release)
    log(context, "I", `server.go:467] "Kubelet version" kubeletVersion="${version}"`)
    const state = newKubelet(context, { ...config, version })
    openServer(state, context)
    context.bind(healthzBinding)
    context.bind(processWatch)
    context.bind(noticeOf(cniFolder))
    context.timer("kubelet/begin", (context.now + startupMicros) as Micros, { type: "kubelet/begin" })
    return state
  },
  handle(state, body, context) {
    if (serveHealthz(context, body)) return
    const received = receiveReplies(context, state.net, state.client, body)
    if (!received) return onTimer(state, context, body)
    for (const event of received.replies) onApiEvent(state, context, event)
    for (const delivery of received.others) onServed(state, context, delivery)
  },
}

function newKubelet(context: Context, config: KubeletConfig): KubeletState {
  const name = context.hostName
  const own = requesterOf(name)
  const bootstrap = pendingBootstrap(context, config)
  const ownNode = {
    group: "",
    version: "v1",
    plural: "nodes",
    namespaced: false,
    fieldSelector: `metadata.name=${name}`,
  }
  return {
    config: deepFreeze(config),
    net: noSockets(),
    client: withCredentials(apiClient([config.server], config.limited), config.credentials, own.user),
    requester: own,
    nodes: informer("nodes", ownNode, own),
    services: informer("services", { group: "", version: "v1", plural: "services", namespaced: true }, own),
    events: recorder("kubelet", name, requester({ ...own, name: "kubelet-events", program: "kubelet" })),
    lease: newLeaseLoop(),
    registration: newRegistration(),
    status: newStatusLoop(),
    pods: openPods(context, name, own),
    runtime: newRuntimeLink((context.now + context.draw("runtime grid", seconds(5))) as Micros),
    server: noServer(),
    volumes: newVolumeManager(),
    pressures: Object.freeze({}),
    ...(bootstrap ? { bootstrap: Object.freeze(bootstrap) } : {}),
    thresholdsMetSince: Object.freeze({}),
  }
}

function onTimer(state: KubeletState, context: Context, body: Body): void {
  switch (body.type) {
    case "kubelet/begin":
      return state.bootstrap ? pollBootstrap(state, context, state.bootstrap) : findRuntime(context)
    case "kubelet/no runtime":
      return exitWithoutRuntime(context, state.config)
    case "kubelet/rotate":
      return pollRotation(state, context)
    case `kubelet/${servingTag}`:
      return pollServingCertificate(state, context)
    case "kubelet/lease":
      return renewLease(state, context)
    case "kubelet/register":
      return attemptRegistration(state, context, body)
    case "kubelet/status":
      return syncNodeStatus(state, context)
    case "recorder/again":
      return onRecorderTimer(context, state.net, state.client, state.events)
    default:
      if (isProcessRequest(body)) return onPlainRequest(state, context, body)
      if (body.type === "file/changed" && body.file.startsWith(cniFolder)) return statusChanged(state, context)
      if (isVersion(body))
        return body.type === "cri/answer" ? begin(state, context) : exitWithoutRuntime(context, state.config)
      if (onVolumesBody(state, context, body)) return
      if (onEvictionBody(state, context, body) || onPodsBody(state, context, body)) return
      for (const own of [state.nodes, state.services])
        if (isForInformer(own, body)) onInformerInput(context, state.net, state.client, own, body)
  }
}

/** Starts the kubelet's loops once the runtime has responded. */
function begin(state: KubeletState, context: Context): void {
  context.cancel("kubelet/begin")
  // The runtime may have restarted together with the kubelet.
  onRuntimeRecovered(state, context)
  startInformer(context, state.net, state.client, state.nodes)
  startInformer(context, state.net, state.client, state.services)
  startEvictionManager(state, context)
  openManifests(state, context)
  watchPods(state, context)
  recordNodeEvent(state, context, "Starting", "Starting kubelet.")
  renewLease(state, context)
  beginRegistration(state, context)
  scheduleRotation(state, context)
}

function onApiEvent(state: KubeletState, context: Context, event: ApiReply): void {
  if (state.bootstrap && event.tag === bootstrapTag) return onBootstrapResponse(state, context, state.bootstrap, event)
  if (event.tag === rotationTag) return onRotationResponse(state, context, event)
  if (event.tag === servingTag) return onServingResponse(state, context, event)
  if (isReviewTag(event.tag)) return onReviewResponse(state, context, event.tag, event)
  if (isForInformer(state.nodes, event)) {
    const changes = onInformerInput(context, state.net, state.client, state.nodes, event)
    if (changes.length > 0) nodeChanged(state, context)
    retryMounts(state, context)
    // Mirror Pods can only be created once the Node exists.
    if (changes.some(({ before }) => !before)) syncMirrors(state, context)
  } else if (isForInformer(state.services, event))
    onInformerInput(context, state.net, state.client, state.services, event)
  else if (isRecorderTag(event.tag)) onRecorderReply(context, state.net, state.client, state.events, event)
  else if (isRegistrationTag(event.tag)) onRegistrationResponse(state, context, event, event.tag)
  else if (onVolumesApiEvent(state, context, event) || onPodsApiEvent(state, context, event)) return
  else if (event.tag === "status") onStatusResponse(state, context, event)
  else onLeaseResponse(state, context, event)
}
