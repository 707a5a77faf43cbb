import { unreachable } from "../../core/base/assert.ts"
import type { Context } from "../../core/sim/types.ts"
import { compact } from "./compaction.ts"
import { noLease } from "./key-value.ts"
import { grant, revoke } from "./lease.ts"
import { forget, renew } from "./lessor.ts"
import { sendResponse, headerOf, type MemberState, type Pending } from "./member.ts"
import type { EtcdFailure, EtcdResponses, Proposal } from "./protocol.ts"
import { log } from "./logging.ts"
import { changed } from "./membership.ts"
import { reconfigure } from "./raft/configuration.ts"
import { relieve } from "./quota.ts"
import { transact } from "./transaction.ts"
import { collect, deliver, type Outbox } from "./watches.ts"

type Response = EtcdResponses[keyof EtcdResponses] | EtcdFailure

/**
 * Applies committed entries in log order. Then sends each watcher its changes in one message, and responds to the
 * clients that proposed the entries.
 */
export function apply(state: MemberState, context: Context, committed: readonly Pending[]): void {
  const outbox: Outbox = new Map()
  const responses = committed.map(({ entry, client, cause }) => {
    const { revision } = state.store
    state.applied = entry.index
    state.appliedTerm = entry.term
    const response = entry.proposal && applyOne(state, context, entry.proposal)
    collect(state, outbox, revision, cause)
    return { client, response, cause }
  })
  deliver(state, context, outbox)
  for (const { client, response, cause } of responses)
    if (response) context.onBehalf(cause, () => sendResponse(state, context, client, response))
}

function applyOne(state: MemberState, context: Context, proposal: Proposal): Response {
  const { store, lessor } = state
  switch (proposal.type) {
    case "txn": {
      const result = transact(store, proposal)
      if (!state.config.administered) relieve(store, state.config.quotaBytes, proposal)
      return typeof result === "string" ? { error: result } : { header: headerOf(state), ...result }
    }
    case "compact": {
      const error = compact(store, proposal.revision)
      if (!error) log(state, "info", "finished scheduled compaction", { "compact-revision": proposal.revision })
      return error ? { error } : { header: headerOf(state) }
    }
    case "lease/grant": {
      const lease = grant(store, proposal.id ?? noLease, proposal.ttlSeconds)
      if (typeof lease === "string") return { error: lease }
      // Only the leader tracks lease expiry.
      if (state.group.role === "leader") renew(lessor, lease, context.now)
      return { header: headerOf(state), ...lease }
    }
    case "lease/revoke": {
      const error = revoke(store, proposal.id)
      forget(lessor, proposal.id)
      if (!state.config.administered) relieve(store, state.config.quotaBytes, proposal)
      return error ? { error } : { header: headerOf(state) }
    }
    case "alarm":
      if (proposal.member !== "") log(state, "warn", "alarm raised", { alarm: "NOSPACE", from: proposal.member })
      else if (store.alarm !== "") log(state, "warn", "alarm disarmed", { alarm: "NOSPACE", from: store.alarm })
      store.alarm = proposal.member
      return { header: headerOf(state) }
    case "member/add":
    case "member/promote":
    case "member/remove":
    case "member/update":
    case "member/publish":
      reconfigure(state, context, changed(state.group.membership, proposal))
      return { header: headerOf(state), members: state.group.membership.members }
    default:
      return unreachable(proposal)
  }
}
