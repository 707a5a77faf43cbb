// Facts about a Pod that often explain why it misbehaves, but need not be faults.
import type { Container, ContainerStatus, Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { listAt, textAt } from "../../../../core/base/json-path.ts"
import { minutes } from "../../../../core/base/time.ts"
import type { Reason } from "../../../why/contract.ts"
import { whyRefused } from "../access/request-stages.ts"
import { clockOf, eventsOf, reason, sinceOf, type DiagnosisContext } from "../../rule.ts"
import { sourceOf, variablesOf, type Source } from "../../facts/environment.ts"
import { podKey } from "../../facts/pods.ts"
import { probeKills } from "./containers.ts"
import { serverNotes } from "./server-notes.ts"

const recently = minutes(10)

export function podNotes(pod: Pod, ctx: DiagnosisContext): readonly Reason[] {
  const key = podKey(pod)
  return [
    ...serverNotes(pod, ctx),
    ...pod.spec.containers.flatMap((container) => {
      const status = pod.status.containerStatuses?.find(({ name }) => name === container.name)
      return [
        ...lastExit(pod, container, status, ctx),
        ...variableNotes(pod, container, ctx),
        ...outdatedSources(pod, container, status, ctx),
        ...changedLimits(pod, container, ctx),
        ...logNotes(pod, container, status, ctx),
      ]
    }),
    ...(pod.spec.initContainers ?? []).flatMap((container) => {
      const status = pod.status.initContainerStatuses?.find(({ name }) => name === container.name)
      return status && !status.ready ? logNotes(pod, container, status, ctx) : []
    }),
    ...(ctx.runtime?.degradations(pod) ?? []).map(({ kind, container = "" }) =>
      reason(`note/${kind}`, { container }, key),
    ),
    ...(ctx.runtime?.loopbackPorts(pod) ?? []).map((port) => reason("note/loopback", { port }, key)),
    ...refusedRequest(pod, ctx),
    ...undecryptableSources(pod, ctx),
  ]
}

/** A container that runs again after it was killed or crashed. Its current state shows nothing of that. */
function lastExit(
  pod: Pod,
  container: Container,
  status: ContainerStatus | undefined,
  ctx: DiagnosisContext,
): readonly Reason[] {
  const ended = status?.state?.running && status.lastState?.terminated
  const since = sinceOf(ctx, (ended && ended.finishedAt) || "")
  if (!ended || since === undefined || ctx.now - since > recently) return []
  const limit = container.resources?.limits?.["memory"]
  const about = {
    container: container.name,
    pod: pod.metadata.name,
    code: ended.exitCode,
    restarts: status.restartCount,
  }
  const context = ended.reason !== "OOMKilled" ? "" : limit === undefined ? "node" : "limit"
  const events = eventsOf(ctx, { object: pod, namespace: pod.metadata.namespace ?? "" })
  return [
    reason("note/restarted", { ...about, limit: limit ?? "", context }, podKey(pod), { since }),
    ...probeKills(events, container.name, podKey(pod), ctx),
  ]
}

function variableNotes(pod: Pod, container: Container, ctx: DiagnosisContext): readonly Reason[] {
  const variables = variablesOf(pod, container, ctx)
  return variables.flatMap(({ name, value, source }, i) => {
    const about = { container: container.name, variable: name }
    const later = variables.slice(i + 1).findLast((each) => each.name === name)
    if (later) return later.value === value ? [] : [reason("note/shadowed", about, podKey(pod))]
    return source?.kind === "Secret" && /^[^\n]+\n$/.test(value)
      ? [reason("note/newline", { ...about, secret: source.name }, source.key)]
      : []
  })
}

/** Variables and subPath mounts are read once, when the container starts. */
function outdatedSources(
  pod: Pod,
  container: Container,
  status: ContainerStatus | undefined,
  ctx: DiagnosisContext,
): readonly Reason[] {
  const startedAt = status?.state?.running?.startedAt
  if (startedAt === undefined) return []
  const note = (source: Source | undefined, context: string): readonly Reason[] => {
    const changedAt = listAt(source && ctx.object(source.key), "metadata", "managedFields")
      .filter((entry) => /"f:(data|stringData)"/.test(JSON.stringify(entry["fieldsV1"] ?? null)))
      .map((entry) => textAt(entry, "time"))
      .find((time) => time > startedAt)
    if (!source || changedAt === undefined) return []
    const about = { kind: source.kind, name: source.name, container: container.name, time: clockOf(changedAt), context }
    return [reason("note/outdated", about, source.key)]
  }
  const subPaths = (container.volumeMounts ?? [])
    .filter(({ subPath }) => subPath)
    .flatMap(({ name }) => pod.spec.volumes?.find((volume) => volume.name === name) ?? [])
  return [
    ...variablesOf(pod, container, ctx).flatMap(({ source }) => note(source, "env")),
    ...subPaths.flatMap(({ configMap, secret }) => note(sourceOf(pod, configMap?.name, secret?.secretName), "subPath")),
  ]
}

/** A ReplicaSet's template never changes, so a Pod that differs from it was changed by admission or resized. */
function changedLimits(pod: Pod, { name, resources }: Container, ctx: DiagnosisContext): readonly Reason[] {
  const owner = pod.metadata.ownerReferences?.find(({ kind }) => kind === "ReplicaSet")
  const set = owner && ctx.object(`replicasets/${pod.metadata.namespace}/${owner.name}`)
  const template = listAt(set, "spec", "template", "spec", "containers").find((each) => each["name"] === name)
  return Object.entries(template ? (resources?.limits ?? {}) : {}).flatMap(([resource, limit]) => {
    const asked = textAt(template, "resources", "limits", resource)
    const about = { container: name, resource, limit, asked, context: asked === "" ? "added" : "" }
    return asked === String(limit) ? [] : [reason("note/limit-changed", about, podKey(pod))]
  })
}

const errorLine = /\b(error|fatal|emerg|panic|denied|refused|forbidden|failed|No space left|Read-only|No such file)\b/i
const lineMax = 300
const tokenPath = "/var/run/secrets/kubernetes.io/serviceaccount"

export const lastErrorIn = (lines: readonly string[]): string | undefined =>
  lines.findLast((line) => errorLine.test(line))

/** The error that ends a program comes before its stack trace. */
const crashLines = 25

/** The last error in a container's log, and a volume that may have caused it. */
function logNotes(
  pod: Pod,
  container: Container,
  status: ContainerStatus | undefined,
  ctx: DiagnosisContext,
): readonly Reason[] {
  const isDown = status !== undefined && !status.state?.running
  const last = ctx.runtime?.log(pod, container.name, isDown ? crashLines : undefined) ?? []
  const line = (lastErrorIn(last) ?? (isDown ? last.at(-1) : undefined))?.slice(0, lineMax)
  const text = `${line ?? ""} ${(status?.state?.terminated ?? status?.lastState?.terminated)?.message ?? ""}`
  const isMissing = /no such file|not found|directory index of/i.test(text)
  const mount = container.volumeMounts?.find(
    ({ mountPath, subPath }) => isMissing && !subPath && text.includes(mountPath),
  )
  const lacksToken =
    text.includes(tokenPath) && !container.volumeMounts?.some(({ mountPath }) => mountPath === tokenPath)
  const volume = container.volumeMounts?.find(({ mountPath }) => mountPath === tokenPath)?.name
  const sources = pod.spec.volumes?.find(({ name }) => name === volume)?.projected?.sources ?? []
  const audience =
    text.includes("Unauthorized") && sources.find((each) => each.serviceAccountToken)?.serviceAccountToken?.audience
  return [
    ...(audience ? [reason("note/token-audience", { audience }, podKey(pod))] : []),
    ...(line === undefined ? [] : [reason("note/log", { container: container.name, message: line }, podKey(pod))]),
    ...(lacksToken ? [reason("note/no-token", { account: pod.spec.serviceAccountName ?? "" }, podKey(pod))] : []),
    ...(mount ? [reason("note/mount-hides", { volume: mount.name, path: mount.mountPath }, podKey(pod))] : []),
  ]
}

/** A kubelet reports only that its cache did not sync, and not that the API server cannot decrypt the object. */
function undecryptableSources({ metadata, spec, status }: Pod, ctx: DiagnosisContext): readonly Reason[] {
  if (status.phase !== "Pending") return []
  const request = ctx.refusal(
    ({ user, namespace, steps, at }) =>
      user === `system:node:${spec.nodeName}` &&
      namespace === metadata.namespace &&
      steps.at(-1)?.stage === "storage" &&
      ctx.now - at < recently,
  )
  return request ? whyRefused(request) : []
}

function refusedRequest({ metadata, spec }: Pod, ctx: DiagnosisContext): readonly Reason[] {
  return refusalsOf(`system:serviceaccount:${metadata.namespace}:${spec.serviceAccountName}`, ctx)
}

/** The last request of a user that the API server refused, and why. */
export function refusalsOf(user: string, ctx: DiagnosisContext): readonly Reason[] {
  const request = ctx.refusal((entry) => entry.user === user && ctx.now - entry.at < recently)
  return request ? whyRefused(request) : []
}

/** Pods that run different images under one tag. */
export function mixedImages(pods: readonly Pod[]): readonly Reason[] {
  const running = pods.flatMap((pod) =>
    (pod.status.containerStatuses ?? []).filter(({ imageID }) => imageID).map((status) => ({ pod, ...status })),
  )
  const odd = running.find(({ image, imageID }) =>
    running.some((other) => other.image === image && other.imageID !== imageID),
  )
  return odd ? [reason("note/mixed-images", { image: odd.image }, podKey(odd.pod))] : []
}
