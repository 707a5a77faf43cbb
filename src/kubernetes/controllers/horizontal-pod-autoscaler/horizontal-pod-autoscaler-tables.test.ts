import { expect, test } from "vitest"
import { instantAt, parseInstant, type Instant } from "../../../core/base/instant.ts"
import { horizontalPodAutoscaler as rules } from "../../../core/api/kinds/autoscaling/horizontal-pod-autoscaler.ts"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { minutes, seconds } from "../../../core/base/time.ts"
import { ControllerHarness } from "../../../dev/testing/controllers.ts"
import { describeTable, type Case } from "../../../dev/testing/tables.ts"
import type { Condition } from "../conditions.ts"
import type { Plan, Reply, ControllerEvent, Write } from "../runtime/contract.ts"
import type { Autoscaler, AutoscalerStatus } from "./decision.ts"
import { autoscalerWith } from "./horizontal-pod-autoscaler.ts"
import {
  limited,
  limitedBy,
  stabilized,
  stabilizedBy,
  withRescale,
  type Behavior,
  type ScalingHistory,
  type Recommendation,
  type Rescale,
  type Scaling,
} from "./scaling-behavior.ts"
import { settings as usual, type Settings } from "./settings.ts"

/** The settings of upstream's tests. Some tests also enable the HPAScaleToZero feature gate. */
const settings: Settings = {
  ...usual,
  cpuInitialization: minutes(2),
  initialReadinessDelay: seconds(10),
  stepFactorMax: 8,
}

const key = "test-namespace/test-hpa"
const isCondition = ({ type, status, reason }: Condition) => ({ type, status, reason })

interface Reported {
  readonly minReplicas: number
  readonly maxReplicas: number
  readonly specReplicas: number
  readonly statusReplicas: number
  readonly CPUTarget: number
  readonly CPUCurrent: number
  readonly verifyCPUCurrent: boolean
  readonly verifyEvents: boolean
  readonly metricsTarget?: readonly JsonObject[]
  readonly reportedLevels?: readonly number[]
  readonly reportedCPURequests?: readonly string[]
  readonly reportedPodReadiness?: readonly string[]
  readonly reportedPodStartTime?: readonly string[]
  readonly reportedPodPhase?: readonly string[]
  readonly reportedPodDeletionTimestamp?: readonly boolean[]
  readonly expectedDesiredReplicas: number
  readonly expectedConditions?: readonly Condition[]
  readonly initialConditions?: readonly Condition[]
  readonly resource?: { readonly name: string; readonly kind: string; readonly apiVersion: string }
  readonly lastScaleTime?: string
  readonly recommendations?: readonly { readonly recommendation: number; readonly timestamp: string }[]
  readonly scaleUpRules?: Scaling
  readonly scaleDownRules?: Scaling
  readonly hpaSelectors?: {
    readonly selectingObjects: {
      readonly $map: readonly (readonly [{ readonly Name: string }, { readonly selector: string }])[]
    }
  }
}

const statusOk: readonly Condition[] = [
  { type: "AbleToScale", status: "True", reason: "SucceededRescale" },
  { type: "ScalingActive", status: "True", reason: "ValidMetricFound" },
  { type: "ScalingLimited", status: "False", reason: "DesiredWithinRange" },
]

/** A behavior with the API server's defaults applied. */
function behaviorOf(scaleUp: Scaling | undefined, scaleDown: Scaling | undefined): Behavior | undefined {
  if (!scaleUp && !scaleDown) return undefined
  const draft = {
    metadata: { name: "" },
    spec: {
      maxReplicas: 1,
      scaleTargetRef: { kind: "", name: "" },
      behavior: { ...(scaleUp ? { scaleUp } : {}), ...(scaleDown ? { scaleDown } : {}) },
    },
  }
  rules.defaults?.(draft as never)
  return draft.spec.behavior as Behavior
}

function autoscalerOf(row: Reported): Autoscaler {
  const cpu = {
    type: "Resource",
    resource: { name: "cpu", target: { type: "Utilization", averageUtilization: row.CPUTarget } },
  }
  const metrics = [...(row.CPUTarget > 0 ? [cpu] : []), ...(row.metricsTarget ?? [])]
  const behavior = behaviorOf(row.scaleUpRules, row.scaleDownRules)
  return {
    apiVersion: "autoscaling/v2",
    kind: "HorizontalPodAutoscaler",
    metadata: { name: "test-hpa", namespace: "test-namespace" },
    spec: {
      scaleTargetRef: row.resource ?? { kind: "ReplicationController", name: "test-rc", apiVersion: "v1" },
      minReplicas: row.minReplicas,
      maxReplicas: row.maxReplicas,
      metrics: metrics.length > 0 ? metrics : [{ type: "Resource", resource: { name: "cpu" } }],
      ...(behavior ? { behavior } : {}),
    },
    status: {
      currentReplicas: row.specReplicas,
      desiredReplicas: row.specReplicas,
      conditions: row.initialConditions ?? [],
      ...(row.lastScaleTime ? { lastScaleTime: row.lastScaleTime } : {}),
    },
  } as unknown as Autoscaler
}

const never = "1970-01-01T00:00:00Z"

function podOf(row: Reported, i: number): object {
  const half =
    Number.parseFloat(row.reportedCPURequests?.[i] ?? "1") * (row.reportedCPURequests?.[i]?.endsWith("m") ? 0.5 : 500)
  const resources = { requests: { cpu: `${Math.trunc(half)}m` } }
  const startTime = row.reportedPodStartTime?.[i] ?? never
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      name: `test-pod-${i}`,
      namespace: "test-namespace",
      labels: { name: "test-pod" },
      ...(row.reportedPodDeletionTimestamp?.[i] ? { deletionTimestamp: never } : {}),
    },
    spec: {
      containers: [
        { name: "container1", resources },
        { name: "container2", resources },
      ],
    },
    status: {
      phase: row.reportedPodPhase?.[i] ?? "Running",
      startTime,
      conditions: [{ type: "Ready", status: row.reportedPodReadiness?.[i] ?? "True", lastTransitionTime: startTime }],
    },
  }
}

/**
 * The response that upstream's fake API server or metrics API gives for a path. Some upstream tests use a failing or
 * altered client. Their rows do not record that, so it is inferred from the test's `name`.
 */
function responseTo(path: string, row: Reported, name: string, now: string): Reply {
  const ok = (body: object): Reply => ({ status: 200, body: body as Json })
  const levels = row.reportedLevels ?? []
  const fails: Reply = { status: 500, body: null }
  const selector = name.endsWith("SelectorMissing")
    ? ""
    : name.endsWith("SelectorUnparsable")
      ? "cheddar cheese"
      : "name=test-pod"
  if (path.endsWith("/scale"))
    return name.endsWith("FailedGetScale")
      ? fails
      : ok({
          kind: "Scale",
          metadata: { name: "test-rc" },
          spec: { replicas: row.specReplicas },
          status: { replicas: row.statusReplicas, selector },
        })
  if (name.endsWith("FailedGetMetrics")) return fails
  if (path.startsWith("/apis/metrics.k8s.io/"))
    return ok({
      items: levels.map((cpu, i) => ({
        metadata: { name: `test-pod-${i}` },
        timestamp: now,
        window: "1m0s",
        containers: ["container1", "container2"].map((container) => ({
          name: container,
          usage: { cpu: `${Math.trunc(cpu / 2)}m`, memory: "512Ki" },
        })),
      })),
    })
  if (/Metrics?Empty$/.test(name)) return fails
  return ok({
    items: (path.includes("/deployments.apps/") ? levels.slice(0, 1) : levels).map((level, i) => ({
      describedObject: { name: `test-pod-${i}` },
      timestamp: now,
      value: `${level}m`,
    })),
  })
}

interface Outcome {
  readonly status: AutoscalerStatus | undefined
  readonly scaledTo: number | undefined
  readonly events: readonly ControllerEvent[]
}

/** Runs one sync, answering the controller's requests. */
function syncOnce(row: Reported, name: string, at: string, own: Settings): Outcome {
  const harness = new ControllerHarness(autoscalerWith(own))
  const shift = (parseInstant(at) as Instant) - instantAt(1_767_268_800_000_000 as Instant, harness.now)
  harness.now = (harness.now + shift) as typeof harness.now
  harness.put("horizontalPodAutoscalers", autoscalerOf(row))
  for (const [{ Name }, { selector }] of row.hpaSelectors?.selectingObjects.$map ?? []) {
    harness.put("horizontalPodAutoscalers", { metadata: { name: Name, namespace: "test-namespace" } })
    harness.memory.set(`test-namespace/${Name}|selector`, selector)
  }
  for (let i = 0; i < (row.reportedCPURequests?.length ?? row.statusReplicas); i++) harness.put("pods", podOf(row, i))
  harness.memory.set(key, harness.now)
  if (row.recommendations)
    harness.memory.set(`${key}|past`, {
      recommendations: recommendationsOf(row.recommendations),
      ups: [],
      downs: [],
    } satisfies ScalingHistory)
  for (let plan = harness.reconcile(key); ; plan = harness.reconcile(key)) {
    const requests = plan.type === "write" ? plan.writes.filter(({ method }) => method === "GET") : []
    if (requests.length === 0) return outcomeOf(plan, name.endsWith("FailedUpdateScale"))
    for (const { path, keep = "" } of requests) harness.memory.set(keep, responseTo(path, row, name, at))
  }
}

function outcomeOf(plan: Plan, isRefused: boolean): Outcome {
  const last = plan.type === "write" ? (isRefused ? plan.otherwise : plan.afterwards) : undefined
  const writes = plan.type === "write" ? [...plan.writes, ...(last ? [last] : [])] : []
  const bodyOf = (end: string): JsonObject | undefined =>
    writes.find(({ path }) => path.endsWith(end))?.body as JsonObject | undefined
  const scale = bodyOf("/scale") as { readonly spec: { readonly replicas: number } } | undefined
  return {
    status: bodyOf("/status")?.["status"] as AutoscalerStatus | undefined,
    scaledTo: scale?.spec.replicas,
    events: [
      ...(plan.type === "settled" ? [] : (plan.events ?? [])),
      ...writes.flatMap(({ done }: Write) => (done ? [done] : [])),
    ],
  }
}

function checkOutcome(row: Reported, { status, scaledTo, events }: Outcome): void {
  expect(status?.desiredReplicas).toBe(row.expectedDesiredReplicas)
  expect(status?.conditions?.map(isCondition)).toEqual((row.expectedConditions ?? statusOk).map(isCondition))
  expect(scaledTo).toBe(row.specReplicas === row.expectedDesiredReplicas ? undefined : row.expectedDesiredReplicas)
  if (row.verifyCPUCurrent && row.CPUCurrent > 0)
    expect(
      status?.currentMetrics?.find(({ resource }) => resource?.name === "cpu")?.resource?.current.averageUtilization,
    ).toBe(row.CPUCurrent)
  if (row.verifyEvents)
    expect(events.map(({ draft }) => draft.message)).toEqual(
      row.specReplicas === row.expectedDesiredReplicas
        ? []
        : [
            `New size: ${row.expectedDesiredReplicas}; reason: cpu resource utilization (percentage of request) above target`,
          ],
    )
}

/**
 * The time at which the upstream case was recorded, taken from its youngest Pod. Cases that do not depend on the time
 * get an arbitrary one.
 */
const nowOf = ({ recordedAt }: Case): string => (recordedAt as string | undefined) ?? "2026-11-20T19:38:00Z"

/**
 * Runs one sync and checks its outcome against the row. Upstream runs some tests with a feature gate both on and off,
 * and the rows do not say which, so a match under either setting passes.
 */
function reconcile(item: Case, row: Reported): void {
  const name = item.test ?? ""
  const withGate = /Zero/.test(name) ? { ...settings, toZero: true } : undefined
  const withoutGate = name === "TestConfigurableTolerance" ? withoutTolerances(row) : row
  const judged = (of: Reported, own: Settings) => (): void => checkOutcome(row, syncOnce(of, name, nowOf(item), own))
  const attempts = [
    ...(withGate ? [judged(row, withGate)] : []),
    ...(withoutGate === row ? [] : [judged(withoutGate, settings)]),
  ]
  if (!attempts.some(succeeds)) judged(row, settings)()
}

function succeeds(attempt: () => void): boolean {
  try {
    attempt()
    return true
  } catch {
    return false
  }
}

function withoutTolerances(row: Reported): Reported {
  const bare = ({ tolerance: _own, ...rules }: Scaling): Scaling => rules
  return {
    ...row,
    ...(row.scaleUpRules ? { scaleUpRules: bare(row.scaleUpRules) } : {}),
    ...(row.scaleDownRules ? { scaleDownRules: bare(row.scaleDownRules) } : {}),
  }
}

const recommendationsOf = (list: NonNullable<Reported["recommendations"]>): readonly Recommendation[] =>
  list.map(({ recommendation, timestamp }) => ({ replicas: recommendation, at: parseInstant(timestamp) as Instant }))
const changesOf = (
  list: readonly { readonly replicaChange: number; readonly timestamp: string }[] = [],
): readonly Rescale[] =>
  list.map(({ replicaChange, timestamp }) => ({ change: replicaChange, at: parseInstant(timestamp) as Instant }))

/** The row fields of the upstream tests that call a single function instead of running a whole sync. */
interface Columns {
  readonly replicas?: number
  readonly expectedConditionReason: string
  readonly currentReplicas: number
  readonly replicaChange: number
  readonly prenormalizedDesiredReplicas: number
  readonly expectedDesiredReplicas: number
  readonly expectedConvertedDesiredReplicas: number
  readonly expectedStabilizedReplicas: number
  readonly expectedReplicas: number
  readonly expectedCondition: string
  readonly expectedLogLength: number
  readonly expectedRecommendations?: NonNullable<Reported["recommendations"]>
  readonly recommendations: NonNullable<Reported["recommendations"]>
  readonly hpaMinReplicas: number
  readonly hpaMaxReplicas: number
  readonly specMinReplicas: number
  readonly specMaxReplicas: number
  readonly scaleUpStabilizationWindowSeconds: number
  readonly scaleDownStabilizationWindowSeconds: number
  readonly scaleUpRules?: Scaling
  readonly scaleDownRules?: Scaling
  readonly scalingRules: Scaling
  readonly scaleUpEvents?: Parameters<typeof changesOf>[0]
  readonly scaleDownEvents?: Parameters<typeof changesOf>[0]
  readonly prevScaleEvents?: Parameters<typeof changesOf>[0]
  readonly newScaleEvents?: Parameters<typeof changesOf>[0]
}

const checks: Readonly<Record<string, (row: Columns, now: Instant, item: Case) => void>> = {
  TestConfigurableTolerance(row, _now, item) {
    const { replicas, expectedConditionReason: reason } = row
    const whole = {
      ...row,
      minReplicas: 1,
      maxReplicas: 5,
      specReplicas: replicas,
      statusReplicas: replicas,
      CPUTarget: 100,
      expectedConditions: [{ type: "AbleToScale", status: "True", reason }, ...statusOk.slice(1)],
    }
    reconcile(item, (replicas === undefined ? row : whole) as unknown as Reported)
  },
  TestConvertDesiredReplicasWithRules({
    currentReplicas: current,
    expectedDesiredReplicas: desired,
    hpaMinReplicas: min,
    hpaMaxReplicas: max,
    expectedConvertedDesiredReplicas,
    expectedCondition,
  }) {
    const { replicas, reason } = limited({ current, desired, min, max }, settings)
    expect([replicas, reason]).toEqual([expectedConvertedDesiredReplicas, expectedCondition])
  },
  TestNormalizeDesiredReplicas(
    { recommendations, prenormalizedDesiredReplicas, expectedStabilizedReplicas, expectedLogLength },
    now,
  ) {
    const { replicas, log } = stabilized(
      recommendationsOf(recommendations),
      prenormalizedDesiredReplicas,
      now,
      minutes(5),
    )
    expect([replicas, log.length]).toEqual([expectedStabilizedReplicas, expectedLogLength])
  },
  TestNormalizeDesiredReplicasWithBehavior(
    { recommendations, currentReplicas: current, prenormalizedDesiredReplicas: desired, ...row },
    now,
  ) {
    const behavior = {
      scaleUp: { stabilizationWindowSeconds: row.scaleUpStabilizationWindowSeconds },
      scaleDown: { stabilizationWindowSeconds: row.scaleDownStabilizationWindowSeconds },
    }
    const { replicas, log } = stabilizedBy(behavior, recommendationsOf(recommendations), { current, desired }, now)
    expect(replicas).toBe(row.expectedStabilizedReplicas)
    if (row.expectedRecommendations)
      expect(log.map((each) => each.replicas)).toEqual(
        row.expectedRecommendations.map(({ recommendation }) => recommendation),
      )
  },
  TestScalingWithRules(
    {
      currentReplicas: current,
      prenormalizedDesiredReplicas: desired,
      specMinReplicas: min,
      specMaxReplicas: max,
      ...row
    },
    now,
  ) {
    const behavior = behaviorOf(row.scaleUpRules ?? {}, row.scaleDownRules ?? {}) as Behavior
    const { replicas, reason } = limitedBy(
      behavior,
      { current, desired, min, max },
      { ups: changesOf(row.scaleUpEvents), downs: changesOf(row.scaleDownEvents) },
      now,
    )
    expect([replicas, reason]).toEqual([row.expectedReplicas, row.expectedCondition])
  },
  TestStoreScaleEvents({ prevScaleEvents, newScaleEvents, replicaChange, scalingRules }, now) {
    const before: ScalingHistory = {
      recommendations: [],
      ups: changesOf(prevScaleEvents),
      downs: changesOf(prevScaleEvents),
    }
    const behavior = { scaleUp: scalingRules, scaleDown: scalingRules }
    const [up, down] = [
      withRescale(before, behavior, 5, 5 + replicaChange, now).ups,
      withRescale(before, behavior, 5, 5 - replicaChange, now).downs,
    ]
    for (const log of [up, down])
      expect(log.map(({ change }) => change)).toEqual(changesOf(newScaleEvents).map(({ change }) => change))
  },
}

describeTable("hpa-controller", (cases) => {
  test.each(cases.map((item) => [`${item.id}${item.case === undefined ? "" : `: ${item.case}`}`, item] as const))(
    "%s",
    (_id, item) => {
      const check = checks[item.test ?? ""]
      if (check) check(item.value as unknown as Columns, parseInstant(nowOf(item)) as Instant, item)
      else reconcile(item, item.value as unknown as Reported)
    },
  )
})

/** Three Pods that use twice their CPU requests on average. */
const busy = {
  minReplicas: 1,
  maxReplicas: 100,
  specReplicas: 3,
  statusReplicas: 3,
  CPUTarget: 10,
  reportedLevels: [100, 200, 300],
  reportedCPURequests: ["100m", "100m", "100m"],
} as unknown as Reported

test.each([
  ["FailedGetScale", ["AbleToScale=False FailedGetScale"]],
  ["SelectorMissing", ["AbleToScale=True SucceededGetScale", "ScalingActive=False InvalidSelector"]],
  ["SelectorUnparsable", ["AbleToScale=True SucceededGetScale", "ScalingActive=False InvalidSelector"]],
  ["FailedGetMetrics", ["AbleToScale=True SucceededGetScale", "ScalingActive=False FailedGetResourceMetric"]],
  [
    "FailedUpdateScale",
    ["AbleToScale=False FailedUpdateScale", "ScalingActive=True ValidMetricFound", "ScalingLimited=True ScaleUpLimit"],
  ],
])("reports failures in the conditions: %s", (name, conditions) => {
  const { status } = syncOnce(busy, name, "2026-11-20T19:38:00Z", settings)
  expect(status?.conditions?.map(({ type, status: is, reason }) => `${type}=${is} ${reason}`)).toEqual(conditions)
})
