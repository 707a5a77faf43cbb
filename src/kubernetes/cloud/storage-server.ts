import { prefixEnd, Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"
import {
  isStorageReply,
  sendReply,
  sendToHost,
  storageLatency,
  type StorageRequest,
} from "../../machine/net/storage-network.ts"
import { hasPrefix, hostOf, type Context, type Program } from "../../core/sim/types.ts"
import { contentsPrefix, readVolume, writeVolume, type CloudVolume } from "./volumes.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    storageServer: { readonly type: "cloud/synced" }
  }
}

interface StorageState {
  /** When a change of an entry was last sent to a session, by "VOLUME/SESSION/KEY". */
  sentAt: Table<string, Micros>
  lastSentAt: Micros
}

type Request<Type extends string> = Extract<StorageRequest, { readonly type: `storage/${Type}` }>

/** The round-trip time, including the microsecond that each host takes to deliver a message to its process. */
const roundTrip = 2 * (storageLatency + 1)

/** The data path of the cloud's disks and file shares. It keeps working while the cloud API is down. */
export const storageServer: Program<StorageState> = {
  name: "cloud-storage",
  start: () => ({ sentAt: new Table(), lastSentAt: 0 as Micros }),
  handle(state, body, context) {
    if (!hasPrefix(body, "storage/") || isStorageReply(body)) return
    const volume = readVolume(context.disk, body.volume)
    if (body.type === "storage/write" || body.type === "storage/close") {
      // A node that has lost the volume can no longer change it.
      if (!volume?.sessions.some(({ session }) => session === body.session)) return
      if (body.type === "storage/write") write(state, context, volume, body)
      else {
        const sessions = volume.sessions.filter(({ session }) => session !== body.session)
        writeVolume(context.disk, { ...volume, sessions })
      }
    } else if (!volume) refuse(context, body, `the volume ${body.volume} does not exist`)
    else if (body.type === "storage/open") open(context, volume, body)
    else sendReply(context, body.from, { type: "storage/sized", tag: body.tag, sizeBytes: volume.sizeBytes })
    context.disk.sync({ type: "cloud/synced" })
  },
}

const refuse = (context: Context, { from, tag }: Request<"open" | "size">, message: string): void =>
  sendReply(context, from, { type: "storage/refused", tag, message })

function open(context: Context, volume: CloudVolume, request: Request<"open">): void {
  const { id, sizeBytes } = volume
  const host = hostOf(request.from)
  const instance = context.machines[host - 1]?.spec.name
  if (volume.type === "disk" && volume.attachedTo !== instance)
    return refuse(context, request, `the disk ${id} is not attached to instance ${instance}`)
  const session = volume.sessionCount + 1
  const sessions = [...volume.sessions.filter((each) => each.host !== host), { host, session }]
  writeVolume(context.disk, { ...volume, sessions, sessionCount: session })
  const prefix = contentsPrefix(id)
  const entries = Array.from(
    context.disk.entries(prefix, prefixEnd(prefix)),
    ([key, value]) => [key.slice(prefix.length), value] as const,
  )
  sendReply(context, request.from, { type: "storage/opened", tag: request.tag, session, sizeBytes, entries })
}

/** Stores a change and sends it to the other nodes that have the share mounted. The last write of a file wins. */
function write(state: StorageState, context: Context, { id, sessions }: CloudVolume, change: Request<"write">): void {
  const { disk, now } = context
  const { key, value } = change
  if (value === null) disk.remove(contentsPrefix(id) + key)
  else disk.write(contentsPrefix(id) + key, value)
  if (now - state.lastSentAt > roundTrip && state.sentAt.size > 0) state.sentAt = new Table()
  for (const { host, session } of sessions) {
    const entry = `${id}/${session}/${key}`
    // An older value that was on its way to the writer has overwritten its copy, so it needs this one again.
    const wasCrossed = now - (state.sentAt.get(entry) ?? -Infinity) <= roundTrip
    if (session === change.session && !wasCrossed) continue
    state.sentAt.set(entry, now)
    state.lastSentAt = now
    sendToHost(context, host, { type: "volume-io/changed", volume: id, session, key, value })
  }
}
