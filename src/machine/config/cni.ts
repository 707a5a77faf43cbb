// The CNI configuration of a node. Until a network add-on has written one, Pods get no address and the Node is NotReady.
import { listAt, textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { prefixEnd } from "../../core/base/table.ts"
import type { Disk } from "../../core/sim/types.ts"

export const cniFolder = "/etc/cni/net.d"
export const kindnetConfigPath = `${cniFolder}/10-kindnet.conflist`

export const flannelSubnetPath = "/run/flannel/subnet.env"

/** The runtime uses the first file with one of these endings. Its syntax is not checked. */
function activeCniConfig(disk: Pick<Disk, "entries">): string | undefined {
  for (const [path, content] of disk.entries(`${cniFolder}/`, prefixEnd(`${cniFolder}/`)))
    if (typeof content === "string" && /\.(conf|conflist|json)$/.test(path)) return content
  return undefined
}

export const hasCniConfig = (disk: Pick<Disk, "entries">): boolean => activeCniConfig(disk) !== undefined

/** Why the node's CNI plugin cannot attach a Pod. Flannel's needs its executable, and the file that flanneld writes. */
export function cniError(disk: Pick<Disk, "entries" | "read">): string | undefined {
  if (!/"type":\s*"flannel"/.test(activeCniConfig(disk) ?? "")) return undefined
  const failed = 'plugin type="flannel" failed (add)'
  if (disk.read("/opt/cni/bin/flannel") === undefined)
    return `${failed}: failed to find plugin "flannel" in path [/opt/cni/bin]`
  return disk.read(flannelSubnetPath) === undefined
    ? `${failed}: loadFlannelSubnetEnv failed: open ${flannelSubnetPath}: no such file or directory`
    : undefined
}

/** The Pod network whose agent a DaemonSet runs, if any. */
export function podNetworkOf(daemonSet: JsonObject): "flannel" | "kindnet" | undefined {
  const images = listAt(daemonSet, "spec", "template", "spec", "containers").map((each) => textAt(each, "image"))
  if (images.some((image) => image.includes("/flannel:"))) return "flannel"
  return images.some((image) => image.includes("/kindnetd:")) ? "kindnet" : undefined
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
