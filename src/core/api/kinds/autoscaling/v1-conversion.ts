import { isObject, type Json, type JsonObject } from "../../../base/json.ts"
import { readJson } from "../../json-text.ts"
import type { ApiObject } from "../../meta.ts"
import { decodeObject } from "../../schema/decode.ts"

// autoscaling/v1 has only a CPU target. The other autoscaling/v2 fields are kept in annotations, so that a round trip
// through a v1 client loses nothing.

const prefix = "autoscaling.alpha.kubernetes.io/"
const carried = ["metrics", "current-metrics", "conditions", "behavior"].map((name) => prefix + name)

const defaultCpuUtilization = 80

/** A v1 field of a metric source, and its path in v2. */
type Fields = Readonly<Record<string, readonly [string, string?]>>

const named: Fields = { metricName: ["metric", "name"] }
const selected: Fields = { selector: ["metric", "selector"] }

/** The sources of a metric's target or of its current value, by the prefix of their v1 fields. */
function sourcesOf(side: "target" | "current"): Readonly<Record<string, Fields>> {
  const average: Fields = { [`${side}AverageValue`]: [side, "averageValue"] }
  const value: Fields = { [`${side}Value`]: [side, "value"] }
  const resource: Fields = { name: ["name"], [`${side}AverageUtilization`]: [side, "averageUtilization"], ...average }
  return {
    object: { target: ["describedObject"], ...named, ...value, ...selected, averageValue: [side, "averageValue"] },
    pods: { ...named, ...average, ...selected },
    resource,
    containerResource: { ...resource, container: ["container"] },
    external: { ...named, metricSelector: ["metric", "selector"], ...value, ...average },
  }
}

const objectAt = (value: Json | undefined, name: string): JsonObject =>
  isObject(value) && isObject(value[name]) ? value[name] : {}
const listOf = (value: Json | undefined): readonly JsonObject[] => (Array.isArray(value) ? value.filter(isObject) : [])

const defined = (fields: Readonly<Record<string, Json | undefined>>): JsonObject =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as JsonObject

function metricToV1(metric: JsonObject, side: "target" | "current"): JsonObject {
  const sources = Object.entries(sourcesOf(side)).filter(([source]) => isObject(metric[source]))
  const converted = sources.map(([source, fields]) => {
    const from = objectAt(metric, source)
    const values = Object.entries(fields).map(([name, [outer, inner]]) => [
      name,
      inner ? objectAt(from, outer)[inner] : from[outer],
    ])
    return [source, defined(Object.fromEntries(values) as JsonObject)]
  })
  return defined({ type: metric["type"], ...(Object.fromEntries(converted) as JsonObject) })
}

function metricToV2(metric: JsonObject, side: "target" | "current"): JsonObject {
  const result: Record<string, Json> = { type: metric["type"] ?? "" }
  for (const [source, fields] of Object.entries(sourcesOf(side))) {
    if (!isObject(metric[source])) continue
    const to: Record<string, Json> = {}
    for (const [name, [outer, inner]] of Object.entries(fields)) {
      const value = metric[source][name]
      if (value !== undefined) to[outer] = inner ? { ...objectAt(to, outer), [inner]: value } : value
    }
    if (side === "target") to["target"] = { type: targetType(objectAt(to, "target")), ...objectAt(to, "target") }
    result[source] = to
  }
  return result
}

const targetType = (target: JsonObject): string =>
  "averageUtilization" in target ? "Utilization" : "averageValue" in target ? "AverageValue" : "Value"

function cpuUtilization(metric: JsonObject, side: "target" | "current"): Json | undefined {
  const resource = objectAt(metric, "resource")
  return metric["type"] === "Resource" && resource["name"] === "cpu"
    ? objectAt(resource, side)["averageUtilization"]
    : undefined
}

const firstCpuUtilization = (metrics: readonly JsonObject[], side: "target" | "current"): Json | undefined =>
  metrics.map((metric) => cpuUtilization(metric, side)).find((value) => value !== undefined)

/** The behavior annotation has Go's field names. */
function withKeys(value: Json, rename: (first: string) => string): Json {
  if (Array.isArray(value)) return value.map((item: Json) => withKeys(item, rename))
  if (!isObject(value)) return value
  const entries = Object.entries(value).map(([key, item]) => [
    rename(key.charAt(0)) + key.slice(1),
    withKeys(item, rename),
  ])
  return Object.fromEntries(entries) as JsonObject
}

function withAnnotations({ metadata }: ApiObject, added: Readonly<Record<string, Json | undefined>>): JsonObject {
  const { annotations: all = {}, ...rest } = metadata
  const annotations = [
    ...Object.entries(all).filter(([name]) => !carried.includes(name)),
    ...Object.entries(defined(added)).map(([name, value]) => [prefix + name, JSON.stringify(value)]),
  ]
  return {
    ...rest,
    ...(annotations.length > 0 && { annotations: Object.fromEntries(annotations) }),
  }
}

const unlessEmpty = (list: readonly Json[]): Json | undefined => (list.length > 0 ? list : undefined)

export function toV1(object: ApiObject): ApiObject {
  const { metrics, behavior, ...spec } = objectAt(object, "spec")
  const { currentMetrics, conditions, ...status } = objectAt(object, "status")
  const others = listOf(metrics).filter((metric) => cpuUtilization(metric, "target") === undefined)
  return {
    kind: object.kind,
    apiVersion: "autoscaling/v1",
    metadata: withAnnotations(object, {
      behavior: behavior && withKeys(behavior, (first) => first.toUpperCase()),
      conditions: unlessEmpty(listOf(conditions)),
      "current-metrics": unlessEmpty(listOf(currentMetrics).map((metric) => metricToV1(metric, "current"))),
      metrics: unlessEmpty(others.map((metric) => metricToV1(metric, "target"))),
    }),
    spec: defined({ ...spec, targetCPUUtilizationPercentage: firstCpuUtilization(listOf(metrics), "target") }),
    status: defined({
      currentReplicas: 0,
      ...status,
      currentCPUUtilizationPercentage: firstCpuUtilization(listOf(currentMetrics), "current"),
    }),
  } as unknown as ApiObject
}

export function toV2(object: ApiObject): ApiObject {
  const annotation = (name: string): Json | undefined => {
    const read = readJson(object.metadata.annotations?.[prefix + name] ?? "")
    return "value" in read ? read.value : undefined
  }
  // An annotation that cannot be parsed is ignored.
  return convertToV2(object, annotation) ?? convertToV2(object, () => undefined) ?? object
}

function convertToV2(object: ApiObject, annotation: (name: string) => Json | undefined): ApiObject | undefined {
  const { targetCPUUtilizationPercentage: target, ...spec } = objectAt(object, "spec")
  const { currentCPUUtilizationPercentage: current, ...status } = objectAt(object, "status")
  const cpu = (side: string, value: Json | undefined): JsonObject[] =>
    value === undefined ? [] : [{ type: "Resource", resource: { name: "cpu", [`${side}AverageUtilization`]: value } }]
  const others = listOf(annotation("metrics"))
  const metrics = [...others, ...cpu("target", target ?? (others.length > 0 ? undefined : defaultCpuUtilization))]
  const currentMetrics = listOf(annotation("current-metrics") ?? cpu("current", current))
  const behavior = annotation("behavior")
  const decoded = decodeObject("autoscaling/v2/HorizontalPodAutoscaler", {
    kind: object.kind,
    apiVersion: "autoscaling/v2",
    metadata: withAnnotations(object, {}),
    spec: defined({
      ...spec,
      metrics: metrics.map((metric) => metricToV2(metric, "target")),
      behavior: behavior && withKeys(behavior, (first) => first.toLowerCase()),
    }),
    status: defined({
      ...status,
      currentMetrics: unlessEmpty(currentMetrics.map((metric) => metricToV2(metric, "current"))),
      conditions: annotation("conditions"),
    }),
  })
  return decoded.ok ? decoded.value.value : undefined
}
