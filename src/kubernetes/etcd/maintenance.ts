// etcd's Maintenance service. Each request concerns only the member that receives it.
import { hashValue } from "../../core/base/hash.ts"
import type { Context } from "../../core/sim/types.ts"
import { etcdVersion } from "./config.ts"
import { snapshotText } from "./data-files.ts"
import { log } from "./logging.ts"
import { headerOf, type MemberState } from "./member.ts"
import type { EtcdResponses, MaintenanceRequest } from "./protocol.ts"
import { dbSize } from "./quota.ts"
import { writeDb } from "./wal.ts"

export const isMaintenance = (request: { readonly type: string }): request is MaintenanceRequest =>
  request.type === "status" || request.type === "defragment" || request.type === "snapshot" || request.type === "hash"

export function maintain(
  state: MemberState,
  context: Context,
  { type }: MaintenanceRequest,
): EtcdResponses[MaintenanceRequest["type"]] {
  const { store, group, config } = state
  const header = headerOf(state)
  if (type === "snapshot") {
    log(state, "info", "sending database snapshot to client", { "total-bytes": dbSize(store) })
    return { header, text: snapshotText(store) }
  }
  if (type === "hash") return { header, hash: hashValue(store.live.values()) >>> 0 }
  if (type === "defragment") {
    const freed = dbSize(store) - store.bytes
    store.allocatedBytes = 0
    writeDb(state, context.disk)
    log(state, "info", "finished defragmenting directory", {
      "current-db-size-bytes-diff": -freed,
      "current-db-size-bytes": store.bytes,
    })
    return { header }
  }
  return {
    header,
    version: etcdVersion,
    dbSize: dbSize(store),
    dbSizeInUse: store.bytes,
    quotaBytes: config.quotaBytes,
    commit: group.commit,
    learner: !group.isVoter,
    alarm: store.alarm,
  }
}
