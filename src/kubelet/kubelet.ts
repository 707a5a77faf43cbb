import { deepFreeze } from "../base/freeze.ts"
import { formatRelease } from "../base/release.ts"
import { millis, seconds, type Micros } from "../base/time.ts"
import { apiClient, asker, hear, withCredentials, type Asker, type Heard } from "../client/api-client.ts"
import { hearRecorder, isRecorderTag, recorder, recorderTurn } from "../client/event-recorder.ts"
import { concerns, follow, hearInformer, informer } from "../client/informer.ts"
import { cniFolder } from "../config/cni.ts"
import { installedPackage } from "../config/packages.ts"
import { noSockets } from "../net/sockets.ts"
import { noticeOf, processWatch, type Body, type Context, type FileChanged, type Program } from "../sim/types.ts"
import { log } from "./journal.ts"
import { tellEvent, type KubeletState } from "./kubelet-state.ts"
import { askLease, hearLease, newLeaseLoop } from "./node-status/lease-loop.ts"
import type { KubeletConfig } from "./node-status/node-status.ts"
import { followPods, onPodsBody, onPodsHeard, openPods } from "./pod-workers/pods.ts"
import {
  beginRegistration,
  hearRegistration,
  isRegistrationTag,
  newRegistration,
  registrationTurn,
} from "./node-status/registration.ts"
import { settleMirrors } from "./static-pods/mirror-pods.ts"
import { findRuntime, isVersion, newRuntimeLink } from "./kuberuntime/runtime-client.ts"
import { onServed, openServer } from "./server/server.ts"
import { noServer } from "./server/state.ts"
import { onVolumesBody, onVolumesHeard } from "./volumes/csi-reconciler.ts"
import { retryMounts } from "./volumes/retry-mounts.ts"
import { newVolumeManager } from "./volumes/state.ts"
import { openManifests } from "./static-pods/static-pods.ts"
import { hearStatus, newStatusLoop, nodeChanged, statusChanged, statusTurn } from "./node-status/status-loop.ts"
import { bootstrapTag, bootstrapTurn, hearBootstrap, pendingBootstrap } from "./tls-bootstrap.ts"
import { hearRotation, rotationTag, rotationTurn, scheduleRotation } from "./certificate-rotation.ts"
import { onEvictionBody, startEvictionManager } from "./eviction/eviction-manager.ts"
import { exitWithoutRuntime, startService } from "./service.ts"

/** The time from process start to the first request, spent reading the configuration. */
const startupMicros = millis(100)

/** The kubelet's client: 50 QPS with a burst of 100. Events have a separate rate limit. */
const askerOf = (name: string): Asker =>
  asker({
    name: "kubelet",
    user: { name: `system:node:${name}`, groups: ["system:nodes", "system:authenticated"] },
    qps: 50,
    burst: 100,
  })

/**
 * The node agent. It registers the Node, renews its Lease every 10 s, reports its status on change and every five
 * minutes, and runs the Pods bound to its node. It is woken only by its own timers, by changes to its Node and its
 * Pods, and by its containers' processes.
 */
export const kubelet: Program<KubeletState> = {
  name: "kubelet",
  start(context, machine) {
    const config = startService(context, machine as unknown as KubeletConfig)
    // The process has exited, so this state is never used.
    if (!config) return {} as KubeletState
    const version = formatRelease(installedPackage(context.disk, "kubelet").release)
    log(context, "I", `server.go:467] "Kubelet version" kubeletVersion="${version}"`)
    openServer(context)
    context.bind(processWatch)
    context.bind(noticeOf(cniFolder))
    context.timer("kubelet/begin", (context.now + startupMicros) as Micros, { type: "kubelet/begin" })
    return newKubelet(context, { ...config, version })
  },
  handle(state, body, context) {
    const said = hear(context, state.net, state.client, body)
    if (!said) return onTimer(state, context, body)
    for (const heard of said.heard) onHeard(state, context, heard)
    for (const delivery of said.others) onServed(state, context, delivery)
  },
}

function newKubelet(context: Context, config: KubeletConfig): KubeletState {
  const name = context.hostName
  const own = askerOf(name)
  const bootstrap = pendingBootstrap(context, config)
  const itself = {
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
    asker: own,
    nodes: informer("nodes", itself, own),
    services: informer("services", { group: "", version: "v1", plural: "services", namespaced: true }, own),
    events: recorder("kubelet", name, asker({ ...own, name: "kubelet-events", program: "kubelet" })),
    lease: newLeaseLoop(),
    registration: newRegistration(),
    status: newStatusLoop(),
    pods: openPods(context, name, own),
    runtime: newRuntimeLink((context.now + context.draw("runtime grid", seconds(5))) as Micros),
    server: noServer(),
    volumes: newVolumeManager(!context.firstRelease),
    pressures: Object.freeze({}),
    ...(bootstrap ? { bootstrap: Object.freeze(bootstrap) } : {}),
    thresholdsMetSince: Object.freeze({}),
  }
}

function onTimer(state: KubeletState, context: Context, body: Body): void {
  switch (body.type) {
    case "kubelet/begin":
      return state.bootstrap ? bootstrapTurn(state, context, state.bootstrap) : findRuntime(context)
    case "kubelet/no runtime":
      return exitWithoutRuntime(context, state.config)
    case "kubelet/rotate":
      return rotationTurn(state, context)
    case "kubelet/lease":
      return askLease(state, context)
    case "kubelet/register":
      return registrationTurn(state, context, body)
    case "kubelet/status":
      return statusTurn(state, context)
    case "recorder/again":
      return recorderTurn(context, state.net, state.client, state.events)
    default:
      if (body.type === "file/changed" && (body as FileChanged).file.startsWith(cniFolder))
        return statusChanged(state, context)
      if (isVersion(body))
        return body.type === "cri/answer" ? begin(state, context) : exitWithoutRuntime(context, state.config)
      if (onVolumesBody(state, context, body)) return
      if (onEvictionBody(state, context, body) || onPodsBody(state, context, body)) return
      for (const own of [state.nodes, state.services])
        if (concerns(own, body)) hearInformer(context, state.net, state.client, own, body)
  }
}

/** Starts the kubelet's loops once the runtime has responded. */
function begin(state: KubeletState, context: Context): void {
  context.cancel("kubelet/begin")
  follow(context, state.net, state.client, state.nodes)
  follow(context, state.net, state.client, state.services)
  startEvictionManager(state, context)
  openManifests(state, context)
  followPods(state, context)
  tellEvent(state, context, "Starting", "Starting kubelet.")
  askLease(state, context)
  beginRegistration(state, context)
  scheduleRotation(state, context)
}

function onHeard(state: KubeletState, context: Context, heard: Heard): void {
  if (state.bootstrap && heard.tag === bootstrapTag) return hearBootstrap(state, context, state.bootstrap, heard)
  if (heard.tag === rotationTag) return hearRotation(state, context, heard)
  if (concerns(state.nodes, heard)) {
    const changes = hearInformer(context, state.net, state.client, state.nodes, heard)
    if (changes.length > 0) nodeChanged(state, context)
    retryMounts(state, context)
    // Mirror Pods can only be created once the Node exists.
    if (changes.some(({ before }) => !before)) settleMirrors(state, context)
  } else if (concerns(state.services, heard)) hearInformer(context, state.net, state.client, state.services, heard)
  else if (isRecorderTag(heard.tag)) hearRecorder(context, state.net, state.client, state.events, heard)
  else if (isRegistrationTag(heard.tag)) hearRegistration(state, context, heard, heard.tag)
  else if (onVolumesHeard(state, context, heard) || onPodsHeard(state, context, heard)) return
  else if (heard.tag === "status") hearStatus(state, context, heard)
  else hearLease(state, context, heard)
}
