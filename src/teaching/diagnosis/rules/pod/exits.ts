// Why a container does not start, or how its last run has ended.
import type { JsonObject } from "../../../../core/base/json.ts"
import { textAt } from "../../../../core/base/json-path.ts"
import { lastErrorIn } from "./pod-notes.ts"
import type { Evidence, Fact, Field, Row, Words } from "../../../path/contract.ts"
import { alone, cardOf, describe, fact, kubectl, pair, words } from "../../evidence.ts"
import { causeValue, containerCard, containerField, specField, statusOf, type PodCase } from "../../facts/pod-case.ts"
import { failingProbe, probeEvidence } from "./probes.ts"
import { missingSubPath } from "./volumes.ts"

/** What the image has in place of the program, by the cause. */
const programs: Readonly<Record<string, string>> = {
  "cause/no-command": "not-a-program",
  "cause/unsplit-command": "not-a-program",
  "cause/not-executable": "not-executable",
}

export function runningEvidence(it: PodCase): Evidence | undefined {
  const { pod, ctx, container, cause } = it
  const probe = failingProbe(it)
  if (probe) return probeEvidence(it, probe)
  const cards = [containerCard(it), { kind: words("image"), name: container.image ?? "" }] as const
  const command = describe(pod)
  const program = programs[cause?.say ?? ""]
  if (program !== undefined) {
    const path = container.command ? "command" : "args"
    const row = pair(
      fact(path, JSON.stringify(container[path] ?? [])),
      fact(words("files"), words(program, { file: causeValue(it, "file") })),
      false,
    )
    return { cards, rows: [row], field: containerField(it, path), command }
  }
  if (cause?.say === "cause/root-image") {
    const user = /non-numeric user \((.+?)\)/.exec(causeValue(it, "message"))?.[1] ?? "root"
    const path = "securityContext.runAsNonRoot"
    const field = container.securityContext?.runAsNonRoot ? containerField(it, path) : specField(pod, path, ctx)
    const runAsUser = container.securityContext?.runAsUser ?? pod.spec.securityContext?.runAsUser
    return {
      cards,
      rows: [pair(fact("runAsNonRoot", true), fact("USER", user), false), alone(fact("runAsUser", runAsUser))],
      field,
      command,
    }
  }
  return failedHook(it) ?? (cause && missingSubPath(it)) ?? lastRun(it)
}

/** The kubelet kills a container whose postStart hook has failed, so its exit code and its log say nothing. */
function failedHook(it: PodCase): Evidence | undefined {
  const { pod, ctx, container, cause } = it
  const hook = cause && container.lifecycle?.postStart
  const isAboutHook = (event: JsonObject): boolean =>
    event["reason"] === "FailedPostStartHook" && textAt(event, "involvedObject", "uid") === pod.metadata.uid
  const event = hook && ctx.list("events", pod.metadata.namespace).findLast(isAboutHook)
  if (!event) return undefined
  return {
    cards: [containerCard(it)],
    rows: [
      alone(fact("postStart", JSON.stringify(hook.exec?.command ?? hook)), true),
      alone(fact("FailedPostStartHook", textAt(event, "message"))),
    ],
    field: containerField(it, "lifecycle.postStart"),
    command: describe(pod),
  }
}

/** For a Pod that the kubelet has ended as a whole. */
export const failureEvidence = (it: PodCase): Evidence => ({
  cards: [cardOf(it.pod)],
  rows: [alone(fact(it.pod.status.reason ?? "", it.pod.status.message), true)],
  field: failureField(it),
  command: describe(it.pod),
})

function failureField(it: PodCase): Evidence["field"] {
  if (it.pod.status.reason === "DeadlineExceeded") return specField(it.pod, "activeDeadlineSeconds", it.ctx)
  const [volume, resource] = [causeValue(it, "volume"), causeValue(it, "resource")]
  if (volume !== "") return specField(it.pod, `volumes[${volume}].emptyDir.sizeLimit`, it.ctx)
  return resource === "" ? undefined : containerField(it, `resources.requests[${resource}]`)
}

const tellingLine = (lines: readonly string[]): string | undefined => lastErrorIn(lines) ?? lines.at(-1)

/** The setting that a container's end points to. */
function suspectedSetting(
  it: PodCase,
  isOutOfMemory: boolean,
  line: string,
): { readonly fact: Fact; readonly field: Field } | undefined {
  const { pod, ctx, container, cause } = it
  const { resources, securityContext, volumeMounts = [] } = container
  const own = (
    path: string,
    label: Words,
    value: string | number | boolean | undefined,
  ): ReturnType<typeof suspectedSetting> => ({ fact: fact(label, value), field: containerField(it, path) })
  if (isOutOfMemory) return own("resources.limits.memory", "limits.memory", resources?.limits?.["memory"])
  if (cause?.say === "cause/read-only") {
    const mount = volumeMounts.find(({ mountPath }) => line.includes(mountPath))
    if (mount) return own(`volumeMounts[${mount.name}]`, words("read-only-mount"), mount.mountPath)
    if (securityContext?.readOnlyRootFilesystem)
      return own("securityContext.readOnlyRootFilesystem", "readOnlyRootFilesystem", true)
  }
  const hiding =
    /no such file/i.test(line) &&
    volumeMounts.find(({ mountPath, subPath }) => !subPath && line.includes(`${mountPath}/`))
  if (hiding)
    return own(
      `volumeMounts[${hiding.name}].mountPath`,
      words("volume-covers", { name: hiding.name }),
      hiding.mountPath,
    )
  if (cause?.say !== "cause/file-permission") return undefined
  const dropped = securityContext?.capabilities?.drop
  if (dropped && /operation not permitted/i.test(line))
    return own("securityContext.capabilities", "capabilities.drop", dropped.join(", "))
  if (securityContext?.runAsUser) return own("securityContext.runAsUser", "runAsUser", securityContext.runAsUser)
  const user = pod.spec.securityContext?.runAsUser
  return user ? { fact: fact("runAsUser", user), field: specField(pod, "securityContext", ctx) } : undefined
}

function lastRun(it: PodCase): Evidence | undefined {
  const { pod, ctx, container, cause } = it
  const status = statusOf(it)
  const ended = status?.state?.terminated ?? status?.lastState?.terminated
  const isEarlier = status?.state?.running !== undefined && ended !== undefined
  const line = isEarlier ? undefined : tellingLine(ctx.runtime?.log(pod, container.name, 12) ?? [])
  const error = status?.state?.waiting?.reason?.startsWith("Create") ? status.state.waiting.message : ended?.message
  const isOutOfMemory = ended?.reason === "OOMKilled"
  const hasFailed = ended !== undefined && (ended.exitCode !== 0 || cause !== undefined)
  const own = [...(container.command ?? []), ...(container.args ?? [])].join(" ")
  const suspect = suspectedSetting(it, isOutOfMemory, line ?? "")
  const rows: readonly Row[] = [
    ...(suspect ? [alone(suspect.fact, true)] : own ? [alone(fact("command", own))] : []),
    ...(ended ? [alone(fact(words("exit-code"), `${ended.exitCode} (${ended.reason ?? ""})`), hasFailed)] : []),
    ...(status?.restartCount ? [alone(fact(words("restarts"), status.restartCount))] : []),
    ...(error ? [alone(fact(words("error"), error), true)] : []),
    ...(line ? [alone(fact(words("last-log"), line))] : []),
  ]
  const several = pod.spec.containers.length + (pod.spec.initContainers?.length ?? 0) > 1
  const logs = `logs ${pod.metadata.name}${several ? ` -c ${container.name}` : ""}${isEarlier ? " --previous" : ""}`
  if (rows.length === 0) return undefined
  return {
    cards: [containerCard(it)],
    rows,
    field: suspect?.field ?? containerField(it, ""),
    command: isOutOfMemory || error ? describe(pod) : kubectl(logs, pod.metadata.namespace),
  }
}
