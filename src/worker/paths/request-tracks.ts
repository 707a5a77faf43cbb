import { contextOf } from "../../teaching/diagnosis/blockers.ts"
import { isCause } from "../../teaching/diagnosis/cause.ts"
import { alone, cardOf, fact, kubectl, pair, requestCard } from "../../teaching/diagnosis/evidence.ts"
import type { ClusterSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { words, wordsOf } from "../../teaching/diagnosis/phrases.ts"
import type { DiagnosisContext } from "../../teaching/diagnosis/rule.ts"
import { unusableCertificate } from "../../teaching/diagnosis/rules/network/ingress.ts"
import { lastErrorIn } from "../../teaching/diagnosis/rules/pod/logs.ts"
import type { Gate, Track } from "../../teaching/path/contract.ts"
import { allRules } from "../../teaching/path/service/routes.ts"
import { unreached, upToEnd } from "../../teaching/path/tracks.ts"
import type { CapturedRequest } from "../observers/packets/captured-request.ts"
import type { ConnectionTrace } from "../observers/packets/connection-trace.ts"
import { isTlsHello } from "../observers/packets/payloads.ts"
import { balancerGates, connectionGates } from "./connection-gates.ts"
import { hostIn, nameGate } from "./name-gate.ts"
import { proxyGates } from "./proxy-gates.ts"
import { callsOf, failedHop, hopWords, podAt } from "./sent.ts"
import { callRows, hasFailed, isLookup, labelOf, serverCallsOf, type ServerCall } from "./server-calls.ts"

/** The request, and the calls that have made it fail. */
const tracksMax = 10
const logLines = 60

/**
 * A request as one track, also through a proxy. If its server has answered with an error after a call of its own has
 * failed, that call is another track. It comes first, because the cause is there.
 */
export const requestTracks = (request: CapturedRequest, snapshot: ClusterSnapshot): readonly Track[] =>
  tracksOf(request.connections, request.summary.title, tracksMax, contextOf(snapshot))

function tracksOf(
  connections: readonly ConnectionTrace[],
  title: string,
  room: number,
  ctx: DiagnosisContext,
): readonly Track[] {
  const name = nameGate(connections.filter(isLookup), ctx)
  const sent = connections.findLast((each) => !isLookup(each))
  const track = { id: connections[0]?.id ?? "", subject: "request", label: title } as const
  if (!sent) {
    // Only a lookup that has failed may have had more to do.
    const later = name?.state === "stopped" ? (["service", "pods", "port", "response"] as const).map(unreached) : []
    return [
      {
        ...track,
        label: title.replace(/^DNS A( and AAAA)? .*/, `DNS ${hostIn(connections, ctx)}`),
        gates: [...(name ? [name] : []), ...later],
      },
    ]
  }
  const { proxyDecision } = sent
  const upstream = proxyDecision && callsOf(sent).findLast((each) => !isLookup(each))
  const way = proxyDecision
    ? [...balancerGates(sent, ctx), ...proxyGates(sent, proxyDecision, upstream, ctx)]
    : connectionGates(sent, ctx)
  const answering = upstream ?? sent
  const call = hasFailed(sent) && room > 1 ? failedCall(answering) : []
  const ends =
    isTlsHello(sent.departure.payload) && sent.state === "answered"
      ? [handshakeGate(sent, ctx)]
      : [responseGate(sent, answering, call.length > 0, ctx)]
  const gates = upToEnd([...(name ? [name] : []), ...way, ...ends])
  // The network is a gate only where it is what has failed. A Service without the named port has stopped at the port already.
  const isDrawn = (gate: Gate, i: number): boolean =>
    (gate.name !== "network" || gate.state === "stopped") && gates.findIndex((each) => each.name === gate.name) === i
  const own: Track = { ...track, gates: gates.filter(isDrawn) }
  return call.length === 0 ? [own] : [...tracksOf(call, labelOf(call, ctx), room - 1, ctx), own]
}

/** The call that the server began last, if it has failed. */
function failedCall(trace: ConnectionTrace): ServerCall {
  const call = serverCallsOf(trace).at(-1) ?? []
  const last = call.at(-1)
  return last && hasFailed(last) ? call : []
}

/** A client that rejects a certificate closes the connection, and nothing records why. */
function handshakeGate({ departure, reply, serverPlace }: ConnectionTrace, ctx: DiagnosisContext): Gate {
  if (reply?.isError) {
    const server = { kind: words("server"), name: serverPlace?.name ?? "" }
    const rows = [pair(fact("scheme", "https"), fact(words("answers"), reply.text), false)]
    return {
      name: "response",
      state: "stopped",
      word: "TLS",
      sentences: [words("plain-http")],
      evidence: { cards: [requestCard, server], rows },
    }
  }
  const { serverName } = departure.payload as { readonly serverName: string }
  const routes = allRules("Ingress", ctx).filter(({ host }) => host === serverName)
  const cause = routes.flatMap(({ key }) => ctx.blockersOf(key)).find((each) => isCause(each, unusableCertificate))
  return {
    name: "response",
    state: "stopped",
    word: "TLS",
    sentences: [words("only-handshake"), ...(cause ? [wordsOf(cause)] : [])],
  }
}

/** `answering` is the connection to the server behind any proxy. */
function responseGate(
  sent: ConnectionTrace,
  answering: ConnectionTrace,
  isFromCall: boolean,
  ctx: DiagnosisContext,
): Gate {
  const failed = failedHop(sent) ?? failedHop(answering)
  const { reply } = sent
  if (failed && !(reply && !reply.isError && sent.state === "answered"))
    return { name: "response", state: "stopped", word: words("no-answer"), sentences: [hopWords(failed)] }
  if (!reply || sent.state !== "answered")
    return { name: "response", state: "waiting", sentences: [words("no-answer-yet")] }
  const { kind, name, host, address } = (answering.reply ? answering : sent).serverPlace ?? {}
  const about = { server: (kind === "pod" ? name : host) ?? sent.departure.to.address, answer: reply.text }
  const pod = podAt(address ?? "", ctx)
  const calls = callRows(answering, ctx)
  if (!reply.isError) {
    const evidence = pod && calls.length > 0 ? { cards: [cardOf(pod)] as const, rows: calls } : undefined
    return { name: "response", state: "passed", word: reply.result, sentences: [words("answered", about)], evidence }
  }
  const lines = pod?.spec.containers.flatMap((container) => ctx.runtime?.log(pod, container.name, logLines) ?? []) ?? []
  // The last line may be another request's.
  const { path } = answering.departure.payload as { readonly path?: string }
  const line =
    lines.findLast((each) => each.includes(` ${path} `) && each.includes(` ${reply.result}`)) ?? lastErrorIn(lines)
  const rows = [
    alone(fact(words("answers"), reply.text), true),
    ...(line === undefined ? [] : [alone(fact(words("last-log"), line))]),
    ...calls,
  ]
  const evidence = pod && {
    cards: [cardOf(pod)] as const,
    rows,
    command: kubectl(`logs ${pod.metadata.name}`, pod.metadata.namespace),
  }
  return {
    name: "response",
    state: "stopped",
    word: reply.result,
    sentences: [words("answered", { ...about, context: isFromCall ? "call" : "error" })],
    evidence,
  }
}
