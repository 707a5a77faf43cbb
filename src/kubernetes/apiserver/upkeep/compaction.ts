import { plus } from "../../../core/base/time.ts"
import type { Delivery } from "../../../machine/net/rpc.ts"
import type { Context } from "../../../core/sim/types.ts"
import { etcdResponseOf, sendEtcdRequest, isError } from "../../etcd/client.ts"
import type { Revision } from "../../etcd/key-value.ts"
import type { ApiServerState } from "../state.ts"

/**
 * API servers take turns through this key, so that etcd is compacted once every five minutes (upstream: etcd3's
 * compactor).
 */
const turnKey = "compact_rev_key"

export interface CompactionTag {
  readonly type: "compaction"
  readonly step: "turn" | "compact"
}

const compactionTimer = "compaction"

export function armCompaction({ config }: ApiServerState, context: Context): void {
  context.backgroundTimer(compactionTimer, plus(context.now, config.compactionMicros), { type: "apiserver/compaction" })
}

/**
 * Runs every `config.compactionMicros`, five minutes by default. Tries to update `turnKey`, which succeeds only if no
 * other server has done so since this one last saw it. The winner compacts etcd up to the revision of its previous
 * attempt.
 */
export function takeCompactionTurn(state: ApiServerState, context: Context): void {
  const { compactionTurn: operand, compactionRevision } = state.upkeep
  const tag: CompactionTag = { type: "compaction", step: "turn" }
  sendEtcdRequest(
    context,
    state.net,
    state.etcd,
    {
      type: "txn",
      compare: [{ key: turnKey, target: "version", result: "=", operand }],
      success: [{ type: "put", key: turnKey, value: String(compactionRevision) }],
      failure: [{ type: "range", key: turnKey }],
    },
    tag,
  )
  armCompaction(state, context)
}

export function onCompactionResponse(
  state: ApiServerState,
  context: Context,
  { step }: CompactionTag,
  delivery: Extract<Delivery, { type: "response" | "failed" }>,
): void {
  const result = etcdResponseOf<"txn">(delivery)
  if (step === "compact" || isError(result)) return
  const { upkeep } = state
  const revision = upkeep.compactionRevision as Revision
  upkeep.compactionRevision = result.header.revision
  const [response] = result.responses
  if (!result.succeeded) {
    upkeep.compactionTurn = (response?.type === "range" && response.kvs[0]?.version) || 0
    return
  }
  upkeep.compactionTurn++
  const tag: CompactionTag = { type: "compaction", step: "compact" }
  if (revision > 0) sendEtcdRequest(context, state.net, state.etcd, { type: "compact", revision }, tag)
}
