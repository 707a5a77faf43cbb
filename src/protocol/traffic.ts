import type { Micros } from "../base/time.ts"
import type { PolicyDrop } from "../net/policy-rules.ts"
import type { FlowSpec } from "../traffic/flows.ts"

export { percentile } from "../traffic/buckets.ts"
export type { FlowSpec, TrafficInput } from "../traffic/flows.ts"

/** What changed of the traffic that users send. */
export interface TrafficView {
  /** All flows that there are; what is not among them is gone. */
  readonly ids: readonly string[]
  /** Those that changed. */
  readonly flows: readonly FlowView[]
}

export interface FlowView extends FlowSpec {
  readonly startedAt: Micros
  readonly stopped: boolean
  /** In all: what was sent is what was answered, what failed, and what is open. */
  readonly sent: number
  readonly answered: number
  readonly failed: number
  readonly open: number
  /** Requests that were not sent, because too many were open. */
  readonly unsent: number
  /** What was told of it before is to be forgotten. */
  readonly whole: boolean
  /** Those that were not told before, oldest first. */
  readonly spans: readonly SpanView[]
  /** The last requests whose way was followed, and the last one of each kind that failed. */
  readonly paths: readonly PathView[]
}

/** What was sent, answered and given up in a span of time. */
export interface SpanView {
  readonly at: Micros
  readonly span: Micros
  readonly sent: number
  /** Answers by class of their status, and failures by kind. */
  readonly ok: Readonly<Record<string, number>>
  readonly errors: Readonly<Record<string, number>>
  /** How many answers came within what time: by slots that {@link percentile} reads. */
  readonly latency: Readonly<Record<number, number>>
  /** Answers and failures by address and port of the endpoint. */
  readonly endpoints: Readonly<Record<string, number>>
  readonly failing: Readonly<Record<string, number>>
}

/** The way of one request. */
export interface PathView {
  readonly number: number
  readonly at: Micros
  readonly micros: Micros
  /** An HTTP status, or the kind of failure. */
  readonly outcome: string
  /** "10.244.1.2:80"; "" where it is not known. */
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
  /** The machines that it passed: whom it was for when it left them, and the chains of rules that said so. */
  readonly steps: readonly {
    readonly host: string
    readonly at: Micros
    readonly to: string
    readonly chains: readonly string[]
    /** Set if the packet crossed the Pod network from here to another node. */
    readonly nextHop?: { readonly host: string; readonly address: string }
  }[]
}

/** A flow on one branch, a second at a time. */
export interface FlowCourse {
  readonly id: string
  readonly target: string
  readonly sent: number
  readonly answered: number
  readonly failed: number
  /** Of those that failed: whose name had no address. */
  readonly unnamed: number
  readonly at: readonly Micros[]
  /** A second. */
  readonly ok: readonly number[]
  readonly failures: readonly number[]
}
