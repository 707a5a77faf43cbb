import { compact } from "./compaction.ts"
import { noSpaceError } from "./errors.ts"
import type { MvccState } from "./mvcc.ts"
import type { Proposal } from "./protocol.ts"
import { bytesOfVersion } from "./size.ts"
import type { Operation } from "./transaction.ts"

/**
 * The default for `--quota-backend-bytes`. A write that would exceed the quota is rejected and raises an alarm, after
 * which only requests that free space succeed. etcd's own default is 2 GiB. Ours is a quarter of that, because all
 * versions are held in one process's memory.
 * https://etcd.io/docs/v3.6/op-guide/maintenance/#space-quota
 */
export const defaultQuotaBytes = 512 * 1024 * 1024

/** What a lease costs, by etcd's own estimate. */
const leaseBytes = 64

/** The most bytes that a proposal can add, or 0 if it only frees space. */
function costOf(proposal: Proposal): number {
  if (proposal.type === "lease/grant") return leaseBytes
  if (proposal.type !== "txn") return 0
  const sum = (operations: readonly Operation[]): number =>
    operations.reduce((total, operation) => total + (operation.type === "put" ? bytesOfVersion(operation) : 0), 0)
  return Math.max(sum(proposal.success), sum(proposal.failure))
}

/** The size of the database file. */
export const dbSize = ({ bytes, allocatedBytes }: MvccState): number => Math.max(bytes, allocatedBytes)

/** Returns the no-space error if a proposal does not fit. Checked before it is appended to the log. */
export function whyFull(
  store: MvccState,
  { quotaBytes, administered }: { readonly quotaBytes: number; readonly administered: boolean },
  proposal: Proposal,
): typeof noSpaceError | undefined {
  const cost = costOf(proposal)
  const size = administered ? dbSize(store) : store.bytes
  return cost > 0 && (store.alarm !== "" || size + cost >= quotaBytes) ? noSpaceError : undefined
}

/**
 * For an unmanaged member, as in profile 1: a deletion during an alarm compacts at once, and the alarm ends
 * when a tenth is free. Otherwise that takes `etcdctl compaction`, `defrag` and `alarm disarm`.
 */
export function relieve(state: MvccState, quotaBytes: number, done: Proposal): void {
  if (state.alarm === "" || costOf(done) > 0) return
  compact(state, state.revision)
  if (state.bytes <= 0.9 * quotaBytes) state.alarm = ""
}
