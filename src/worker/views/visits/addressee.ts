import type { Balancer, NodePort, Tunnel } from "../../protocol/visits.ts"

export interface SocketAddress {
  readonly address: string
  readonly port: number
}

/** What has an address. A "card" is a Pod, a container on the laptop or a machine. */
export type Addressee =
  | Tunnel
  | Balancer
  | NodePort
  | { readonly type: "service"; readonly id: string; readonly service: string }
  | { readonly type: "card"; readonly id: string }
