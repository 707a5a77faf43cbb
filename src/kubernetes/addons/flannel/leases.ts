// A lease is a node's Pod CIDR with the way to reach it. Each flanneld publishes its own in annotations of its Node.
import type { ApiObject } from "../../../core/api/meta.ts"
import { fingerprint } from "../../../core/base/hash.ts"
import { textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import { networkOf, removeRoute, setRoute } from "../../../machine/net/host-network.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { NetworkConfig } from "./configuration.ts"

export interface Lease {
  readonly subnet: string
  readonly backend: string
  readonly publicIp: string
  readonly mac: string
}

const prefix = "flannel.alpha.coreos.com"

export const podCidrOf = (node: ApiObject | undefined): string =>
  textAt(node as JsonObject | undefined, "spec", "podCIDR")

/** The address of a node's VXLAN device is the network address of its Pod CIDR. */
export const gatewayOf = (subnet: string): string => subnet.replace(/\/.*/, "")

/** A locally administered MAC address that a machine keeps across reboots. */
export const macOf = (hostName: string): string =>
  `7a${fingerprint(`vtep/${hostName}`, 1).slice(0, 10).replaceAll(/../g, ":$&")}`

export const annotationsOf = ({ backend, publicIp, mac }: Lease, vni: number): Readonly<Record<string, string>> => ({
  [`${prefix}/backend-data`]: backend === "vxlan" ? JSON.stringify({ VNI: vni, VtepMAC: mac }) : "null",
  [`${prefix}/backend-type`]: backend,
  [`${prefix}/kube-subnet-manager`]: "true",
  [`${prefix}/public-ip`]: publicIp,
})

export const leaseOf = derived((node: ApiObject): Lease | undefined => {
  const annotation = (name: string): string => node.metadata.annotations?.[`${prefix}/${name}`] ?? ""
  if (annotation("kube-subnet-manager") !== "true" || podCidrOf(node) === "") return undefined
  const mac = /"VtepMAC":"([\da-f:]{17})"/.exec(annotation("backend-data"))?.[1] ?? ""
  return Object.freeze({
    subnet: podCidrOf(node),
    backend: annotation("backend-type"),
    publicIp: annotation("public-ip"),
    mac,
  })
})

/** Adds the route to another node's Pods, and for VXLAN its neighbour and forwarding entries. */
export function addPeer(context: Context, config: NetworkConfig, { subnet, backend, publicIp, mac }: Lease): void {
  const { vxlan } = networkOf(context)
  if (backend !== config.backend) return
  if (config.isDirect || !vxlan) return setRoute(context, { to: subnet, via: publicIp, device: "eth0" })
  const gateway = gatewayOf(subnet)
  vxlan.peers.set(gateway, Object.freeze({ gateway, mac, remote: publicIp }))
  setRoute(context, { to: subnet, via: gateway, device: vxlan.name })
}

export function removePeer(context: Context, { subnet }: Lease): void {
  networkOf(context).vxlan?.peers.delete(gatewayOf(subnet))
  removeRoute(context, subnet)
}
