// Alertmanager's API v2.
import { first, parseQuery, type Query } from "../../../core/api/path.ts"
import { uuid } from "../../../core/base/uuid.ts"
import { readConfig } from "../../../core/promql/alerting/config-section.ts"
import { checkedMatcher, formatMatcher, fromApiMatcher, parseMatcher } from "../../../core/promql/alerting/matchers.ts"
import { formatTimestamp, type ApiAlert } from "../../../core/promql/alerting/protocol.ts"
import { byLabels } from "../../../core/promql/labels.ts"
import { matchesAll, matchesValue, type Matcher } from "../../../core/promql/matchers.ts"
import type { Context } from "../../../core/sim/types.ts"
import { http, json, splitTarget, type IncomingHttp } from "../../../machine/containers/programs/servers/handler.ts"
import type { WebResponse } from "../../../machine/net/web.ts"
import { isTrue } from "../../../machine/options/flags.ts"
import { clockMs } from "../prometheus/state.ts"
import { parseJson, parseJsonList, readAlert, readSilence } from "./bodies.ts"
import { receive } from "./groups.ts"
import { apiAlerts, apiSilence, apiSilences } from "./overview.ts"
import { expireSilence, setSilence } from "./silences.ts"
import { version, type AlertmanagerState } from "./state.ts"

interface ApiRequest {
  readonly state: AlertmanagerState
  readonly context: Context
  readonly nowMs: number
  readonly query: Query
  readonly body: string
  /** The last segment of /silence/ID. */
  readonly id: string
}

const bodyLengthMax = 2_000_000
const silenceLengthMax = 10_000

const failure = (code: number, message: string): WebResponse => json({ code, message }, code)

const endpoints: readonly (readonly [method: string, path: string, handle: (request: ApiRequest) => WebResponse])[] = [
  ["GET", "/alerts", (request) => json(selectedAlerts(request))],
  ["POST", "/alerts", postAlerts],
  ["GET", "/alerts/groups", getGroups],
  ["GET", "/silences", getSilences],
  ["POST", "/silences", postSilence],
  ["GET", "/silence/", getSilence],
  ["DELETE", "/silence/", deleteSilence],
  ["GET", "/receivers", ({ state }) => json(state.configuration?.receivers.map(({ name }) => ({ name })) ?? [])],
  ["GET", "/status", getStatus],
]

/** `path` is what follows /api/v2. */
export function serveApi(state: AlertmanagerState, context: Context, path: string, request: IncomingHttp): WebResponse {
  const { method = "GET", body = "" } = request
  const [, resource = path, id = ""] = /^(\/silence\/)(.+)$/.exec(path) ?? []
  const atPath = endpoints.filter(([, known]) => known === resource)
  if (atPath.length === 0) return failure(404, `path /api/v2${path} was not found`)
  const handle = atPath.find(([known]) => known === method)?.[2]
  if (!handle)
    return failure(405, `method ${method} is not allowed, but [${atPath.map(([known]) => known).join()}] are`)
  const mediaType = request.headers?.["content-type"]?.split(";")[0] ?? "application/octet-stream"
  if (method === "POST" && mediaType !== "application/json") {
    return failure(415, `unsupported media type "${mediaType}", only [application/json] are allowed`)
  }
  if (body.length > bodyLengthMax) return failure(413, `the body exceeds Orrery's limit of ${bodyLengthMax} characters`)
  const query = parseQuery(splitTarget(request.path)[1])
  const response = readConfig(() => handle({ state, context, nowMs: clockMs(context), query, body, id }))
  if (response.ok && method !== "GET") context.changed()
  return response.ok ? response.value : json(response.error, 400)
}

const filterIn = (query: Query): Matcher[] => (query["filter"] ?? []).map(parseMatcher)
const receiverIn = (query: Query): Matcher =>
  checkedMatcher({ name: "receiver", op: "=~", value: first(query, "receiver") || ".*" })

function selectedAlerts({ state, nowMs, query }: ApiRequest): ApiAlert[] {
  const matchers = filterIn(query)
  const receiver = receiverIn(query)
  const shows = (kind: string): boolean => isTrue(first(query, kind) ?? "true")
  return apiAlerts(state, nowMs).filter(
    ({ labels, receivers, status }) =>
      matchesAll(matchers, labels) &&
      receivers.some(({ name }) => matchesValue(receiver, name)) &&
      (shows("active") || status.state !== "active") &&
      (shows("silenced") || status.silencedBy.length === 0) &&
      (shows("inhibited") || status.inhibitedBy.length === 0),
  )
}

/** The valid alerts are accepted even if others are not. */
function postAlerts({ state, context, nowMs, body }: ApiRequest): WebResponse {
  const errors = new Set<string>()
  for (const value of parseJsonList(body)) {
    const alert = readConfig(() => readAlert(value, nowMs, state.configuration?.resolveTimeoutMs ?? 0))
    const error = alert.ok ? receive(state, context, alert.value) : alert.error
    if (error) errors.add(error)
  }
  return errors.size === 0 ? http(200, "") : json([...errors].join("; "), 400)
}

function getGroups(request: ApiRequest): WebResponse {
  const selected = new Map(selectedAlerts(request).map((alert) => [alert.fingerprint, alert]))
  const requested = receiverIn(request.query)
  const groups = request.state.groups.values().map(({ alerts, labels, route }) => ({
    alerts: alerts.flatMap(({ fingerprint }) => selected.get(fingerprint) ?? []).toSorted(byLabels),
    labels,
    receiver: { name: route.receiver },
  }))
  return json(groups.filter(({ alerts, receiver }) => alerts.length > 0 && matchesValue(requested, receiver.name)))
}

/** A filter selects the silences that have exactly that matcher. */
function getSilences({ state, nowMs, query }: ApiRequest): WebResponse {
  const requested = filterIn(query).map(formatMatcher)
  const silences = apiSilences(state, nowMs).filter(({ matchers }) => {
    const own = new Set(matchers.map(fromApiMatcher).map(formatMatcher))
    return requested.every((matcher) => own.has(matcher))
  })
  return json(silences)
}

function postSilence({ state, context, nowMs, body }: ApiRequest): WebResponse {
  if (body.length > silenceLengthMax) {
    return json(`silence exceeded maximum size: ${body.length} bytes (limit: ${silenceLengthMax} bytes)`, 400)
  }
  const posted = readSilence(parseJson(body))
  if (posted.id !== "" && !state.silences.has(posted.id)) return json("silence not found", 404)
  const word = (): number => context.draw("silence", 2 ** 32)
  const id = setSilence(state.silences, posted, uuid([word(), word(), word(), word()]), nowMs)
  return id.ok ? json({ silenceID: id.value }) : json(id.error, 400)
}

function getSilence({ state, nowMs, id }: ApiRequest): WebResponse {
  const silence = state.silences.get(id)
  return silence ? json(apiSilence(silence, nowMs)) : http(404, "")
}

function deleteSilence({ state, nowMs, id }: ApiRequest): WebResponse {
  const silence = state.silences.get(id)
  if (silence) expireSilence(state.silences, silence, nowMs)
  return http(silence ? 200 : 404, "")
}

function getStatus({ state }: ApiRequest): WebResponse {
  return json({
    cluster: { peers: [], status: "disabled" },
    config: { original: state.configuration?.text ?? "" },
    uptime: formatTimestamp(state.startedAtMs),
    versionInfo: { version },
  })
}
