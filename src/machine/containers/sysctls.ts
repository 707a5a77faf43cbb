// The kernel parameters that a Pod may set. All can be read; only those for ports and ping have an effect.
import { parameterPath, parametersOf, type HostKernel } from "./host-kernel/settings.ts"

/** The kubelet's safe sysctls, with the values that a Pod has by default. Upstream: pkg/kubelet/sysctl. */
export const safeSysctls: ReadonlyMap<string, string> = new Map([
  ["kernel.shm_rmid_forced", "0"],
  ["net.ipv4.ip_local_port_range", "32768 60999"],
  ["net.ipv4.ip_local_reserved_ports", ""],
  ["net.ipv4.ip_unprivileged_port_start", "0"],
  ["net.ipv4.ping_group_range", "0 2147483647"],
  ["net.ipv4.tcp_fin_timeout", "60"],
  ["net.ipv4.tcp_keepalive_intvl", "75"],
  ["net.ipv4.tcp_keepalive_probes", "9"],
  ["net.ipv4.tcp_keepalive_time", "7200"],
  ["net.ipv4.tcp_rmem", "4096 131072 6291456"],
  ["net.ipv4.tcp_syncookies", "1"],
  ["net.ipv4.tcp_wmem", "4096 16384 4194304"],
])

/** In a name whose first separator is a slash, dots and slashes trade places. */
export const dottedSysctl = (name: string): string =>
  /^[^.]*\//.test(name) ? name.replaceAll(/[./]/g, (separator) => (separator === "." ? "/" : ".")) : name

interface Namespace {
  readonly sysctls?: Readonly<Record<string, string>>
  readonly hostNetwork?: true
}

/** containerd 2 opens the low ports only in a Pod's own network namespace. */
const hostSysctls: Readonly<Record<string, string>> = { "net.ipv4.ip_unprivileged_port_start": "1024" }

export const sysctlOf = (pod: Namespace, name: string): string =>
  pod.sysctls?.[name] ?? (pod.hostNetwork ? hostSysctls[name] : undefined) ?? safeSysctls.get(name) ?? ""

/** Whether a Pod has the node's value of a parameter, because none of its namespaces covers it. */
export const sharesParameter = (pod: Namespace, name: string): boolean =>
  !safeSysctls.has(name) && (pod.hostNetwork === true || !name.startsWith("net."))

/** The kernel separates numbers with tabs. */
export const podParameters = (pod: Namespace, node: HostKernel | undefined): ReadonlyMap<string, string> =>
  new Map([
    ...[...(node ? parametersOf(node) : [])].filter(([name]) => sharesParameter(pod, name)),
    ...Array.from(safeSysctls.keys(), (name) => [name, sysctlOf(pod, name).replaceAll(/ +/g, "\t")] as const),
  ])

/** The files under /proc/sys. */
export const sysctlFiles = (pod: Namespace, node: HostKernel | undefined): Readonly<Record<string, string>> =>
  Object.fromEntries(Array.from(podParameters(pod, node), ([name, value]) => [parameterPath(name), `${value}\n`]))
