import { goQuote } from "../api/go-text.ts"
import type { ResourceType } from "../api/resource-type.ts"
import type { ApiObject, List, Status } from "../api/meta.ts"
import { isPathSegment } from "../api/names.ts"
import { collectionPath, objectPath, queryText } from "../api/path.ts"
import { failure, isFailure } from "../api/status.ts"
import { isObject, type Json, type JsonObject } from "../base/json.ts"
import type { Micros } from "../base/time.ts"
import { streamProtocol } from "../net/exec.ts"
import type { HttpResponse } from "../net/http.ts"
import { complain, type Outcome, type Request, type Run } from "../command-kit/asks.ts"
import { CommandError, type Trouble } from "../command-kit/errors.ts"
import type { Connection } from "./kubeconfig.ts"

export type Query = Parameters<typeof queryText>[0]
export type Attempt = { readonly ok: true; readonly body: Json } | { readonly ok: false; readonly trouble: Trouble }

/** How an object is wanted. */
export interface Wanted {
  readonly accept?: string
  readonly query?: Query
  readonly subresource?: string
}

/** How many objects a list brings at once. */
const chunk = 500

/** One command's requests: says what the server warns of, once each, and knows what its refusals look like. */
export class Client {
  readonly #connection: Connection
  readonly #warned = new Set<string>()

  constructor(connection: Connection) {
    this.#connection = connection
  }

  /** "https://10.0.0.10:6443" */
  get server(): string {
    return this.#connection.endpoint.server
  }

  /** How long a request may take, its stream too; undefined without a limit. */
  get limit(): Micros | undefined {
    return this.#connection.withinMicros
  }

  /** Sends a request; what goes wrong is a value. */
  *attempt(method: Request["method"], path: string, body?: Json, contentType?: string): Run<Attempt> {
    const outcome = (yield { type: "http", request: this.#request(method, path, { body, contentType }) }) as Outcome
    const location = "error" in outcome || outcome.status !== 301 ? undefined : outcome.headers["location"]
    // The proxy subresources redirect to the same path with a trailing slash.
    if (method === "GET" && location?.startsWith("/") && location !== path) return yield* this.attempt(method, location)
    return yield* this.#judge(outcome)
  }

  /** Sends another program's request with this client's credentials. */
  *relay(method: Request["method"], path: string, headers: Request["headers"], body: string | undefined): Run<Outcome> {
    const request = this.#request(method, path, { body })
    return (yield {
      type: "http",
      request: { ...request, headers: { ...this.#connection.headers, ...headers } },
    }) as Outcome
  }

  /** Creates an object. Exported manifests have a resourceVersion, which is dropped. Upstream: resource.Helper.Create. */
  *create(path: string, object: JsonObject): Run<Attempt> {
    if (!isObject(object["metadata"])) return yield* this.attempt("POST", path, object)
    const { resourceVersion: _exported, ...metadata } = object["metadata"]
    return yield* this.attempt("POST", path, { ...object, metadata })
  }

  /** Reads something in the first of these forms that the server has; what goes wrong is a value. */
  *fetch(path: string, accept: string): Run<Attempt> {
    return yield* this.#judge((yield { type: "http", request: this.#request("GET", path, { accept }) }) as Outcome)
  }

  /** Opens the one stream that a command may have open; gives its head. */
  *watch(path: string, accept = "application/json"): Run<Attempt> {
    return yield* this.#judge((yield { type: "watch", request: this.#request("GET", path, { accept }) }) as Outcome)
  }

  /** The same for a stream that goes both ways: see the ask "upload". */
  *upgrade(path: string): Run<Attempt> {
    const request = this.#request("POST", path, {})
    return yield* this.#judge(
      (yield {
        type: "watch",
        request: { ...request, headers: { ...request.headers, upgrade: streamProtocol } },
      }) as Outcome,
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

  *#judge(outcome: Outcome): Run<Attempt> {
    if ("error" in outcome)
      return {
        ok: false,
        trouble: { type: "unreachable", server: this.#connection.endpoint.server, error: outcome.error },
      }
    yield* this.#warn(outcome)
    const { status, body } = outcome
    return status < 400 ? { ok: true, body } : { ok: false, trouble: { type: "status", status: statusOf(outcome) } }
  }

  /** Sends a request; what goes wrong ends the command. */
  *send(method: Request["method"], path: string, body?: Json, contentType?: string): Run<Json> {
    const attempt = yield* this.attempt(method, path, body, contentType)
    if (!attempt.ok) throw new CommandError([attempt.trouble])
    return attempt.body
  }

  /** An object, or what is acceptable instead; where it is missing because its namespace is, that is said instead. */
  *get(
    kind: ResourceType,
    namespace: string,
    name: string,
    { accept = "application/json", query = {}, subresource = "" }: Wanted = {},
  ): Run<Attempt> {
    const unsayable = whyNoName(name)
    if (unsayable) return { ok: false, trouble: unsayable }
    const attempt = yield* this.fetch(objectPath(kind, namespace, name, subresource) + queryText(query), accept)
    if (attempt.ok || !isMissing(attempt.trouble) || !kind.namespaced || namespace === "default") return attempt
    const home = yield* this.attempt("GET", `/api/v1/namespaces/${encodeURIComponent(namespace)}`)
    return !home.ok && isMissing(home.trouble) ? home : attempt
  }

  /** All objects of a kind, a chunk at a time; of every namespace where none is named. */
  *list(kind: ResourceType, namespace: string, query: Query = {}): Run<List<ApiObject>> {
    const [first, ...more] = (yield* this.pages(kind, namespace, query)) as unknown as readonly [
      List<ApiObject>,
      ...List<ApiObject>[],
    ]
    return more.length === 0 ? first : { ...first, items: [first, ...more].flatMap(({ items }) => items) }
  }

  /** The same as the answers that bring them, in what is acceptable. */
  *pages(kind: ResourceType, namespace: string, query: Query, accept = "application/json"): Run<readonly Json[]> {
    const pages: Json[] = []
    for (let from: string | undefined; ;) {
      const answer = yield* this.fetch(
        collectionPath(kind, namespace) +
          queryText({ limit: chunk, ...query, ...(from === undefined ? {} : { continue: from }) }),
        accept,
      )
      if (!answer.ok) throw new CommandError([whatWasSought(answer.trouble, kind, query)])
      pages.push(answer.body)
      from = (answer.body as unknown as List<ApiObject>).metadata.continue || undefined
      if (from === undefined) return pages
    }
  }

  *#warn({ headers }: HttpResponse): Run<void> {
    for (const [, quoted = '""'] of (headers["warning"] ?? "").matchAll(/299 \S+ ("(?:[^"\\]|\\.)*")/g)) {
      if (this.#warned.has(quoted)) continue
      this.#warned.add(quoted)
      yield* complain(`Warning: ${JSON.parse(quoted) as string}\n`)
    }
  }
}

/** Why an object of that name can't be asked for: an empty one would be the address of all of them. Upstream: client-go's Request.Name. */
export function whyNoName(name: string): Trouble | undefined {
  if (name === "") return { type: "text", message: "resource name may not be empty" }
  const reasons = isPathSegment(name)
  return reasons.length === 0
    ? undefined
    : { type: "text", message: `invalid resource name ${goQuote(name)}: [${reasons.join(" ")}]` }
}

/** A refused list says what it was a list of. */
function whatWasSought(
  trouble: Trouble,
  { group, version, plural }: ResourceType,
  { labelSelector = "", fieldSelector = "" }: Query,
): Trouble {
  if (trouble.type !== "status" || (trouble.status.reason !== "BadRequest" && trouble.status.reason !== "NotFound"))
    return trouble
  const what = `"${group}/${version}, Resource=${plural}"`
  const selected = `Unable to find ${what} that match label selector ${goQuote(String(labelSelector))}, field selector ${goQuote(String(fieldSelector))}`
  const lead = labelSelector === "" && fieldSelector === "" ? `Unable to list ${what}` : selected
  return { type: "status", status: { ...trouble.status, message: `${lead}: ${trouble.status.message ?? ""}` } }
}

export const isMissing = (trouble: Trouble): boolean =>
  trouble.type === "status" && trouble.status.reason === "NotFound"
export const isConflict = (trouble: Trouble): boolean =>
  trouble.type === "status" && trouble.status.reason === "Conflict"

/** The Status of a refusal; one of our own where the body is none. */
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
