import type { Micros } from "../../base/time.ts"
import type { Ledger } from "../../why/ledger.ts"
import { Scribe } from "../../why/scribe.ts"
import type { LocalShard } from "../shards/shard.ts"

/** The writes to etcd since `from`. */
export interface Heard {
  readonly from: Micros
  readonly ledger: Ledger
}

/** Starts recording this shard's writes to etcd. */
export function listen(local: LocalShard, from = local.kernel.now): Heard {
  local.scribe ??= new Scribe(local.kernel)
  return { from, ledger: local.scribe.ledger }
}
