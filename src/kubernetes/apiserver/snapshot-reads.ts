import { matchesFields, parseFieldSelector } from "../../core/api/field-selectors.ts"
import type { Instant } from "../../core/base/instant.ts"
import { parseLabelSelector } from "../../core/api/label-parser.ts"
import type { ApiObject, Status } from "../../core/api/meta.ts"
import { first, requestInfo, type RequestInfo } from "../../core/api/path.ts"
import { matches } from "../../core/api/selectors.ts"
import { badRequest, failure, isFailure, noSuchResource, notFound } from "../../core/api/status.ts"
import type { Json, JsonObject } from "../../core/base/json.ts"
import type { HttpRequest, HttpResponse } from "../../machine/net/http.ts"
import { discoveryOf } from "./discovery/discovery.ts"
import { convertBody, outputFormatOf, isOutputFormat } from "./output-formats.ts"
import { negotiate } from "./negotiate.ts"
import type { Resource, Resources } from "./resources.ts"

/** A fixed set of objects: etcd's contents at one moment of the simulation, or a test fixture. */
export interface ObjectSnapshot {
  /** The etcd revision of the snapshot, or "" if it has none. */
  readonly revision: string
  /** The objects of a resource, in key order. An empty namespace means all namespaces. */
  under(resource: Resource, namespace: string): readonly ApiObject[]
  at(resource: Resource, namespace: string, name: string): ApiObject | undefined
}

/**
 * Serves a read-only request from a snapshot, as an API server would: discovery, gets, and lists with label and field
 * selectors, in any output format.
 */
export function serveSnapshot(
  resources: Resources,
  objects: ObjectSnapshot,
  { method, path, headers }: Pick<HttpRequest, "method" | "path" | "headers">,
  now: Instant,
): HttpResponse {
  const body =
    method === "GET"
      ? read(resources, objects, requestInfo(method, path), headers["accept"], now)
      : failure(405, "MethodNotAllowed", "this view of the cluster is read-only")
  return {
    status: isFailure(body) ? (body.code ?? 500) : 200,
    headers: { "content-type": "application/json" },
    body,
  }
}

function read(
  resources: Resources,
  objects: ObjectSnapshot,
  info: RequestInfo,
  accept: string | undefined,
  now: Instant,
): Json | Status {
  if (!info.isResourceRequest) return discoveryOf(resources.registry).aggregated.get(info.path) ?? noSuchResource()
  const resource = resources.of(info)
  if (!resource || !["", "status"].includes(info.subresource)) return noSuchResource()
  const media = negotiate(accept, { types: ["application/json"], allows: isOutputFormat })
  const format = isFailure(media) ? media : outputFormatOf(media, info, resource.kind)
  if (isFailure(format)) return format
  const body =
    info.name === "" || info.verb === "list"
      ? list(objects, info, resource)
      : (objects.at(resource, info.namespace, info.name) ?? notFound(resource.name, info.name))
  return format && !isFailure(body) ? convertBody(resource, format, body as JsonObject, now) : (body as unknown as Json)
}

function list(
  objects: ObjectSnapshot,
  { namespace, labelSelector, fieldSelector, query }: RequestInfo,
  resource: Resource,
): object {
  const labels = parseLabelSelector(labelSelector || (first(query, "labelSelector") ?? ""))
  if (!labels.ok) return badRequest(labels.error)
  const fields = parseFieldSelector(fieldSelector || (first(query, "fieldSelector") ?? ""))
  if (!fields.ok) return badRequest(fields.error)
  const { kind } = resource
  const items = objects
    .under(resource, namespace)
    .filter((object) => matches(labels.value, object.metadata.labels) && matchesFields(kind, fields.value, object))
  return { kind: kind.listKind, apiVersion: kind.apiVersion, metadata: { resourceVersion: objects.revision }, items }
}
