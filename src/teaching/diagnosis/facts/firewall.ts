// What stops packets between two machines: those of a connection, or the outer packets of a VXLAN overlay.
import { filterDrop } from "../../../machine/net/host-filter.ts"
import { uplink } from "../../../machine/net/host-network.ts"
import type { HostNetwork } from "../../../machine/net/host-network.ts"
import type { HostEnvironment } from "../../../machine/net/netfilter.ts"
import type { Micros } from "../../../core/base/time.ts"
import { dropText } from "../../../machine/terminal/network/iptables-text.ts"

export interface Machine {
  readonly name: string
  readonly address: string
  readonly network: HostNetwork | undefined
}

export interface TunnelFault {
  /** The node on which the packets are lost, and the other end. */
  readonly node: string
  readonly other: string
  readonly port: number
  /** The rule that stops them. Empty if the node has no device for them. */
  readonly rule: string
}

/** Evaluates rules without changing anything. One that matches at random counts as matching. */
const readOnly = ({ address }: Machine): HostEnvironment => ({
  now: 0 as Micros,
  isLocal: (each) => each === address,
  address,
  deviceFor: () => uplink,
  chance: () => true,
  remembered: () => undefined,
  remember: () => {},
})

/** Undefined if the packets arrive, or if `from` has no tunnel to `to`. */
export function tunnelFault(from: Machine, to: Machine): TunnelFault | undefined {
  const device = from.network?.vxlan
  if (!from.network || !to.network || !device?.peers.values().some(({ remote }) => remote === to.address))
    return undefined
  const { port, vni } = device
  const outer = { protocol: "udp", source: from.address, destination: to.address, port } as const
  const leaving = filterDrop(from.network, "OUTPUT", outer, readOnly(from))
  if (leaving) return { node: from.name, other: to.name, port, rule: dropText(leaving) }
  const arriving = filterDrop(to.network, "INPUT", outer, readOnly(to))
  if (!arriving && to.network.vxlan?.port === port && to.network.vxlan.vni === vni) return undefined
  return { node: to.name, other: from.name, port, rule: arriving ? dropText(arriving) : "" }
}

/** The rule on `to` that stops a TCP connection from `from`, if there is one. */
export function blockingRule(from: Machine, to: Machine, port: number): string | undefined {
  const packet = { protocol: "tcp", source: from.address, destination: to.address, port } as const
  const drop = to.network && filterDrop(to.network, "INPUT", packet, readOnly(to))
  return drop && dropText(drop)
}
