// Compares the configuration files and home directories of two clusters' machines.
import { prefixEnd } from "../../core/base/table.ts"
import type { Host } from "../../core/sim/host.ts"
import type { Kernel } from "../../core/sim/kernel.ts"

export interface FileDifference {
  readonly machine: string
  readonly path: string
  /** One is undefined if the file was created or deleted. */
  readonly before: string | undefined
  readonly after: string | undefined
}

/** Where people change files. The rest of a disk holds logs, images and the data of programs. */
const comparedPrefixes = [
  "/etc/",
  "/home/",
  "/root/",
  "/opt/",
  "/usr/local/",
  "/var/lib/kubelet/config",
  "/var/lib/kubelet/kubeadm-flags",
]

/** Git's own files show as commits. */
const noise = /\/\.git\/|\/\.kube\/cache\/|\/\.cache\/|\/known_hosts$|_history$/

function filesOn({ disk }: Host): ReadonlyMap<string, string> {
  const entries = comparedPrefixes.flatMap((prefix) => [...disk.view.entries(prefix, prefixEnd(prefix))])
  return new Map(
    entries.filter((entry): entry is [string, string] => typeof entry[1] === "string" && !noise.test(entry[0])),
  )
}

/** The files that differ on the machines that both clusters have. */
export function differingFiles(before: Kernel, after: Kernel): readonly FileDifference[] {
  return after.hosts.flatMap((host) => {
    const machine = host.spec.name
    const earlier = before.hosts.find(({ spec, removed }) => spec.name === machine && !removed)
    if (!earlier || host.removed || !after.owns(host.id)) return []
    const [old, current] = [filesOn(earlier), filesOn(host)]
    return [...new Set([...old.keys(), ...current.keys()])]
      .filter((path) => old.get(path) !== current.get(path))
      .sort()
      .map((path) => ({ machine, path, before: old.get(path), after: current.get(path) }))
  })
}
