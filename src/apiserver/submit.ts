import { PathError, requestInfo, type RequestInfo } from "../api/path.ts"
import type { Status } from "../api/meta.ts"
import { internal, isFailure, tooManyRequests } from "../api/status.ts"
import { deepFreeze } from "../base/freeze.ts"
import { respond, type Handle } from "../net/rpc.ts"
import type { HttpRequest } from "../net/http.ts"
import { drop, start } from "../sim/flows.ts"
import type { Context } from "../sim/types.ts"
import { effectiveUser } from "./access/impersonation.ts"
import { noSteps, type RequestStep } from "./access/steps.ts"
import { anonymous, authenticate } from "./authentication.ts"
import { enforcedPolicy } from "./authorization.ts"
import { closeWatch } from "./cache/open-watch.ts"
import { streamKey } from "./cache/watchers.ts"
import { requestFlow, type ApiDriver } from "./driver.ts"
import type { ServedArgs } from "./exchange.ts"
import { dropProxy } from "./nodes/proxy.ts"
import type { Origin, LoopbackRequest } from "./origin.ts"
import { dropChildFlows } from "./child-flows.ts"
import { forgetRequest, recordAudit, responseOf } from "./respond.ts"
import type { ApiServerState } from "./state.ts"

const noInfo: RequestInfo = requestInfo("GET", "/")

/** Accepts a request from the network. */
export function accept(
  driver: ApiDriver,
  state: ApiServerState,
  context: Context,
  stream: Handle,
  incoming: HttpRequest,
): void {
  state.audit.delivered++
  const info = readInfo(incoming)
  const authenticated = authenticate(state, context, stream, incoming)
  const caller = isFailure(authenticated) ? anonymous : authenticated
  const user = isFailure(authenticated)
    ? authenticated
    : effectiveUser(enforcedPolicy(state), caller, incoming, "status" in info ? noInfo : info)
  const request = user === incoming.user ? incoming : { ...incoming, user: isFailure(user) ? caller : user }
  if ("status" in info) return refuse(state, context, stream, request, noInfo, info)
  if (isFailure(user)) {
    const step = authenticationStep(isFailure(authenticated) ? "" : impersonation, "refused", "")
    return refuse(state, context, stream, request, info, user, [step])
  }
  const limit = limitOf(info)
  if (limit !== "none" && isFull(state, request, limit))
    return refuse(
      state,
      context,
      stream,
      request,
      info,
      tooManyRequests("Too many requests, please try again later.", 1),
    )
  begin(driver, state, context, {
    stream,
    task: "",
    at: context.now,
    request,
    info,
    limit,
    revisions: [],
    steps: user === caller ? noSteps : [authenticationStep(impersonation, "changed", caller.name)],
    cause: context.cause,
  })
}

const impersonation = "Impersonation"

const authenticationStep = (by: string, outcome: RequestStep["outcome"], detail: string): RequestStep =>
  Object.freeze({ stage: "authentication", by, outcome, detail })

/**
 * Sends a request from the API server to itself (a loopback request). The response goes to the background task named
 * `task`.
 */
export function submitLoopback(
  driver: ApiDriver,
  state: ApiServerState,
  context: Context,
  task: string,
  request: LoopbackRequest,
): void {
  const own: HttpRequest = deepFreeze({
    user: { name: "system:apiserver", groups: ["system:masters", "system:authenticated"] },
    ...request,
    headers: { "user-agent": "kube-apiserver", ...request.headers },
  })
  begin(driver, state, context, {
    stream: null,
    task,
    at: context.now,
    request: own,
    info: requestInfo(own.method, own.path),
    limit: "none",
    revisions: [],
    steps: noSteps,
    cause: context.cause,
  })
}

function begin(driver: ApiDriver, state: ApiServerState, context: Context, origin: Origin): void {
  const { stream, limit, request, info } = origin
  const flow = state.flows.next
  state.origins.set(flow, origin)
  if (stream) state.flowOfStream.set(streamKey(stream), flow)
  if (limit !== "none") state.inFlight[limit]++
  const args: ServedArgs = { request, info, config: state.config, definitions: state.definitions, access: state.access }
  start(driver, state, context, requestFlow, args)
}

function readInfo({ method, path }: HttpRequest): RequestInfo | Status {
  try {
    return requestInfo(method, path)
  } catch (error) {
    if (!(error instanceof PathError)) throw error
    return internal(`failed to create RequestInfo: ${error.message}`)
  }
}

/** Subresources whose requests are long-running, like watches. */
const longRunning: readonly string[] = ["attach", "exec", "log", "portforward", "proxy"]

/** The in-flight limit that a request counts towards. Long-running requests count towards none. */
function limitOf({ verb, subresource, isResourceRequest }: RequestInfo): Origin["limit"] {
  if (verb === "watch" || verb === "proxy" || longRunning.includes(subresource)) return "none"
  return !isResourceRequest || verb === "get" || verb === "list" ? "reading" : "writing"
}

function isFull({ config, inFlight }: ApiServerState, { user }: HttpRequest, limit: "reading" | "writing"): boolean {
  return (
    inFlight[limit] >= (limit === "reading" ? config.readingMax : config.writingMax) &&
    !user.groups.includes("system:masters")
  )
}

function refuse(
  state: ApiServerState,
  context: Context,
  stream: Handle,
  request: HttpRequest,
  info: RequestInfo,
  status: Status,
  steps = noSteps,
): void {
  recordAudit(
    state,
    context,
    { stream, task: "", at: context.now, request, info, limit: "none", revisions: [], steps, cause: context.cause },
    status.code ?? 500,
    status,
  )
  respond(context, state.net, stream, responseOf(deepFreeze(status)))
}

/** Ends the request of a client that cancelled or disconnected. A write already sent to etcd may still succeed. */
export function cancelled(driver: ApiDriver, state: ApiServerState, context: Context, stream: Handle): void {
  dropProxy(state, context, stream)
  const flow = state.flowOfStream.get(streamKey(stream))
  const origin = flow === undefined ? undefined : state.origins.get(flow)
  if (flow === undefined || !origin) return closeWatch(state, context, stream)
  drop(driver, state, context, flow)
  dropChildFlows(driver, state, context, flow)
  state.waiting.delete(flow)
  context.cancel(`until/${flow}`)
  forgetRequest(state, flow, origin)
  recordAudit(state, context, origin, 0, undefined)
}
