// Turns a call of the SDK's client into an API request.
import { collectionPath, objectPath, queryText } from "../../core/api/path.ts"
import { textAt } from "../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { refusal, success, type Result } from "../../core/base/result.ts"
import type { RequestOptions } from "../client/api-client.ts"
import { typeIn, type Resource, type TypeMeta } from "./resources.ts"

const signatures = {
  get: "client.get(type, { namespace, name })",
  list: "client.list(type, { namespace, labelSelector })",
  create: "client.create(object)",
  update: "client.update(object)",
  patch: "client.patch(object, mergePatch)",
  apply: "client.apply(object)",
  delete: "client.delete(object)",
  updateStatus: "client.updateStatus(object)",
  event: 'client.event(object, "Normal" or "Warning", reason, message)',
}

export type Method = keyof typeof signatures

/** A call whose arguments have been checked. */
export interface Call {
  readonly method: Method
  readonly type: TypeMeta
  /** Empty if the call gives none. */
  readonly namespace: string
  readonly name: string
  readonly body?: JsonObject
  readonly labelSelector?: string
}

/** The operator that makes a call. */
export interface Caller {
  readonly name: string
  readonly namespace: string
  /** The time in RFC 3339. */
  readonly time: string
}

const maxDepth = 100

const isTooDeep = (value: Json | undefined, depth = 0): boolean =>
  typeof value === "object" &&
  value !== null &&
  (depth > maxDepth || Object.values(value).some((each) => isTooDeep(each, depth + 1)))

export function parseCall(message: JsonObject, caller: Caller): Result<Call> {
  const method = textAt(message, "method") as Method
  if (!Object.hasOwn(signatures, method)) return refusal(`client.${method} is not a function`)
  const args: readonly Json[] = Array.isArray(message["args"]) ? message["args"] : []
  const call = isTooDeep(args)
    ? `an argument is nested more than ${maxDepth} levels deep`
    : callOf(method, args, caller)
  return typeof call === "string" ? refusal(`${signatures[method]}: ${call}`) : success(call)
}

function callOf(method: Method, [first, second, ...rest]: readonly Json[], caller: Caller): Call | string {
  const type = typeIn(first)
  if (!type || !isObject(first)) return "the first argument needs a valid apiVersion and kind; is an await missing?"
  const isRead = method === "get" || method === "list"
  const location = isRead ? (second ?? {}) : (first["metadata"] ?? {})
  if (!isObject(location)) return `${isRead ? "the second argument" : "metadata"} must be an object`
  const [namespace, name] = [textAt(location, "namespace"), textAt(location, "name")]
  if (name === "" && method !== "list" && method !== "create")
    return `${isRead ? "name" : "metadata.name"} must be a string that is not empty`
  if (/[^a-z\d-]/.test(namespace)) return `invalid namespace ${JSON.stringify(namespace)}`
  if (/[^ -~]/.test(name)) return `invalid name ${JSON.stringify(name)}`
  const target = { method, type, namespace, name }
  switch (method) {
    case "get":
    case "delete":
      return target
    case "list": {
      const { labelSelector = "" } = location
      if (typeof labelSelector !== "string" || /[^ -~]/.test(labelSelector))
        return 'labelSelector must be a string such as "app=web"'
      return labelSelector === "" ? target : { ...target, labelSelector }
    }
    case "patch":
      return isObject(second) ? { ...target, body: second } : "the patch must be an object"
    case "event":
      return eventCall(target, textAt(location, "uid"), [second, ...rest], caller)
    default:
      return { ...target, body: first }
  }
}

function eventCall(about: Call, uid: string, args: readonly (Json | undefined)[], caller: Caller): Call | string {
  const [type, reason, message] = args
  if (type !== "Normal" && type !== "Warning") return "invalid event type"
  if (typeof reason !== "string" || typeof message !== "string") return "the reason and the message must be strings"
  const namespace = about.namespace || "default"
  const eventType = { apiVersion: "v1", kind: "Event" }
  const body = {
    ...eventType,
    metadata: { namespace, generateName: `${about.name}.` },
    involvedObject: { ...about.type, namespace: about.namespace, name: about.name, uid },
    type,
    reason,
    message,
    source: { component: caller.name },
    firstTimestamp: caller.time,
    lastTimestamp: caller.time,
    count: 1,
  }
  return { method: "event", type: eventType, namespace, name: "", body }
}

/** The namespace in a call's path: by default the operator's own, except that a list then covers all namespaces. */
export const namespaceOf = ({ method, namespace }: Call, { namespaced }: Resource, caller: Caller): string =>
  !namespaced ? "" : namespace || (method === "list" ? "" : caller.namespace)

export function requestOf(call: Call, resource: Resource, caller: Caller): RequestOptions {
  const { method, name, body = {}, labelSelector } = call
  const namespace = namespaceOf(call, resource, caller)
  const [collection, path] = [collectionPath(resource, namespace), objectPath(resource, namespace, name)]
  switch (method) {
    case "get":
      return { method: "GET", path }
    case "list":
      return { method: "GET", path: collection + queryText({ labelSelector }) }
    case "create":
    case "event":
      return { method: "POST", path: collection, body }
    case "update":
      return { method: "PUT", path, body }
    case "updateStatus":
      return { method: "PUT", path: `${path}/status`, body }
    case "patch":
      return { method: "PATCH", path, body, contentType: "application/merge-patch+json" }
    case "apply": {
      const query = queryText({ fieldManager: caller.name, force: true })
      return { method: "PATCH", path: path + query, body, contentType: "application/apply-patch+yaml" }
    }
    case "delete":
      return { method: "DELETE", path }
  }
}
