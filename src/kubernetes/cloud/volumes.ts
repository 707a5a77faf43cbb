// The cloud's block disks and file shares: POST, DELETE, and the actions attach, detach and resize.
import { text } from "../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { prefixEnd } from "../../core/base/table.ts"
import { seconds } from "../../core/base/time.ts"
import { sendToHost } from "../../machine/net/storage-network.ts"
import type { Context, Disk, HostId } from "../../core/sim/types.ts"
import { failure, methodNotAllowed, success, type CloudResponse, type CloudService } from "./api.ts"
import { findInstance, instanceNotFound } from "./instances.ts"
import { listRecords, readRecord, removeRecord, writeRecord } from "./records.ts"

export type CloudVolume = {
  readonly id: string
  readonly type: "disk" | "share"
  readonly sizeBytes: number
  /** For a disk: its zone, and the one instance that it is attached to. */
  readonly zone?: string
  readonly attachedTo?: string
  /** The nodes that have it mounted, and the total number of mounts so far. */
  readonly sessions: readonly { readonly host: HostId; readonly session: number }[]
  readonly sessionCount: number
}

const collection = "volumes"
const gibibyte = 2 ** 30
const sizeMax = 16 * 2 ** 40
/** Disks for each instance, besides its boot disk. */
export const attachmentsMax = 16
/** Fast, but within the range of real clouds. */
const takes = { create: seconds(2), attach: seconds(3), detach: seconds(3), resize: seconds(3), delete: seconds(1) }

export const readVolume = (disk: Pick<Disk, "read">, id: string): CloudVolume | undefined =>
  readRecord(disk, collection, id)
export const listVolumes = (disk: Pick<Disk, "entries">): CloudVolume[] => listRecords(disk, collection)
export const writeVolume = (disk: Disk, volume: CloudVolume): void => writeRecord(disk, collection, volume.id, volume)

/** Where a volume's entries are on the cloud host's disk. */
export const contentsPrefix = (id: string): string => `cloud/contents/${id}/`

export const volumes: CloudService = {
  collection,
  handle(request, context) {
    const { method, name, action } = request
    const body = isObject(request.body) ? request.body : {}
    const volume = readVolume(context.disk, name)
    if (method === "GET" && name === "") return success({ items: listVolumes(context.disk) })
    // Creating, detaching and deleting are idempotent, as CSI requires.
    if (method === "POST" && action === "") return volume ? success(volume) : create(context, name, body)
    if (!volume && (method === "DELETE" || action === "detach")) return success({})
    if (!volume) return failure(404, "VolumeNotFound", `the volume ${name} does not exist`)
    if (method === "GET") return success(volume)
    if (method === "DELETE") return remove(context, volume)
    if (action === "attach") return attach(context, volume, text(body["instance"]))
    if (action === "detach") return detach(context, volume, text(body["instance"]))
    return action === "resize" ? resize(context, volume, body) : methodNotAllowed(request)
  },
}

/** Sizes are whole gibibytes. */
const sizeIn = (body: JsonObject): number => Math.max(1, Math.ceil(Number(body["sizeBytes"]) / gibibyte)) * gibibyte
const tooLarge = failure(400, "VolumeTooLarge", "the largest volume is 16Ti")

function create({ disk }: Context, id: string, body: JsonObject): CloudResponse {
  const sizeBytes = sizeIn(body)
  if (!(sizeBytes <= sizeMax)) return tooLarge
  const isDisk = body["type"] === "disk"
  const place = isDisk ? ({ type: "disk", zone: text(body["zone"]) } as const) : ({ type: "share" } as const)
  const volume: CloudVolume = { id, sizeBytes, sessions: [], sessionCount: 0, ...place }
  writeVolume(disk, volume)
  // A real driver runs mkfs.ext4 at the first mount, which leaves this directory.
  if (isDisk) {
    disk.write(`${contentsPrefix(id)}data/lost+found`, { type: "directory" })
    disk.write(`${contentsPrefix(id)}owner/lost+found`, { uid: 0, gid: 0, mode: 0o700 })
  } else disk.write(`${contentsPrefix(id)}owner`, { uid: 0, gid: 0, mode: 0o777 })
  return success(volume, takes.create)
}

/** Terminating an instance detaches its disks. */
const holderOf = (context: Context, { attachedTo }: CloudVolume): string | undefined =>
  attachedTo === undefined ? undefined : findInstance(context, attachedTo)?.name

const inUse = (id: string, holder: string): CloudResponse =>
  failure(409, "VolumeInUse", `the disk ${id} is attached to instance ${holder}`)

function attach(context: Context, volume: CloudVolume, name: string): CloudResponse {
  const { id, zone } = volume
  const instance = findInstance(context, name)
  const holder = holderOf(context, volume)
  if (volume.type !== "disk") return failure(400, "InvalidVolume", `${id} is a file share and cannot be attached`)
  if (!instance) return instanceNotFound(name)
  if (holder !== undefined) return holder === name ? success(volume) : inUse(id, holder)
  if (instance.zone !== zone)
    return failure(400, "ZoneMismatch", `the disk ${id} is in ${zone}, but instance ${name} is in ${instance.zone}`)
  if (listVolumes(context.disk).filter(({ attachedTo }) => attachedTo === name).length >= attachmentsMax)
    return failure(429, "AttachmentLimitExceeded", `instance ${name} already has ${attachmentsMax} disks`)
  const attached = { ...volume, attachedTo: name, sessions: [] }
  writeVolume(context.disk, attached)
  return success(attached, takes.attach)
}

function detach(context: Context, volume: CloudVolume, name: string): CloudResponse {
  const { attachedTo, ...rest } = volume
  if (attachedTo !== name) return success(volume)
  revokeSessions(context, volume)
  const detached = { ...rest, sessions: [] }
  writeVolume(context.disk, detached)
  return success(detached, takes.detach)
}

function revokeSessions(context: Context, { id, sessions }: CloudVolume): void {
  for (const { host, session } of sessions)
    sendToHost(context, host, { type: "volume-io/revoked", volume: id, session })
}

function resize(context: Context, volume: CloudVolume, body: JsonObject): CloudResponse {
  const sizeBytes = Math.max(volume.sizeBytes, sizeIn(body))
  if (!(sizeBytes <= sizeMax)) return tooLarge
  const resized = { ...volume, sizeBytes }
  writeVolume(context.disk, resized)
  // The file system on a disk has to be grown by its node.
  for (const { host, session } of volume.type === "share" ? volume.sessions : [])
    sendToHost(context, host, { type: "volume-io/resized", volume: volume.id, session, sizeBytes })
  return success(resized, takes.resize)
}

function remove(context: Context, volume: CloudVolume): CloudResponse {
  const { disk } = context
  const holder = holderOf(context, volume)
  if (holder !== undefined) return inUse(volume.id, holder)
  revokeSessions(context, volume)
  const prefix = contentsPrefix(volume.id)
  for (const key of Array.from(disk.entries(prefix, prefixEnd(prefix)), ([each]) => each)) disk.remove(key)
  removeRecord(disk, collection, volume.id)
  return success({}, takes.delete)
}
