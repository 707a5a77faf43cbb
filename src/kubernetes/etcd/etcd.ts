import { unreachable } from "../../core/base/assert.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import type { Json } from "../../core/base/json.ts"
import { never, plus } from "../../core/base/time.ts"
import type { HttpRequest } from "../../machine/net/http.ts"
import { type Delivery, type Handle, receive, respond } from "../../machine/net/rpc.ts"
import type { Body, Context, Program } from "../../core/sim/types.ts"
import { checkDataDirectory, onMembersReply, startMember } from "./bootstrap.ts"
import { configOf } from "./config.ts"
import { fillingWrites, loseDisk } from "./faults.ts"
import { serveHttp } from "./http.ts"
import { log, warnRarely } from "./logging.ts"
import { isMaintenance, maintain } from "./maintenance.ts"
import { isMemberChange, memberOf } from "./membership.ts"
import { admitChange, stopAsRemoved } from "./raft/configuration.ts"
import { emptyKeyError } from "./errors.ts"
import { armExpiry, onExpiryTimer } from "./expiry.ts"
import { campaign, requestVotes, recordLeaderRestored, onVoteReply, onVoteRequest } from "./raft/election.ts"
import { takeSyncedMessages } from "./raft/follower.ts"
import { electionTimeout, isAlone, type ReadOnlyRequest } from "./raft/raft.ts"
import { sendToPeer, forgetLink, closeIfSilent, isPeerTag, type PeerTag } from "./raft/transport.ts"
import {
  type AppendReply,
  type ForwardRequest,
  type IndexRequest,
  isPeerRequest,
  type PeerRequest,
  type Envelope,
  type MembersReply,
  type Rejection,
  type VoteReply,
} from "./raft/messages.ts"
import { onIndex, readable, readLater } from "./raft/read-index.ts"
import { advanceCommit, heartbeat, onAppend, onAppendReply, onRestore } from "./raft/replication.ts"
import { promote, renew } from "./lessor.ts"
import { flush, type LogSynced, onRequestTimer, onSynced, propose } from "./log.ts"
import { sendResponse, headerOf, type MemberState } from "./member.ts"
import { type EtcdFailure, type EtcdRequest, type LeaseKeepAliveRequest, type Proposal } from "./protocol.ts"
import { dbSize, whyFull } from "./quota.ts"
import { range } from "./range.ts"
import { isStalled, warnOfSlowSync } from "./slow-sync.ts"
import { isReadOnly, transact } from "./transaction.ts"
import { whyInvalid } from "./validation.ts"
import { closeWatch, onProgressTimer, openWatch, type ProgressTimer, sendProgress } from "./watches.ts"

type MemberBody =
  | LogSynced
  | ProgressTimer
  | { readonly type: "etcd/campaign" | "etcd/beat" | "etcd/request" | "etcd/leases" | "etcd/purge" | "etcd/removed" }
  | { readonly type: "etcd/fill" | "etcd/lose-disk" }

declare module "../../core/sim/types.ts" {
  interface Messages {
    etcd: MemberBody
  }
}

/** A request that is queued while there is no leader. */
type QueuedRequest = EtcdRequest | IndexRequest | ForwardRequest

/** The maximum number of requests queued while there is no leader. */
const earlyMax = 5_000

/**
 * An etcd member, with its write-ahead log on the host's disk and its MVCC store in memory. See {@link configOf} for
 * its settings.
 */
export const etcd: Program<MemberState> = { name: "etcd", start, handle }

function start(context: Context, config: Json): MemberState {
  const state = startMember(context, configOf(context, config))
  if (state.exitCode !== undefined) context.exit(state.exitCode)
  return state
}

function handle(state: MemberState, body: Body, context: Context): void {
  const deliveries = receive(context, state.net, body)
  if (deliveries) for (const delivery of deliveries) onDelivery(state, context, delivery)
  else onLocalEvent(state, context, body as MemberBody)
  if (state.exitCode === undefined) resumePendingWork(state, context)
  else context.exit(state.exitCode)
}

/** Runs after every event, and resumes any work that the event has unblocked. */
function resumePendingWork(state: MemberState, context: Context): void {
  const { group, early } = state
  // Once a new leader has applied an entry of its own term, it has also applied every entry committed earlier. Only
  // then does it set `state.leader`, which lets it serve requests.
  if (group.role === "leader" && state.leader === "" && state.appliedTerm === state.term) {
    state.leader = state.id
    state.lessor = promote(state.store, context.now, electionTimeout)
    armExpiry(state, context)
  }
  if (group.leaderless && state.leader !== "") recordLeaderRestored(state, context)
  for (const { answer: held } of takeSyncedMessages(state)) {
    if (held) respond(context, state.net, held.to, deepFreeze(held.reply))
    else if (group.role === "candidate" && !group.isPreVote) requestVotes(state, context)
  }
  for (const { client, request, index, cause } of readable(state, context))
    context.onBehalf(cause, () =>
      request
        ? serveRead(state, context, client, request)
        : respond(context, state.net, client, Object.freeze({ index })),
    )
  if (state.leader === "") return
  if (context.now >= state.publishAt) publish(state, context)
  serveQueued(state, context, early)
  if (!isStalled(state, context)) serveQueued(state, context, state.stalled)
}

function serveQueued(state: MemberState, context: Context, queued: MemberState["early"]): void {
  if (queued.size === 0) return
  const waiting = queued.values()
  queued.clear()
  for (const { client, request, cause } of waiting)
    context.onBehalf(cause, () => serve(state, context, client, request))
}

/** Proposes the member's name and client URL, repeating until the applied membership has them. */
function publish(state: MemberState, context: Context): void {
  const { id, name, config } = state
  const known = memberOf(state.group.membership, id)
  if (!known) return
  if (known.name === name && known.clientUrl === config.clientUrl) {
    state.publishAt = never
    return log(state, "info", "ready to serve client requests")
  }
  state.publishAt = plus(context.now, electionTimeout)
  submitToLeader(
    state,
    context,
    undefined,
    Object.freeze({ type: "member/publish", id, name, clientUrl: config.clientUrl }),
  )
}

function onLocalEvent(state: MemberState, context: Context, body: MemberBody): void {
  switch (body.type) {
    case "etcd/campaign":
      return campaign(state, context)
    case "etcd/synced":
      onSynced(state, body)
      warnOfSlowSync(state, context)
      advanceCommit(state, context)
      if (state.last > state.written || state.unsynced) flush(state, context)
      return armExpiry(state, context)
    case "etcd/beat":
      return heartbeat(state, context)
    case "etcd/leases":
      return onExpiryTimer(state, context)
    case "etcd/request":
      return onRequestTimer(state, context)
    case "etcd/purge":
      return checkDataDirectory(state, context)
    case "etcd/removed":
      return stopAsRemoved(state)
    case "etcd/fill":
      if (state.leader === "") return
      for (const proposal of fillingWrites(state)) submitToLeader(state, context, undefined, deepFreeze(proposal))
      return
    case "etcd/lose-disk":
      return loseDisk(state, context)
    case "etcd/progress":
      return onProgressTimer(state, context, body.watch)
    default:
      return unreachable(body)
  }
}

function onDelivery(state: MemberState, context: Context, delivery: Delivery): void {
  if (delivery.type === "request") {
    const payload = delivery.payload as EtcdRequest | PeerRequest | HttpRequest
    if ("type" in payload) onRequest(state, context, delivery.handle, payload)
    else serveHttp(state, context, delivery.handle, payload)
  } else if (delivery.type === "response" && isPeerTag(delivery.tag)) {
    const { rejected } = delivery.payload as Partial<Rejection>
    if (rejected === "removed") return stopAsRemoved(state)
    if (rejected === "cluster")
      warnRarely(state, context, "request sent was ignored by remote peer due to cluster ID mismatch", {
        "remote-peer-id": delivery.tag.peer,
        "local-member-cluster-id": state.clusterId,
      })
    onPeerResponse(state, context, delivery.tag, rejected ? undefined : delivery.payload)
  } else if (delivery.type === "failed" && isPeerTag(delivery.tag)) {
    warnRarely(state, context, "prober detected unhealthy status", {
      "remote-peer-id": delivery.tag.peer,
      error: delivery.error.message,
    })
    for (const tag of [delivery.tag, ...closeIfSilent(state, context, delivery.tag.peer)])
      onPeerResponse(state, context, tag, undefined)
  } else if (delivery.type === "broken") {
    const { code, message } = delivery.error
    if (code === "tls" && !state.group.links.values().includes(delivery.connection))
      warnRarely(state, context, "rejected connection", { error: message })
    forgetLink(state, delivery.connection)
  } else if (delivery.type === "cancelled") {
    const { connection, stream } = delivery.handle
    for (const [number, { client }] of state.early.clone().entries()) {
      if (client.connection === connection && client.stream === stream) state.early.delete(number)
    }
    closeWatch(state, context, delivery.handle)
  }
}

function onRequest(state: MemberState, context: Context, from: Handle, request: EtcdRequest | PeerRequest): void {
  if (!isPeerRequest(request)) return onClientRequest(state, context, from, request)
  const rejected = whyRejected(state, context, request)
  if (rejected) respond(context, state.net, from, Object.freeze({ rejected }))
  else if (request.type === "peer/append") onAppend(state, context, from, request)
  else if (request.type === "peer/vote") onVoteRequest(state, context, from, request)
  else if (request.type === "peer/restore") onRestore(state, context, from, request)
  else if (request.type === "peer/members") {
    const reply: MembersReply = { clusterId: state.clusterId, members: state.group.membership.members }
    respond(context, state.net, from, Object.freeze(reply))
  } else if (state.leader === "") queue(state, context, from, request)
  else serve(state, context, from, request)
}

function whyRejected(
  state: MemberState,
  context: Context,
  { type, cluster = state.clusterId, from = "", to = state.id }: PeerRequest & Partial<Envelope>,
): Rejection["rejected"] | undefined {
  if (state.probes > 0) return "starting"
  if (type === "peer/members") return state.group.membership.members.length === 0 ? "starting" : undefined
  if (cluster !== state.clusterId) {
    warnRarely(state, context, "request cluster ID mismatch", {
      "local-member-cluster-id": state.clusterId,
      "remote-peer-cluster-id": cluster,
    })
    return "cluster"
  }
  if (state.group.membership.removed.includes(from)) return "removed"
  return to === state.id ? undefined : "member"
}

function onClientRequest(state: MemberState, context: Context, client: Handle, request: EtcdRequest): void {
  const isLocal = isMaintenance(request) || ("serializable" in request && request.serializable === true)
  // Requests wait in a queue while there is no leader. Maintenance requests and serializable reads need no leader, but
  // etcd serves even those only after the member has joined a quorum and published its client URL, which sets
  // `publishAt` to the constant `never`.
  if (state.leader === "" && !(isLocal && state.publishAt === never)) queue(state, context, client, request)
  else serve(state, context, client, request)
}

/** Handles a peer's response. `payload` is undefined if the request failed or was rejected. */
function onPeerResponse(state: MemberState, context: Context, tag: PeerTag, payload: unknown): void {
  switch (tag.ask) {
    case "vote":
      return payload === undefined ? undefined : onVoteReply(state, context, tag, payload as VoteReply)
    case "append":
      return onAppendReply(state, context, tag, payload as AppendReply | undefined)
    case "index":
      return onIndex(state, context, tag.read, (payload as { readonly index?: number } | undefined)?.index)
    case "members":
      return onMembersReply(state, context, payload as MembersReply | undefined)
    case "forward":
      return sendResponse(
        state,
        context,
        tag.client,
        (payload as EtcdFailure | undefined) ?? { error: "etcdserver: request timed out" },
      )
    default:
      return unreachable(tag)
  }
}

/** Queues a request. The port is open before there is a leader, but etcd does not serve requests until then. */
function queue(
  state: MemberState,
  context: Context,
  client: Handle,
  request: QueuedRequest,
  queued = state.early,
): void {
  if (queued.size >= earlyMax) return sendResponse(state, context, client, { error: "etcdserver: too many requests" })
  queued.set((queued.last()?.[0] ?? 0) + 1, Object.freeze({ client, request, cause: context.cause }))
}

function serve(state: MemberState, context: Context, client: Handle, request: QueuedRequest): void {
  const leads = state.group.role === "leader"
  if (!state.group.isVoter && !servesAsLearner(request))
    return sendResponse(state, context, client, { error: "etcdserver: rpc not supported for learner" })
  switch (request.type) {
    case "range":
    case "members":
      return read(state, context, client, request)
    case "txn": {
      const invalid = whyInvalid(request)
      if (invalid) return sendResponse(state, context, client, { error: invalid })
      return isReadOnly(request)
        ? read(state, context, client, request)
        : submitToLeader(state, context, client, request)
    }
    case "compact":
    case "lease/grant":
    case "lease/revoke":
    case "alarm":
    case "member/add":
    case "member/promote":
    case "member/remove":
    case "member/update":
    case "member/publish":
    case "lease/keepalive":
      return submitToLeader(state, context, client, request)
    case "peer/index":
      return leads
        ? readLater(state, context, client, undefined)
        : sendResponse(state, context, client, { error: "etcdserver: leader changed" })
    case "peer/forward":
      return leads
        ? submitToLeader(state, context, client, request.request)
        : sendResponse(state, context, client, { error: "etcdserver: leader changed" })
    case "watch":
      return openWatch(state, context, client, request)
    case "progress":
      sendProgress(state, context, request.watch)
      return sendResponse(state, context, client, { header: headerOf(state) })
    case "status":
    case "defragment":
    case "snapshot":
    case "hash":
      return sendResponse(state, context, client, maintain(state, context, request))
    default:
      return unreachable(request)
  }
}

const servesAsLearner = (request: QueuedRequest): boolean =>
  request.type === "status" || (request.type === "range" && request.serializable === true)

/**
 * Serves a read. A serializable read is answered at once. So is any read on the leader of a single-member cluster,
 * because its applied state is already linearizable. Other reads wait for Raft's ReadIndex check.
 */
function read(state: MemberState, context: Context, client: Handle, request: ReadOnlyRequest): void {
  const isLoneLeader = isAlone(state.group) && state.group.role === "leader"
  const isSerializable = request.type !== "txn" && request.serializable
  if (!isSerializable && isStalled(state, context)) queue(state, context, client, request, state.stalled)
  else if (isLoneLeader || isSerializable) serveRead(state, context, client, request)
  else readLater(state, context, client, request)
}

function serveRead(state: MemberState, context: Context, client: Handle, request: ReadOnlyRequest): void {
  if (request.type === "members")
    return sendResponse(state, context, client, { header: headerOf(state), members: state.group.membership.members })
  const result =
    request.type === "txn"
      ? transact(state.store, request)
      : request.key === ""
        ? emptyKeyError
        : range(state.store, request)
  sendResponse(
    state,
    context,
    client,
    typeof result === "string" ? { error: result } : { header: headerOf(state), ...result },
  )
}

/** Handles a request that only the leader can serve. A follower forwards it. */
function submitToLeader(
  state: MemberState,
  context: Context,
  client: Handle | undefined,
  request: ForwardRequest["request"],
): void {
  if (state.group.role !== "leader")
    sendToPeer(state, context, { type: "peer/forward", request }, { peer: state.leader, ask: "forward", client })
  else if (request.type === "lease/keepalive") keepAlive(state, context, client, request)
  else if (!isMemberChange(request)) write(state, context, client, request)
  else {
    const admitted = admitChange(state, context, request)
    if (typeof admitted === "string") sendResponse(state, context, client, { error: admitted })
    else propose(state, context, admitted, client)
  }
}

/**
 * Proposes a write. If the write needs space and would exceed the quota, or the NOSPACE alarm is already raised,
 * rejects it instead and makes sure that the alarm is raised.
 */
function write(state: MemberState, context: Context, client: Handle | undefined, proposal: Proposal): void {
  const full = whyFull(state.store, state.config, proposal)
  if (!full) return void propose(state, context, proposal, client)
  if (state.store.alarm === "") {
    log(state, "warn", "message exceeded backend quota; raising alarm", {
      "quota-size-bytes": state.config.quotaBytes,
      "db-size-bytes": dbSize(state.store),
    })
    propose(state, context, { type: "alarm", member: state.id }, undefined)
  }
  sendResponse(state, context, client, { error: full })
}

/** Renews a lease in the leader's memory. An expired lease cannot be renewed, even if it is not revoked yet. */
function keepAlive(
  state: MemberState,
  context: Context,
  client: Handle | undefined,
  { id }: LeaseKeepAliveRequest,
): void {
  const { store, lessor } = state
  const lease = store.leases.get(id)
  const alive = lease && (lessor.expiryOf.get(id) ?? 0) > context.now
  if (alive) renew(lessor, lease, context.now)
  sendResponse(state, context, client, { header: headerOf(state), id, ttlSeconds: alive ? lease.ttlSeconds : 0 })
  armExpiry(state, context)
}
