import { seconds, type Micros } from "../../core/base/time.ts"
import { formatMicroTime, instantAt, type Instant } from "../../core/base/instant.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { equalJson, type Json, type JsonObject } from "../../core/base/json.ts"
import type { Sockets } from "../../machine/net/sockets.ts"
import { nothing, type Body, type Context, type EventId, type Read } from "../../core/sim/types.ts"
import { sendRequest, type ApiClient, type Requester, type ApiReply } from "./api-client.ts"
import { defaultElection, jitterFactor, type ElectionSettings } from "../../machine/config/leader-election.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    leaderElection: { readonly type: "election/deadline" | "election/turn" }
  }
}

/**
 * One candidate in a leader election, following client-go. By default, the Lease lasts 15 s and is renewed every 2 s. A
 * leader steps down if a renewal keeps failing for 10 s. A candidate trusts only its own clock: it takes the Lease
 * after seeing it unchanged for the full 15 s. A leader steps down at most 12 s (2 + 10) after its last renewal. Two
 * leaders therefore overlap only if a process is frozen.
 */
export interface Election {
  readonly component: string
  readonly identity: string
  readonly requester: Requester
  readonly settings: ElectionSettings
  state: "idle" | "candidate" | "leader" | "releasing" | "released"
  /** The Lease as it was last read or written. `observedAt` is when this candidate last saw its spec change. */
  lease: ApiObject | undefined
  observedAt: Micros
  /**
   * The simulator records which event caused each action. `observedBy` is the response that showed the Lease's last
   * change. `loopCause` is the event that started the retry loop: the start of the campaign or, for a leader, the
   * response that elected it.
   */
  observedBy: EventId
  loopCause: EventId
  /**
   * `sentAt` is when the current request was sent, and `renewedAt` is when the last successful acquire or renew was
   * sent. Send times are used because a response may be delayed.
   */
  sentAt: Micros
  renewedAt: Micros
  /** Whether a request is in flight. */
  busy: boolean
}

export type ElectionOutcome = "none" | "elected" | "lost" | "released"

interface ElectionTag {
  readonly election: string
  readonly call: "get" | "create" | "update" | "renew" | "release"
}

interface LeaseSpec {
  readonly holderIdentity?: string
  readonly leaseDurationSeconds?: number
  readonly leaseTransitions?: number
  readonly acquireTime?: string
  readonly renewTime?: string
}

/** The default for a Lease that does not specify a duration. */
export const leaseDurationSeconds = 15
const leasesIn = (namespace: string): string => `/apis/coordination.k8s.io/v1/namespaces/${namespace}/leases`

export const election = (
  component: string,
  identity: string,
  requester: Requester,
  settings = defaultElection(component),
): Election => ({
  settings,
  component,
  identity,
  requester,
  state: "idle",
  lease: undefined,
  observedAt: 0 as Micros,
  observedBy: nothing,
  loopCause: nothing,
  sentAt: 0 as Micros,
  renewedAt: 0 as Micros,
  busy: false,
})

/** Starts trying to acquire the Lease. */
export function campaign(context: Context, net: Sockets, client: ApiClient, self: Election): void {
  self.state = "candidate"
  self.loopCause = context.cause
  attempt(context, net, client, self)
}

export const isElectionBody = (body: Body): boolean =>
  body.type === "election/turn" || body.type === "election/deadline"
export const isElectionTag = (tag: unknown): tag is ElectionTag =>
  typeof tag === "object" && tag !== null && "election" in tag

/** Handles the retry timer or the renew deadline. */
export function onElectionTimer(
  context: Context,
  net: Sockets,
  client: ApiClient,
  self: Election,
  body: Body,
): ElectionOutcome {
  if (body.type === "election/deadline") {
    if (self.state !== "leader") return "none"
    self.state = "candidate"
    context.because({
      say: "election/lost",
      about: { component: self.component, renewed: self.renewedAt, seconds: self.settings.renewDeadline / 1_000_000 },
      read: readOfLease(self),
    })
    return "lost"
  }
  if (!self.busy) attempt(context, net, client, self)
  return "none"
}

/** Handles the reply to a Lease request. */
export function onElectionReply(
  context: Context,
  net: Sockets,
  client: ApiClient,
  self: Election,
  reply: ApiReply,
): ElectionOutcome {
  const { call } = reply.tag as ElectionTag
  if (call === "release") return released(self)
  if (self.state === "releasing") return "none"
  self.busy = false
  const status = reply.type === "answer" ? reply.response.status : 0
  const body = reply.type === "answer" ? reply.response.body : null
  if (call === "get" && status === 404) {
    send(context, net, client, self, "create", undefined)
    return "none"
  }
  if (call === "get" && status === 200) {
    observe(self, body as ApiObject, context)
    if (isFree(self, context.now)) takeOver(context, net, client, self)
    else pause(context, self)
    return "none"
  }
  if (status !== 200 && status !== 201) {
    // The request failed, so the state of the Lease is unknown and it must be read again. After a failed renewal, the
    // leader reads it immediately. Any other request is retried after the retry period.
    if (call !== "renew") return pause(context, self)
    send(context, net, client, self, "get", undefined)
    return "none"
  }
  return held(context, self, body as ApiObject)
}

/**
 * Records a successful acquire or renew. The deadline counts from when the request was sent. Other candidates count
 * from when they observe the change, which is always later.
 */
function held(context: Context, self: Election, lease: ApiObject): ElectionOutcome {
  observe(self, lease, context)
  self.renewedAt = self.sentAt
  pause(context, self)
  const deadline = (self.renewedAt + self.settings.retryPeriod + self.settings.renewDeadline) as Micros
  const elected = self.state === "leader" ? "none" : "elected"
  if (elected === "elected") self.loopCause = context.cause
  // If this process was frozen until past the deadline, the Lease may already belong to another process. A candidate
  // then stays a candidate and retries. A leader loses its leadership, because the deadline timer below fires at once.
  if (elected === "elected" && context.now >= deadline) return "none"
  self.state = "leader"
  context.backgroundTimer("election/deadline", Math.max(context.now + 1, deadline) as Micros, {
    type: "election/deadline",
  })
  return elected
}

/**
 * Releases the Lease on shutdown, as the scheduler does. A process that is not the leader gets "released" at once. A
 * leader gets it from {@link onElectionReply}, whether the request succeeds or fails.
 */
export function release(context: Context, net: Sockets, client: ApiClient, self: Election): ElectionOutcome {
  context.cancel("election/turn")
  context.cancel("election/deadline")
  if (self.state !== "leader" || !self.lease) return released(self)
  self.state = "releasing"
  send(context, net, client, self, "release", self.lease)
  return "none"
}

/**
 * Writes this candidate as the holder of a Lease that is released, expired or already its own. The cause that the
 * simulator records for the write is the last observed change of the Lease, such as its release or final renewal.
 */
function takeOver(context: Context, net: Sockets, client: ApiClient, self: Election): void {
  const { holderIdentity = "", leaseDurationSeconds: duration = leaseDurationSeconds } = specOf(self.lease)
  const say =
    holderIdentity === "" ? "election/released" : holderIdentity === self.identity ? "election/own" : "election/expired"
  const about = { component: self.component, holder: holderIdentity, seconds: duration, since: self.observedAt }
  context.onBehalf(self.observedBy, () => {
    context.because({ say, about, read: readOfLease(self) })
    send(context, net, client, self, "update", self.lease)
  })
}

const readOfLease = ({ lease, settings: { name, namespace } }: Election): readonly Read[] =>
  lease ? [{ kind: "Lease", name, namespace, revision: lease.metadata.resourceVersion ?? "" }] : []

function released(self: Election): ElectionOutcome {
  self.state = "released"
  return "released"
}

/** Tries to acquire or renew the Lease. A leader writes without reading first. */
function attempt(context: Context, net: Sockets, client: ApiClient, self: Election): void {
  if (self.state === "leader" && self.lease) send(context, net, client, self, "renew", self.lease)
  else send(context, net, client, self, "get", undefined)
}

function send(
  context: Context,
  net: Sockets,
  client: ApiClient,
  self: Election,
  call: ElectionTag["call"],
  lease: ApiObject | undefined,
): void {
  self.busy = true
  self.sentAt = context.now
  const tag: ElectionTag = Object.freeze({ election: self.component, call })
  const { namespace, name, renewDeadline } = self.settings
  const path = call === "create" ? leasesIn(namespace) : `${leasesIn(namespace)}/${name}`
  const timeout = Math.ceil(renewDeadline / 2) as Micros
  if (call === "get") return sendRequest(context, net, client, self.requester, { method: "GET", path, timeout }, tag)
  const body = call === "release" ? releasedLease(context, lease) : heldLease(context, self, lease)
  sendRequest(
    context,
    net,
    client,
    self.requester,
    { method: call === "create" ? "POST" : "PUT", path, body, timeout },
    tag,
  )
}

function heldLease(context: Context, self: Election, lease: ApiObject | undefined): JsonObject {
  const spec = specOf(lease)
  const now = formatMicroTime(instantAt(context.epochMicros as Instant, context.now))
  const mine = spec.holderIdentity === self.identity
  const transitions = lease === undefined ? 0 : (spec.leaseTransitions ?? 0) + (mine ? 0 : 1)
  const metadata = lease ? lease.metadata : { name: self.settings.name, namespace: self.settings.namespace }
  const acquireTime = mine && spec.acquireTime ? spec.acquireTime : now
  return {
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata,
    spec: {
      holderIdentity: self.identity,
      leaseDurationSeconds: Math.ceil(self.settings.leaseDuration / seconds(1)),
      acquireTime,
      renewTime: now,
      leaseTransitions: transitions,
    },
  }
}

function releasedLease(context: Context, lease: ApiObject | undefined): JsonObject {
  const { leaseTransitions = 0 } = specOf(lease)
  const now = formatMicroTime(instantAt(context.epochMicros as Instant, context.now))
  return {
    ...(lease as unknown as JsonObject),
    spec: { holderIdentity: "", leaseDurationSeconds: 1, acquireTime: now, renewTime: now, leaseTransitions },
  }
}

const specOf = (lease: ApiObject | undefined): LeaseSpec =>
  ((lease as unknown as { spec?: LeaseSpec } | undefined)?.spec ?? {}) as LeaseSpec

function observe(self: Election, lease: ApiObject, { now, cause }: Context): void {
  if (!equalJson(specOf(self.lease) as Json, specOf(lease) as Json)) {
    self.observedAt = now
    self.observedBy = cause
  }
  self.lease = lease
}

function isFree(self: Election, now: Micros): boolean {
  const { holderIdentity = "", leaseDurationSeconds: duration = leaseDurationSeconds } = specOf(self.lease)
  return holderIdentity === "" || holderIdentity === self.identity || now >= self.observedAt + seconds(duration)
}

function pause(context: Context, self: Election): ElectionOutcome {
  const { retryPeriod } = self.settings
  const jitter = self.state === "leader" ? 0 : context.draw("election", Math.round(retryPeriod * jitterFactor))
  // Record the event that started the retry loop as the cause of each retry, so that retries do not form a long chain
  // of causes.
  context.onBehalf(self.loopCause, () =>
    context.backgroundTimer("election/turn", (context.now + retryPeriod + jitter) as Micros, { type: "election/turn" }),
  )
  return "none"
}
