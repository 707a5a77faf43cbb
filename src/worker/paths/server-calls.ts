// The calls that a server made in order to answer a request.
import { nameOf } from "../../core/base/json-path.ts"
import { alone, fact, type Evidence } from "../../teaching/diagnosis/evidence.ts"
import { topOwnerOf } from "../../teaching/diagnosis/facts/pod-case.ts"
import { words } from "../../teaching/diagnosis/phrases.ts"
import type { DiagnosisContext } from "../../teaching/diagnosis/rule.ts"
import type { ConnectionTrace } from "../observers/packets/connection-trace.ts"
import { dnsQueryIn } from "../observers/packets/payloads.ts"
import { hostIn } from "./name-gate.ts"
import { callsOf, podAt } from "./sent.ts"

/** The lookups of one name, and then the connection if they found an address. */
export type ServerCall = readonly ConnectionTrace[]

export const isLookup = ({ departure }: ConnectionTrace): boolean => dnsQueryIn(departure.payload) !== undefined
export const hasFailed = ({ state, reply }: ConnectionTrace): boolean => state === "failed" || reply?.isError === true

const firstLabelIn = ({ departure }: ConnectionTrace): string | undefined =>
  dnsQueryIn(departure.payload)?.name.split(".")[0]

function continues(call: ServerCall, next: ConnectionTrace): boolean {
  if (!call.every(isLookup)) return false
  if (!isLookup(next)) return call.some(({ reply }) => reply?.addresses.includes(next.departure.to.address))
  const [asked, asks] = [call.at(-1), next].map((each) => each && dnsQueryIn(each.departure.payload))
  const isAnswered = call.at(-1)?.reply?.addresses.length && asked?.type === asks?.type
  return !isAnswered && firstLabelIn(call[0] as ConnectionTrace) === firstLabelIn(next)
}

/** In the order in which they began. They can overlap, so a lookup need not be next to its connection. */
export function serverCallsOf(trace: ConnectionTrace): readonly ServerCall[] {
  const calls: ConnectionTrace[][] = []
  for (const connection of callsOf(trace)) {
    const begun = calls.findLast((call) => continues(call, connection))
    if (begun) begun.push(connection)
    else calls.push([connection])
  }
  return calls
}

/** Such as "cart → redis:6379". */
export function labelOf(call: ServerCall, ctx: DiagnosisContext): string {
  const last = call.at(-1) as ConnectionTrace
  const { clientPlace, departure } = last
  const pod = podAt(departure.source, ctx)
  const caller = pod ? nameOf(topOwnerOf(pod, ctx)) : clientPlace.name || clientPlace.host
  const lookups = call.filter(isLookup)
  const host = lookups.length > 0 ? hostIn(lookups, ctx).replace(/\.svc\..*/, "") : departure.to.address
  return `${caller} → ${host}${isLookup(last) || departure.to.port === 80 ? "" : `:${departure.to.port}`}`
}

const rowsMax = 40

/** One row for each call that the request has led to, at any depth, with its result. */
export function callRows(trace: ConnectionTrace, ctx: DiagnosisContext): Evidence["rows"] {
  const below = (each: ConnectionTrace): readonly ServerCall[] =>
    serverCallsOf(each).flatMap((call) => [call, ...below(call.at(-1) as ConnectionTrace)])
  const calls = below(trace)
  const rows = calls.slice(0, rowsMax).map((call) => {
    const last = call.at(-1) as ConnectionTrace
    return alone(fact(labelOf(call, ctx), last.reply?.result ?? words("no-answer")), hasFailed(last))
  })
  return calls.length > rowsMax ? [...rows, alone(fact(words("more-calls"), String(calls.length - rowsMax)))] : rows
}
