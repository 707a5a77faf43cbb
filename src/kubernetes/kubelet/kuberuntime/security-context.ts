import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { pulledImage } from "../../../machine/containers/images/pulled.ts"
import type { Context } from "../../../core/sim/types.ts"
import { terminationMessageSourceOf } from "../../../machine/containers/runtime/termination-message.ts"
import type { SecurityRequest } from "../../../machine/containers/security.ts"
import { qosClassOf } from "../../../core/api/kinds/core/pod/qos.ts"
import type { SandboxOptions } from "../../../machine/containers/runtime/records.ts"
import type { SeccompProfile } from "../../../machine/containers/seccomp.ts"
import { normalizePath } from "../../../machine/shell/index.ts"
import { dottedSysctl } from "../../../machine/containers/sysctls.ts"

/** Merges the container's security context over the Pod's. Upstream: determineEffectiveSecurityContext. */
export function securityRequestOf({ spec }: Pod, container: Container): SecurityRequest {
  const [pod = {}, own = {}] = [spec.securityContext, container.securityContext] as const
  const runAsUser = own.runAsUser ?? pod.runAsUser
  const runAsGroup = own.runAsGroup ?? pod.runAsGroup
  const supplementalGroups = [...(pod.fsGroup === undefined ? [] : [pod.fsGroup]), ...(pod.supplementalGroups ?? [])]
  const sysctls = (pod.sysctls ?? []).map(({ name, value }) => [dottedSysctl(name), value || ""] as const)
  return {
    terminationLog: terminationMessageSourceOf(container).path,
    ...(runAsUser === undefined ? {} : { runAsUser }),
    ...(runAsGroup === undefined ? {} : { runAsGroup }),
    ...(supplementalGroups.length > 0 ? { supplementalGroups } : {}),
    ...(pod.supplementalGroupsPolicy === "Strict" ? { strictGroups: true } : {}),
    ...(sysctls.length > 0 ? { sysctls: Object.fromEntries(sysctls) } : {}),
    ...(own.capabilities?.add ? { addCapabilities: own.capabilities.add } : {}),
    ...(own.capabilities?.drop ? { dropCapabilities: own.capabilities.drop } : {}),
    ...(own.privileged ? { privileged: true } : {}),
    ...(spec.hostNetwork ? { hostNetwork: true } : {}),
    ...(own.readOnlyRootFilesystem ? { readOnlyRoot: true } : {}),
    ...(own.allowPrivilegeEscalation === false ? { noNewPrivileges: true } : {}),
  }
}

const seccompRoot = "/var/lib/kubelet/seccomp"

/** Undefined for Unconfined, which a privileged container always is. */
export function seccompProfileOf(
  { spec }: Pod,
  { securityContext: own }: Container,
  isDefault = false,
): SeccompProfile | undefined {
  const { type = isDefault ? "RuntimeDefault" : "Unconfined", localhostProfile = "" } =
    own?.seccompProfile ?? spec.securityContext?.seccompProfile ?? {}
  if (own?.privileged || type === "Unconfined") return undefined
  return type === "Localhost" ? { file: normalizePath(`${seccompRoot}/${localhostProfile}`) } : "RuntimeDefault"
}

export function sandboxOptionsOf({ spec }: Pod): SandboxOptions {
  const hostNamespaces = [
    ...(spec.hostNetwork ? ["net", "uts"] : []),
    ...(spec.hostPID ? ["pid"] : []),
    ...(spec.hostIPC ? ["ipc"] : []),
  ]
  return { qosClass: qosClassOf(spec), ...(hostNamespaces.length > 0 && { hostNamespaces }) }
}

/** Why runAsNonRoot refuses a container; undefined if it may start. Upstream: verifyRunAsNonRoot. */
export function whyNotNonRoot(pod: Pod, container: Container, imageUser: string | undefined): string | undefined {
  if (!(container.securityContext?.runAsNonRoot ?? pod.spec.securityContext?.runAsNonRoot)) return undefined
  const { name, namespace = "", uid = "" } = pod.metadata
  const where = `(pod: "${name}_${namespace}(${uid})", container: ${container.name})`
  const { runAsUser } = securityRequestOf(pod, container)
  if (runAsUser !== undefined)
    return runAsUser === 0 ? `container's runAsUser breaks non-root policy ${where}` : undefined
  if (imageUser === undefined) return undefined
  const [user = ""] = imageUser.split(":")
  if (/^0*$/.test(user)) return `container has runAsNonRoot and image will run as root ${where}`
  if (/^\d+$/.test(user)) return undefined
  return `container has runAsNonRoot and image has non-numeric user (${user}), cannot verify user is non-root ${where}`
}

/** The image's USER. Nothing is known about the user of an image that is not described, so runAsNonRoot lets it start. */
export function imageUserOf(context: Context, { image = "" }: Container): string | undefined {
  const found = pulledImage(context, image)
  return found && !found.standIn ? (found.image.user ?? "") : undefined
}
