import type { Micros } from "../../core/base/time.ts"

export type Direction = "ingress" | "egress"

/** The NetworkPolicies that select the Pods of one node, by the Pod's UID. The network plugin writes it. */
export type PolicyFilter = Readonly<Record<string, IsolatedPod>>

export interface IsolatedPod extends Readonly<Record<Direction, readonly ResolvedPolicy[]>> {
  /** "namespace/name" */
  readonly key: string
}

/** One direction of a NetworkPolicy, with its selectors and port names resolved to addresses and numbers. */
export interface ResolvedPolicy {
  readonly name: string
  readonly rules: readonly AllowRule[]
}

/** A connection must match one of the peers and one of the ports. An empty list matches everything. */
export interface AllowRule {
  readonly peers: readonly AllowedPeer[]
  readonly ports: readonly AllowedPort[]
}

export type AllowedPeer =
  | { readonly addresses: Readonly<Record<string, true>> }
  | { readonly cidr: string; readonly except: readonly string[] }

export type AllowedPort =
  | { readonly protocol: string; readonly first: number; readonly last: number }
  /** A named port, whose number depends on the destination Pod. */
  | { readonly protocol: string; readonly byAddress: Readonly<Record<string, number>> }

/** Why the first packet of a connection was dropped: these policies isolate the Pod, and none allows it. */
export interface PolicyDrop {
  readonly host: string
  readonly direction: Direction
  /** "namespace/name" */
  readonly pod: string
  readonly policies: readonly string[]
}

/** The latest attempt of a connection that a policy dropped. It is kept for explanations; nothing in the cluster reads it. */
export interface DroppedConnection {
  readonly at: Micros
  readonly source: string
  readonly to: { readonly protocol: string; readonly address: string; readonly port: number }
  readonly by: PolicyDrop
}
