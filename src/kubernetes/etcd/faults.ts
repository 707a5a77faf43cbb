// Faults that scenarios inject into a running member.
import { largeFile } from "../../machine/shell/large-files.ts"
import type { Context } from "../../core/sim/types.ts"
import { dbPath } from "./data-files.ts"
import { fatal } from "./logging.ts"
import type { MemberState } from "./member.ts"
import type { Proposal } from "./protocol.ts"
import { dbSize } from "./quota.ts"

const fillerKey = "/reports/latest"
const fillerWrites = 400

/** Writes to one key whose revisions together exceed the quota. */
export function fillingWrites({ store, config }: MemberState): readonly Proposal[] {
  if (dbSize(store) >= config.quotaBytes) return []
  const value = largeFile(Math.ceil((config.quotaBytes - store.bytes) / fillerWrites))
  const write: Proposal = { type: "txn", compare: [], success: [{ type: "put", key: fillerKey, value }], failure: [] }
  return Array.from({ length: fillerWrites }, () => write)
}

export function loseDisk(state: MemberState, { disk }: Context): void {
  for (const path of [state.walPath, dbPath(state.config.dataDirectory)]) disk.remove(path)
  fatal(state, "failed to save Raft hard state and entries", "input/output error")
}
