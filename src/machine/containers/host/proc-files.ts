// The files under /proc/PID and /sys/fs/cgroup that describe a node's processes. Each is generated for one lookup.
import { linkText } from "../../../core/base/link-text.ts"
import type { Context } from "../../../core/sim/types.ts"
import { statusFields, statusText } from "../files/kernel-files.ts"
import { cgroupFiles } from "../resources/cgroup-files.ts"
import { mayTrace, type ProcessSecurity } from "../security.ts"
import { initPid } from "./pids.ts"
import { commOf, hostProcesses, inodeOf, namespaceTypes, type HostProcess } from "./processes.ts"

type Files = Readonly<Record<string, string>>

interface ContainerSettings {
  readonly env?: Files
  readonly security?: ProcessSecurity
  readonly pidNamespace?: { readonly pid: number }
}

const cgroupRoot = "/sys/fs/cgroup"
const processPath = /^\/proc(?:$|\/(\d+|self)(?:\/|$))/

const settingsOf = ({ container }: HostProcess): ContainerSettings => (container?.config ?? {}) as ContainerSettings
const withNuls = (words: readonly string[]): string => words.map((word) => `${word}\0`).join("")

/** The PID that a process has in its own PID namespace. */
const innerPid = (process: HostProcess): number =>
  process.namespaces.pid === undefined ? process.pid : (settingsOf(process).pidNamespace?.pid ?? initPid)

function filesOfProcess(process: HostProcess, viewer: HostProcess | undefined): Files {
  const { env = {}, security } = settingsOf(process)
  const isFromNode = viewer?.namespaces.pid === undefined
  const pids = new Set(isFromNode ? [process.pid, innerPid(process)] : [innerPid(process)])
  const status = {
    Name: commOf(process),
    State: process.isFrozen ? "T (stopped)" : "S (sleeping)",
    Pid: String([...pids][0]),
    PPid: String(isFromNode ? process.parent : 0),
    NSpid: [...pids].join("\t"),
    ...(security ? statusFields(security) : { Uid: Array(4).fill(process.uid).join("\t") }),
  }
  const isOwnCgroup = viewer?.namespaces.cgroup !== undefined && viewer.cgroup === process.cgroup
  // `withProcessRoots` refuses the path. Leaving the file out also covers a symbolic link to it.
  const reader = viewer === process ? undefined : viewer && settingsOf(viewer).security
  const isTraceable = !reader || mayTrace(reader, security)
  return {
    cgroup: `0::${isOwnCgroup ? "/" : process.cgroup}\n`,
    cmdline: withNuls(process.argv),
    comm: `${commOf(process)}\n`,
    ...(isTraceable && { environ: withNuls(Object.entries(env).map(([name, value]) => `${name}=${value}`)) }),
    status: statusText(status),
    ...Object.fromEntries(
      namespaceTypes.map((type) => [`ns/${type}`, linkText(`${type}:[${inodeOf(process, type)}]`)]),
    ),
  }
}

/** The files that a lookup of `path` needs, as the container with that ID or else root on the node sees them. */
export function processFiles(context: Context, path: string, container?: string): Files {
  const match = processPath.exec(path)
  if (!match) return {}
  const all = hostProcesses(context)
  const viewer = all.find((each) => container !== undefined && each.container?.record.id === container)
  if (container !== undefined && !viewer) return {}
  const namespace = viewer?.namespaces.pid
  const visible = new Map(
    all
      .filter((each) => namespace === undefined || each.namespaces.pid === namespace)
      .map((each) => [String(namespace === undefined ? each.pid : innerPid(each)), each]),
  )
  const [, name] = match
  if (name === undefined) return Object.fromEntries([...visible.keys(), "self"].map((pid) => [`/proc/${pid}/comm`, ""]))
  const process = name === "self" ? (viewer ?? all[0]) : visible.get(name)
  // The reader shares its namespaces and its cgroup with that process, but is another one.
  const isShared = (file: string): boolean =>
    name !== "self" || file.startsWith("ns/") || (file === "cgroup" && !!viewer)
  const files = Object.entries(process ? filesOfProcess(process, viewer) : {}).filter(([file]) => isShared(file))
  return Object.fromEntries(files.map(([file, text]) => [`/proc/${name}/${file}`, text]))
}

/** The node's cgroup hierarchy, as far as a lookup of `path` needs it. */
export function nodeCgroupFiles(context: Context, path: string): Files {
  const files: Record<string, string> = {}
  if (!path.startsWith("/sys")) return files
  for (const { pid, cgroup, container } of hostProcesses(context)) {
    const directory = cgroupRoot + cgroup
    files[`${directory}/cgroup.procs`] = `${files[`${directory}/cgroup.procs`] ?? ""}${pid}\n`
    if (!container || !path.startsWith(directory)) continue
    for (const [file, text] of Object.entries(cgroupFiles(context, container.record.id)))
      if (file.startsWith(cgroupRoot)) files[file.replace(cgroupRoot, directory)] = text
  }
  return files
}
