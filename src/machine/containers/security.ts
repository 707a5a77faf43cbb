// The user and privileges of a container's process. Upstream: containerd's CRI plugin.
import { accountsOf, idOf, type Ownership, type User } from "../shell/permissions.ts"
import type { ShellFiles } from "../shell/state.ts"
import { defaultFilter, type SeccompFilter, type SeccompProfile } from "./seccomp.ts"
import { sysctlOf } from "./sysctls.ts"

/** The kubelet's request, derived from the security contexts of the Pod and the container. */
export interface SecurityRequest {
  readonly runAsUser?: number
  readonly runAsGroup?: number
  readonly supplementalGroups?: readonly number[]
  /** Set if the image's /etc/group is ignored. */
  readonly strictGroups?: true
  readonly addCapabilities?: readonly string[]
  readonly dropCapabilities?: readonly string[]
  readonly privileged?: true
  readonly hostNetwork?: true
  readonly readOnlyRoot?: true
  readonly noNewPrivileges?: true
  /** Absent for Unconfined. */
  readonly seccomp?: SeccompProfile
  /** The Pod's kernel parameters, by their dotted names. */
  readonly sysctls?: Readonly<Record<string, string>>
  /** The termination message file, which the kubelet mounts for every user to write. */
  readonly terminationLog: string
}

/** The process's security settings. */
export type ProcessSecurity = {
  readonly user: User
  /** The bounding set, if it differs from the default. Only root has these capabilities in effect. */
  readonly capabilities?: readonly string[]
  readonly privileged?: true
  readonly hostNetwork?: true
  readonly readOnlyRoot?: true
  readonly noNewPrivileges?: true
  readonly seccomp?: SeccompFilter
  readonly sysctls?: Readonly<Record<string, string>>
  readonly terminationLog: string
  /** The image's {@link ImageUsers.volumes}, if the root is read-only. */
  readonly volumes?: readonly string[]
  /** The image's {@link ImageUsers.owners}. */
  readonly owners?: Readonly<Record<string, Ownership>>
}

export interface ImageUsers {
  /** The Dockerfile's USER: "nginx", "101" or "101:101". Root if absent. */
  readonly user?: string
  /**
   * Paths that do not have the usual owner and mode (root; 755 for directories and scripts, otherwise 644). One that is
   * not among the image's files is a directory, and what the image has below it belongs to the same owner.
   */
  readonly owners?: Readonly<Record<string, Ownership>>
  /** Its VOLUME directories. The runtime mounts a temporary volume on each, so they stay writable on a read-only root. */
  readonly volumes?: readonly string[]
  readonly files?: Readonly<Record<string, string>>
}

/** In the order of their bits. */
const allCapabilities: readonly string[] =
  `CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE NET_BIND_SERVICE
  NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN
  SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE
  MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE`.split(/\s+/)

const defaultCapabilities: readonly string[] =
  `CHOWN DAC_OVERRIDE FOWNER FSETID KILL SETGID SETUID SETPCAP NET_BIND_SERVICE NET_RAW SYS_CHROOT MKNOD AUDIT_WRITE
  SETFCAP`.split(/\s+/)

/** Whether the process has a capability in effect, such as "CHOWN". `security` is absent for the node's own. */
export const hasCapability = (security: ProcessSecurity | undefined, name: string): boolean =>
  (security?.user.uid ?? 0) === 0 && (security?.capabilities ?? defaultCapabilities).includes(name)

/** Ports below net.ipv4.ip_unprivileged_port_start need NET_BIND_SERVICE. */
export const mayBind = (security: ProcessSecurity, port: number): boolean =>
  !isBindFiltered(security) &&
  (hasCapability(security, "NET_BIND_SERVICE") ||
    port >= Number(sysctlOf(security, "net.ipv4.ip_unprivileged_port_start")))

const isBindFiltered = (security: ProcessSecurity): boolean =>
  ["socket", "bind", "listen"].some((call) => security.seccomp?.[call])

/** The kernel's check before one process reads another's memory, environment or root. `target` is absent for the node's own. */
export function mayTrace(own: ProcessSecurity, target: ProcessSecurity | undefined): boolean {
  if (hasCapability(own, "SYS_PTRACE")) return true
  const isCovered = (name: string): boolean => !hasCapability(target, name) || hasCapability(own, name)
  return target !== undefined && target.user.uid === own.user.uid && allCapabilities.every(isCovered)
}

/** The C library's message for a port that a process could not bind. */
export const bindError = (security: ProcessSecurity, port: number): string =>
  mayBind(security, port)
    ? "Address already in use"
    : isBindFiltered(security)
      ? "Operation not permitted"
      : "Permission denied"

/** Whether the process is root but cannot become another user, which many entrypoint scripts do. */
export const cannotLeaveRoot = (security: ProcessSecurity): boolean =>
  security.user.uid === 0 && !(hasCapability(security, "SETUID") && hasCapability(security, "SETGID"))

export type WorkerAccount = { readonly user: string; readonly group: string }

/**
 * The settings of a server's worker process. A server that starts as root switches its workers to an account of the
 * image. They get only that account's groups, and so lose the Pod's `fsGroup` and `supplementalGroups`.
 */
export function workerSecurity(
  security: ProcessSecurity,
  files: Pick<ShellFiles, "read">,
  { user, group }: WorkerAccount,
): ProcessSecurity {
  const [uid, gid] = [idOf(files, "passwd", user), idOf(files, "group", group)]
  if (security.user.uid !== 0 || uid === undefined || gid === undefined) return security
  return { ...security, user: { uid, gid, groups: [gid, ...membershipsOf(files, user)] } }
}

const membershipsOf = (files: Pick<ShellFiles, "read">, user: string): readonly number[] =>
  accountsOf(files, "group").flatMap(({ id, members }) => (members.includes(user) ? [id] : []))

export const boundingSet = (security: ProcessSecurity | undefined): readonly string[] =>
  security?.capabilities ?? defaultCapabilities

/** The bounding set as /proc shows it. */
export function capabilityMask({ capabilities = defaultCapabilities }: ProcessSecurity): string {
  const mask = allCapabilities.reduce(
    (sum, name, bit) => (capabilities.includes(name) ? sum | (1n << BigInt(bit)) : sum),
    0n,
  )
  return mask.toString(16).padStart(16, "0")
}

/** `loaded` is the filter of a profile on the node. */
export function resolveSecurity(request: SecurityRequest, image: ImageUsers, loaded?: SeccompFilter): ProcessSecurity {
  const { privileged, hostNetwork, readOnlyRoot, noNewPrivileges, sysctls, terminationLog } = request
  const capabilities = capabilitiesOf(request)
  const seccomp = request.seccomp === "RuntimeDefault" ? defaultFilter(capabilities ?? defaultCapabilities) : loaded
  return {
    user: userOf(request, image),
    terminationLog,
    ...(capabilities ? { capabilities } : {}),
    ...(privileged ? { privileged } : {}),
    ...(hostNetwork ? { hostNetwork } : {}),
    ...(readOnlyRoot ? { readOnlyRoot } : {}),
    ...(noNewPrivileges ? { noNewPrivileges } : {}),
    ...(sysctls ? { sysctls } : {}),
    ...(seccomp ? { seccomp } : {}),
    ...(readOnlyRoot && image.volumes ? { volumes: image.volumes } : {}),
    ...(image.owners ? { owners: image.owners } : {}),
  }
}

/** The id of a user whom the image names but does not list: "nonroot" of the distroless images. */
const unlistedId = 65_532

function userOf(request: SecurityRequest, image: ImageUsers): User {
  const files = { read: (path: string) => image.files?.[path] }
  const [imageUser = "", imageGroup] = (image.user ?? "").split(":")
  const uid = request.runAsUser ?? idOf(files, "passwd", imageUser || "0") ?? unlistedId
  const account = accountsOf(files, "passwd").find(({ id }) => id === uid)
  // runAsUser replaces the image's user together with its group.
  const imageGid = request.runAsUser === undefined && imageGroup ? idOf(files, "group", imageGroup) : undefined
  const gid = request.runAsGroup ?? imageGid ?? account?.gid ?? 0
  const memberships = account && !request.strictGroups ? membershipsOf(files, account.name) : []
  const groups = new Set([gid, ...memberships, ...(request.supplementalGroups ?? [])])
  return { uid, gid, groups: [...groups].toSorted((a, b) => a - b) }
}

/** "ALL" is applied first; then single capabilities are added, then dropped. Undefined for the default set. */
function capabilitiesOf(request: SecurityRequest): readonly string[] | undefined {
  if (request.privileged) return allCapabilities
  const added = (request.addCapabilities ?? []).map((name) => name.toUpperCase())
  const dropped = (request.dropCapabilities ?? []).map((name) => name.toUpperCase())
  if (added.length + dropped.length === 0) return undefined
  const base = dropped.includes("ALL") ? [] : added.includes("ALL") ? allCapabilities : defaultCapabilities
  return allCapabilities.filter((name) => (base.includes(name) || added.includes(name)) && !dropped.includes(name))
}
