// How a container's last run has ended, beside the setting that this points to.
import { textAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { alone, describe, fact, kubectl, type Evidence, type Fact, type Field, type Row } from "../../evidence.ts"
import { containerCard, containerField, specField, statusOf, type PodCase } from "../../facts/pod-case.ts"
import { words, type Words } from "../../phrases.ts"
import { deniedLine, lastErrorIn, readOnlyLine } from "./logs.ts"
import { missingSubPath } from "./volumes.ts"

export const failedRunEvidence = (it: PodCase): Evidence | undefined =>
  failedHook(it) ?? missingSubPath(it) ?? lastRunEvidence(it, true)

/** The kubelet kills a container whose postStart hook has failed, so its exit code and its log say nothing. */
function failedHook(it: PodCase): Evidence | undefined {
  const { pod, ctx, container } = it
  const hook = container.lifecycle?.postStart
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

const tellingLine = (lines: readonly string[]): string | undefined => lastErrorIn(lines) ?? lines.at(-1)

/** The setting that a container's end points to. */
function suspectedSetting(
  it: PodCase,
  isOutOfMemory: boolean,
  line: string,
): { readonly fact: Fact; readonly field: Field } | undefined {
  const { pod, ctx, container } = it
  const { resources, securityContext, volumeMounts = [] } = container
  const own = (
    path: string,
    label: Words,
    value: string | number | boolean | undefined,
  ): ReturnType<typeof suspectedSetting> => ({ fact: fact(label, value), field: containerField(it, path) })
  if (isOutOfMemory) return own("resources.limits.memory", "limits.memory", resources?.limits?.["memory"])
  if (readOnlyLine.test(line)) {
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
  if (!deniedLine.test(line)) return undefined
  const dropped = securityContext?.capabilities?.drop
  if (dropped && /operation not permitted/i.test(line))
    return own("securityContext.capabilities", "capabilities.drop", dropped.join(", "))
  if (securityContext?.runAsUser) return own("securityContext.runAsUser", "runAsUser", securityContext.runAsUser)
  const user = pod.spec.securityContext?.runAsUser
  return user ? { fact: fact("runAsUser", user), field: specField(pod, "securityContext", ctx) } : undefined
}

/** `isFault` is set if even an exit code of 0 is wrong. */
export function lastRunEvidence(it: PodCase, isFault = false): Evidence | undefined {
  const { pod, ctx, container } = it
  const status = statusOf(it)
  const ended = status?.state?.terminated ?? status?.lastState?.terminated
  const isEarlier = status?.state?.running !== undefined && ended !== undefined
  const line = isEarlier ? undefined : tellingLine(ctx.runtime?.log(pod, container.name, 12) ?? [])
  const error = status?.state?.waiting?.reason?.startsWith("Create") ? status.state.waiting.message : ended?.message
  const isOutOfMemory = ended?.reason === "OOMKilled"
  const hasFailed = ended !== undefined && (ended.exitCode !== 0 || isFault)
  const own = [...(container.command ?? []), ...(container.args ?? [])].join(" ")
  const suspect = suspectedSetting(it, isOutOfMemory, isFault ? (line ?? "") : "")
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
