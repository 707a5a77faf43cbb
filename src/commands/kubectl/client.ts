import { goQuote } from "../../core/api/go-text.ts"
import type { ResourceType } from "../../core/api/resource-type.ts"
import type { ApiObject, List, Status } from "../../core/api/meta.ts"
import { isPathSegment } from "../../core/api/names.ts"
import { collectionPath, objectPath, queryText } from "../../core/api/path.ts"
import { failure, isFailure } from "../../core/api/status.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import type { Micros } from "../../core/base/time.ts"
import { streamProtocol } from "../../machine/net/exec.ts"
import type { HttpResponse } from "../../machine/net/http.ts"
import { printError, type Outcome, type Request, type Run } from "../../machine/command-kit/effects.ts"
import { CommandError, type Failure } from "../../machine/command-kit/errors.ts"
import type { Connection } from "./kubeconfig.ts"
import type { RequestLog } from "./request-log.ts"

export type Query = Parameters<typeof queryText>[0]
export type Attempt<Content = ApiObject> =
  | { readonly ok: true; readonly body: Content }
  | { readonly ok: false; readonly failure: Failure }

/** Options for getting one object. */
export interface GetOptions {
  readonly accept?: string
  readonly query?: Query
  readonly subresource?: string
}

/** The page size of list requests. */
const pageSize = 500

/** The API client of one command. Prints each server warning once and converts error responses to failures. */
export class Client {
  readonly #connection: Connection
  readonly #warned = new Set<string>()
  readonly #log: RequestLog | undefined

  constructor(connection: Connection, log?: RequestLog) {
    this.#connection = connection
    this.#log = log
  }

  *#perform(type: "http" | "watch", request: Request): Run<Outcome> {
    return this.#log ? yield* this.#log.send(type, request) : ((yield { type, request }) as Outcome)
  }

  /** The API server's URL, such as "https://10.0.0.10:6443". */
  get server(): string {
    return this.#connection.endpoint.server
  }

  /** The timeout of a request, including its stream; undefined if there is none. */
  get limit(): Micros | undefined {
    return this.#connection.withinMicros
  }

  /** Sends a request that reads or writes one object, and returns that object. Errors are returned, not thrown. */
  *attempt(method: "GET" | "POST" | "PUT" | "PATCH", path: string, body?: Json, contentType?: string): Run<Attempt> {
    return (yield* this.raw(method, path, body, contentType)) as Attempt
  }

  /** Like {@link attempt}, for a request whose response may be something else, such as a log, a list or a Status. */
  *raw(method: Request["method"], path: string, body?: Json, contentType?: string): Run<Attempt<Json>> {
    const outcome = yield* this.#perform("http", this.#request(method, path, { body, contentType }))
    const location = "error" in outcome || outcome.status !== 301 ? undefined : outcome.headers["location"]
    // Follow a redirect within the server, because the proxy subresources redirect to the same path with a trailing
    // slash.
    if (method === "GET" && location?.startsWith("/") && location !== path) return yield* this.raw(method, location)
    return yield* this.#toAttempt(outcome)
  }

  /**
   * Forwards another program's request with this client's credentials, as `kubectl proxy` does, and returns the raw
   * outcome.
   */
  *relay(method: Request["method"], path: string, headers: Request["headers"], body: string | undefined): Run<Outcome> {
    const request = this.#request(method, path, { body })
    return yield* this.#perform("http", { ...request, headers: { ...this.#connection.headers, ...headers } })
  }

  /**
   * Creates an object. Any `resourceVersion` is dropped first, since a manifest saved from `kubectl get` has one.
   * Upstream: resource.Helper.Create.
   */
  *create(path: string, object: JsonObject): Run<Attempt> {
    if (!isObject(object["metadata"])) return yield* this.attempt("POST", path, object)
    const { resourceVersion: _exported, ...metadata } = object["metadata"]
    return yield* this.attempt("POST", path, { ...object, metadata })
  }

  /** Sends a GET with the given Accept header. Errors are returned, not thrown. */
  *fetch(path: string, accept: string): Run<Attempt<Json>> {
    return yield* this.#toAttempt(yield* this.#perform("http", this.#request("GET", path, { accept })))
  }

  /** Opens a stream and returns its initial response. A command can have only one stream open. */
  *watch(path: string, accept = "application/json"): Run<Attempt<Json>> {
    return yield* this.#toAttempt(yield* this.#perform("watch", this.#request("GET", path, { accept })))
  }

  /**
   * Opens a bidirectional stream, as for `kubectl exec`. The command then sends input by yielding an "upload" request
   * to the terminal.
   */
  *upgrade(path: string): Run<Attempt<Json>> {
    const request = this.#request("POST", path, {})
    return yield* this.#toAttempt(
      yield* this.#perform("watch", { ...request, headers: { ...request.headers, upgrade: streamProtocol } }),
    )
  }

  #request(
    method: Request["method"],
    path: string,
    {
      body,
      contentType = "application/json",
      accept = "application/json",
    }: {
      readonly body?: Json | undefined
      readonly contentType?: string | undefined
      readonly accept?: string | undefined
    },
  ): Request {
    const { endpoint, headers, withinMicros } = this.#connection
    return {
      method,
      path,
      endpoint,
      ...(withinMicros === undefined ? {} : { withinMicros }),
      headers: { accept, ...(body === undefined ? {} : { "content-type": contentType }), ...headers },
      ...(body === undefined ? {} : { body }),
    }
  }

  *#toAttempt(outcome: Outcome): Run<Attempt<Json>> {
    if ("error" in outcome)
      return {
        ok: false,
        failure: { type: "unreachable", server: this.#connection.endpoint.server, error: outcome.error },
      }
    yield* this.#warn(outcome)
    const { status, body } = outcome
    return status < 400 ? { ok: true, body } : { ok: false, failure: { type: "status", status: statusOf(outcome) } }
  }

  /** Sends a request and throws a CommandError if it fails. */
  *send(method: Request["method"], path: string, body?: Json, contentType?: string): Run<Json> {
    const attempt = yield* this.raw(method, path, body, contentType)
    if (!attempt.ok) throw new CommandError([attempt.failure])
    return attempt.body
  }

  /**
   * Gets an object, in the format that `accept` asks for. If it is not found because its namespace does not exist,
   * returns the namespace's NotFound error instead.
   */
  get(kind: ResourceType, namespace: string, name: string): Run<Attempt>
  get(kind: ResourceType, namespace: string, name: string, options: GetOptions): Run<Attempt<Json>>
  *get(
    kind: ResourceType,
    namespace: string,
    name: string,
    { accept = "application/json", query = {}, subresource = "" }: GetOptions = {},
  ): Run<Attempt<Json>> {
    const nameError = validateName(name)
    if (nameError) return { ok: false, failure: nameError }
    const attempt = yield* this.fetch(objectPath(kind, namespace, name, subresource) + queryText(query), accept)
    if (attempt.ok || !isNotFound(attempt.failure) || !kind.namespaced || namespace === "default") return attempt
    const namespaceResult = yield* this.attempt("GET", `/api/v1/namespaces/${encodeURIComponent(namespace)}`)
    return !namespaceResult.ok && isNotFound(namespaceResult.failure) ? namespaceResult : attempt
  }

  /** Lists all objects of a kind, page by page. An empty namespace means all namespaces. */
  *list(kind: ResourceType, namespace: string, query: Query = {}): Run<List<ApiObject>> {
    const [first, ...more] = (yield* this.pages(kind, namespace, query)) as readonly [
      List<ApiObject>,
      ...List<ApiObject>[],
    ]
    return more.length === 0 ? first : { ...first, items: [first, ...more].flatMap(({ items }) => items) }
  }

  /** Lists objects and returns the response body of each page, in the format that `accept` asks for. */
  *pages(kind: ResourceType, namespace: string, query: Query, accept = "application/json"): Run<readonly Json[]> {
    const pages: Json[] = []
    for (let from: string | undefined; ;) {
      const response = yield* this.fetch(
        collectionPath(kind, namespace) +
          queryText({ limit: pageSize, ...query, ...(from === undefined ? {} : { continue: from }) }),
        accept,
      )
      if (!response.ok) throw new CommandError([withListContext(response.failure, kind, query)])
      pages.push(response.body)
      from = (response.body as List<ApiObject>).metadata.continue || undefined
      if (from === undefined) return pages
    }
  }

  *#warn({ headers }: HttpResponse): Run<void> {
    for (const [, quoted = '""'] of (headers["warning"] ?? "").matchAll(/299 \S+ ("(?:[^"\\]|\\.)*")/g)) {
      if (this.#warned.has(quoted)) continue
      this.#warned.add(quoted)
      yield* printError(`Warning: ${JSON.parse(quoted) as string}\n`)
    }
  }
}

/**
 * Validates a name for use in a request path. An empty name would address the whole collection. Upstream: client-go's
 * Request.Name.
 */
export function validateName(name: string): Failure | undefined {
  if (name === "") return { type: "text", message: "resource name may not be empty" }
  const reasons = isPathSegment(name)
  return reasons.length === 0
    ? undefined
    : { type: "text", message: `invalid resource name ${goQuote(name)}: [${reasons.join(" ")}]` }
}

/**
 * Adds the resource and the selectors to a BadRequest or NotFound error from a list request. Other failures are
 * returned unchanged.
 */
function withListContext(
  failure: Failure,
  { group, version, plural }: ResourceType,
  { labelSelector = "", fieldSelector = "" }: Query,
): Failure {
  if (failure.type !== "status" || (failure.status.reason !== "BadRequest" && failure.status.reason !== "NotFound"))
    return failure
  const what = `"${group}/${version}, Resource=${plural}"`
  const selected = `Unable to find ${what} that match label selector ${goQuote(String(labelSelector))}, field selector ${goQuote(String(fieldSelector))}`
  const prefix = labelSelector === "" && fieldSelector === "" ? `Unable to list ${what}` : selected
  return { type: "status", status: { ...failure.status, message: `${prefix}: ${failure.status.message ?? ""}` } }
}

export const isNotFound = (failure: Failure): boolean =>
  failure.type === "status" && failure.status.reason === "NotFound"
export const isConflict = (failure: Failure): boolean =>
  failure.type === "status" && failure.status.reason === "Conflict"

/** The Status of an error response. Synthesizes one if the body is not a Status. */
function statusOf({ status, body }: HttpResponse): Status {
  if (status === 404 && !isFailure(body))
    return failure(404, "NotFound", "the server could not find the requested resource")
  return isFailure(body)
    ? body
    : failure(
        status,
        undefined,
        typeof body === "string" ? body : "the server rejected our request for an unknown reason",
      )
}
