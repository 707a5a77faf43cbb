// A request that `kubectl proxy` or a Pod has turned into API requests, with the credential that each hop has received.
import type { WebRequest } from "../../machine/net/web.ts"
import { contextOf } from "../../teaching/diagnosis/blockers.ts"
import { alone, fact, type Row } from "../../teaching/diagnosis/evidence.ts"
import type { AuditedRequest } from "../../teaching/diagnosis/facts/audit.ts"
import type { ClusterSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { words, type Words } from "../../teaching/diagnosis/phrases.ts"
import { shortUser } from "../../teaching/diagnosis/rules/access/role-evidence.ts"
import { apiTrack } from "../../teaching/path/api/api-track.ts"
import { endOf, type Gate, type Track } from "../../teaching/path/contract.ts"
import type { CapturedRequest } from "../observers/packets/captured-request.ts"
import type { ApiCall, ConnectionTrace } from "../observers/packets/connection-trace.ts"
import { connectionGates } from "./connection-gates.ts"

type AnsweredCall = ApiCall & { readonly audited: AuditedRequest }

/** A gate, and the connection that leads to it. A Service receives no connection. */
interface Hop {
  readonly gate: Gate
  readonly connection?: Row
}

const answeredCalls = ({ apiCalls }: ConnectionTrace): readonly AnsweredCall[] =>
  apiCalls.filter((call): call is AnsweredCall => call.audited !== undefined)

const userOf = ({ audited }: AnsweredCall): string => shortUser(audited.entry.user)

/** Only the kind of a credential is shown, never its value. */
function webCredential({ departure }: ConnectionTrace): Words {
  const { headers = {}, body = "" } = departure.payload as WebRequest
  if (headers["authorization"]) return words("credential", { context: "header" })
  if (/(^|&)token=/.test(body)) return words("credential", { context: "form" })
  return words("credential", { context: headers["cookie"] ? "cookie" : "none" })
}

function apiCredential(call: AnsweredCall): Words {
  const isToken = call.request.headers["authorization"] !== undefined
  const context = call.audited.entry.code === 401 ? "invalid" : isToken ? "token" : "certificate"
  return words("credential", { context, user: userOf(call) })
}

const connection = (ends: Words, credential: Words): Row => alone(fact(ends, credential))

/** Undefined for a request that has not involved the API server, or has no answer yet. */
export function relayTrack({ last: sent, first }: CapturedRequest, snapshot: ClusterSnapshot): Track | undefined {
  const [call] = answeredCalls(sent)
  if (!call) return undefined
  const client = sent.clientPlace.kind === "pod" ? sent.clientPlace.name : sent.clientPlace.host
  const service = (): readonly Hop[] =>
    connectionGates(sent, contextOf(snapshot)).flatMap((gate) => (gate.name === "service" ? { gate } : []))
  const hops =
    sent.serverPlace?.kind === "pod"
      ? [...service(), ...podHops(words("client-to-pod", { client }), sent, snapshot)]
      : proxyHops(client, sent, call, snapshot)
  const evidence = {
    cards: [{ kind: words("credentials"), name: "" }] as const,
    rows: hops.flatMap((hop) => hop.connection ?? []),
  }
  const gates = hops.map(({ gate }) => ({ ...gate, evidence: gate.evidence ?? evidence }))
  return { id: first.id, subject: "relay", label: words("relayed"), gates }
}

/** The gate at which the API server has stopped a call, under another name. */
function refusalOf({ audited }: AnsweredCall, name: Gate["name"], snapshot: ClusterSnapshot): Gate | undefined {
  const end = endOf(apiTrack(audited, snapshot))
  return end && { ...end, name }
}

function proxyHops(
  client: string,
  sent: ConnectionTrace,
  call: AnsweredCall,
  snapshot: ClusterSnapshot,
): readonly Hop[] {
  const { backend, audited } = call
  const user = userOf(call)
  const proxy: Hop = {
    gate: {
      name: "localProxy",
      state: "passed",
      word: webCredential(sent),
      sentences: [words("proxy-adds", { user })],
    },
    connection: connection(words("client-to-proxy", { client }), webCredential(sent)),
  }
  const hasReachedPod = backend?.reply !== undefined
  const sentences = [words("api-accepts", { user, context: hasReachedPod ? "forwards" : "answers" })]
  const refusal = hasReachedPod ? undefined : refusalOf(call, "apiServer", snapshot)
  const apiServer: Hop = {
    gate: refusal ?? { name: "apiServer", state: "passed", word: user, sentences },
    connection: connection(words("proxy-to-api"), apiCredential(call)),
  }
  if (!hasReachedPod) return [proxy, apiServer]
  const { resource, name } = audited.entry
  const service: Gate = { name: "service", state: "passed", word: name, sentences: [words("api-chooses", { name })] }
  return [
    proxy,
    apiServer,
    ...(resource === "services" ? [{ gate: service }] : []),
    ...podHops(words("api-to-pod"), backend, snapshot),
  ]
}

/** The Pod, and the API server again if the Pod has asked it. A refusal stops the track only if it has made the Pod fail. */
function podHops(incoming: Words, trace: ConnectionTrace, snapshot: ClusterSnapshot): readonly Hop[] {
  const { reply, serverPlace } = trace
  const calls = answeredCalls(trace)
  const refused = calls.filter(({ audited }) => audited.entry.code >= 400)
  const cause = reply?.isError ? refused[0] : undefined
  const about = { server: serverPlace?.name ?? "", answer: reply?.text ?? "" }
  const hasFailed = reply?.isError === true && !cause
  const pod: Hop = {
    gate: {
      name: "pod",
      state: hasFailed ? "stopped" : "passed",
      word: hasFailed ? reply.result : webCredential(trace),
      sentences: [words(calls.length > 0 ? "answered" : "answered-alone", about)],
    },
    connection: connection(incoming, webCredential(trace)),
  }
  const call = cause ?? calls[0]
  if (!call || hasFailed) return [pod]
  const user = userOf(call)
  const sentences = [words("pod-asks", { user, total: calls.length, refused: refused.length })]
  const refusal = cause && refusalOf(cause, "apiCall", snapshot)
  const apiServer: Hop = {
    gate: refusal ?? { name: "apiCall", state: "passed", word: user, sentences },
    connection: connection(words("pod-to-api"), apiCredential(call)),
  }
  return [pod, apiServer]
}
