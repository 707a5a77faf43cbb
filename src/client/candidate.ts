import { unreachable } from "../base/assert.ts"
import type { Json } from "../base/json.ts"
import { noSockets, type Sockets } from "../net/sockets.ts"
import type { Body, Context, Program } from "../sim/types.ts"
import { apiClient, hear, withCredentials, type ApiClient, type Asker, type Heard } from "./api-client.ts"
import { record, recorder, type Recorder } from "./event-recorder.ts"
import {
  campaign,
  election,
  electionTurn,
  hearElection,
  isElectionBody,
  isElectionTag,
  release,
  type Election,
  type Verdict,
} from "./leader-election.ts"
import type { Credentials } from "../config/kubeconfig.ts"
import type { ElectionSettings } from "../config/leader-election.ts"

/** Configuration shared by all components that use leader election. */
export interface CandidateConfig {
  readonly server: string
  readonly limited?: boolean
  /** The address of its Pod, if that is not on the host's network. */
  readonly source?: string
  /** False for `--leader-elect=false`: it starts working at once and holds no Lease. */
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
  /** Shown in process listings. */
  leads: boolean
}

/** The callbacks that run while a component is the leader. */
export interface Duties<S extends Candidate = Candidate> {
  /** Adds the leader's state to the elected candidate, and starts its work. */
  begin(elected: Candidate, context: Context): void
  onTimer(state: S, context: Context, body: Body): void
  onHeard(state: S, context: Context, heard: Heard): void
}

interface Component {
  readonly name: string
  /** The source of its Events. Defaults to `name`. */
  readonly source?: string
  readonly asker: Asker
  /** Whether it releases its Lease on SIGTERM. */
  readonly graceful?: boolean
}

/**
 * Builds a program that campaigns for a Lease and runs the callbacks while it is the leader. Like real components, it
 * exits when it loses the Lease, and relies on its supervisor to restart it.
 */
export function candidate<S extends Candidate>(
  { name, source = name, asker, graceful = false }: Component,
  duties: Duties<S>,
): Program<Candidate> {
  return {
    name,
    graceful,
    start(context, config) {
      const state = newCandidate(context, name, recorder(source, "", asker), asker, config)
      state.leads = state.config.leaderElect === false || !state.election.settings.enabled
      if (state.leads) duties.begin(state, context)
      else campaign(context, state.net, state.client, state.election)
      return state
    },
    handle(state, body, context) {
      const { net, client, election: self } = state
      const judged = (verdict: Verdict): void => onVerdict(state, context, verdict, () => duties.begin(state, context))
      if (body.type === "signal/term") return judged(release(context, net, client, self))
      const said = hear(context, net, client, body)
      if (!said && isElectionBody(body)) return judged(electionTurn(context, net, client, self, body))
      if (!said) return state.leads ? duties.onTimer(state as S, context, body) : undefined
      for (const heard of said.heard) {
        if (isElectionTag(heard.tag)) judged(hearElection(context, net, client, self, heard))
        else if (state.leads) duties.onHeard(state as S, context, heard)
      }
    },
  }
}

function newCandidate(context: Context, name: string, events: Recorder, { user }: Asker, given: Json): Candidate {
  const config = given as unknown as CandidateConfig
  const identity = `${context.hostName}_${context
    .draw("identity", 2 ** 32)
    .toString(16)
    .padStart(8, "0")}`
  const electing: Asker = { name: "leader-election", program: name, user, qps: Infinity, burst: 1 }
  return {
    config,
    net: noSockets(),
    client: withCredentials(apiClient([config.server], config.limited, config.source), config.credentials, user),
    election: election(name, identity, electing, config.election),
    events,
    leads: false,
  }
}

function onVerdict(state: Candidate, context: Context, verdict: Verdict, begin: () => void): void {
  switch (verdict) {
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
      return unreachable(verdict)
  }
}
