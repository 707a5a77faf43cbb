import type { Micros } from "../../core/base/time.ts"
import type { PolicyDrop } from "../../machine/net/policy-rules.ts"
import type { FlowSpec } from "../../world/traffic/flows.ts"

export { percentile } from "../../world/traffic/buckets.ts"
export { bodyLengthMax, methods, takesBody, targetWithMethod, type Method } from "../../world/traffic/methods.ts"
export type { FlowSpec, TrafficInput } from "../../world/traffic/flows.ts"

/** Changes in the simulated user traffic. */
export interface TrafficView {
  /** The IDs of all flows (streams of requests to one target). Any other flow has been removed. */
  readonly ids: readonly string[]
  /** The flows that changed. */
  readonly flows: readonly FlowView[]
}

export interface FlowView extends FlowSpec {
  readonly startedAt: Micros
  readonly stopped: boolean
  /** Totals: `sent` is the sum of `answered`, `failed` and `open`. */
  readonly sent: number
  readonly answered: number
  readonly failed: number
  readonly open: number
  /** Requests that were not sent, because too many were open. */
  readonly unsent: number
  /** Whether this replaces everything sent earlier about the flow. */
  readonly reset: boolean
  /** The counts for the time intervals that the page has not received yet, oldest first. */
  readonly spans: readonly SpanView[]
  /** The most recent traced requests, and the last failed request of each kind. */
  readonly paths: readonly PathView[]
}

/** The requests that were sent, answered and failed in a span of time. */
export interface SpanView {
  readonly at: Micros
  readonly span: Micros
  readonly sent: number
  /** `ok` counts responses by status class, and `errors` counts failures by kind. */
  readonly ok: Readonly<Record<string, number>>
  readonly errors: Readonly<Record<string, number>>
  /** A histogram of response latency, in the buckets that {@link percentile} reads. */
  readonly latency: Readonly<Record<number, number>>
  /** `endpoints` counts responses, and `failing` counts failures, by endpoint address and port. */
  readonly endpoints: Readonly<Record<string, number>>
  readonly failing: Readonly<Record<string, number>>
}

/** The network path of one request. */
export interface PathView {
  readonly number: number
  readonly at: Micros
  readonly micros: Micros
  /** An HTTP status, or the kind of failure. */
  readonly outcome: string
  /** "10.244.1.2:80", or "" if unknown. */
  readonly endpoint: string
  readonly reused: boolean
  readonly name?: {
    readonly name: string
    readonly address: string
    readonly server: string
    readonly micros: Micros
    readonly silent?: true
  }
  /** Set if it timed out because a NetworkPolicy dropped it. */
  readonly drop?: PolicyDrop
  /**
   * The machines that the request passed through. `to` is its destination on leaving each, and `chains` are the
   * netfilter chains that chose that destination.
   */
  readonly steps: readonly {
    readonly host: string
    readonly at: Micros
    readonly to: string
    readonly chains: readonly string[]
    /** Set if the packet crossed the Pod network from here to another node. */
    readonly nextHop?: { readonly host: string; readonly address: string }
  }[]
}
