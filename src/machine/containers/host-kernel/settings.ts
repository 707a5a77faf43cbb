// The settings of a machine's kernel that Kubernetes depends on: swap, modules and parameters (sysctl).

export const kernelRelease = "6.12.48+deb13-amd64"

export interface SwapArea {
  readonly path: string
  readonly bytes: number
}

/** What the running kernel holds in memory. Every boot builds it again from the machine's files. */
export interface HostKernel {
  readonly swaps: readonly SwapArea[]
  readonly modules: readonly string[]
  /** The parameters that were set, by their dotted names. The others have their defaults. */
  readonly parameters: Readonly<Record<string, string>>
  /** The units that apply these settings and that have been stopped, or were masked at boot. */
  readonly inactiveUnits?: readonly string[]
}

export const newKernel: HostKernel = Object.freeze({ swaps: [], modules: [], parameters: {} })

/** The modules that can be loaded, each with those that it needs. Only `br_netfilter` has an effect. */
export const moduleDependencies: ReadonlyMap<string, readonly string[]> = new Map<string, readonly string[]>([
  ["bridge", []],
  ["br_netfilter", ["bridge"]],
  ["overlay", []],
  ["vxlan", []],
  ["ip_tables", []],
  ["nf_conntrack", []],
  ["nf_nat", ["nf_conntrack"]],
  ["ip_vs", ["nf_conntrack"]],
  ...["rr", "wrr", "sh"].map((scheduler) => [`ip_vs_${scheduler}`, ["nf_conntrack", "ip_vs"]] as const),
])

/** The kernel treats "-" and "_" in a module's name alike. */
export const moduleName = (name: string): string => name.replaceAll("-", "_")

/** Undefined if there is no such module. */
export function withModule(kernel: HostKernel, name: string): HostKernel | undefined {
  const needed = moduleDependencies.get(name)
  return needed && { ...kernel, modules: [...new Set([...kernel.modules, ...needed, name])] }
}

/** A module's parameters disappear with it. */
export const withoutModule = (kernel: HostKernel, name: string): HostKernel => ({
  ...kernel,
  modules: kernel.modules.filter((each) => each !== name),
  parameters: Object.fromEntries(
    Object.entries(kernel.parameters).filter(
      ([parameter]) => !(name === "br_netfilter" && parameter in bridgeDefaults),
    ),
  ),
})

export const ipForward = "net.ipv4.ip_forward"
export const bridgeCallsIptables = "net.bridge.bridge-nf-call-iptables"
const forwardingAlias = "net.ipv4.conf.all.forwarding"

const defaults: Readonly<Record<string, string>> = {
  "fs.inotify.max_user_instances": "128",
  "fs.inotify.max_user_watches": "65536",
  "kernel.panic": "0",
  "kernel.panic_on_oops": "0",
  "net.core.somaxconn": "4096",
  "net.ipv4.conf.all.rp_filter": "0",
  [forwardingAlias]: "0",
  [ipForward]: "0",
  "net.ipv4.ip_nonlocal_bind": "0",
  "net.ipv6.conf.all.disable_ipv6": "0",
  "net.ipv6.conf.all.forwarding": "0",
  "net.ipv6.conf.default.forwarding": "0",
  "net.netfilter.nf_conntrack_max": "131072",
  "vm.max_map_count": "1048576",
  "vm.overcommit_memory": "0",
  "vm.panic_on_oom": "0",
  "vm.swappiness": "60",
}

/** These exist only while br_netfilter is loaded. */
const bridgeDefaults: Readonly<Record<string, string>> = {
  "net.bridge.bridge-nf-call-arptables": "1",
  "net.bridge.bridge-nf-call-ip6tables": "1",
  [bridgeCallsIptables]: "1",
}

export const isBridgeParameter = (name: string): boolean => Object.hasOwn(bridgeDefaults, name)

const isForwarding = (name: string): boolean => name === ipForward || name === forwardingAlias

/** Whether the simulation obeys a parameter. The others only keep their value. */
export const hasEffect = (name: string): boolean => isForwarding(name) || isBridgeParameter(name)

/** All parameters that exist now. */
export const parametersOf = ({ modules, parameters }: HostKernel): ReadonlyMap<string, string> =>
  new Map(Object.entries({ ...defaults, ...(modules.includes("br_netfilter") ? bridgeDefaults : {}), ...parameters }))

export const noSuchFile = "No such file or directory"

/** The kernel with a parameter set, or the error of writing its file. */
export function withParameter(kernel: HostKernel, name: string, value: string): HostKernel | string {
  if (!parametersOf(kernel).has(name)) return noSuchFile
  if (!/^-?\d{1,10}$/.test(value)) return "Invalid argument"
  const names = isForwarding(name) ? [ipForward, forwardingAlias] : [name]
  const changed = Object.fromEntries(names.map((each) => [each, String(Number(value))]))
  return { ...kernel, parameters: { ...kernel.parameters, ...changed } }
}

export const parameterPath = (name: string): string => `/proc/sys/${name.replaceAll(".", "/")}`

export const swapTable = ({ swaps }: HostKernel): string =>
  `Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n${swaps
    .map((area, i) => `${area.path.padEnd(40)}${swapType(area)}\t${Math.floor(area.bytes / 1_024)}\t\t0\t\t${-2 - i}\n`)
    .join("")}`

export const swapType = ({ path }: SwapArea): string => (path.startsWith("/dev/") ? "partition" : "file")

/** The files under /proc that show these settings. */
export const procFiles = (kernel: HostKernel): Readonly<Record<string, string>> => ({
  "/proc/swaps": swapTable(kernel),
  ...Object.fromEntries([...parametersOf(kernel)].map(([name, value]) => [parameterPath(name), `${value}\n`])),
})
