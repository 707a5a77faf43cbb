import type { Scale } from "../../../core/api/kinds/subresources.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { parseLabelSelector } from "../../../core/api/label-parser.ts"
import { keyOf } from "../../../core/api/meta.ts"
import { objectPath } from "../../../core/api/path.ts"
import { matches, type LabelSelector } from "../../../core/api/selectors.ts"
import { equalJson, type Json, type JsonObject } from "../../../core/base/json.ts"
import type { Result } from "../../../core/base/result.ts"
import { plus, seconds, type Micros } from "../../../core/base/time.ts"
import { involving } from "../../client/event-correlation.ts"
import {
  readOf,
  serverMessagePlaceholder,
  settled,
  sources,
  type Controller,
  type Plan,
  type Reply,
  type ControllerEvent,
  type View,
  type Write,
} from "../runtime/contract.ts"
import {
  needsMetrics,
  decide,
  withCondition,
  type Autoscaler,
  type AutoscalerStatus,
  type Decision,
  type AutoscalerEvent,
} from "./decision.ts"
import type { ScalingHistory } from "./scaling-behavior.ts"
import { parseResponse, metricRequestOf, type MetricRequest } from "./metrics-client.ts"
import { settings as usual, type Settings } from "./settings.ts"
import { referenceOf, resized, scalePath, typesPath } from "./target.ts"

/** `--horizontal-pod-autoscaler-sync-period` */
const period = seconds(15)
const kind = { apiVersion: "autoscaling/v2", kind: "HorizontalPodAutoscaler" }

/**
 * The HorizontalPodAutoscaler controller, with the given settings. Every 15 s it reads the target's scale and its Pods'
 * metrics, and rescales the target if needed. It reacts only to HorizontalPodAutoscalers and their timers, so it makes
 * no requests in a cluster that has none. https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/
 */
export const autoscalerWith = (settings: Settings): Controller => ({
  name: "horizontal-pod-autoscaler",
  account: "horizontal-pod-autoscaler",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["horizontalPodAutoscalers", "pods"],
  wakes: ({ source, key }) => (source === "horizontalPodAutoscalers" ? [key] : []),
  reconcile(key, view) {
    const autoscaler = view.get<Autoscaler>("horizontalPodAutoscalers", key)
    const due = view.memory<Micros>(key)
    if (!autoscaler)
      return {
        ...settled,
        remember: { ...clearedResponses(key, view), [key]: null, [historyKey(key)]: null, [selectorKey(key)]: null },
      }
    if (due === undefined || due > view.now) return waitForNextSync({ autoscaler, key, view, settings }, due)
    return sync({ autoscaler, key, view, settings })
  },
})

export const horizontalPodAutoscaler = autoscalerWith(usual)

interface SyncInput {
  readonly autoscaler: Autoscaler
  readonly key: string
  readonly view: View
  readonly settings: Settings
}

const historyKey = (key: string): string => `${key}|past`
const selectorKey = (key: string): string => `${key}|selector`
/**
 * One sync takes several reconciles, so its data is kept in the controller's memory (`view.memory`). `requestedKey`
 * holds the list of requested paths, and `replyKey` the response for one path.
 */
const requestedKey = (key: string): string => `${key}|asked`
const replyKey = (key: string, path: string): string => `${key}|${path}`

/** Clears the responses that a sync stored in memory. */
const clearedResponses = (key: string, view: View): Readonly<Record<string, null>> =>
  Object.fromEntries(
    [
      requestedKey(key),
      ...(view.memory<readonly string[]>(requestedKey(key)) ?? []).map((path) => replyKey(key, path)),
    ].map((each) => [each, null]),
  )

/** Waits for the next sync. An autoscaler's first sync comes one full period after it appears. */
function waitForNextSync(
  { autoscaler, key, view }: SyncInput,
  due = plus(view.now, period),
  events: readonly AutoscalerEvent[] = [],
  remember: Readonly<Record<string, unknown>> = {},
): Plan {
  return {
    type: "wait",
    until: due,
    why: "autoscaler/next-look",
    about: { name: autoscaler.metadata.name },
    read: [readOf(autoscaler)],
    remember: { ...remember, [key]: due },
    events: events.map((each) => newEvent(autoscaler, each)),
  }
}

/**
 * One step of a sync: requests whatever is still missing, and decides once all responses are in. Upstream:
 * reconcileAutoscaler.
 */
function sync(input: SyncInput): Plan {
  const { autoscaler, key, view, settings } = input
  const replyTo = (path: string): Reply | undefined => view.memory<Reply>(replyKey(key, path))
  const types = typesPath(autoscaler)
  if (types !== undefined && !replyTo(types)) return fetchPaths(input, "autoscaler/types", [types])
  const path = scalePath(autoscaler, types === undefined ? undefined : replyTo(types))
  if (!path.ok) return withoutScale(input, path.error)
  const reply = replyTo(path.value)
  if (!reply) return fetchPaths(input, "autoscaler/scale", [path.value])
  const response = parseResponse(reply, "the server could not find the requested resource")
  if (!response.ok) return withoutScale(input, response.error)
  const scale = response.value as Scale
  const requests = needsMetrics(autoscaler, scale, settings) ? metricRequestsOf(autoscaler, scale) : []
  const open = requests.flatMap((request) => (request && !replyTo(request.path) ? [request.path] : []))
  if (open.length > 0) return fetchPaths(input, "autoscaler/metrics", [...new Set(open)])
  const responses = requests.map((request): Result<Json> =>
    request ? parseResponse(replyTo(request.path) as Reply, request.unserved) : { ok: false, error: "" },
  )
  return decideAndApply(input, path.value, scale, responses)
}

const metricRequestsOf = ({ spec, metadata }: Autoscaler, { status }: Scale): readonly (MetricRequest | undefined)[] =>
  (status?.selector ? (spec?.metrics ?? []) : []).map((metric) =>
    metricRequestOf(metric, metadata.namespace ?? "", status?.selector ?? ""),
  )

function fetchPaths({ autoscaler, key, view }: SyncInput, say: string, paths: readonly string[]): Plan {
  const requested = [...(view.memory<readonly string[]>(requestedKey(key)) ?? []), ...paths]
  return {
    type: "write",
    inTurn: true,
    writes: paths.map((path): Write => ({ method: "GET", path, keep: replyKey(key, path) })),
    because: because(autoscaler, say),
    remember: { [requestedKey(key)]: requested },
  }
}

const because = (autoscaler: Autoscaler, say: string, about: JsonObject = {}) => {
  const { kind: of, name: target } = referenceOf(autoscaler)
  return {
    say,
    about: { name: autoscaler.metadata.name, target: `${of} ${target}`, ...about },
    read: [readOf(autoscaler)],
  }
}

/** Decides on the replica count from the metrics responses, and returns the writes that apply the decision. */
function decideAndApply(input: SyncInput, path: string, scale: Scale, responses: readonly Result<Json>[]): Plan {
  const { autoscaler, key, view, settings } = input
  const selector = scale.status?.selector ?? ""
  const read = parseLabelSelector(selector)
  const pods =
    read.ok && selector !== ""
      ? view
          .inNamespace<Pod>("pods", autoscaler.metadata.namespace ?? "")
          .filter(({ metadata }) => matches(read.value, metadata.labels))
      : []
  const history = view.memory<ScalingHistory>(historyKey(key))
  const decision = decide({
    autoscaler,
    scale,
    pods,
    selectingAutoscalers: autoscalersSelecting(input, pods, read.ok ? read.value : undefined),
    responses,
    past: history,
    now: view.instant,
    settings,
  })
  const remember = { [historyKey(key)]: decision.past, [selectorKey(key)]: selector }
  return decision.rescale
    ? rescale(input, path, scale, decision, remember)
    : report(input, decision.status, decision.events, remember)
}

/** All autoscalers that select any of these Pods, according to the last known selectors of their targets. */
function autoscalersSelecting(
  { autoscaler, key, view }: SyncInput,
  pods: readonly Pod[],
  own: LabelSelector | undefined,
): readonly string[] {
  const selectsAny = (selector: LabelSelector | undefined): boolean =>
    pods.some(({ metadata }) => matches(selector, metadata.labels))
  return view
    .inNamespace<Autoscaler>("horizontalPodAutoscalers", autoscaler.metadata.namespace ?? "")
    .map(keyOf)
    .filter((other) => {
      if (other === key) return selectsAny(own)
      const read = parseLabelSelector(view.memory<string>(selectorKey(other)) ?? "")
      return read.ok && read.value.length > 0 && selectsAny(read.value)
    })
}

function withoutScale(input: SyncInput, why: string): Plan {
  const { autoscaler, view } = input
  const status = (autoscaler.status ?? { desiredReplicas: 0, currentMetrics: null }) as unknown as AutoscalerStatus
  const conditions = withCondition(
    status.conditions ?? [],
    {
      type: "AbleToScale",
      status: "False",
      reason: "FailedGetScale",
      message: `the HPA controller was unable to get the target's current scale: ${why}`,
    },
    view.instant,
  )
  return report(input, { ...status, conditions }, [{ type: "Warning", reason: "FailedGetScale", message: why }])
}

/**
 * Ends a sync without a rescale: records the Events, writes the status if it has changed, and schedules the next sync.
 */
function report(
  input: SyncInput,
  status: AutoscalerStatus,
  events: readonly AutoscalerEvent[],
  facts: Readonly<Record<string, unknown>> = {},
): Plan {
  const { autoscaler, key, view } = input
  const next = plus(view.now, period)
  const remember = { ...clearedResponses(key, view), ...facts, [key]: next }
  if (equalJson(status, autoscaler.status ?? {})) return waitForNextSync(input, next, events, remember)
  return {
    type: "write",
    writes: [statusWrite(autoscaler, status)],
    because: because(autoscaler, "autoscaler/status"),
    events: events.map((each) => newEvent(autoscaler, each)),
    remember,
  }
}

/**
 * Updates the target's scale and reports the outcome. Even if the API server rejects the update, it counts towards the
 * rate limits in `spec.behavior`.
 */
function rescale(
  { autoscaler, key, view }: SyncInput,
  path: string,
  scale: Scale,
  { status, events, rescale: step }: Decision,
  facts: Readonly<Record<string, unknown>>,
): Plan {
  const { from, to, why, conditions } = step as NonNullable<Decision["rescale"]>
  const text = `New size: ${to}; reason: ${why}`
  const failed = withCondition(
    conditions,
    {
      type: "AbleToScale",
      status: "False",
      reason: "FailedUpdateScale",
      message: `the HPA controller was unable to update the target scale: ${serverMessagePlaceholder}`,
    },
    view.instant,
  )
  const before = (autoscaler.status ?? {}) as unknown as AutoscalerStatus
  const { lastScaleTime: _now, ...unchanged } = status
  return {
    type: "write",
    writes: [
      {
        method: "PUT",
        path,
        body: resized(scale, to),
        done: newEvent(autoscaler, { type: "Normal", reason: "SuccessfulRescale", message: text }),
        refused: newEvent(autoscaler, {
          type: "Warning",
          reason: "FailedRescale",
          message: `${text}; error: ${serverMessagePlaceholder}`,
        }),
      },
    ],
    afterwards: statusWrite(autoscaler, status),
    otherwise: statusWrite(autoscaler, {
      ...unchanged,
      desiredReplicas: before.desiredReplicas ?? 0,
      conditions: failed,
      ...(before.lastScaleTime === undefined ? {} : { lastScaleTime: before.lastScaleTime }),
    }),
    because: because(autoscaler, "autoscaler/rescale", { from, to, why }),
    events: events.map((each) => newEvent(autoscaler, each)),
    remember: { ...clearedResponses(key, view), ...facts, [key]: plus(view.now, period) },
  }
}

const statusWrite = (autoscaler: Autoscaler, status: AutoscalerStatus): Write => ({
  method: "PUT",
  path: objectPath(sources.horizontalPodAutoscalers, autoscaler.metadata.namespace, autoscaler.metadata.name, "status"),
  body: { ...autoscaler, status },
  sees: { source: "horizontalPodAutoscalers" },
  refused: newEvent(autoscaler, { type: "Warning", reason: "FailedUpdateStatus", message: serverMessagePlaceholder }),
})

const newEvent = ({ metadata }: Autoscaler, events: AutoscalerEvent): ControllerEvent => ({
  component: "horizontal-pod-autoscaler",
  draft: { involved: involving(kind, metadata), ...events },
})
