// The etcd calls that kubeadm makes. Each function returns its result, or a failure with etcd's error.
import { seconds } from "../../core/base/time.ts"
import type { Member } from "../../kubernetes/etcd/membership.ts"
import type { EtcdRequest, EtcdResponses, MemberList } from "../../kubernetes/etcd/protocol.ts"
import type { NetworkRun } from "../../machine/terminal/network/effects.ts"
import { CommandError } from "./command.ts"
import { attempt, type Connection, type Failure, isFailure, now } from "./connection.ts"

/** kubeadm's `timeouts.etcdAPICall`. */
const retryFor = seconds(120)
const retryEvery = seconds(1)

function* once<R extends EtcdRequest>(
  connection: Connection,
  request: R,
): NetworkRun<EtcdResponses[R["type"]] | Failure> {
  try {
    return yield* attempt(connection, request)
  } catch (error) {
    if (error instanceof CommandError) return { error: error.message }
    throw error
  }
}

function* listMembers(connection: Connection): NetworkRun<readonly Member[] | Failure> {
  const answer = yield* once(connection, { type: "members" })
  return isFailure(answer) ? answer : answer.members
}

/** Retries a change until the member list reflects it. `next` returns the request that is still needed, if any. */
function* change(
  connection: Connection,
  next: (members: readonly Member[]) => EtcdRequest | undefined,
): NetworkRun<readonly Member[] | Failure> {
  const deadline = (yield* now()) + retryFor
  for (;;) {
    const members = yield* listMembers(connection)
    const request = isFailure(members) ? undefined : next(members)
    const answer = request ? yield* once(connection, request) : members
    if (!isFailure(answer)) return request ? (answer as MemberList).members : members
    if ((yield* now()) >= deadline) return answer
    yield { type: "sleep", micros: retryEvery }
  }
}

const at = (members: readonly Member[], peerUrl: string): Member | undefined =>
  members.find((member) => member.peerUrl === peerUrl)

/** Adds a learner unless a member has that peer URL. The new member has no name until it has started. */
export const addLearner = (connection: Connection, peerUrl: string): NetworkRun<readonly Member[] | Failure> =>
  change(connection, (members) => (at(members, peerUrl) ? undefined : { type: "member/add", peerUrl, learner: true }))

/** Waits until the learner with that peer URL has caught up, and makes it a voting member. */
export const promoteLearner = (connection: Connection, peerUrl: string): NetworkRun<readonly Member[] | Failure> =>
  change(connection, (members) => {
    const member = at(members, peerUrl)
    return member?.learner ? { type: "member/promote", id: member.id } : undefined
  })

/** Removes the member with that peer URL, unless it is the only one. */
export const removeMemberAt = (connection: Connection, peerUrl: string): NetworkRun<readonly Member[] | Failure> =>
  change(connection, (members) => {
    const member = at(members, peerUrl)
    return member && members.length > 1 ? { type: "member/remove", id: member.id } : undefined
  })

/** Why the endpoints cannot serve a linearizable read; undefined if they can. */
export function* whyUnhealthy(connection: Connection): NetworkRun<string | undefined> {
  const answer = yield* once(connection, { type: "range", key: "health" })
  return isFailure(answer) ? answer.error : undefined
}
