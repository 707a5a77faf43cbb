import type { Micros } from "../../core/base/time.ts"
import type { Direction } from "../../machine/net/policy-rules.ts"

/** What the Network view draws. */
export interface NetworkFacts {
  /** The workloads, then CoreDNS and the internet, which are only destinations. */
  readonly destinations: readonly Peer[]
  readonly rows: readonly { readonly source: Peer; readonly cells: readonly Reach[] }[]
  /** How many workloads did not fit. */
  readonly omitted: number
  /** Newest first. */
  readonly drops: readonly DropView[]
}

export interface Peer {
  /** Of the workload or Pod; "internet" for that host. */
  readonly key: string
  readonly name: string
  readonly namespace: string
}

export interface Reach {
  /** "ports": only some are allowed. "mixed": the Pods of these two workloads do not agree. "self": both ends are one Pod. */
  readonly verdict: "allowed" | "blocked" | "ports" | "mixed" | "self"
  /** The allowed ports, such as "TCP 80, UDP 53". */
  readonly ports: string
  readonly isolatedBy: readonly Isolation[]
}

/** The policies that isolate one end of a connection, none of which allows it. */
export interface Isolation {
  readonly direction: Direction
  readonly namespace: string
  readonly policies: readonly string[]
}

export interface DropView extends Isolation {
  readonly at: Micros
  /** A Pod's or machine's name, or else an address. */
  readonly from: string
  readonly to: string
  /** "TCP 8080" */
  readonly port: string
  readonly node: string
}
