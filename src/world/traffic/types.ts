import type { Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"
import type { RequestCounts } from "../../machine/net/request-counts.ts"
import type { OpenConnection } from "../../machine/net/exchange.ts"
import type { Hop } from "../../machine/net/packet-header.ts"
import type { PolicyDrop } from "../../machine/net/policy-rules.ts"
import type { OpenBucket, History, Failure } from "./buckets.ts"
import type { Arrivals, FlowSpec, RunningFlows, Target } from "./flows.ts"
import type { DnsCache } from "./dns-cache.ts"
import type { Trace } from "./traces.ts"

/** The earlier tries of a request. */
export interface EarlierTries {
  readonly count: number
  readonly firstAt: Micros
}

/** A try of a request that is in flight. */
export interface InFlightRequest {
  readonly at: Micros
  readonly earlier?: EarlierTries | undefined
  /** When it was sent, if it had to wait for a DNS lookup. */
  readonly resolvedAt?: Micros
  /** The address and port that this host's rules chose, if known. "" during the DNS lookup. */
  readonly endpoint: string
  readonly traced: boolean
  /** For a traced request, its first hop: the netfilter chains that it traversed on this machine. */
  readonly steps: readonly Hop[]
  readonly name: Trace["name"]
  /** Whether it reused an open connection. */
  readonly reused: boolean
  readonly drop?: PolicyDrop
}

export interface FailedRequest {
  readonly sentAt: Micros
  readonly endedAt: Micros
  readonly kind: Failure
  /** "" unless an endpoint is to blame. */
  readonly endpoint: string
}

/** What a flow has counted over time. */
export type FlowRecord = Pick<FlowState, "history" | "now" | "failures">

export interface FlowState {
  /** The records of the latest flows that had its ID, for the History view. */
  readonly earlier: Readonly<Record<string, FlowRecord>>
  spec: FlowSpec
  target: Target
  readonly startedAt: Micros
  stopped: boolean
  /**
   * The flow's send schedule: `planned` requests have been scheduled since the time `since`, and the next is due at
   * `dueAt`.
   */
  since: Micros
  planned: number
  dueAt: Micros
  nextNumber: number
  /** The next node or address in round-robin order. */
  nextNode: number
  readonly open: Table<number, InFlightRequest>
  /** The numbers of the requests waiting for DNS. */
  readonly waiting: Table<number, true>
  /** Idle keep-alive connections, by number. The most recent is reused first, as in Go's client. */
  readonly idle: Table<number, OpenConnection>
  nextIdle: number
  /** Requests that were not sent because too many were in flight. */
  unsent: number
  sent: number
  answered: number
  /** Those of the answered requests that got a 4xx status. */
  rejected: number
  failed: number
  /** A histogram of the latencies of all successful responses, keyed by `latencySlot`. */
  readonly latencies: Record<string, number>
  /** Its metrics, once they have been scraped. */
  exported?: RequestCounts
  now: OpenBucket
  readonly history: History
  /**
   * The start of the 100 ms bucket in which a request was last traced. Only the first request of each bucket is traced.
   */
  tracedAt: Micros
  readonly traces: Table<number, Trace>
  /** The latest failures, numbered from 1. Unlike the buckets, they keep their exact times. */
  readonly failures: Table<number, FailedRequest>
  /** The latest trace for each kind of failure. */
  readonly failing: Table<string, Trace>
}

export interface TrafficState {
  /** This machine's own address. */
  readonly address: string
  /** For flows that do not set their own. */
  readonly arrivals: Arrivals
  readonly names: DnsCache
  /** The flows (steady streams of requests to one target) by ID, including stopped ones. */
  readonly flows: Record<string, FlowState>
  running: RunningFlows
}
