import { parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { PodMetrics } from "../../../core/api/kinds/metrics.ts"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { success, type Result } from "../../../core/base/result.ts"
import { minutes, seconds } from "../../../core/base/time.ts"
import { parseDuration } from "../../../core/base/duration.ts"
import { describeTable, type Case, type Row } from "../../../dev/testing/tables.ts"
import { expect, test } from "vitest"
import { evaluateMetric, itemsOf, resourceAmount, valueIn } from "./metrics.ts"
import { averageOf, groupsOf, requestsOf, utilizationOf, type Workload } from "./replicas.ts"
import { customSamplesOf, samplesOf, type MetricValue, type Samples } from "./samples.ts"
import { settings as usual } from "./settings.ts"

/** The settings of upstream's tests. */
const settings = { ...usual, cpuInitialization: minutes(2), initialReadinessDelay: seconds(10) }

/** Stands in for Go's zero time, which is earlier than any other. */
const never = "1970-01-01T00:00:00Z"
const nowOf = ({ recordedAt }: Case): Instant =>
  parseInstant((recordedAt as string | undefined) ?? "2026-11-20T19:38:00Z") as Instant
const numberOf = (value: unknown): number =>
  Number((value as { readonly $int64?: string } | undefined)?.$int64 ?? value ?? 0)
const textOf = (value: unknown): string => (value as { readonly $int64?: string }).$int64 ?? String(value as number)

interface Calculation {
  readonly currentReplicas: number
  readonly expectedReplicas: number
  readonly expectedError?: { readonly $error: string }
  readonly container: string
  readonly tolerances?: Workload["tolerance"]
  readonly resource?: {
    readonly name: string
    readonly requests?: readonly string[]
    readonly levels?: readonly (readonly number[])[]
    readonly podNames?: readonly string[]
    readonly targetUtilization: number
    readonly expectedUtilization: number
    readonly expectedValue: number
  }
  readonly metric?: {
    readonly name: string
    readonly levels: readonly unknown[]
    readonly metricType: number
    readonly singleObject?: JsonObject
    readonly selector?: JsonObject
    readonly targetUsage: unknown
    readonly perPodTargetUsage: unknown
    readonly expectedUsage: unknown
  }
  readonly podReadiness?: readonly string[]
  readonly podStartTime?: readonly string[]
  readonly podPhase?: readonly string[]
  readonly podDeletionTimestamp?: readonly boolean[]
}

/** The Pods of upstream's fixture, each with two containers that have the same requests. */
function podsOf({
  currentReplicas,
  podPhase,
  podReadiness,
  podStartTime,
  podDeletionTimestamp,
  resource,
}: Calculation): readonly Pod[] {
  return Array.from({ length: Math.max(currentReplicas, podPhase?.length ?? 0) }, (_, i) => {
    const request = resource?.requests?.[i]
    const resources = resource && request !== undefined ? { requests: { [resource.name]: request } } : {}
    return {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: `test-pod-${i}`, ...(podDeletionTimestamp?.[i] ? { deletionTimestamp: never } : {}) },
      spec: {
        containers: [
          { name: "container1", resources },
          { name: "container2", resources },
        ],
      },
      status: {
        phase: podPhase?.[i] ?? "Running",
        startTime: podStartTime?.[i] ?? never,
        conditions: [{ type: "Ready", status: podReadiness?.[i] ?? "True" }],
      },
    } as Pod
  })
}

const list = (items: readonly unknown[]): Result<Json> => success({ items } as Json)

/** The response of the fixture's metrics APIs. */
function responseOf({ resource, metric }: Calculation): Result<Json> {
  if (resource)
    return list(
      (resource.levels ?? []).map((levels, i) => ({
        metadata: { name: resource.podNames?.[i] ?? `test-pod-${i}` },
        timestamp: never,
        window: "1m0s",
        containers: levels.map((level, j) => ({ name: `container${j + 1}`, usage: { [resource.name]: `${level}m` } })),
      })),
    )
  return list(
    (metric?.levels ?? []).map((level, i) => ({
      describedObject: { name: `test-pod-${i}` },
      timestamp: never,
      value: `${textOf(level)}m`,
    })),
  )
}

function specOf({ resource, metric, container }: Calculation): Parameters<typeof evaluateMetric>[0] {
  if (resource) {
    const source = {
      name: resource.name,
      target: { type: "Utilization", averageUtilization: resource.targetUtilization },
    }
    return container
      ? { type: "ContainerResource", containerResource: { ...source, container } }
      : { type: "Resource", resource: source }
  }
  const { name = "", selector, metricType = 0, singleObject, targetUsage, perPodTargetUsage } = metric ?? {}
  const identifier = { name, ...(selector ? { selector } : {}) }
  const isShared = metricType === 1 || metricType === 3
  const target = isShared
    ? { type: "AverageValue", averageValue: `${textOf(perPodTargetUsage)}m` }
    : { type: "Value", value: `${textOf(targetUsage)}m` }
  if (metricType < 2)
    return { type: "Object", object: { metric: identifier, describedObject: singleObject as never, target } }
  if (metricType < 4) return { type: "External", external: { metric: identifier, target } }
  return {
    type: "Pods",
    pods: { metric: identifier, target: { type: "AverageValue", averageValue: `${textOf(targetUsage)}m` } },
  }
}

function calculate(row: Calculation, now: Instant): void {
  const {
    currentReplicas: count,
    tolerances = { scaleUp: 0.1, scaleDown: 0.1 },
    expectedError,
    expectedReplicas,
    resource,
    metric,
  } = row
  const workload: Workload = {
    pods: podsOf(row),
    specReplicas: count,
    present: count,
    tolerance: tolerances,
    now,
    settings,
  }
  const found = evaluateMetric(specOf(row), workload, "test-namespace", responseOf(row))
  if (expectedError) return expect(found.ok ? "" : found.error.why).toContain(expectedError.$error)
  const { replicas, status } = found.ok ? found.value : { replicas: found.error.why, status: undefined }
  expect(replicas).toBe(expectedReplicas)
  const current = (status?.resource ?? status?.containerResource ?? status?.pods ?? status?.object ?? status?.external)
    ?.current
  if (resource)
    expect(current).toEqual({
      averageUtilization: resource.expectedUtilization,
      averageValue: resourceAmount(resource.name, resource.expectedValue),
    })
  else expect(current?.averageValue ?? current?.value).toBe(resourceAmount("", numberOf(metric?.expectedUsage)))
}

interface Sampled {
  readonly Value: number
  readonly Timestamp?: string
  readonly Window: string
}
const samplesFrom = (metrics: Readonly<Record<string, Sampled>>): Samples =>
  new Map(
    Object.entries(metrics).map(([name, { Value, Timestamp = never, Window }]) => [
      name,
      { value: Value, at: parseInstant(Timestamp) as Instant, windowMicros: parseDuration(Window) ?? seconds(0) },
    ]),
  )
const valuesFrom = (metrics: Readonly<Record<string, Sampled>>): ReadonlyMap<string, number> =>
  new Map(Object.entries(metrics).map(([name, { Value }]) => [name, Value]))
const sorted = (names: ReadonlySet<string>): readonly string[] => [...names].sort()

interface ClientRow {
  readonly resourceName: string
  readonly container: string
  readonly window: string
  readonly targetTimestamp: number
  readonly metricSelector?: object
  readonly singleObject?: { readonly name: string }
  readonly reportedPodMetrics?: readonly Readonly<Record<string, number>>[]
  readonly reportedMetricPoints?: readonly { readonly level: number; readonly timestamp: number }[]
  readonly desiredMetricValues?: Readonly<Record<string, Sampled>>
  readonly desiredError?: { readonly $error: string }
}

/**
 * Checks how metrics API responses are parsed. The row gives its timestamps as offsets in minutes from a fixed time.
 */
function read(row: ClientRow): void {
  const at = (offset: number): string => `2015-11-10T12:${30 + offset}:00Z`
  const pods = (row.reportedPodMetrics ?? []).map((containers, i) => ({
    metadata: { name: `test-pod-${i}` },
    timestamp: at(row.targetTimestamp),
    window: row.window,
    containers: Object.entries(containers).map(([name, level]) => ({ name, usage: { cpu: `${level}m` } })),
  }))
  const points = (row.reportedMetricPoints ?? []).map(({ level, timestamp }, i) => ({
    describedObject: { name: `test-pod-${i}` },
    timestamp: at(timestamp),
    value: `${level}m`,
  }))
  const expected = row.desiredMetricValues ?? {}
  const api = row.resourceName ? "resource" : row.metricSelector ? "external" : "custom"
  const items = itemsOf<PodMetrics & MetricValue>(list(api === "resource" ? pods : points), api)
  if (!items.ok) return expect(items.error).toContain(row.desiredError?.$error ?? "no error")
  if (row.singleObject) return expect(valueIn(list(points))).toEqual(success(expected[row.singleObject.name]?.Value))
  if (api === "external")
    return expect(items.value.map(({ value }) => value)).toEqual(
      Object.values(expected).map(({ Value }) => `${Value}m`),
    )
  expect(
    api === "resource" ? samplesOf(items.value, row.resourceName, row.container) : customSamplesOf(items.value),
  ).toEqual(samplesFrom(expected))
}

/** The check for each upstream test, matched by name. */
const checks: readonly (readonly [RegExp, (row: never, now: Instant) => void])[] = [
  [
    /^TestBuildQuantity$/,
    ({ resourceName, rawProposal, expected }: { resourceName: string; rawProposal: number; expected: string }) =>
      expect(resourceAmount(resourceName, rawProposal)).toBe(expected),
  ],
  [
    /^TestGroupPods$/,
    (
      row: {
        pods: readonly Pod[]
        metrics: Record<string, Sampled>
        resource: string
        expectReadyPodCount: number
        expectUnreadyPods: readonly string[]
        expectMissingPods: readonly string[]
        expectIgnoredPods: readonly string[]
      },
      now,
    ) => {
      const { ready, unready, missing, ignored } = groupsOf(
        { pods: row.pods, now, settings },
        samplesFrom(row.metrics),
        row.resource,
      )
      expect([ready, sorted(unready), sorted(missing), sorted(ignored)]).toEqual([
        row.expectReadyPodCount,
        row.expectUnreadyPods.toSorted(),
        row.expectMissingPods.toSorted(),
        row.expectIgnoredPods.toSorted(),
      ])
    },
  ],
  [
    /^TestCalculateRequests$/,
    (row: {
      pods: readonly Pod[]
      container: string
      resource: string
      enablePodLevelResources: boolean
      expectedRequests: Record<string, number>
      expectedError?: { readonly $error: string }
    }) => {
      const pods = row.enablePodLevelResources
        ? row.pods
        : row.pods.map((pod) => ({ ...pod, spec: { ...pod.spec, resources: {} } }))
      const requests = requestsOf(pods, row.container, row.resource)
      if (row.expectedError) expect(requests.ok ? "" : requests.error).toContain(row.expectedError.$error)
      else expect(requests.ok && Object.fromEntries(requests.value)).toEqual(row.expectedRequests)
    },
  ],
  [/^TestRESTClient/, read],
  [
    /^TestGetResourceUtilizationRatio/,
    (row: {
      metrics: Record<string, Sampled>
      requests: Record<string, number>
      targetUtilization: number
      expectedUtilizationRatio: number
      expectedCurrentUtilization: number
      expectedRawAverageValue: number
      expectedErr?: unknown
    }) => {
      const found = utilizationOf(valuesFrom(row.metrics), new Map(Object.entries(row.requests)), row.targetUtilization)
      expect(found).toEqual(
        row.expectedErr === undefined
          ? success({
              ratio: row.expectedUtilizationRatio,
              utilization: row.expectedCurrentUtilization,
              usage: row.expectedRawAverageValue,
            })
          : expect.objectContaining({ ok: false }),
      )
    },
  ],
  [
    /^TestGetMetricUsageRatio/,
    (row: {
      metrics: Record<string, Sampled>
      targetUsage: number
      expectedUsageRatio: number
      expectedCurrentUsage: number
    }) =>
      expect(averageOf(valuesFrom(row.metrics), row.targetUsage)).toEqual({
        ratio: row.expectedUsageRatio,
        usage: row.expectedCurrentUsage,
      }),
  ],
  [
    /./,
    (row: Calculation & { readonly replicaCalcTestCase?: Calculation }, now) =>
      calculate(row.replicaCalcTestCase ?? row, now),
  ],
]

describeTable("hpa-replica-calculator", (cases) => {
  test.each(cases.map((item) => [`${item.id}${item.case === undefined ? "" : `: ${item.case}`}`, item] as const))(
    "%s",
    (_id, item) => {
      const check = checks.find(([name]) => name.test(item.test ?? ""))?.[1] as (row: Row, now: Instant) => void
      check(item.value as Row, nowOf(item))
    },
  )
})
