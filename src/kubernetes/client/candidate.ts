import { unreachable } from "../../core/base/assert.ts"
import type { Json } from "../../core/base/json.ts"
import { noSockets, type Sockets } from "../../machine/net/sockets.ts"
import type { Body, Context, Program } from "../../core/sim/types.ts"
import {
  apiClient,
  receiveReplies,
  withCredentials,
  type ApiClient,
  type Requester,
  type ApiReply,
} from "./api-client.ts"
import { record, recorder, type Recorder } from "./event-recorder.ts"
import {
  campaign,
  election,
  onElectionTimer,
  onElectionReply,
  isElectionBody,
  isElectionTag,
  release,
  type Election,
  type ElectionOutcome,
} from "./leader-election.ts"
import type { Credentials } from "../../machine/config/kubeconfig.ts"
import type { ElectionSettings } from "../../machine/config/leader-election.ts"

/** Configuration shared by all components that use leader election. */
export type CandidateConfig = {
  readonly server: string
  readonly limited?: boolean
  /** The IP address of the component's Pod, if the Pod does not use the host's network. */
  readonly source?: string
  /** False for `--leader-elect=false`: the component starts working at once and holds no Lease. */
  readonly leaderElect?: boolean
  readonly election?: ElectionSettings
  readonly credentials?: Credentials
}

/** The state of a process that uses leader election. The leader's own state is added when it is elected. */
export interface Candidate<C extends CandidateConfig = CandidateConfig> {
  readonly config: C
  readonly net: Sockets
  readonly client: ApiClient
  readonly election: Election
  /** Records the LeaderElection Event. */
  readonly events: Recorder
  /**
   * Whether this process does the leader's work, because it was elected or because leader election is off. Process
   * listings show it.
   */
  leads: boolean
}

/** The callbacks of a component. They run only while it is the leader. */
export interface LeaderCallbacks<S extends Candidate = Candidate> {
  /**
   * Called when the candidate is elected, or at startup if leader election is off. It adds the fields that only a
   * leader needs to `elected`, and starts the component's work.
   */
  begin(elected: Candidate, context: Context): void
  onTimer(state: S, context: Context, body: Body): void
  onReply(state: S, context: Context, reply: ApiReply): void
}

interface Component {
  readonly name: string
  /** The source of its Events. Defaults to `name`. */
  readonly source?: string
  readonly requester: Requester
  /** Whether it releases its Lease on SIGTERM. */
  readonly graceful?: boolean
}

/**
 * Builds a program that competes for a Lease and runs the callbacks while it is the leader. Like real components, it
 * exits when it loses the Lease, and relies on being restarted, for example by the kubelet.
 */
export function candidate<S extends Candidate>(
  { name, source = name, requester, graceful = false }: Component,
  callbacks: LeaderCallbacks<S>,
): Program<Candidate> {
  return {
    name,
    graceful,
    start(context, config) {
      const state = newCandidate(context, name, recorder(source, "", requester), requester, config)
      state.leads = state.config.leaderElect === false || !state.election.settings.enabled
      if (state.leads) callbacks.begin(state, context)
      else campaign(context, state.net, state.client, state.election)
      return state
    },
    handle(state, body, context) {
      const { net, client, election: self } = state
      const handleOutcome = (outcome: ElectionOutcome): void =>
        onOutcome(state, context, outcome, () => callbacks.begin(state, context))
      if (body.type === "signal/term") return handleOutcome(release(context, net, client, self))
      const received = receiveReplies(context, net, client, body)
      if (!received && isElectionBody(body)) return handleOutcome(onElectionTimer(context, net, client, self, body))
      if (!received) return state.leads ? callbacks.onTimer(state as S, context, body) : undefined
      for (const reply of received.replies) {
        if (isElectionTag(reply.tag)) handleOutcome(onElectionReply(context, net, client, self, reply))
        else if (state.leads) callbacks.onReply(state as S, context, reply)
      }
    },
  }
}

function newCandidate(context: Context, name: string, events: Recorder, { user }: Requester, given: Json): Candidate {
  const config = given as CandidateConfig
  const identity = `${context.hostName}_${context
    .draw("identity", 2 ** 32)
    .toString(16)
    .padStart(8, "0")}`
  const electing: Requester = { name: "leader-election", program: name, user, qps: Infinity, burst: 1 }
  return {
    config,
    net: noSockets(),
    client: withCredentials(apiClient([config.server], config.limited, config.source), config.credentials, user),
    election: election(name, identity, electing, config.election),
    events,
    leads: false,
  }
}

function onOutcome(state: Candidate, context: Context, outcome: ElectionOutcome, begin: () => void): void {
  switch (outcome) {
    case "none":
      return
    case "released":
      return context.exit(0)
    case "lost":
      return context.exit(1)
    case "elected": {
      state.leads = true
      const {
        identity,
        settings: { name, namespace },
      } = state.election
      const involved = { apiVersion: "coordination.k8s.io/v1", kind: "Lease", name, namespace }
      record(context, state.net, state.client, state.events, {
        involved,
        type: "Normal",
        reason: "LeaderElection",
        message: `${identity} became leader`,
      })
      return begin()
    }
    default:
      return unreachable(outcome)
  }
}
