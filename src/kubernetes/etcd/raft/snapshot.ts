import type { Context } from "../../../core/sim/types.ts"
import { truncateFrom } from "../log.ts"
import { log } from "../logging.ts"
import type { MemberState } from "../member.ts"
import { restoreStore } from "../store-snapshot.ts"
import { writeDb, writeWal } from "../wal.ts"
import { collect, deliver, endWatches, type Outbox } from "../watches.ts"
import { reconfigure } from "./configuration.ts"
import type { RestoreRequest } from "./messages.ts"

/**
 * Replaces this member's store, membership and log with the leader's snapshot. Open watches receive the changes that
 * they missed, or end if those changes are compacted.
 */
export function restore(state: MemberState, context: Context, { last, image, membership }: RestoreRequest): void {
  const { revision } = state.store
  truncateFrom(state, context, state.applied + 1)
  state.wal.clear()
  state.store = restoreStore(image)
  state.applied = state.written = state.synced = state.last = state.trimmed = state.group.commit = last.index
  state.appliedTerm = last.term
  log(state, "info", "applied snapshot", { "incoming-leader-snapshot-index": last.index })
  reconfigure(state, context, membership)
  writeDb(state, context.disk)
  writeWal(state, context.disk)
  if (image.compacted > revision + 1) return endWatches(state, context)
  const outbox: Outbox = new Map()
  collect(state, outbox, revision, context.cause)
  deliver(state, context, outbox)
}
