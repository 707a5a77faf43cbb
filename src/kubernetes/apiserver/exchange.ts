import type { ApiObject, Status } from "../../core/api/meta.ts"
import type { Instant } from "../../core/base/instant.ts"
import type { RequestInfo } from "../../core/api/path.ts"
import type { Json } from "../../core/base/json.ts"
import type { HttpRequest } from "../../machine/net/http.ts"
import type { AccessSnapshot } from "./access/snapshot.ts"
import type { AdmissionPlugin, Attributes } from "./admission/plugin.ts"
import type { RequestFlow, RequestArgs } from "./server-calls.ts"
import type { Body } from "./body.ts"
import type { ApiServerConfig } from "./config.ts"
import type { OutputFormat } from "./output-formats.ts"
import type { Resource, Resources } from "./resources.ts"
import type { Claims } from "./services/claims.ts"

/** The stateless parts of a server. */
export interface Server {
  readonly resources: Resources
  readonly admission: readonly AdmissionPlugin[]
}

/** The arguments of the generator (a flow, see `core/sim/flows.ts`) that serves a request. */
export interface ServedArgs extends RequestArgs {
  readonly config: ApiServerConfig
  /** The CustomResourceDefinitions at the time the request arrived. */
  readonly definitions: readonly ApiObject[]
  readonly access: AccessSnapshot
}

/** A routed and decoded request for a resource. */
export interface Exchange {
  readonly server: Server
  readonly config: ApiServerConfig
  readonly access: AccessSnapshot
  readonly request: HttpRequest
  readonly body: Body
  readonly info: RequestInfo
  readonly resource: Resource
  /** The output format that the client requested instead of plain objects. */
  readonly format: OutputFormat | undefined
  /** `?dryRun=All`: do everything except the write. A delete has this in its DeleteOptions instead. */
  readonly dryRun: boolean
  /** Sent as the response's Warning headers. */
  readonly warnings: string[]
  /** The cluster IPs and node ports that the request has allocated or released. */
  readonly claims: Claims
}

/** The result of a handler. "watching" means that a stream is open and no further response is sent. */
export type HandlerResult =
  | {
      readonly type: "answer"
      readonly code: number
      readonly body: Json | ApiObject | Status
      readonly warnings?: readonly string[]
      readonly headers?: Readonly<Record<string, string>>
    }
  | { readonly type: "watching" }
  /** An error with warnings. */
  | { readonly type: "refused"; readonly status: Status; readonly warnings: readonly string[] }

export type Handler = (exchange: Exchange) => RequestFlow<HandlerResult | Status>

export const ok = (body: Json | object, { warnings }: Exchange, code = 200): HandlerResult => ({
  type: "answer",
  code,
  body: body as Json,
  warnings: [...new Set(warnings)],
})

/** Responses that are not API objects: `json` returns JSON, and `text` returns plain text. */
export const json = (body: Json, headers: Readonly<Record<string, string>> = {}): HandlerResult => ({
  type: "answer",
  code: 200,
  body,
  headers,
})
export const text = (body: string, code = 200): HandlerResult => ({
  type: "answer",
  code,
  body,
  headers: { "content-type": "text/plain; charset=utf-8" },
})

/** The response for a path without a handler. */
export const pageNotFound: HandlerResult = Object.freeze(text("404 page not found\n", 404))

/** The admission attributes of the request's write. */
export function attributesOf(
  exchange: Exchange,
  operation: Attributes["operation"],
  object: ApiObject,
  old: ApiObject | undefined,
  now: Instant,
): Attributes {
  const { resource, info, request, dryRun, access, warnings } = exchange
  const { namespace, name } = targetOf(exchange)
  return {
    operation,
    resource,
    subresource: info.subresource,
    namespace,
    name: name || object.metadata.name,
    user: request.user,
    object,
    old,
    now,
    dryRun,
    access,
    podSecurity: exchange.config.podSecurity,
    resources: exchange.server.resources,
    reinvocation: { isNeeded: false, isSecondPass: false, outputs: new Map() },
    warnings,
  }
}

/**
 * The namespace and name of the object in the request path. The namespace is empty for cluster-scoped kinds, even for a
 * Namespace, whose name the path parser puts in both fields.
 */
export const targetOf = ({ resource, info }: Exchange): { namespace: string; name: string } => ({
  namespace: resource.kind.namespaced ? info.namespace : "",
  name: info.name,
})
