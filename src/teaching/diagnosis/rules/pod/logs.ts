// What a container's log says about its program.
import type { Container, ContainerStatus, Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { defineError, withMeaning, type KnownError } from "../../errors.ts"
import { podKey } from "../../facts/pods.ts"
import type { DiagnosisContext } from "../../rule.ts"

const otherAudience = defineCause("note/token-audience", {
  text: "The Pod's token has the audience {{audience}}. The API server accepts only tokens for its own audiences.",
})
const noToken = defineCause("note/no-token", {
  text: "The Pod has no token for its ServiceAccount {{account}}, because automountServiceAccountToken is false on one of them.",
  isTelling: true,
})
const hidingMount = defineCause("note/mount-hides", {
  text: "The volume {{volume}} is mounted at {{path}}, and hides any files that the image has there.",
})
export const logLine = defineCause("note/log", {
  text: "Container {{container}} logged: {{message}}",
})

export const readOnlyLine = /read-only file system/i
export const deniedLine = /permission denied|operation not permitted/i

const loggedErrors: readonly KnownError<unknown>[] = [
  defineError("cause/port-taken", {
    pattern: /(address|port \d+ is) (already )?in use/i,
    text: "Container {{container}} cannot listen on its port, because it is in use. The containers of a Pod share their ports.",
  }),
  defineError("cause/bad-corefile", {
    pattern: /Corefile:\d+/,
    text: "CoreDNS does not start, because its Corefile has an error.",
  }),
  defineError("cause/read-only", {
    pattern: readOnlyLine,
    text: "Container {{container}} tries to write to a read-only file system: {{message}}",
  }),
  defineError("cause/disk-full", {
    pattern: /no space left/i,
    text: "Container {{container}} cannot write, because its volume or disk is full.",
  }),
  defineError("cause/password", {
    pattern: /password authentication failed|WRONGPASS|NOAUTH|Access denied for user/,
    text: "The log of container {{container}} shows that a password was rejected.",
  }),
  defineError("cause/file-permission", {
    pattern: deniedLine,
    text: "Container {{container}} was denied permission. Compare its user with the owner and mode of the files.",
  }),
]

const errorLine = /\b(error|fatal|emerg|panic|denied|refused|forbidden|failed|No space left|Read-only|No such file)\b/i
const lineMax = 300
const tokenPath = "/var/run/secrets/kubernetes.io/serviceaccount"

export const lastErrorIn = (lines: readonly string[]): string | undefined =>
  lines.findLast((line) => errorLine.test(line))

/** The error that ends a program comes before its stack trace. */
const crashLines = 25

/** The last error in a container's log, and a volume that may have caused it. */
export function logNotes(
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
    ...(audience ? [otherAudience({ audience }, podKey(pod))] : []),
    ...(line === undefined
      ? []
      : [withMeaning(logLine({ container: container.name, message: line }, podKey(pod)), loggedErrors, pod)]),
    ...(lacksToken ? [noToken({ account: pod.spec.serviceAccountName ?? "" }, podKey(pod))] : []),
    ...(mount ? [hidingMount({ volume: mount.name, path: mount.mountPath }, podKey(pod))] : []),
  ]
}
