import { PathError, requestInfo, type RequestInfo } from "../../core/api/path.ts"
import type { Status } from "../../core/api/meta.ts"
import { internal, isFailure, tooManyRequests, unauthorized } from "../../core/api/status.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { respond, type Handle } from "../../machine/net/rpc.ts"
import type { HttpRequest } from "../../machine/net/http.ts"
import { drop, start } from "../../core/sim/flows.ts"
import type { Context } from "../../core/sim/types.ts"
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
import { beginAudit, endAuditedStream } from "./audit-log/events.ts"
import { acceptMicros } from "./load/costs.ts"
import { abandonWork } from "./load/queue.ts"
import { spend } from "./load/usage.ts"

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
  spend(state, context, acceptMicros)
  const info = readInfo(incoming)
  const authenticated = authenticate(state, context, stream, incoming)
  const known = "status" in info ? noInfo : info
  const caller = "error" in authenticated ? anonymous : authenticated
  const user = "error" in authenticated ? unauthorized() : effectiveUser(enforcedPolicy(state), caller, incoming, known)
  const request = user === incoming.user ? incoming : { ...incoming, user: isFailure(user) ? caller : user }
  const step =
    "error" in authenticated
      ? authenticationStep("", "refused", authenticated.error)
      : isFailure(user)
        ? authenticationStep(impersonation, "refused", "")
        : user !== caller && authenticationStep(impersonation, "changed", caller.name)
  const received: Origin = {
    stream,
    task: "",
    at: context.now,
    request,
    info: known,
    limit: limitOf(known),
    revisions: [],
    steps: step ? [step] : noSteps,
    cause: context.cause,
  }
  const origin = beginAudit(state, context, received, "error" in authenticated ? null : caller)
  const isLimited = origin.limit !== "none" && isFull(state, request, origin.limit)
  const refusal =
    "status" in info
      ? info
      : isFailure(user)
        ? user
        : isLimited && tooManyRequests("Too many requests, please try again later.", 1)
  if (!refusal) return begin(driver, state, context, origin)
  recordAudit(state, context, origin, refusal.code ?? 500, refusal)
  respond(context, state.net, stream, responseOf(deepFreeze(refusal)))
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
  const origin: Origin = {
    stream: null,
    task,
    at: context.now,
    request: own,
    info: requestInfo(own.method, own.path),
    limit: "none",
    revisions: [],
    steps: noSteps,
    cause: context.cause,
  }
  begin(driver, state, context, beginAudit(state, context, origin, own.user))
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

/** Ends the request of a client that cancelled or disconnected. A write already sent to etcd may still succeed. */
export function cancelled(driver: ApiDriver, state: ApiServerState, context: Context, stream: Handle): void {
  dropProxy(state, context, stream)
  endAuditedStream(state, context, stream)
  const flow = state.flowOfStream.get(streamKey(stream))
  const origin = flow === undefined ? undefined : state.origins.get(flow)
  if (flow === undefined || !origin) return closeWatch(state, context, stream)
  abandonWork(state, context, flow)
  drop(driver, state, context, flow)
  dropChildFlows(driver, state, context, flow)
  state.waiting.delete(flow)
  context.cancel(`until/${flow}`)
  forgetRequest(state, flow, origin)
  recordAudit(state, context, origin, 0, undefined)
}
