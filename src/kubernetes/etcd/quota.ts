import { compact } from "./compaction.ts"
import { noSpaceError } from "./errors.ts"
import type { MvccState } from "./mvcc.ts"
import type { Proposal } from "./protocol.ts"
import { bytesOfVersion } from "./size.ts"
import type { Operation } from "./transaction.ts"

/**
 * The default for `--quota-backend-bytes`. A write that would exceed the quota is rejected and raises an alarm, after
 * which every request that needs space is rejected. etcd's own default is 2 GiB. Ours is a quarter of that, because all
 * versions are held in one process's memory. https://etcd.io/docs/v3.6/op-guide/maintenance/#space-quota
 */
export const defaultQuotaBytes = 512 * 1024 * 1024

/** The bytes of quota that a lease uses, by etcd's own estimate. */
const leaseBytes = 64

/** The most bytes that a proposal can add. Only puts and lease grants need space. */
function costOf(proposal: Proposal): number {
  if (proposal.type === "lease/grant") return leaseBytes
  if (proposal.type !== "txn") return 0
  const sum = (operations: readonly Operation[]): number =>
    operations.reduce((total, operation) => total + (operation.type === "put" ? bytesOfVersion(operation) : 0), 0)
  return Math.max(sum(proposal.success), sum(proposal.failure))
}

/** The size of the database file. */
export const dbSize = ({ bytes, allocatedBytes }: MvccState): number => Math.max(bytes, allocatedBytes)

/**
 * Returns the no-space error if a proposal needs space, and either does not fit or arrives while the NOSPACE alarm is
 * raised. The leader checks this before appending the proposal to the log.
 */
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
 * Frees space automatically, for a member whose config does not set `administered`. `done` is the proposal that was
 * just applied. If it needed no space (a deletion, for example) and the NOSPACE alarm is raised, this compacts the
 * store at once, and clears the alarm if a tenth of the quota is then free. An administered member needs `etcdctl
 * compaction`, `defrag` and `alarm disarm` instead.
 */
export function relieve(state: MvccState, quotaBytes: number, done: Proposal): void {
  if (state.alarm === "" || costOf(done) > 0) return
  compact(state, state.revision)
  if (state.bytes <= 0.9 * quotaBytes) state.alarm = ""
}
