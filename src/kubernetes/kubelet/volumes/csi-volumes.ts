// The part of the volume manager that mounts CSI volumes: it reports a volume as in use, waits until the Node's status
// lists it as attached, and has the driver's node plugin mount it. Upstream: pkg/kubelet/volumemanager, pkg/volume/csi.
import { goQuote } from "../../../core/api/go-text.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import {
  allowsManyNodes,
  diskDriver,
  needsAttach,
  sha256Hex,
  uniqueVolumeName,
  type CsiDriver,
  type CsiSource,
  type NodeVolumes,
} from "../../../core/api/rules/csi.ts"
import type { Claim, Volume } from "../../../core/api/rules/volume-matching.ts"
import { minutes, plus } from "../../../core/base/time.ts"
import { registrationOf, socketOf, type CsiAnswer, type CsiCall } from "../../../machine/containers/csi.ts"
import { isLive, remoteMountAt, remoteMounts, stagingRoot } from "../../../machine/containers/files/remote-volumes.ts"
import { requestLocally } from "../../../machine/net/local.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"
import { explain } from "../pod-workers/evidence.ts"
import type { CsiUse, MountFailure } from "./state.ts"

/** How long the kubelet waits for a node plugin. */
const callTimeout = minutes(2)
export const callTagPrefix = "csi/"

export const stagingPathOf = ({ driver, volumeHandle }: CsiSource): string =>
  `${stagingRoot}/${driver}/${sha256Hex(volumeHandle)}/globalmount`

export const driverAt = (stagingPath: string): string => stagingPath.slice(stagingRoot.length + 1).replace(/\/.*/, "")

/** Schedules a volume reconcile after this event. */
export const reconcileSoon = (context: Context): void =>
  context.timer("volumes/reconcile", (context.now + 1) as typeof context.now, { type: "volumes/reconcile" })

export interface CsiMount {
  readonly pod: Pod
  readonly claim: Claim
  readonly volume: Volume
  readonly csi: CsiSource
  readonly driver: CsiDriver | undefined
  /** Whether the Pod has it mounted already. */
  readonly isPublished: boolean
}

/** Takes the next step towards having the volume mounted at its staging path; undefined once it is. */
export function stageCsiVolume(state: KubeletState, context: Context, mount: CsiMount): MountFailure | undefined {
  const { pod, claim, volume, csi, driver, isPublished } = mount
  const { uses, calls, errors } = state.volumes
  const { uid = "" } = pod.metadata
  const path = stagingPathOf(csi)
  const name = volume.metadata.name
  const key = `${uid}/${name}`
  const use: CsiUse = { uid, csi, volume: name, claim: claim.metadata.name, attaches: needsAttach(driver), isPublished }
  if (!uses.has(key)) reconcileSoon(context)
  uses.set(key, Object.freeze(use))
  const failed = (step: string, error: string): MountFailure => ({
    message: `MountVolume.${step} failed for volume ${goQuote(name)} : ${error}`,
  })
  const pending = calls.get(path)?.type
  const isStaged = isLive(context, remoteMountAt(context.disk, path)) && pending !== "csi/NodeUnstageVolume"
  if (!isStaged) {
    if (pending || (use.attaches && !isReadyToMount(state, csi))) return {}
    const error =
      errors.get(path) ?? missingDriver(context, csi, "attacher.MountDevice failed to create newCsiDriverClient")
    errors.delete(path)
    if (error !== undefined) return failed("MountDevice", error)
    explain(context, pod, "kubelet/stage", { volume: name })
    callPlugin(state, context, "csi/NodeStageVolume", csi)
    return {}
  }
  if (!isPublished) {
    const isShared = uses.values().some((other) => other.volume === name && other.uid !== uid && other.isPublished)
    if (isShared && volume.spec?.accessModes?.includes("ReadWriteOncePod"))
      return failed("SetUp", "volume uses the ReadWriteOncePod access mode and is already in use by another pod")
    const error = missingDriver(context, csi, "mounter.SetUpAt failed to get CSI client")
    if (error !== undefined) return failed("SetUp", error)
    uses.set(key, Object.freeze({ ...use, isPublished: true }))
  }
  if (!pending && claim.status?.allocatedResourceStatuses?.storage === "NodeResizePending")
    callPlugin(state, context, "csi/NodeExpandVolume", csi)
  return undefined
}

/** Reporting the volume as in use first keeps the attach/detach controller from detaching it during the mount. */
function isReadyToMount({ status }: KubeletState, csi: CsiSource): boolean {
  const { volumesInUse, volumesAttached } = (status.node?.["status"] ?? {}) as NodeVolumes
  const name = uniqueVolumeName(csi)
  return volumesInUse?.includes(name) === true && volumesAttached?.some((each) => each.name === name) === true
}

const missingDriver = ({ disk }: Context, { driver }: CsiSource, step: string): string | undefined =>
  disk.read(registrationOf(driver))
    ? undefined
    : `kubernetes.io/csi: ${step}: driver name ${driver} not found in the list of registered CSI drivers`

export function callPlugin({ volumes }: KubeletState, context: Context, type: CsiCall["type"], csi: CsiSource): void {
  const { driver, volumeHandle } = csi
  const stagingPath = stagingPathOf(csi)
  const tag = callTagPrefix + stagingPath
  const call: CsiCall = { type, binding: socketOf(driver), from: context.self, tag, driver, volumeHandle, stagingPath }
  const late: CsiAnswer = {
    type: "csi/answer",
    tag,
    error: "rpc error: code = DeadlineExceeded desc = context deadline exceeded",
  }
  volumes.calls.set(stagingPath, Object.freeze(call))
  context.backgroundTimer(tag, plus(context.now, callTimeout), late)
  requestLocally(context, call)
}

/** Whether the kubelet changes the group of the volume's files to the Pod's fsGroup. */
export function appliesFsGroup({ driver, volume, csi }: CsiMount): boolean {
  const policy = driver?.spec?.fsGroupPolicy ?? "ReadWriteOnceWithFSType"
  return !csi.readOnly && policy !== "None" && (policy === "File" || !allowsManyNodes(volume))
}

/** For the Node's status: the attachable volumes that are mounted, or that a Pod waits to mount. */
export function volumesInUse({ volumes }: KubeletState, { disk, boots }: Context): readonly string[] {
  const desired = volumes.uses.values().flatMap(({ csi, attaches }) => (attaches ? [uniqueVolumeName(csi)] : []))
  const mounted = remoteMounts(disk)
    .filter(([path, { boot }]) => boot === boots && driverAt(path) === diskDriver)
    .map(([, { volume }]) => uniqueVolumeName({ driver: diskDriver, volumeHandle: volume }))
  return [...new Set([...desired, ...mounted])].toSorted((a, b) => (a < b ? -1 : 1))
}

/** Releases the volumes of a Pod whose containers have stopped. */
export function releaseCsiVolumes({ volumes }: KubeletState, context: Context, uid: string): void {
  const keys = volumes.uses.keys(`${uid}/`, `${uid}0`)
  for (const key of keys) volumes.uses.delete(key)
  if (keys.length > 0 || remoteMounts(context.disk).length > 0) reconcileSoon(context)
}
