import type { Status } from "../../core/api/meta.ts"
import { isFailure, methodNotAllowed, noSuchResource, notFound } from "../../core/api/status.ts"
import { binding } from "../../core/api/kinds/core/binding.ts"
import { apiService } from "../../core/api/kinds/apiregistration/api-service.ts"
import { componentStatus } from "../../core/api/kinds/core/component-status.ts"
import type { Verb } from "../../core/api/kind.ts"
import type { RequestInfo } from "../../core/api/path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { admitConnect, isConnect } from "./admission/dynamic/connect.ts"
import { isUnavailable } from "./aggregation/unavailable.ts"
import { instantNow, isFlow, work, type RequestFlow, type MaybeFlow } from "./server-calls.ts"
import { authorize } from "./authorization.ts"
import { objectTypes, readBody } from "./body.ts"
import { checkBody } from "./decode.ts"
import {
  pageNotFound,
  text,
  type HandlerResult,
  type Exchange,
  type Handler,
  type ServedArgs,
  type Server,
} from "./exchange.ts"
import { convertBody, outputFormatOf, isOutputFormat, type OutputFormat } from "./output-formats.ts"
import { metricsGroup, withMetrics } from "./metrics/group.ts"
import { serveMetrics } from "./metrics/serve.ts"
import { negotiate } from "./negotiate.ts"
import { serveNonResource } from "./non-resource.ts"
import { readDryRun } from "./options.ts"
import type { Resource } from "./resources.ts"
import { settleClaims } from "./services/allocate.ts"
import { noClaims } from "./services/claims.ts"
import { subresourceOf } from "./subresources.ts"
import { withLocalServices } from "./aggregation/local-services.ts"
import { serveComponentStatus } from "./verbs/component-status.ts"
import { bindByName } from "./verbs/binding.ts"
import { create } from "./verbs/create.ts"
import { remove } from "./verbs/delete.ts"
import { removeCollection } from "./verbs/delete-collection.ts"
import { get } from "./verbs/get.ts"
import { list } from "./verbs/list.ts"
import { patch } from "./verbs/patch.ts"
import { proxy } from "./verbs/proxy.ts"
import { isReview, review } from "./verbs/review.ts"
import { update } from "./verbs/update.ts"
import { watch } from "./verbs/watch.ts"
import { readCost, writeCost } from "./load/costs.ts"

/**
 * A step that every request passes before it is served. It returns a Status to reject the request. It may be a
 * generator (a flow, see `core/sim/flows.ts`) that yields calls to the server, for example to wait or to read the cache.
 */
type Stage = (args: ServedArgs) => MaybeFlow<Status | undefined>

/**
 * The stages in upstream's order (DefaultBuildHandlerChain). Authentication, path parsing and the in-flight limits run
 * before `serveRequest` starts.
 */
const stages: readonly Stage[] = [processingDelay, limitBody, authorize, payInAdvance]

/** Serves one request: runs every stage, then the verb's handler. */
export function* serveRequest(given: Server, served: ServedArgs): RequestFlow<HandlerResult | Status> {
  for (const stage of stages) {
    const step = stage(served)
    const refused = isFlow(step) ? yield* step : step
    if (refused) return refused
  }
  const { info, request, config } = served
  const server = withMetrics(given, served)
  if (isUnavailable(served)) return text("service unavailable\n", 503)
  if (!info.isResourceRequest) return yield* serveNonResource(server, served)
  const resource = server.resources.of(info)
  // As upstream, an unknown resource gets a NotFound Status in a built-in API group, and the plain "404 page not found"
  // in any other group.
  if (!resource)
    return server.resources.registry.kinds.some(({ group, defined }) => group === info.apiGroup && !defined)
      ? noSuchResource()
      : pageNotFound
  if (info.namespace !== "" && !resource.kind.namespaced && info.resource !== "namespaces")
    return resource.kind.defined ? pageNotFound : noSuchResource()
  if (!resource.kind.defined && !hasRoute(info, resource)) return noSuchResource()
  // A HEAD request is authorized like a GET, but is then rejected with a 405 unless it is for the `proxy` subresource.
  const isWrongMethod = request.method === "HEAD" || (info.verb === "watch" && request.method !== "GET")
  const routed = isWrongMethod ? methodNotAllowed() : handlerOf(served, resource)
  // The `proxy` subresource forwards every method and media type.
  const isProxy = info.subresource === "proxy" && resource.kind.subresources.includes("proxy")
  const handler = isProxy ? proxy : routed
  if (isFailure(handler)) return handler
  const format = isProxy ? undefined : requestedFormat(served, resource)
  if (isFailure(format)) return format
  const dryRun = readDryRun(info, request)
  if (isFailure(dryRun)) return dryRun
  const exchange: Exchange = {
    server,
    config,
    access: served.access,
    request,
    body: readBody(request),
    info,
    resource,
    format: format as OutputFormat | undefined,
    dryRun: dryRun as boolean,
    warnings: [resource.kind.deprecated ?? [], (info.verb === "list" && resource.kind.missingBuiltIns) || []].flat(),
    claims: noClaims(),
  }
  const response = (isConnect(exchange) ? yield* admitConnect(exchange) : undefined) ?? (yield* handler(exchange))
  yield* settleClaims(exchange, isFailure(response))
  if (!isFailure(response))
    return exchange.format ? yield* convertResult(exchange, exchange.format, response) : response
  return exchange.warnings.length > 0
    ? { type: "refused", status: response, warnings: [...new Set(exchange.warnings)] }
    : response
}

const listTypes = [...objectTypes, "application/json;stream=watch"]
const watchTypes = ["application/json", "application/json;stream=watch"]

/**
 * The output format that the Accept header requests. The response cannot be converted for a kind that has no `get`
 * verb, or for a subresource that has its own kind and no `get` handler, such as a ServiceAccount's `token`.
 */
function requestedFormat({ request, info }: ServedArgs, { kind }: Resource): OutputFormat | undefined | Status {
  const sub = info.subresource === "" ? undefined : subresourceOf(kind, info.subresource)
  const isPart = sub === undefined ? kind.verbs.includes("get") : sub.kind === undefined || "get" in sub.handlers
  const media = negotiate(request.headers["accept"], {
    types: info.verb === "watch" ? watchTypes : info.verb === "list" ? listTypes : objectTypes,
    allows: (as) => isPart && isOutputFormat(as),
  })
  return isFailure(media) ? media : outputFormatOf(media, info, kind)
}

function* convertResult(
  { resource }: Exchange,
  format: OutputFormat,
  response: HandlerResult,
): RequestFlow<HandlerResult | Status> {
  if (response.type !== "answer") return response
  const body = convertBody(resource, format, response.body as JsonObject, yield* instantNow())
  return isFailure(body) ? body : { ...response, body }
}

/** Simulates the processing time of a request, excluding time spent waiting for etcd. */
function* processingDelay({ config }: ServedArgs): RequestFlow<undefined> {
  yield { type: "sleep", micros: config.handlingMicros }
  return undefined
}

/** Reads of stored objects pay later, when their size is known. */
function payInAdvance({ request, info }: ServedArgs): MaybeFlow<Status | undefined> {
  if (request.method !== "GET") return work(writeCost)
  const readsObjects = info.isResourceRequest && info.subresource === "" && info.apiGroup !== metricsGroup
  return readsObjects ? undefined : work(readCost)
}

function limitBody({ request, config }: ServedArgs): Status | undefined {
  return checkBody(request, config.bodyBytesMax)
}

const verbs: Readonly<Record<string, Handler>> = {
  create,
  get,
  list,
  watch,
  update,
  patch,
  delete: remove,
  deletecollection: (exchange) => removeCollection(exchange),
}

/** Verbs that require an object name in the path. Without a name, the request gets a 405. */
const namedVerbs: readonly string[] = ["update", "patch"]

/** Verbs that work across all namespaces. */
const allNamespaceVerbs: readonly string[] = ["list", "watch"]

const objectVerbs: readonly Verb[] = ["get", "update", "patch", "delete"]

/**
 * Whether some method is served at this path of a built-in kind. The path parser accepts more than that, such as
 * `/api/v1/proxy/…` of early releases. Such a path is a 404, whereas a wrong method is a 405.
 */
function hasRoute({ verb, path, subresource, parts }: RequestInfo, { kind }: Resource): boolean {
  if (verb === "proxy") return false
  const isWatchPath = verb === "watch" && /^\/(api|apis\/[^/]+)\/[^/]+\/watch\//.test(path)
  if (isWatchPath) return kind.verbs.includes("watch") && parts.length <= 2
  if (subresource !== "")
    return subresourceOf(kind, subresource) !== undefined && (parts.length === 3 || subresource === "proxy")
  return parts.length < 2 || objectVerbs.some((each) => kind.verbs.includes(each))
}

function handlerOf({ info }: ServedArgs, { kind }: Resource): Handler | Status {
  const { verb, subresource, name: object, namespace } = info
  if (kind.namespaced && namespace === "" && !allNamespaceVerbs.includes(verb))
    return object === "" ? methodNotAllowed() : noSuchResource()
  if (object === "" ? namedVerbs.includes(verb) : verb === "create" && subresource === "") return methodNotAllowed()
  if (isReview(kind.kind) && verb === "create") return review
  if (kind === binding && verb === "create" && subresource === "") return bindByName
  if (kind === componentStatus && subresource === "" && kind.verbs.includes(verb as Verb)) return serveComponentStatus
  if (kind === apiService && subresource === "" && verb !== "watch" && verbs[verb])
    return withLocalServices(verbs[verb])
  if (subresource === "")
    return kind.verbs.includes(verb as Verb)
      ? kind.group === metricsGroup
        ? serveMetrics
        : (verbs[verb] ?? methodNotAllowed())
      : methodNotAllowed()
  const sub = subresourceOf(kind, subresource)
  return sub
    ? (sub.handlers[verb] ?? methodNotAllowed())
    : kind.defined
      ? notFound({ group: kind.group, resource: kind.plural }, object)
      : noSuchResource()
}
