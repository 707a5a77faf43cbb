// The controls that the restricted level adds. https://kubernetes.io/docs/concepts/security/pod-security-standards/#restricted
import type { PodSpec } from "../kinds/core/pod/types.ts"
import { addedCapabilities, baselineChecks, defaultProcMount } from "./baseline.ts"
import { containersWhere, distinct, hasUserNamespace, listed, setters, uses, type Check } from "./check.ts"

/** Since 1.25 the Linux-only controls do not apply to Windows Pods. */
const isWindows = (spec: PodSpec, minor: number): boolean => minor >= 25 && spec.os?.name === "windows"

const allowPrivilegeEscalation: Check = ({ spec }, minor) => {
  const names = containersWhere(spec, ({ securityContext }) => securityContext?.allowPrivilegeEscalation !== false)
  if (names.length === 0 || isWindows(spec, minor)) return undefined
  return {
    reason: "allowPrivilegeEscalation != false",
    detail: `${listed("container", names)} must set securityContext.allowPrivilegeEscalation=false`,
  }
}

const capabilities: Check = (pod, minor) => {
  const keeping = containersWhere(
    pod.spec,
    ({ securityContext }) => !securityContext?.capabilities?.drop?.includes("ALL"),
  )
  const details = [
    keeping.length > 0 && `${listed("container", keeping)} must set securityContext.capabilities.drop=["ALL"]`,
    addedCapabilities(pod, ["NET_BIND_SERVICE"]),
  ].filter(Boolean)
  if (details.length === 0 || isWindows(pod.spec, minor)) return undefined
  return { reason: "unrestricted capabilities", detail: details.join("; ") }
}

const allowedVolumes = [
  "configMap",
  "csi",
  "downwardAPI",
  "emptyDir",
  "ephemeral",
  "image",
  "persistentVolumeClaim",
  "projected",
  "secret",
]

const volumeTypes: Check = ({ spec }) => {
  const restricted = (spec.volumes ?? [])
    .map(({ name, ...source }) => ({ name, type: Object.keys(source)[0] ?? "unknown" }))
    .filter(({ type }) => !allowedVolumes.includes(type))
  if (restricted.length === 0) return undefined
  const names = restricted.map(({ name }) => name)
  const types = distinct(restricted.map(({ type }) => type))
  return {
    reason: "restricted volume types",
    detail: `${listed("volume", names)} ${uses(names)} ${listed("restricted volume type", types)}`,
  }
}

const runAsNonRoot: Check = ({ spec }, minor) => {
  if (hasUserNamespace(spec, minor)) return undefined
  const reason = "runAsNonRoot != true"
  const who = setters(spec, (context) => context.runAsNonRoot === false)
  if (who !== "") return { reason, detail: `${who} must not set securityContext.runAsNonRoot=false` }
  const unset = containersWhere(
    spec,
    ({ securityContext }) => !(securityContext?.runAsNonRoot ?? spec.securityContext?.runAsNonRoot),
  )
  if (unset.length === 0) return undefined
  return { reason, detail: `pod or ${listed("container", unset)} must set securityContext.runAsNonRoot=true` }
}

const runAsUser: Check = ({ spec }, minor) => {
  const who = setters(spec, (context) => context.runAsUser === 0)
  if (who === "" || hasUserNamespace(spec, minor)) return undefined
  return { reason: "runAsUser=0", detail: `${who} must not set runAsUser=0` }
}

const seccompProfile: Check = (pod, minor) => {
  const { spec } = pod
  if (isWindows(spec, minor)) return undefined
  const unconfined = baselineChecks.seccompProfile(pod, minor)
  const unset = containersWhere(
    spec,
    ({ securityContext }) => !(securityContext?.seccompProfile ?? spec.securityContext?.seccompProfile),
  )
  if (unconfined || unset.length === 0) return unconfined
  return {
    reason: "seccompProfile",
    detail: `pod or ${listed("container", unset)} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"`,
  }
}

export interface RestrictedCheck {
  readonly check: Check
  /** The first minor version that has it. */
  readonly since: number
  /** The weaker baseline control that it replaces. */
  readonly replaces?: Check
}

/** In the order in which violations are reported. */
export const restrictedChecks = {
  allowPrivilegeEscalation: { check: allowPrivilegeEscalation, since: 8 },
  capabilities: { check: capabilities, since: 22, replaces: baselineChecks.capabilities },
  procMount: { check: defaultProcMount, since: 35, replaces: baselineChecks.procMount },
  volumeTypes: { check: volumeTypes, since: 0, replaces: baselineChecks.hostPathVolumes },
  runAsNonRoot: { check: runAsNonRoot, since: 0 },
  runAsUser: { check: runAsUser, since: 23 },
  seccompProfile: { check: seccompProfile, since: 19, replaces: baselineChecks.seccompProfile },
} as const satisfies Readonly<Record<string, RestrictedCheck>>
