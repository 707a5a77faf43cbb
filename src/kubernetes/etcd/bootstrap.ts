// How a member starts: from its data directory if that has a log, otherwise from its --initial-cluster flags.
import { plus, seconds, type Micros } from "../../core/base/time.ts"
import { hangUp, listen } from "../../machine/net/rpc.ts"
import type { Context } from "../../core/sim/types.ts"
import { type EtcdConfig, etcdVersion } from "./config.ts"
import { dbPath } from "./data-files.ts"
import { applyCommitted } from "./log.ts"
import { fatal, log, logRaft } from "./logging.ts"
import { type MemberState, newMember } from "./member.ts"
import { clusterIdOf, type Member, memberOf, membershipOf } from "./membership.ts"
import { stopAsRemoved } from "./raft/configuration.ts"
import { electionTicks, electionTimer, heartbeatInterval } from "./raft/follower.ts"
import type { MembersReply } from "./raft/messages.ts"
import { configure } from "./raft/raft.ts"
import { sendToPeer } from "./raft/transport.ts"
import { nothingRecovered, openFiles, recover, withoutOtherMembers } from "./wal.ts"

/** etcd lists its snapshot directory this often, and stops if that fails. */
const purgeInterval = seconds(30)
const startFailed = "discovery failed"

export function startMember(context: Context, config: EtcdConfig): MemberState {
  const found = recover(context.disk, config.dataDirectory, config.shownDirectory)
  const recovered = typeof found === "object" && (config.forceNewCluster ? withoutOtherMembers(found, config) : found)
  const state = newMember(config, recovered || nothingRecovered(), context.now)
  log(state, "info", "starting an etcd server", {
    "etcd-version": etcdVersion,
    "member-initialized": found !== undefined,
    name: config.name,
    "data-dir": config.shownDirectory,
    "force-new-cluster": config.forceNewCluster,
    "initial-cluster-state": config.initialState,
    "quota-backend-bytes": config.quotaBytes,
  })
  const taken = config.ports.find((port) => !listen(context, port))
  if (taken !== undefined) fatal(state, startFailed, `listen tcp :${taken}: bind: address already in use`)
  else if (typeof found === "string") fatal(state, "bootstrap failed", found)
  else if (!recovered) bootstrap(state, context)
  else {
    log(state, "info", "restarting local member", { "cluster-id": state.clusterId, "local-member-id": state.id })
    if (state.group.membership.removed.includes(state.id)) stopAsRemoved(state)
    else startRaft(state, context)
  }
  return state
}

function bootstrap(state: MemberState, context: Context): void {
  const { initialMembers, name, administered, initialState } = state.config
  if (typeof initialMembers === "string") return fatal(state, startFailed, initialMembers)
  state.id = initialMembers.find((member) => member.name === name)?.id ?? name
  state.clusterId = administered ? clusterIdOf(initialMembers) : ""
  configure(state.group, state.id, membershipOf(initialMembers))
  const peers = administered || initialState === "existing" ? Object.keys(state.group.others) : []
  state.probes = peers.length
  if (peers.length === 0) return decide(state, context, undefined)
  for (const peer of peers) sendToPeer(state, context, { type: "peer/members" }, { peer, ask: "members" })
}

/** Handles a peer's member list, or its failure to respond. The first list received is used. */
export function onMembersReply(state: MemberState, context: Context, reply: MembersReply | undefined): void {
  if (state.probes === 0) return
  state.probes = reply ? 0 : state.probes - 1
  if (state.probes > 0) return
  for (const link of state.group.links.values()) hangUp(context, state.net, link)
  state.group.links.clear()
  decide(state, context, reply)
}

function decide(state: MemberState, context: Context, running: MembersReply | undefined): void {
  const problem = state.config.initialState === "new" ? whyNotNew(state, running) : join(state, running)
  if (problem) return fatal(state, startFailed, problem)
  log(state, "info", "starting local member", { "local-member-id": state.id, "cluster-id": state.clusterId })
  startRaft(state, context)
}

/** A member that has run before must not start again with an empty log: it has forgotten its votes. */
function whyNotNew({ config, id }: MemberState, running: MembersReply | undefined): string | undefined {
  const hasRun = running?.members.some(({ name, clientUrl }) => name === config.name && clientUrl !== "")
  return hasRun ? `member ${id} has already been bootstrapped` : undefined
}

/** Takes the ID that `member add` gave it. The configuration comes with the leader's snapshot. */
function join(state: MemberState, running: MembersReply | undefined): string | undefined {
  if (!running)
    return "cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs"
  const { members, clusterId } = running
  const listed = state.group.membership.members
  const invalid = `error validating peerURLs {ClusterID:${clusterId} Members:[${members.map(describe).join(" ")}]}`
  if (listed.length !== members.length) return `${invalid}: member count is unequal`
  const unlisted = members.find((member) => !listed.some(({ peerUrl }) => peerUrl === member.peerUrl))
  if (unlisted)
    return `${invalid}: PeerURLs: no match found for existing member (${unlisted.id}, [${unlisted.peerUrl}])`
  state.id = members.find(({ peerUrl }) => peerUrl === state.config.peerUrl)?.id ?? ""
  state.clusterId = clusterId
  configure(state.group, state.id, membershipOf([]))
  return undefined
}

const describe = ({ id, name, peerUrl, learner }: Member): string =>
  `&{ID:${id} RaftAttributes:{PeerURLs:[${peerUrl}] IsLearner:${learner}} Attributes:{Name:${name}}}`

function startRaft(state: MemberState, context: Context): void {
  const { group } = state
  openFiles(state, context.disk)
  applyCommitted(state, context)
  if (memberOf(group.membership, state.id)) logRaft(state, `${state.id} became follower at term ${state.term}`)
  // A member that starts has one to ten ticks of its election timeout left. Its ticks are one timer.
  group.randomizedTimeout = (heartbeatInterval * (1 + context.draw("election", electionTicks))) as Micros
  context.timer(electionTimer, plus(context.now, group.randomizedTimeout), { type: "etcd/campaign" })
  if (state.config.administered) checkDataDirectory(state, context)
}

/** A member whose data directory was removed keeps running on its open files until this check fails. */
export function checkDataDirectory(state: MemberState, context: Context): void {
  const { dataDirectory, shownDirectory } = state.config
  if (context.disk.read(dbPath(dataDirectory)) === undefined)
    fatal(state, "failed to purge snap db file", `open ${shownDirectory}/member/snap: no such file or directory`)
  else context.backgroundTimer("purge", plus(context.now, purgeInterval), { type: "etcd/purge" })
}
