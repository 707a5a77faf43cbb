import type { Micros } from "../../core/base/time.ts"
import type { Ledger } from "../../teaching/why/ledger.ts"
import { ChangeRecorder } from "../../teaching/why/change-recorder.ts"
import type { LocalShard } from "../shards/shard.ts"

/** The writes to etcd since `from`. */
export interface RecordedWrites {
  readonly from: Micros
  readonly ledger: Ledger
}

/** Starts recording the writes to etcd in the part of the simulation that runs in this thread (the local shard). */
export function recordWrites(local: LocalShard, from = local.kernel.now): RecordedWrites {
  local.changeRecorder ??= new ChangeRecorder(local.kernel)
  return { from, ledger: local.changeRecorder.ledger }
}
