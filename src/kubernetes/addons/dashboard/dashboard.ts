import { deepFreeze } from "../../../core/base/freeze.ts"
import { isObject } from "../../../core/base/json.ts"
import { Table } from "../../../core/base/table.ts"
import { seconds } from "../../../core/base/time.ts"
import {
  apiClient,
  receiveReplies,
  requester,
  sendRequest,
  type ApiClient,
  type ApiReply,
} from "../../client/api-client.ts"
import { stamps } from "../../../machine/containers/logs.ts"
import { serviceAccountToken } from "../../../machine/containers/programs/api-clients/in-cluster.ts"
import { respondToRequest, writeOutput, type ProcessConfig } from "../../../machine/containers/programs/contract.ts"
import { splitTarget, type IncomingHttp } from "../../../machine/containers/programs/servers/handler.ts"
import { noSockets, type Sockets } from "../../../machine/net/sockets.ts"
import type { WebResponse } from "../../../machine/net/web.ts"
import type { Context, Program } from "../../../core/sim/types.ts"
import type { ApiResult } from "./pages.ts"
import { route, userIn } from "./routes.ts"
import { flagsOfType } from "../../../machine/options/flags.ts"
import { serverFlags } from "../../../machine/options/server.ts"
import { dashboardPort } from "./port.ts"

/** A request that waits for the API server. Its route is computed again when all results are in. */
interface PendingPage {
  readonly request: IncomingHttp
  readonly ownToken: string | undefined
  readonly results: readonly (ApiResult | undefined)[]
}

interface DashboardState {
  readonly config: ProcessConfig
  readonly net: Sockets
  readonly client: ApiClient
  readonly pending: Table<number, PendingPage>
  next: number
}

interface CallTag {
  readonly page: number
  readonly index: number
}

const knownFlags = flagsOfType("bool", "enable-skip-login")
const apiTimeout = seconds(10)

/** A web interface that is an ordinary API client. It has no session store and no cache: each page asks the API server with the user's token. */
export const dashboard: Program<DashboardState, ProcessConfig> = {
  name: "dashboard",
  start(context, config) {
    const { KUBERNETES_SERVICE_HOST: host = "", KUBERNETES_SERVICE_PORT: port = "443" } = config.env
    const { notice } = serverFlags(config.argv.slice(1), knownFlags)
    writeOutput(context, config, `${notice}${stamps.milli} listening on :${dashboardPort}\n`)
    const client = apiClient([`${host}:${port}`], false, config.address)
    return { config, net: noSockets(), client, pending: new Table(), next: 1 }
  },
  handle(state, body, context) {
    if (body.type === "container/get") return onRequest(state, context, body)
    for (const reply of receiveReplies(context, state.net, state.client, body)?.replies ?? [])
      onReply(state, context, reply)
  },
}

function onRequest(state: DashboardState, context: Context, request: IncomingHttp): void {
  const canSkip = serverFlags(state.config.argv.slice(1), knownFlags).flags.bool("enable-skip-login")
  const ownToken = canSkip ? serviceAccountToken(context, state.config) : undefined
  const calls = route(request, ownToken)
  if (!("requests" in calls)) return respond(state, context, request, calls)
  const page = state.next++
  state.pending.set(page, deepFreeze({ request, ownToken, results: calls.requests.map(() => undefined) }))
  const user = { name: "system:anonymous", groups: [] }
  const caller = requester({ name: "dashboard", user, token: calls.token, qps: Infinity, burst: 1 })
  calls.requests.forEach((options, index) => {
    const tag: CallTag = Object.freeze({ page, index })
    sendRequest(context, state.net, state.client, caller, { ...options, timeout: apiTimeout }, tag)
  })
}

function resultOf(reply: Extract<ApiReply, { readonly type: "answer" | "failed" }>): ApiResult {
  if (reply.type === "failed") return { status: 0, body: { message: reply.error.message } }
  const { status, body } = reply.response
  return { status, body: isObject(body) ? body : {} }
}

function onReply(state: DashboardState, context: Context, reply: ApiReply): void {
  const { page, index } = reply.tag as CallTag
  const pending = state.pending.get(page)
  if (!pending || (reply.type !== "answer" && reply.type !== "failed")) return
  const results = pending.results.with(index, resultOf(reply))
  if (!results.every((each) => each !== undefined)) return state.pending.set(page, deepFreeze({ ...pending, results }))
  state.pending.delete(page)
  const calls = route(pending.request, pending.ownToken)
  if ("requests" in calls) respond(state, context, pending.request, calls.respond(results), results.map(userIn)[0])
}

function respond(
  { config }: DashboardState,
  context: Context,
  request: IncomingHttp,
  response: WebResponse,
  user = "",
): void {
  const [path] = splitTarget(request.path)
  const line = `${stamps.milli} ${request.method ?? "GET"} ${path} ${response.status}${user && ` user=${user}`}\n`
  if (path !== "/healthz") writeOutput(context, config, line)
  respondToRequest(context, request, response, path === "/healthz")
}
