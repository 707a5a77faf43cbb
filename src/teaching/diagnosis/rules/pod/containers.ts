import { parseDuration } from "../../../../core/base/duration.ts"
import { isObject, type JsonObject } from "../../../../core/base/json.ts"
import { listAt, numberAt, textAt } from "../../../../core/base/json-path.ts"
import { seconds, type Micros } from "../../../../core/base/time.ts"
import type { Reason } from "../../../why/contract.ts"
import {
  clockAt,
  eventsOf,
  reason,
  sinceOf,
  type EventSummary,
  type DiagnosisContext,
  type Subject,
} from "../../rule.ts"
import { hasOutdatedImageError, requestedImage } from "../../../../core/api/images/outdated-error.ts"

/** Why a Pod's containers are not ready. Until the init containers are done, only those are examined. */
export function containerReasons(subject: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const { object, key, name } = subject
  const events = eventsOf(ctx, subject)
  const of = (list: string): readonly Reason[] =>
    listAt(object, "status", list).flatMap((status) =>
      reasonsOf({ subject, ctx, events: eventsAbout(textAt(status, "name"), events), status }),
    )
  const init = listAt(object, "status", "initContainerStatuses").find((status) => !isInitDone(status))
  if (!init) return of("containerStatuses")
  const container = textAt(init, "name")
  return [
    reason("not/init", { name, container }, key, {
      since: sinceOf(ctx, textAt(init, "state", "running", "startedAt")),
      reasons: of("initContainerStatuses"),
    }),
  ]
}

/** A Pod's Events without those of its other containers. */
const eventsAbout = (name: string, events: readonly EventSummary[]): readonly EventSummary[] =>
  events.filter(({ container }) => container === "" || container === name)

/** Whether an init container has succeeded or, if it is a sidecar, is started and ready. */
const isInitDone = (status: JsonObject): boolean => {
  const ended = objectAt(status, "state", "terminated")
  return ended ? numberAt(ended, "exitCode") === 0 : status["started"] === true && status["ready"] === true
}

interface Case {
  readonly subject: Subject
  readonly ctx: DiagnosisContext
  readonly events: readonly EventSummary[]
  readonly status: JsonObject
}

function reasonsOf(it: Case): readonly Reason[] {
  const { status } = it
  if (hasOutdatedImageError(it.subject.object, status)) return []
  const waiting = objectAt(status, "state", "waiting")
  if (waiting) return waits(it, textAt(waiting, "reason"), textAt(waiting, "message"))
  const ended = objectAt(status, "state", "terminated")
  if (ended) return textAt(ended, "reason") === "Completed" && mayComplete(it) ? [] : [ending(it, ended)]
  return status["ready"] === true ? [] : probes(it)
}

/** Any other container is restarted, also after a success. */
const mayComplete = ({ subject: { object }, status }: Case): boolean =>
  textAt(object, "spec", "restartPolicy") !== "Always" ||
  listAt(object, "status", "initContainerStatuses").includes(status)

function waits(it: Case, why: string, message: string): readonly Reason[] {
  const {
    subject: { key, name },
    ctx,
    status,
  } = it
  const container = textAt(status, "name")
  switch (why) {
    case "ErrImagePull":
    case "ImagePullBackOff":
      return [image(it, message)]
    case "InvalidImageName":
    case "ErrImageNeverPull":
      return [
        reason(
          "not/image",
          { container, image: requestedImage(it.subject.object, status), message, context: "never" },
          key,
        ),
      ]
    case "CrashLoopBackOff":
      return [crashLoop(it, message)]
    case "":
    case "ContainerCreating":
    case "PodInitializing":
      return []
    default:
      return [reason("not/container", { name, container, reason: why, message }, key, { since: lastFailureAt(it) })]
  }

  function lastFailureAt({ events }: Case): Micros | undefined {
    return sinceOf(ctx, events.findLast((event) => message !== "" && event.message.includes(message))?.last ?? "")
  }
}

const firstBackOff = seconds(10)
const backOffMax = seconds(300)

/**
 * Reports a failed image pull: the registry's error, the last attempt and the next one. The kubelet's back-off doubles
 * with each failure, up to five minutes.
 */
function image({ subject: { key, object }, ctx, events, status }: Case, message: string): Reason {
  const tries = events.filter((event) => event.reason === "Failed" && event.message.startsWith("Failed to pull image"))
  const last = sinceOf(ctx, tries.at(-1)?.last ?? "")
  const count = tries.reduce((sum, each) => sum + each.count, 0)
  const about = {
    container: textAt(status, "name"),
    image: requestedImage(object, status),
    message: message.replace(/^Back-off pulling image "[^"]*": (?:ErrImagePull: )?/, ""),
  }
  if (last === undefined) return reason("not/image", about, key)
  const backOff = Math.min(backOffMax, firstBackOff * (1 << Math.min(10, count - 1)))
  return reason(
    "not/image",
    { ...about, count, last: clockAt(ctx, last), next: clockAt(ctx, (last + backOff) as Micros), context: "again" },
    key,
    { since: sinceOf(ctx, tries[0]?.last ?? "") },
  )
}

function crashLoop(it: Case, message: string): Reason {
  const { ctx, status } = it
  const ended = objectAt(status, "lastState", "terminated") ?? {}
  const finished = sinceOf(ctx, textAt(ended, "finishedAt"))
  const backOff = parseDuration(/^back-off (\S+) /.exec(message)?.[1] ?? "")
  const next =
    finished !== undefined && backOff !== undefined
      ? {
          next: clockAt(ctx, (finished + backOff) as Micros),
          pause: Math.round(backOff / seconds(1)),
          context: "again",
        }
      : {}
  return ending(it, ended, next)
}

/** Reports a container's exit code, and the probe that killed it, if any. */
function ending(
  { subject: { key, name }, ctx, events, status }: Case,
  ended: JsonObject,
  next: Record<string, string | number> = {},
): Reason {
  const container = textAt(status, "name")
  const below = probeKills(events, container, key, ctx)
  const about = {
    name,
    container,
    code: numberAt(ended, "exitCode"),
    reason: textAt(ended, "reason"),
    message: textAt(ended, "message"),
    restarts: numberAt(status, "restartCount"),
    ...next,
  }
  return reason("not/ended", about, key, { since: sinceOf(ctx, textAt(ended, "finishedAt")), reasons: below })
}

/** The liveness or startup probe that last killed a container, if any. */
export function probeKills(
  podEvents: readonly EventSummary[],
  container: string,
  key: string,
  ctx: DiagnosisContext,
): readonly Reason[] {
  const events = eventsAbout(container, podEvents)
  const kill = events.findLast(
    (event) =>
      event.reason === "Killing" &&
      /failed (liveness|startup) probe/.test(event.message) &&
      event.message.includes(container),
  )
  if (!kill) return []
  const type = kill.message.includes("startup probe") ? "Startup" : "Liveness"
  const about = {
    container,
    type: type.toLowerCase(),
    message: kill.message,
    probe: lastProbe(events, type)?.message ?? "",
  }
  return [reason("not/killed", about, key, { since: sinceOf(ctx, kill.last) })]
}

const lastProbe = (
  events: readonly EventSummary[],
  type: "Startup" | "Readiness" | "Liveness",
): EventSummary | undefined =>
  events.findLast((event) => event.reason === "Unhealthy" && event.message.startsWith(`${type} probe`))

/** A running container that is not ready: its probe has not succeeded yet, or is failing. */
function probes({ subject: { key, name, object }, ctx, events, status }: Case): readonly Reason[] {
  const container = textAt(status, "name")
  const spec = ["containers", "initContainers"]
    .flatMap((list) => listAt(object, "spec", list))
    .find((each) => each["name"] === container)
  const type = status["started"] === true || !spec?.["startupProbe"] ? "Readiness" : "Startup"
  const failure = lastProbe(events, type)
  const since = sinceOf(ctx, failure?.last ?? "", textAt(status, "state", "running", "startedAt"))
  const about = { name, container, probe: type.toLowerCase() }
  if (failure)
    return [reason("not/probe", { ...about, message: failure.message, count: failure.count }, key, { since })]
  return spec?.[`${type.toLowerCase()}Probe`] ? [reason("not/probe-due", about, key, { since })] : []
}

/** The object at a path, if there is one. */
const objectAt = (object: JsonObject, ...path: readonly string[]): JsonObject | undefined =>
  path.reduce<JsonObject | undefined>((value, step) => {
    const next = value?.[step]
    return isObject(next) ? next : undefined
  }, object)
