import type { Scale } from "../../api/kinds/subresources.ts"
import type { Pod } from "../../api/kinds/core/pod/types.ts"
import { parseLabelSelector } from "../../api/label-parser.ts"
import { keyOf } from "../../api/meta.ts"
import { objectPath } from "../../api/path.ts"
import { matches, type LabelSelector } from "../../api/selectors.ts"
import { equalJson, type Json, type JsonObject } from "../../base/json.ts"
import type { Result } from "../../base/result.ts"
import { plus, seconds, type Micros } from "../../base/time.ts"
import { involving } from "../../client/event-correlation.ts"
import {
  readOf,
  serverWords,
  settled,
  sources,
  type Controller,
  type Plan,
  type Reply,
  type Told,
  type View,
  type Write,
} from "../runtime/contract.ts"
import {
  asksMetrics,
  decide,
  withCondition,
  type Autoscaler,
  type AutoscalerStatus,
  type Decision,
  type Said,
} from "./decision.ts"
import type { Past } from "./pace.ts"
import { heard, questionOf, type Question } from "./questions.ts"
import { settings as usual, type Settings } from "./settings.ts"
import { referenceOf, resized, scalePath, typesPath } from "./target.ts"

/** `--horizontal-pod-autoscaler-sync-period` */
const period = seconds(15)
const kind = { apiVersion: "autoscaling/v2", kind: "HorizontalPodAutoscaler" }

/**
 * The HorizontalPodAutoscaler controller, with the given settings. Every 15 s it reads the target's scale and its Pods'
 * metrics, and rescales the target if needed. Woken only by autoscalers and its timer, so without one it makes no
 * requests. https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/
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
        remember: { ...forgotten(key, view), [key]: null, [pastKey(key)]: null, [selectorKey(key)]: null },
      }
    if (due === undefined || due > view.now) return rest({ autoscaler, key, view, settings }, due)
    return look({ autoscaler, key, view, settings })
  },
})

export const horizontalPodAutoscaler = autoscalerWith(usual)

interface Scene {
  readonly autoscaler: Autoscaler
  readonly key: string
  readonly view: View
  readonly settings: Settings
}

const pastKey = (key: string): string => `${key}|past`
const selectorKey = (key: string): string => `${key}|selector`
/** Memory keys for one sync: the list of requested paths, and the response for each path. */
const askedKey = (key: string): string => `${key}|asked`
const replyKey = (key: string, path: string): string => `${key}|${path}`

/** Clears the responses that a sync stored in memory. */
const forgotten = (key: string, view: View): Readonly<Record<string, null>> =>
  Object.fromEntries(
    [askedKey(key), ...(view.memory<readonly string[]>(askedKey(key)) ?? []).map((path) => replyKey(key, path))].map(
      (each) => [each, null],
    ),
  )

/** Waits for the next sync. The first comes one full period after the autoscaler appears. */
function rest(
  { autoscaler, key, view }: Scene,
  due = plus(view.now, period),
  said: readonly Said[] = [],
  remember: Readonly<Record<string, unknown>> = {},
): Plan {
  return {
    type: "wait",
    until: due,
    why: "autoscaler/next-look",
    about: { name: autoscaler.metadata.name },
    read: [readOf(autoscaler)],
    remember: { ...remember, [key]: due },
    events: said.map((each) => told(autoscaler, each)),
  }
}

/**
 * One step of a sync: requests whatever is still missing, and decides once all responses are in. Upstream:
 * reconcileAutoscaler.
 */
function look(scene: Scene): Plan {
  const { autoscaler, key, view, settings } = scene
  const replyTo = (path: string): Reply | undefined => view.memory<Reply>(replyKey(key, path))
  const types = typesPath(autoscaler)
  if (types !== undefined && !replyTo(types)) return ask(scene, "autoscaler/types", [types])
  const path = scalePath(autoscaler, types === undefined ? undefined : replyTo(types))
  if (!path.ok) return withoutScale(scene, path.error)
  const reply = replyTo(path.value)
  if (!reply) return ask(scene, "autoscaler/scale", [path.value])
  const answer = heard(reply, "the server could not find the requested resource")
  if (!answer.ok) return withoutScale(scene, answer.error)
  const scale = answer.value as unknown as Scale
  const questions = asksMetrics(autoscaler, scale, settings) ? questionsOf(autoscaler, scale) : []
  const open = questions.flatMap((question) => (question && !replyTo(question.path) ? [question.path] : []))
  if (open.length > 0) return ask(scene, "autoscaler/metrics", [...new Set(open)])
  const answers = questions.map((question): Result<Json> =>
    question ? heard(replyTo(question.path) as Reply, question.unserved) : { ok: false, error: "" },
  )
  return conclude(scene, path.value, scale, answers)
}

const questionsOf = ({ spec, metadata }: Autoscaler, { status }: Scale): readonly (Question | undefined)[] =>
  (status?.selector ? (spec?.metrics ?? []) : []).map((metric) =>
    questionOf(metric, metadata.namespace ?? "", status?.selector ?? ""),
  )

function ask({ autoscaler, key, view }: Scene, say: string, paths: readonly string[]): Plan {
  const asked = [...(view.memory<readonly string[]>(askedKey(key)) ?? []), ...paths]
  return {
    type: "write",
    inTurn: true,
    writes: paths.map((path): Write => ({ method: "GET", path, keep: replyKey(key, path) })),
    because: because(autoscaler, say),
    remember: { [askedKey(key)]: asked },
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

/** Makes the decision from the responses, and turns it into a plan. */
function conclude(scene: Scene, path: string, scale: Scale, answers: readonly Result<Json>[]): Plan {
  const { autoscaler, key, view, settings } = scene
  const selector = scale.status?.selector ?? ""
  const read = parseLabelSelector(selector)
  const pods =
    read.ok && selector !== ""
      ? view
          .inNamespace<Pod>("pods", autoscaler.metadata.namespace ?? "")
          .filter(({ metadata }) => matches(read.value, metadata.labels))
      : []
  const past = view.memory<Past>(pastKey(key))
  const decision = decide({
    autoscaler,
    scale,
    pods,
    claimants: claimantsOf(scene, pods, read.ok ? read.value : undefined),
    answers,
    past,
    now: view.instant,
    settings,
  })
  const remember = { [pastKey(key)]: decision.past, [selectorKey(key)]: selector }
  return decision.rescale
    ? rescale(scene, path, scale, decision, remember)
    : report(scene, decision.status, decision.said, remember)
}

/** All autoscalers that select any of these Pods, according to the last known selectors of their targets. */
function claimantsOf(
  { autoscaler, key, view }: Scene,
  pods: readonly Pod[],
  own: LabelSelector | undefined,
): readonly string[] {
  const takes = (selector: LabelSelector | undefined): boolean =>
    pods.some(({ metadata }) => matches(selector, metadata.labels))
  return view
    .inNamespace<Autoscaler>("horizontalPodAutoscalers", autoscaler.metadata.namespace ?? "")
    .map(keyOf)
    .filter((other) => {
      if (other === key) return takes(own)
      const read = parseLabelSelector(view.memory<string>(selectorKey(other)) ?? "")
      return read.ok && read.value.length > 0 && takes(read.value)
    })
}

function withoutScale(scene: Scene, why: string): Plan {
  const { autoscaler, view } = scene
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
  return report(scene, { ...status, conditions }, [{ type: "Warning", reason: "FailedGetScale", message: why }])
}

/** Writes the status if it has changed. */
function report(
  scene: Scene,
  status: AutoscalerStatus,
  said: readonly Said[],
  facts: Readonly<Record<string, unknown>> = {},
): Plan {
  const { autoscaler, key, view } = scene
  const next = plus(view.now, period)
  const remember = { ...forgotten(key, view), ...facts, [key]: next }
  if (equalJson(status as unknown as Json, (autoscaler.status ?? {}) as unknown as Json))
    return rest(scene, next, said, remember)
  return {
    type: "write",
    writes: [statusWrite(autoscaler, status)],
    because: because(autoscaler, "autoscaler/status"),
    events: said.map((each) => told(autoscaler, each)),
    remember,
  }
}

/**
 * Updates the scale and reports the outcome. A refused update still counts against the behavior's policies for their
 * period.
 */
function rescale(
  { autoscaler, key, view }: Scene,
  path: string,
  scale: Scale,
  { status, said, rescale: step }: Decision,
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
      message: `the HPA controller was unable to update the target scale: ${serverWords}`,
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
        body: resized(scale, to) as unknown as Json,
        done: told(autoscaler, { type: "Normal", reason: "SuccessfulRescale", message: text }),
        refused: told(autoscaler, {
          type: "Warning",
          reason: "FailedRescale",
          message: `${text}; error: ${serverWords}`,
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
    events: said.map((each) => told(autoscaler, each)),
    remember: { ...forgotten(key, view), ...facts, [key]: plus(view.now, period) },
  }
}

const statusWrite = (autoscaler: Autoscaler, status: AutoscalerStatus): Write => ({
  method: "PUT",
  path: objectPath(sources.horizontalPodAutoscalers, autoscaler.metadata.namespace, autoscaler.metadata.name, "status"),
  body: { ...autoscaler, status } as unknown as Json,
  sees: { source: "horizontalPodAutoscalers" },
  refused: told(autoscaler, { type: "Warning", reason: "FailedUpdateStatus", message: serverWords }),
})

const told = ({ metadata }: Autoscaler, said: Said): Told => ({
  component: "horizontal-pod-autoscaler",
  draft: { involved: involving(kind, metadata), ...said },
})
