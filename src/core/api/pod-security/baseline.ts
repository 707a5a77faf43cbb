// The controls of the baseline level. https://kubernetes.io/docs/concepts/security/pod-security-standards/#baseline
import { goQuote } from "../go-text.ts"
import { allContainers } from "../rules/pod-references.ts"
import {
  containersWhere,
  distinct,
  hasUserNamespace,
  inContainers,
  listed,
  plural,
  quoted,
  securityContexts,
  setters,
  uses,
  type Check,
  type CheckedPod,
  type SharedContext,
} from "./check.ts"

const isUnconfined = (profile: { readonly type: string } | undefined): boolean =>
  profile !== undefined && profile.type !== "RuntimeDefault" && profile.type !== "Localhost"

const annotationsWhere = ({ metadata }: CheckedPod, test: (key: string, value: string) => boolean): readonly string[] =>
  distinct(
    Object.entries(metadata?.annotations ?? {}).flatMap(([key, value]) =>
      test(key, value) ? `${key}=${goQuote(value)}` : [],
    ),
  )

const appArmorProfile: Check = (pod) => {
  const isForbidden = (context: SharedContext): boolean => isUnconfined(context.appArmorProfile)
  const annotations = annotationsWhere(
    pod,
    (key, value) =>
      key.startsWith("container.apparmor.security.beta.kubernetes.io/") &&
      !/^($|runtime\/default$|localhost\/)/.test(value),
  )
  const types = securityContexts(pod.spec)
    .filter(isForbidden)
    .map((context) => context.appArmorProfile?.type ?? "")
  const values = [...distinct(types), ...annotations]
  if (values.length === 0) return undefined
  const who = [setters(pod.spec, isForbidden), annotations.length > 0 ? plural("annotation", annotations) : ""]
  return {
    reason: plural("forbidden AppArmor profile", values),
    detail: `${who.filter(Boolean).join(" and ")} must not set AppArmor profile type to ${quoted(values)}`,
  }
}

const defaultCapabilities = [
  "AUDIT_WRITE",
  "CHOWN",
  "DAC_OVERRIDE",
  "FOWNER",
  "FSETID",
  "KILL",
  "MKNOD",
  "NET_BIND_SERVICE",
  "SETFCAP",
  "SETGID",
  "SETPCAP",
  "SETUID",
  "SYS_CHROOT",
]

/** Describes the capabilities that containers add besides the allowed ones. */
export function addedCapabilities({ spec }: CheckedPod, allowed: readonly string[]): string | undefined {
  const found = inContainers(spec, ({ securityContext }) =>
    (securityContext?.capabilities?.add ?? []).filter((name) => !allowed.includes(name)),
  )
  return (
    found &&
    `${listed("container", found.names)} must not include ${quoted(found.values)} in securityContext.capabilities.add`
  )
}

const capabilities: Check = (pod) => {
  const detail = addedCapabilities(pod, defaultCapabilities)
  return detail ? { reason: "non-default capabilities", detail } : undefined
}

const hostNamespaces: Check = ({ spec }) => {
  const shared = (["hostNetwork", "hostPID", "hostIPC"] as const).filter((field) => spec[field])
  if (shared.length === 0) return undefined
  return { reason: "host namespaces", detail: shared.map((field) => `${field}=true`).join(", ") }
}

const hostPathVolumes: Check = ({ spec }) => {
  const names = (spec.volumes ?? []).filter(({ hostPath }) => hostPath).map(({ name }) => name)
  return names.length > 0 ? { reason: "hostPath volumes", detail: listed("volume", names) } : undefined
}

const hostPorts: Check = ({ spec }) => {
  const found = inContainers(spec, ({ ports = [] }) =>
    ports.flatMap(({ hostPort }) => (hostPort ? String(hostPort) : [])),
  )
  if (!found) return undefined
  const { names, values } = found
  return {
    reason: "hostPort",
    detail: `${listed("container", names)} ${uses(names)} ${plural("hostPort", values)} ${values.join(", ")}`,
  }
}

const hostProbes: Check = ({ spec }, minor) => {
  const found = inContainers(spec, ({ livenessProbe, readinessProbe, startupProbe, lifecycle }) =>
    [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop]
      .flatMap((handler) => [handler?.httpGet?.host ?? "", handler?.tcpSocket?.host ?? ""])
      .filter(Boolean),
  )
  if (!found || minor < 34) return undefined
  const reason = "probe or lifecycle host"
  const names = distinct(found.names)
  return { reason, detail: `${listed("container", names)} ${uses(names)} ${listed(reason, found.values)}` }
}

const privileged: Check = ({ spec }) => {
  const names = containersWhere(spec, ({ securityContext }) => securityContext?.privileged)
  if (names.length === 0) return undefined
  return { reason: "privileged", detail: `${listed("container", names)} must not set securityContext.privileged=true` }
}

export const defaultProcMount: Check = ({ spec }) => {
  const found = inContainers(spec, ({ securityContext }) =>
    [securityContext?.procMount ?? "Default"].filter((type) => type !== "Default"),
  )
  if (!found) return undefined
  const detail = `${listed("container", found.names)} must not set securityContext.procMount to ${quoted(found.values)}`
  return { reason: "procMount", detail }
}

const procMount: Check = (pod, minor) => (hasUserNamespace(pod.spec, minor) ? undefined : defaultProcMount(pod, minor))

const seLinuxOptions: Check = ({ spec }, minor) => {
  const allowed = [
    "",
    "container_t",
    "container_init_t",
    "container_kvm_t",
    ...(minor >= 31 ? ["container_engine_t"] : []),
  ]
  const who = setters(
    spec,
    ({ seLinuxOptions: { type = "", user, role } = {} }) => !allowed.includes(type) || user || role,
  )
  if (who === "") return undefined
  const options = securityContexts(spec).map((context) => context.seLinuxOptions ?? {})
  const types = distinct(options.map(({ type = "" }) => type).filter((type) => !allowed.includes(type)))
  const problems = [
    ...(types.length > 0 ? [listed("type", types)] : []),
    ...(options.some(({ user }) => user) ? ["user may not be set"] : []),
    ...(options.some(({ role }) => role) ? ["role may not be set"] : []),
  ]
  return {
    reason: "seLinuxOptions",
    detail: `${who} set forbidden securityContext.seLinuxOptions: ${problems.join("; ")}`,
  }
}

const seccompAnnotations: Check = (pod) => {
  const keys = [
    "seccomp.security.alpha.kubernetes.io/pod",
    ...allContainers(pod.spec).map(({ name }) => `container.seccomp.security.alpha.kubernetes.io/${name}`),
  ]
  const found = annotationsWhere(
    pod,
    (key, value) => keys.includes(key) && !/^((runtime|docker)\/default$|localhost\/)/.test(value),
  )
  if (found.length === 0) return undefined
  return { reason: "seccompProfile", detail: `forbidden ${plural("annotation", found)} ${found.join(", ")}` }
}

const seccompProfile: Check = (pod, minor) => {
  if (minor < 19) return seccompAnnotations(pod, minor)
  const isForbidden = (context: SharedContext): boolean => isUnconfined(context.seccompProfile)
  const types = distinct(
    securityContexts(pod.spec)
      .filter(isForbidden)
      .map((context) => context.seccompProfile?.type ?? ""),
  )
  if (types.length === 0) return undefined
  const detail = `${setters(pod.spec, isForbidden)} must not set securityContext.seccompProfile.type to ${quoted(types)}`
  return { reason: "seccompProfile", detail }
}

/** The safe sysctls, and the minor version that first allowed each. */
const safeSysctls: ReadonlyMap<string, number> = new Map([
  ["kernel.shm_rmid_forced", 0],
  ["net.ipv4.ip_local_port_range", 0],
  ["net.ipv4.tcp_syncookies", 0],
  ["net.ipv4.ping_group_range", 0],
  ["net.ipv4.ip_unprivileged_port_start", 0],
  ["net.ipv4.ip_local_reserved_ports", 27],
  ["net.ipv4.tcp_keepalive_time", 29],
  ["net.ipv4.tcp_fin_timeout", 29],
  ["net.ipv4.tcp_keepalive_intvl", 29],
  ["net.ipv4.tcp_keepalive_probes", 29],
  ["net.ipv4.tcp_rmem", 32],
  ["net.ipv4.tcp_wmem", 32],
])

const sysctls: Check = ({ spec }, minor) => {
  const names = (spec.securityContext?.sysctls ?? []).map(({ name }) => name)
  const unsafe = names.filter((name) => !safeSysctls.has(name) || minor < (safeSysctls.get(name) ?? 0))
  return unsafe.length > 0 ? { reason: "forbidden sysctls", detail: unsafe.join(", ") } : undefined
}

const hostProcess: Check = ({ spec }) => {
  const who = setters(spec, ({ windowsOptions }) => windowsOptions?.hostProcess)
  if (who === "") return undefined
  return { reason: "hostProcess", detail: `${who} must not set securityContext.windowsOptions.hostProcess=true` }
}

/** In the order in which violations are reported. */
export const baselineChecks = {
  appArmorProfile,
  capabilities,
  hostNamespaces,
  hostPathVolumes,
  hostPorts,
  hostProbes,
  privileged,
  procMount,
  seLinuxOptions,
  seccompProfile,
  sysctls,
  hostProcess,
} as const
