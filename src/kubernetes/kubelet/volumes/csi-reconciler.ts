// Handles the events of the CSI volume manager: responses from node plugins, their registration, and volumes to
// unmount.
import { goQuote } from "../../../core/api/go-text.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import type { Volume } from "../../../core/api/rules/volume-matching.ts"
import type { Json } from "../../../core/base/json.ts"
import { prefixEnd } from "../../../core/base/table.ts"
import { plus, seconds } from "../../../core/base/time.ts"
import type { LocalRefused } from "../../../machine/net/local.ts"
import { sendRequest, type ApiReply } from "../../client/api-client.ts"
import { involving } from "../../client/event-correlation.ts"
import {
  pluginRegistry,
  registrationOf,
  socketOf,
  type CsiAnswer,
  type CsiCall,
} from "../../../machine/containers/csi.ts"
import { remoteMounts, unmountRemote } from "../../../machine/containers/files/remote-volumes.ts"
import type { Body, Context } from "../../../core/sim/types.ts"
import { okBody, recordEvent, type KubeletState } from "../kubelet-state.ts"
import { scheduleStatusCheck } from "../node-status/status-loop.ts"
import { syncAtResync } from "../pleg/pleg.ts"
import { callPlugin, callTagPrefix, driverAt, reconcileSoon, stagingPathOf } from "./csi-volumes.ts"
import { objectOf } from "./objects.ts"
import { directoryOf, linkAt } from "./pod-volumes.ts"
import { retryMounts } from "./retry-mounts.ts"

declare module "../../../core/sim/types.ts" {
  interface Messages {
    volumeReconciler: { readonly type: "volumes/reconcile" }
  }
}

const retryPeriod = seconds(10)

type Tag = { readonly volumes: "drivers" } | { readonly volumes: "resized"; readonly uid: string }

/** False if the event is not for the volume manager. */
export function onVolumesBody(state: KubeletState, context: Context, body: Body): boolean {
  if (body.type === "volumes/reconcile" || body.type === "csi/registry changed") reconcile(state, context)
  else if (body.type === "csi/answer" || (body.type === "local/refused" && body.tag.startsWith(callTagPrefix)))
    onAnswer(state, context, body)
  else return false
  return true
}

export function onVolumesApiEvent(state: KubeletState, context: Context, event: ApiReply): boolean {
  const tag = event.tag as Tag | undefined
  if (!tag?.volumes) return false
  const isWritten = okBody(event) !== undefined
  if (tag.volumes === "resized") {
    const worker = state.pods.workers.get(tag.uid)
    if (!isWritten && worker) syncAtResync(state, context, worker)
  } else if (!isWritten) {
    state.volumes.reportedDrivers = undefined
    retryLater(context)
  }
  return true
}

const retryLater = (context: Context): void =>
  context.backgroundTimer("volumes/retry", plus(context.now, retryPeriod), { type: "volumes/reconcile" })

function reconcile(state: KubeletState, context: Context): void {
  const { disk, boots } = context
  reportDrivers(state, context)
  for (const [path, { boot, volume }] of remoteMounts(disk)) {
    const csi = { driver: driverAt(path), volumeHandle: volume }
    if (boot !== boots) unmountRemote(disk, path)
    else if (!state.volumes.calls.has(path) && !isNeeded(state, context, path) && disk.read(registrationOf(csi.driver)))
      callPlugin(state, context, "csi/NodeUnstageVolume", csi)
  }
  scheduleStatusCheck(state, context)
}

/** After a restart, the kubelet learns from the Pods' directories which volumes they have mounted. */
function isNeeded({ volumes, pods }: KubeletState, { disk }: Context, path: string): boolean {
  if (!pods.informer.synced || volumes.uses.values().some(({ csi }) => stagingPathOf(csi) === path)) return true
  return pods.workers
    .values()
    .some(({ uid, pod }) => pod.spec.volumes?.some((volume) => linkAt(disk, directoryOf(uid, volume))?.path === path))
}

/** Keeps the node's CSINode object in step with the plugins that are registered. */
function reportDrivers(state: KubeletState, context: Context): void {
  const { volumes, net, client, requester } = state
  const prefix = `${pluginRegistry}/`
  const drivers = Array.from(context.disk.entries(prefix, prefixEnd(prefix)), ([, entry]) => entry).filter(
    (entry): entry is { name: string } => typeof entry === "object" && entry !== null && "nodeID" in entry,
  )
  const names = drivers.map(({ name }) => name).join()
  if (!state.status.readiness.csiNode || names === volumes.reportedDrivers) return
  volumes.reportedDrivers = names
  const request = mergePatch(`/apis/storage.k8s.io/v1/csinodes/${context.hostName}`, { spec: { drivers } })
  sendRequest(context, net, client, requester, request, Object.freeze({ volumes: "drivers" } satisfies Tag))
}

const mergePatch = (path: string, body: object) =>
  ({ method: "PATCH", path, body: body as Json, contentType: "application/merge-patch+json" }) as const

function onAnswer(state: KubeletState, context: Context, answer: CsiAnswer | LocalRefused): void {
  const { calls, errors } = state.volumes
  const path = answer.tag.slice(callTagPrefix.length)
  const call = calls.get(path)
  if (!call) return
  calls.delete(path)
  context.cancel(answer.tag)
  const error = answer.type === "csi/answer" ? answer.error : connectionRefused(call)
  if (call.type === "csi/NodeStageVolume" && error !== undefined) errors.set(path, error)
  if (call.type === "csi/NodeExpandVolume") finishExpansion(state, context, path, error)
  if (error === undefined) reconcileSoon(context)
  else retryLater(context)
  retryMounts(state, context)
}

const connectionRefused = ({ driver }: CsiCall): string =>
  `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${socketOf(driver)}: connect: connection refused"`

/** The file system has the disk's new size, so the claim gets it too. */
function finishExpansion(state: KubeletState, context: Context, path: string, error: string | undefined): void {
  const use = state.volumes.uses.values().find(({ csi }) => stagingPathOf(csi) === path)
  const worker = use && state.pods.workers.get(use.uid)
  if (!use || !worker) return
  const { namespace = "" } = worker.pod.metadata
  const claim = objectOf(state, namespace, "persistentvolumeclaims", use.claim)
  const volume = objectOf(state, "", "persistentvolumes", use.volume)
  const storage = volume.ok ? (volume.value as Volume | undefined)?.spec?.capacity?.storage : undefined
  const report = (object: ApiObject, type: "Normal" | "Warning", reason: string, message: string): void =>
    recordEvent(state, context, { involved: involving(object, object.metadata), type, reason, message })
  if (error !== undefined || !claim.ok || !claim.value || storage === undefined) {
    const message = `MountVolume.NodeExpandVolume failed for volume ${goQuote(use.volume)} : ${error}`
    if (error !== undefined) report(worker.pod, "Warning", "VolumeResizeFailed", message)
    return syncAtResync(state, context, worker)
  }
  const message = `MountVolume.NodeExpandVolume succeeded for volume ${goQuote(use.volume)} ${context.hostName}`
  for (const object of [worker.pod, claim.value]) report(object, "Normal", "FileSystemResizeSuccessful", message)
  const request = mergePatch(`/api/v1/namespaces/${namespace}/persistentvolumeclaims/${use.claim}/status`, {
    metadata: { resourceVersion: claim.value.metadata.resourceVersion },
    status: { capacity: { storage }, conditions: null, allocatedResourceStatuses: null },
  })
  const tag: Tag = { volumes: "resized", uid: use.uid }
  sendRequest(context, state.net, state.client, state.requester, request, Object.freeze(tag))
}
