// Reads what was recorded about one connection.
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { Endpoint } from "../../machine/net/host-network.ts"
import { isLive, podsIn } from "../../teaching/diagnosis/facts/pods.ts"
import type { GateName } from "../../teaching/diagnosis/gates.ts"
import { words, type Words } from "../../teaching/diagnosis/phrases.ts"
import type { DiagnosisContext } from "../../teaching/diagnosis/rule.ts"
import type { Gate } from "../../teaching/path/contract.ts"
import { policyGate } from "../../teaching/path/service/policy.ts"
import { ConnectionTrace } from "../observers/packets/connection-trace.ts"
import type { PathHop } from "../protocol/request-path.ts"

export const hopsOf = ({ entries }: ConnectionTrace): readonly PathHop[] =>
  entries.filter((entry): entry is PathHop => !(entry instanceof ConnectionTrace))

/** The connections that its server has opened in order to answer it. */
export const callsOf = ({ entries }: ConnectionTrace): readonly ConnectionTrace[] =>
  entries.filter((entry) => entry instanceof ConnectionTrace)

export const failedHop = (trace: ConnectionTrace): PathHop | undefined =>
  trace.state === "failed" ? hopsOf(trace).findLast(({ failed }) => failed) : undefined

/** The hop in the words that the list of hops has for it. */
export const hopWords = ({ kind, about, place }: PathHop): Words => ({
  say: `requestPath>hop>${kind}>text`,
  about: { ...about, place: place.name || place.host },
})

/** A gate at which a request has stopped, although the cluster would not stop it there now. */
export const stoppedEarlier = (name: GateName, word: Words, then: Words): Gate => ({
  name,
  state: "stopped",
  word,
  sentences: [then, words("no-cause-now")],
})

export const podAt = (address: string, ctx: DiagnosisContext): Pod | undefined =>
  podsIn(ctx).find((pod) => pod.status.podIP === address && !pod.spec.hostNetwork && isLive(pod))

/** Where a hop has sent the packet, after any rewriting. */
export function destinationAfter({ after }: PathHop, { departure }: ConnectionTrace): Endpoint {
  const [address = "", port = 0] = after.destination.split(":")
  return { protocol: departure.to.protocol, address, port: Number(port) }
}

/** Undefined if no NetworkPolicy isolates either end. */
export function policyGateOf(trace: ConnectionTrace, ctx: DiagnosisContext): Gate | undefined {
  const hop = hopsOf(trace).findLast(({ kind }) => kind === "allowed" || kind === "denied")
  if (!hop) return undefined
  const verdict = {
    isAllowed: hop.kind === "allowed",
    direction: hop.about["direction"] === "egress" ? ("egress" as const) : ("ingress" as const),
    pod: String(hop.about["pod"]),
    policies: hop.rules.map((rule) => rule.replace("NetworkPolicy ", "")),
    source: hop.before.source.replace(/:\d+$/, ""),
    to: destinationAfter(hop, trace),
  }
  return policyGate(verdict, ctx)
}
