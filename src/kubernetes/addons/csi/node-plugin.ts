import { diskDriver, fileDriver, zoneLabel } from "../../../core/api/rules/csi.ts"
import { millis, plus } from "../../../core/base/time.ts"
import { cloudAddress } from "../../cloud/api.ts"
import { attachmentsMax } from "../../cloud/volumes.ts"
import {
  registrationOf,
  socketOf,
  type CsiAnswer,
  type CsiCall,
  type Registration,
  type RegistryChanged,
} from "../../../machine/containers/csi.ts"
import {
  mountRemote,
  recordMount,
  remoteMountAt,
  remoteMounts,
  unmountRemote,
} from "../../../machine/containers/files/remote-volumes.ts"
import { notifyLocally } from "../../../machine/net/local.ts"
import { isStorageReply, sendToHost, storageHostOf, type StorageReply } from "../../../machine/net/storage-network.ts"
import { hasPrefix, processWatch, type Context, type Program } from "../../../core/sim/types.ts"

const drivers = [diskDriver, fileDriver]
/** How long mounting or resizing a file system takes. */
const operationMicros = millis(200)

/** The node plugin of the cloud's CSI drivers. It registers with the kubelet and mounts volumes when asked. It never talks to the API server. */
export const csiNodePlugin: Program = {
  name: "csi-node",
  graceful: true,
  start(context) {
    if (!drivers.every((driver) => context.bind(socketOf(driver)))) context.exit(1)
    else setRegistered(context, true)
    return {}
  },
  handle(_state, body, context) {
    if (body.type === "signal/term") {
      setRegistered(context, false)
      context.exit(0)
    } else if (hasPrefix(body, "csi/Node")) onCall(context, body)
    else if (isStorageReply(body)) onReply(context, body)
  },
}

function setRegistered(context: Context, isRegistered: boolean): void {
  for (const name of drivers) {
    const limits = name === diskDriver ? { topologyKeys: [zoneLabel], allocatable: { count: attachmentsMax } } : {}
    const registration: Registration = { name, nodeID: context.hostName, ...limits }
    if (isRegistered) context.disk.write(registrationOf(name), registration)
    else context.disk.remove(registrationOf(name))
  }
  const changes: RegistryChanged = { type: "csi/registry changed", binding: processWatch }
  notifyLocally(context, changes)
}

function onCall(context: Context, call: CsiCall): void {
  const server = storageHostOf(context)
  const { type, volumeHandle: volume, stagingPath } = call
  if (server === undefined) return answer(context, call, "code = Unavailable desc = this node is not a cloud instance")
  if (type !== "csi/NodeUnstageVolume") {
    const request = type === "csi/NodeStageVolume" ? "storage/open" : "storage/size"
    return sendToHost(context, server, { type: request, volume, from: context.self, tag: call })
  }
  const mount = remoteMountAt(context.disk, stagingPath)
  if (mount) sendToHost(context, server, { type: "storage/close", volume, session: mount.session })
  unmountRemote(context.disk, stagingPath)
  answer(context, call)
}

function onReply(context: Context, reply: StorageReply): void {
  const { disk, boots: boot } = context
  const call = reply.tag as CsiCall
  const { driver, volumeHandle: volume, stagingPath } = call
  const server = storageHostOf(context)
  if (reply.type === "storage/refused") return answer(context, call, `code = NotFound desc = ${reply.message}`)
  if (reply.type === "storage/sized") {
    const mount = remoteMountAt(disk, stagingPath)
    if (mount) recordMount(disk, stagingPath, { ...mount, sizeBytes: reply.sizeBytes })
  } else if (server !== undefined) {
    const { session, sizeBytes, entries } = reply
    const source =
      driver === diskDriver
        ? ({ device: freeDevice(context), fsType: "ext4" } as const)
        : ({ device: `${cloudAddress}:/${volume}`, fsType: "nfs4" } as const)
    mountRemote(disk, stagingPath, { volume, server, session, boot, sizeBytes, ...source }, entries)
  }
  answer(context, call)
}

/** /dev/vda is the node's own disk. */
function freeDevice({ disk, boots }: Context): string {
  const taken = remoteMounts(disk).flatMap(([, { device, boot }]) => (boot === boots ? [device] : []))
  const devices = Array.from("bcdefghijklmnopqrstuvwxyz", (letter) => `/dev/vd${letter}`)
  return devices.find((device) => !taken.includes(device)) ?? "/dev/vdaa"
}

function answer(context: Context, { from, tag }: CsiCall, error?: string): void {
  const body: CsiAnswer = { type: "csi/answer", tag, ...(error ? { error: `rpc error: ${error}` } : {}) }
  context.send(from, 0, plus(context.now, operationMicros), body)
}
