// Chooses the listener and rule for a request, with the precedence that the Gateway API specifies.
import type { WebRequest } from "../../../net/web.ts"
import { compiled } from "../../../shell/commands/patterns.ts"
import { splitTarget } from "../servers/handler.ts"
import {
  coversHost,
  type Match,
  type ProxyConfig,
  type ProxyListener,
  type ProxyRule,
  type ValueMatch,
} from "./config.ts"

export interface Matched {
  readonly route: string
  readonly rule: ProxyRule
  readonly match: Match
}

/** An exact name ranks above every wildcard, and a longer wildcard above a shorter one. */
const specificity = (hostname: string): number => (/^[^*]/.test(hostname) ? 1_000 : hostname.length)

/** Only the most specific listener gets a request, even if none of its routes matches. */
export const listenerFor = ({ listeners }: ProxyConfig, port: number, host: string): ProxyListener | undefined =>
  listeners
    .filter((listener) => listener.port === port && coversHost(listener.hostname, host))
    .toSorted((a, b) => specificity(b.hostname) - specificity(a.hostname))[0]

export function ruleFor({ routes }: ProxyListener, host: string, request: WebRequest): Matched | undefined {
  const candidates = routes.flatMap(({ name, hostnames, rules }) => {
    const covering = hostnames.filter((hostname) => coversHost(hostname, host)).map(specificity)
    if (covering.length === 0) return []
    return rules.flatMap((rule) =>
      rule.matches
        .filter((match) => isMatch(match, request))
        .map((match) => ({ route: name, rule, match, rank: [Math.max(...covering), ...rankOf(match)] })),
    )
  })
  // The sort is stable, so the older route and the earlier rule win a tie.
  return candidates.toSorted((a, b) => b.rank.map((value, i) => value - (a.rank[i] ?? 0)).find(Boolean) ?? 0)[0]
}

/** The API leaves the rank of regular expressions open. */
const pathRanks = { Exact: 2, RegularExpression: 1, PathPrefix: 0 }

const rankOf = ({ path, method, headers = [], queryParams = [] }: Match): readonly number[] => [
  pathRanks[path?.type ?? "PathPrefix"],
  (path?.value ?? "/").length,
  method === undefined ? 0 : 1,
  headers.length,
  queryParams.length,
]

const isMatch = (match: Match, request: RoutedRequest): boolean =>
  matchesPath(match.path, splitTarget(request.path)[0]) && conditionsOf(match, request).every(({ isMet }) => isMet)

export type RoutedRequest = Pick<WebRequest, "path" | "method" | "host" | "agent" | "headers">

/** What a match asks of a request beside its path. */
export interface MatchCondition {
  readonly type: "method" | "header" | "query"
  /** "" for the method. */
  readonly name: string
  readonly required: string
  readonly sent: string | undefined
  readonly isMet: boolean
  /** Its path in the match. */
  readonly field: string
}

export function conditionsOf(
  { method, headers = [], queryParams = [] }: Match,
  request: RoutedRequest,
): readonly MatchCondition[] {
  if (method === undefined && headers.length + queryParams.length === 0) return []
  const [, query] = splitTarget(request.path)
  const sentHeaders = new Map(Object.entries({ host: request.host, "user-agent": request.agent, ...request.headers }))
  const parameter = (name: string): string | undefined =>
    query
      .split("&")
      .find((pair) => pair.startsWith(`${name}=`))
      ?.slice(name.length + 1)
  const condition = (
    type: MatchCondition["type"],
    field: string,
    required: ValueMatch,
    sent?: string,
  ): MatchCondition => ({
    type,
    name: required.name,
    required: required.value,
    sent,
    isMet: matchesValue(required, sent),
    field,
  })
  return [
    ...(method === undefined
      ? []
      : [condition("method", "method", { name: "", value: method }, request.method ?? "GET")]),
    ...headers.map((each, i) => condition("header", `headers[${i}]`, each, sentHeaders.get(each.name.toLowerCase()))),
    ...queryParams.map((each, i) => condition("query", `queryParams[${i}]`, each, parameter(each.name))),
  ]
}

function matchesPath({ type = "PathPrefix", value = "/" }: Match["path"] = {}, path: string): boolean {
  if (type !== "PathPrefix") return matchesValue({ type, value }, path)
  const prefix = value.replace(/\/$/, "")
  return path === prefix || path.startsWith(`${prefix}/`)
}

const matchesValue = ({ type, value }: Omit<ValueMatch, "name">, actual: string | undefined): boolean =>
  actual !== undefined &&
  (type === "RegularExpression" ? compiled(value, 0)?.matches(actual) === true : actual === value)
