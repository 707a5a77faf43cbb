// The CNI configuration of a node. Until a network add-on has written one, Pods get no address and the Node is NotReady.
import { prefixEnd } from "../base/table.ts"
import type { Disk } from "../sim/types.ts"

export const cniFolder = "/etc/cni/net.d"
export const kindnetConfigPath = `${cniFolder}/10-kindnet.conflist`

/** The container runtime's reading of the file is not simulated: any file with one of these endings counts. */
export function hasCniConfig(disk: Pick<Disk, "entries">): boolean {
  for (const [path, content] of disk.entries(`${cniFolder}/`, prefixEnd(`${cniFolder}/`)))
    if (typeof content === "string" && /\.(conf|conflist|json)$/.test(path)) return true
  return false
}

/** The configuration that kindnetd writes for a node with this Pod CIDR. */
export function kindnetConfig(podCidr: string): string {
  const ipam = {
    type: "host-local",
    dataDir: "/run/cni-ipam-state",
    routes: [{ dst: "0.0.0.0/0" }],
    ranges: [[{ subnet: podCidr }]],
  }
  const plugins = [
    { type: "ptp", ipMasq: false, ipam, mtu: 1500 },
    { type: "portmap", capabilities: { portMappings: true } },
  ]
  return `${JSON.stringify({ cniVersion: "0.3.1", name: "kindnet", plugins }, null, 2)}\n`
}
