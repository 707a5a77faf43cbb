import { instant, parseInstant } from "../../../core/base/instant.ts"
import { crdLifecycle } from "../../../core/api/custom-resources/definition-lifecycle.ts"
import { parseLabelSelector } from "../../../core/api/label-parser.ts"
import { matches } from "../../../core/api/selectors.ts"
import type { Kind } from "../../../core/api/kind.ts"
import { builtinRegistry, pod as podKind } from "../../../core/api/kinds/index.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { fieldsOf, type ApiObject } from "../../../core/api/meta.ts"
import { definitionAt, definitionOf } from "../../../core/api/schema/definition.ts"
import { assert } from "../../../core/base/assert.ts"
import type { RecordType } from "../../../core/cel/types.ts"
import { listOf } from "../../../core/cel/types.ts"
import { conditionOf, listAt, numberAt, text, textAt } from "../../../core/base/json-path.ts"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import { NoValue } from "../../../core/cel/values.ts"
import type { EtcdReader } from "./cluster-reader.ts"

/**
 * The shorthand fields, such as `pod.ready`, that a scenario's CEL expressions can read. The full API object is in
 * `object`.
 */
interface Facts {
  readonly type: RecordType
  /** `now` is in microseconds since 1970, and is used to compute ages. */
  readonly of: (object: JsonObject, now: number) => { readonly [field: string]: Json }
}

export const kindNamed = (name: string): Kind => {
  const kind = builtinRegistry.byName(name)
  assert(kind, `there is no kind ${name}`)
  return kind
}

export const kinds = {
  pods: kindNamed("pods"),
  nodes: kindNamed("nodes"),
  namespaces: kindNamed("namespaces"),
  deployments: kindNamed("deployments"),
  statefulSets: kindNamed("statefulsets"),
  daemonSets: kindNamed("daemonsets"),
  replicaSets: kindNamed("replicasets"),
  services: kindNamed("services"),
  volumes: kindNamed("persistentvolumes"),
  leases: kindNamed("leases"),
  endpointSlices: kindNamed("endpointslices"),
  events: kindNamed("events"),
  definitions: kindNamed("customresourcedefinitions"),
}

/** The error of an expression that reads objects while etcd is down. */
export const etcdDown = "objects cannot be read while etcd is down"

const registryWith = derived((definition: ApiObject) => crdLifecycle.extend(builtinRegistry, [definition]))

/** A built-in or custom kind, by any name that kubectl accepts: "Deployment", "deploy", "deployments.apps". */
export function kindOf(store: EtcdReader, name: string): Kind | NoValue {
  const lower = name.toLowerCase()
  const kind =
    builtinRegistry.byName(lower) ??
    store.objects(kinds.definitions).flatMap((definition) => registryWith(definition).byName(lower) ?? [])[0]
  return kind ?? new NoValue(`there is no kind ${name}`)
}

/** The objects that match a label selector, or the selector's syntax error. */
export function selected(objects: readonly ApiObject[], selector: string): readonly ApiObject[] | NoValue {
  if (selector === "") return objects
  const read = parseLabelSelector(selector)
  return read.ok ? objects.filter(({ metadata }) => matches(read.value, metadata.labels)) : new NoValue(read.error)
}

const statusColumn = podKind.columns.find(({ name }) => name === "Status")

export const condition = (object: JsonObject, type: string): string => textAt(conditionOf(object, type), "status")

const ageOf = (time: string, now: number): number => Math.max(0, now - (parseInstant(time) ?? now))

/**
 * Fills in the status counts that the API omits at 0, as a typed client would: a Deployment without ready Pods has
 * `readyReplicas` 0.
 */
export const withZeros = derived((object: ApiObject): JsonObject => {
  const fields = fieldsOf(object) as JsonObject
  const schema = builtinRegistry.byKind(object.apiVersion, object.kind)?.schema
  const type = schema ? definitionOf(schema).fields.get("status")?.type : undefined
  if (type?.is !== "ref") return fields
  const counts = [...definitionAt(type.number).fields.values()].filter(
    ({ writing, type: { is } }) => writing === "said" && (is === "int32" || is === "int64"),
  )
  return {
    ...fields,
    status: {
      ...Object.fromEntries(counts.map(({ name }) => [name, 0])),
      ...(fields["status"] as JsonObject | undefined),
    },
  }
})

export const podFacts: Facts = {
  type: {
    name: "pod",
    fields: {
      name: "string",
      node: "string",
      phase: "string",
      ready: "bool",
      terminating: "bool",
      restarts: "int",
      ip: "string",
      reason: "string",
      object: "dyn",
    },
  },
  of: derived((pod: JsonObject) => ({
    name: textAt(pod, "metadata", "name"),
    node: textAt(pod, "spec", "nodeName"),
    phase: textAt(pod, "status", "phase"),
    ready: condition(pod, "Ready") === "True",
    terminating: textAt(pod, "metadata", "deletionTimestamp") !== "",
    restarts: listAt(pod, "status", "containerStatuses").reduce(
      (sum, status) => sum + numberAt(status, "restartCount"),
      0,
    ),
    ip: textAt(pod, "status", "podIP"),
    reason: text(statusColumn?.of(pod as Pod, instant(0))),
    object: pod,
  })),
}

export const nodeFacts: Facts = {
  type: {
    name: "node",
    fields: {
      name: "string",
      zone: "string",
      ready: "string",
      taints: listOf("string"),
      unschedulable: "bool",
      object: "dyn",
    },
  },
  of: derived((node: JsonObject) => ({
    name: textAt(node, "metadata", "name"),
    zone: textAt(node, "metadata", "labels", "topology.kubernetes.io/zone"),
    ready: condition(node, "Ready") || "Unknown",
    taints: listAt(node, "spec", "taints").map((taint) => textAt(taint, "key")),
    unschedulable: (node["spec"] as JsonObject | undefined)?.["unschedulable"] === true,
    object: node,
  })),
}

export const leaseFacts: Facts = {
  type: { name: "lease", fields: { age: "duration", holder: "string", object: "dyn" } },
  of: (lease, now) => ({
    age: ageOf(textAt(lease, "spec", "renewTime"), now),
    holder: textAt(lease, "spec", "holderIdentity"),
    object: lease,
  }),
}

export const eventFacts: Facts = {
  type: {
    name: "event",
    fields: {
      type: "string",
      reason: "string",
      regarding: "string",
      message: "string",
      count: "int",
      age: "duration",
      object: "dyn",
    },
  },
  of: (event, now) => ({
    type: textAt(event, "type"),
    reason: textAt(event, "reason"),
    regarding: `${textAt(event, "involvedObject", "kind")}/${textAt(event, "involvedObject", "name")}`,
    message: textAt(event, "message"),
    count: Math.max(1, numberAt(event, "count")),
    age: ageOf(
      textAt(event, "lastTimestamp") || textAt(event, "eventTime") || textAt(event, "metadata", "creationTimestamp"),
      now,
    ),
    object: event,
  }),
}

/** A summary of a Service's EndpointSlices. */
export const endpointsType: RecordType = {
  name: "endpoints",
  fields: { ready: "int", serving: "int", terminating: "int", addresses: listOf("string") },
}

export function endpointsOf(slices: readonly ApiObject[], service: string): { readonly [field: string]: Json } {
  const own = slices.filter(({ metadata }) => metadata.labels?.["kubernetes.io/service-name"] === service)
  const endpoints = own.flatMap((slice) => listAt(slice, "endpoints"))
  const withCondition = (name: string, otherwise: boolean): readonly JsonObject[] =>
    endpoints.filter(({ conditions }) => ((conditions as JsonObject | undefined)?.[name] ?? otherwise) === true)
  const ready = withCondition("ready", true)
  return {
    ready: ready.length,
    serving: withCondition("serving", true).length,
    terminating: withCondition("terminating", false).length,
    addresses: ready.flatMap(({ addresses }) =>
      Array.isArray(addresses) ? (addresses as readonly string[]).slice(0, 1) : [],
    ),
  }
}
