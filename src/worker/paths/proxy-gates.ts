// The gates of a request that an Ingress controller or a Gateway has received. Its own connection to a Pod continues them.
import { nameOf } from "../../core/base/json-path.ts"
import { nearest } from "../../core/base/spelling.ts"
import { conditionsOf, type MatchCondition } from "../../machine/containers/programs/gateway/routing.ts"
import type { ProxyDecision } from "../../machine/net/packet-tap.ts"
import {
  cardOf,
  describe,
  fact,
  fieldOf,
  kubectl,
  listed,
  pair,
  requestCard,
  scopeCard,
  type Evidence,
  type Row,
} from "../../teaching/diagnosis/evidence.ts"
import { selectedBy, serviceAt } from "../../teaching/diagnosis/facts/pods.ts"
import { words } from "../../teaching/diagnosis/phrases.ts"
import type { DiagnosisContext } from "../../teaching/diagnosis/rule.ts"
import type { Gate } from "../../teaching/path/contract.ts"
import {
  allRules,
  gatesBehind,
  matchedRoute,
  unservedRoute,
  type RouteRule,
} from "../../teaching/path/service/routes.ts"
import { unreached, upToEnd } from "../../teaching/path/tracks.ts"
import type { ConnectionTrace } from "../observers/packets/connection-trace.ts"
import { deliveryGates, podChosen } from "./connection-gates.ts"
import { stoppedEarlier } from "./sent.ts"

const hasHost = ({ host }: RouteRule, asked: string): boolean =>
  host === "" || host === asked || (host.startsWith("*.") && asked.endsWith(host.slice(1)))

/** Only to choose the rule that is shown. Whether one has matched is the proxy's own decision. */
function hasPath({ path, pathType }: RouteRule, target: string): boolean {
  const asked = target.replace(/\?.*/, "")
  return pathType === "Exact" ? path === asked : `${asked}/`.startsWith(`${path.replace(/\/$/, "")}/`)
}

const conditionsIn = ({ match }: RouteRule, { request }: ProxyDecision): readonly MatchCondition[] =>
  match && request ? conditionsOf(match, request) : []

const unmetIn = (rule: RouteRule, decision: ProxyDecision): readonly MatchCondition[] =>
  conditionsIn(rule, decision).filter(({ isMet }) => !isMet)

function conditionRow({ type, name, required, sent, isMet }: MatchCondition): Row {
  const label = words("condition", { context: type, name })
  // The value that was sent may be a credential.
  const isHidden = sent && /auth|cookie|token|key|secret/i.test(name)
  const shown = isHidden ? (isMet ? required : words("another-value")) : sent
  return pair(fact(label, shown), fact(label, required), isMet)
}

function comparison(rule: RouteRule, others: readonly RouteRule[], decision: ProxyDecision): Evidence {
  const { host, path } = decision
  const [isHost, isPath] = [hasHost(rule, host), hasPath(rule, path)]
  const paths = others
    .filter((each) => each.key === rule.key && each.host === rule.host)
    .map((each) => (each.pathType === "Exact" ? `${each.path} (Exact)` : each.path))
  const isTooExact = !isPath && hasPath({ ...rule, pathType: "Prefix" }, path)
  const pathField = isTooExact
    ? rule.fields.path.replace(/path$/, "pathType").replace(/value$/, "type")
    : rule.fields.path
  const [unmet] = isPath ? unmetIn(rule, decision) : []
  const conditionField = unmet && rule.fields.path.replace(/path\.value$/, unmet.field)
  return {
    cards: [requestCard, cardOf(rule.route)],
    rows: [
      pair(fact("host", host), fact("host", rule.host || words("any")), isHost),
      pair(fact("path", path), fact("path", isPath ? rule.path : listed(paths)), isPath),
      ...(isPath ? conditionsIn(rule, decision).map(conditionRow) : []),
    ],
    field: fieldOf(rule.route, isHost ? (conditionField ?? pathField) : rule.fields.host),
    command: describe(rule.route),
  }
}

function unmatched(decision: ProxyDecision, rules: readonly RouteRule[], ctx: DiagnosisContext): Gate {
  const { kind, host, path } = decision
  const then = { say: "requestPath>hop>proxyNoRule>text", about: { kind, host, path } }
  const stopped = { name: "route", state: "stopped", word: "404" } as const
  const ofHost = rules.filter((rule) => hasHost(rule, host))
  const [matching] = ofHost
    .filter((rule) => hasPath(rule, path))
    .toSorted((a, b) => unmetIn(a, decision).length - unmetIn(b, decision).length)
  if (matching) {
    const unserved = unservedRoute(matching, ctx)
    if (unserved) return { ...unserved, word: "404" }
    const [unmet] = unmetIn(matching, decision)
    if (!unmet) return stoppedEarlier("route", "404", then)
    const about = { route: nameOf(matching.route), path: matching.path, name: unmet.name, value: unmet.required }
    const sentences = [words("rule-needs", { ...about, context: unmet.type })]
    return { ...stopped, sentences, evidence: comparison(matching, rules, decision) }
  }
  const similar = nearest(
    host,
    rules.map((rule) => rule.host),
  )
  const rule =
    ofHost.find((each) => path.startsWith(each.path)) ??
    ofHost[0] ??
    rules.find((each) => each.host === similar) ??
    rules[0]
  if (rule) return { ...stopped, sentences: [then], evidence: comparison(rule, rules, decision) }
  const rows = [pair(fact("host", host), fact(words("all-of", { kind }), listed([])), false)]
  return {
    ...stopped,
    sentences: [then],
    evidence: {
      cards: [requestCard, scopeCard()],
      rows,
      command: kubectl(`get ${kind.toLowerCase()} -A`),
    },
  }
}

/** `upstream` is the proxy's last connection for the request, if it has opened one. */
export function proxyGates(
  trace: ConnectionTrace,
  decision: ProxyDecision,
  upstream: ConnectionTrace | undefined,
  ctx: DiagnosisContext,
): readonly Gate[] {
  const { kind, object, namespace, service, host, path } = decision
  const rules = allRules(kind, ctx)
  const later = (["service", "pods", "port"] as const).map(unreached)
  if (object === undefined) return [unmatched(decision, rules, ctx), ...later]
  const serviceOf = ({ service: { namespace: own, name } }: RouteRule): ReturnType<typeof serviceAt> =>
    serviceAt(ctx, `services/${own}/${name}`)
  const leadsToUpstream = (rule: RouteRule): boolean => {
    const backend = serviceOf(rule)
    return (
      backend !== undefined &&
      selectedBy(ctx, backend).some(({ status }) => status.podIP === upstream?.departure.to.address)
    )
  }
  const own = rules
    .filter(({ key }) => key.endsWith(`/${namespace === undefined ? object : `${namespace}/${object}`}`))
    .filter((rule) => hasHost(rule, host) && (rule.service.name === service || hasPath(rule, path)))
    .filter((rule) => unmetIn(rule, decision).length === 0)
    .toSorted((a, b) => Number(hasPath(b, path)) - Number(hasPath(a, path)) || b.path.length - a.path.length)
  const status = trace.reply?.result ?? ""
  const isUnserved = !upstream && status.startsWith("5")
  const hasStop = (rule: RouteRule): boolean => gatesBehind(rule, ctx).some(({ state }) => state !== "passed")
  const rule =
    own.find(leadsToUpstream) ?? own.find((each) => each.path === own[0]?.path && isUnserved && hasStop(each)) ?? own[0]
  const sentences = [{ say: "requestPath>hop>proxyRule>text", about: { kind, host, path, object } }]
  const compared = rule && hasPath(rule, path) ? comparison(rule, rules, decision) : undefined
  const route: Gate = {
    ...(rule ? matchedRoute(rule) : { name: "route", state: "passed", word: object }),
    sentences,
    evidence: compared,
  }
  const behind = rule ? gatesBehind(rule, ctx) : []
  if (upstream) {
    const backend = rule && serviceOf(rule)
    const passed = behind
      .map((gate) => (gate.name === "pods" && gate.state !== "passed" ? podChosen : gate))
      .filter(({ name, state }) => name !== "port" && state === "passed")
    return [route, ...passed, ...deliveryGates(upstream, backend && { service: backend, port: rule.service.port }, ctx)]
  }
  // The proxy has answered by itself, as with a redirect.
  if (!isUnserved) return [route]
  const end = behind.find(({ state }) => state === "stopped" || state === "waiting")
  if (end)
    return [
      route,
      ...upToEnd(behind.map((gate) => (gate === end ? { ...gate, state: "stopped", word: status } : gate))),
    ]
  return [
    route,
    stoppedEarlier("service", status, words("no-endpoints", { name: service ?? rule?.service.name ?? "" })),
    ...later.slice(1),
  ]
}
