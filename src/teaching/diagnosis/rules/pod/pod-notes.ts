// Facts about a Pod that often explain why it misbehaves, but need not be faults.
import type { Container, ContainerStatus, Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { listAt, textAt } from "../../../../core/base/json-path.ts"
import { minutes } from "../../../../core/base/time.ts"
import type { Degradation } from "../../../../machine/containers/degradations.ts"
import { defineCause, type Cause, type Reason } from "../../cause.ts"
import { sourceOf, variablesOf, type Source } from "../../../../core/api/variables.ts"
import { statusOf, type PodCase } from "../../facts/pod-case.ts"
import { podKey } from "../../facts/pods.ts"
import { clockOf, sinceOf, type DiagnosisContext } from "../../rule.ts"
import { whyRefused } from "../access/request-stages.ts"
import { logNotes } from "./logs.ts"
import { probeKills } from "./probes.ts"
import { serverNotes } from "./server-notes.ts"

const restarted = defineCause("note/restarted", {
  text: {
    default:
      "Container {{container}} in {{pod}} recently exited with code {{code}} and was restarted. Restart count: {{restarts}}.",
    limit:
      "Container {{container}} in {{pod}} was recently OOMKilled. Its memory limit of {{limit}} is too low, or it leaks memory. Restart count: {{restarts}}.",
    node: "Container {{container}} in {{pod}} was recently OOMKilled, because its node ran out of memory.",
  },
})
export const loopbackOnly = defineCause("note/loopback", {
  text: "The server listens on port {{port}} of 127.0.0.1 only, which probes and other Pods cannot reach.",
  isTelling: true,
})
const shadowedVariable = defineCause("note/shadowed", {
  text: "Container {{container}} defines the variable {{variable}} more than once, and the later value overrides the earlier one.",
  isTelling: true,
})
const trailingNewline = defineCause("note/newline", {
  text: "The value of {{variable}} from Secret {{secret}} ends with a newline, as when it is encoded with echo instead of echo -n.",
  isTelling: true,
})
const outdatedSource = defineCause("note/outdated", {
  text: {
    env: "{{kind}} {{name}} changed at {{time}}, after container {{container}} started. Environment variables keep their old values until a restart.",
    subPath:
      "{{kind}} {{name}} changed at {{time}}, after container {{container}} started. A subPath mount keeps the old file until a restart.",
  },
  isTelling: true,
})
const changedLimit = defineCause("note/limit-changed", {
  text: {
    default:
      "Container {{container}} has a {{resource}} limit of {{limit}}, but its template says {{asked}}. A mutating webhook or a resize changed it.",
    added:
      "Container {{container}} has a {{resource}} limit of {{limit}} that is not in its template. A LimitRange or a mutating webhook can add one.",
  },
})
const mixedImage = defineCause("note/mixed-images", {
  text: "Pods run different images under the tag {{image}}. A node keeps its cached image unless imagePullPolicy is Always.",
  isTelling: true,
})

const degradations: Readonly<Record<Degradation["kind"], Cause>> = {
  throttled: defineCause("note/throttled", {
    text: "Container {{container}} is throttled by its CPU limit.",
  }),
  volumeErrors: defineCause("note/volumeErrors", {
    text: "A fault makes a volume of container {{container}} return errors.",
  }),
  slowVolume: defineCause("note/slowVolume", {
    text: "A fault slows down a volume of container {{container}}.",
  }),
  clockSkew: defineCause("note/clockSkew", {
    text: "A fault has shifted the clock of container {{container}}.",
  }),
  networkFault: defineCause("note/networkFault", {
    text: "A network fault affects this Pod's packets.",
  }),
  dnsFault: defineCause("note/dnsFault", {
    text: "A fault gives this Pod errors or wrong addresses for some DNS names.",
  }),
}

const recently = minutes(10)

export function podNotes(pod: Pod, ctx: DiagnosisContext): readonly Reason[] {
  const key = podKey(pod)
  return [
    ...serverNotes(pod, ctx),
    ...pod.spec.containers.flatMap((container) => {
      const status = pod.status.containerStatuses?.find(({ name }) => name === container.name)
      return [
        ...lastExit({ pod, container, ctx }),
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
    ...(ctx.runtime?.degradations(pod) ?? []).map(({ kind, container = "" }) => degradations[kind]({ container }, key)),
    ...(ctx.runtime?.loopbackPorts(pod) ?? []).map((port) => loopbackOnly({ port }, key)),
    ...refusedRequest(pod, ctx),
    ...undecryptableSources(pod, ctx),
  ]
}

/** A container that runs again after it was killed or crashed. Its current state shows nothing of that. */
export function lastExit(it: PodCase): readonly Reason[] {
  const { pod, container, ctx } = it
  const status = statusOf(it)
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
  return [restarted({ ...about, limit: limit ?? "", context }, podKey(pod), { since }), ...probeKills(it)]
}

function variableNotes(pod: Pod, container: Container, ctx: DiagnosisContext): readonly Reason[] {
  const variables = variablesOf(pod, container, ctx)
  return variables.flatMap(({ name, value, source }, i) => {
    const about = { container: container.name, variable: name }
    const later = variables.slice(i + 1).findLast((each) => each.name === name)
    if (later) return later.value === value ? [] : [shadowedVariable(about, podKey(pod))]
    return source?.kind === "Secret" && /^[^\n]+\n$/.test(value)
      ? [trailingNewline({ ...about, secret: source.name }, source.key)]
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
    return [outdatedSource(about, source.key)]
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
    return asked === String(limit) ? [] : [changedLimit(about, podKey(pod))]
  })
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
  return odd ? [mixedImage({ image: odd.image }, podKey(odd.pod))] : []
}
