import type { Table } from "../../core/base/table.ts"
import type { Route } from "./places.ts"

/** A host's end of a VXLAN network (its VTEP). It belongs to the kernel, and outlives the process that created it. */
export interface VxlanDevice {
  readonly name: string
  /** The VXLAN network identifier. */
  readonly vni: number
  /** The UDP port of the outer packets. */
  readonly port: number
  /** The device's own address, which is the source of the host's packets to remote Pods. */
  readonly address: string
  readonly mac: string
  /** By `gateway`. */
  readonly peers: Table<string, VxlanPeer>
}

/** Another host's device: one neighbour entry (gateway to MAC) and one forwarding entry (MAC to machine). */
export interface VxlanPeer {
  readonly gateway: string
  readonly mac: string
  readonly remote: string
}

export interface OuterHeader {
  readonly source: string
  readonly sourcePort: number
  readonly destination: string
  readonly port: number
  readonly vni: number
}

/** The outer headers take 50 bytes of the machine's 1,500. */
export const vxlanMtu = 1_450

/** The peer that a route leads to. Undefined unless the route uses the device, and its gateway is a known neighbour. */
export const peerFor = (device: VxlanDevice | undefined, route: Route | undefined): VxlanPeer | undefined =>
  device && route?.device === device.name ? device.peers.get(route.via ?? "") : undefined
