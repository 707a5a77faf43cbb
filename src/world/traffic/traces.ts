import type { Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Hop } from "../../machine/net/packet-header.ts"
import type { PolicyDrop } from "../../machine/net/policy-rules.ts"
import type { ActorId } from "../../core/sim/types.ts"

/** The trace of one request. */
export interface Trace {
  readonly number: number
  readonly at: Micros
  /** The time until its response or failure. */
  readonly micros: Micros
  readonly target: string
  /** An HTTP status, or a kind of failure. */
  readonly outcome: string
  /** The address and port of the endpoint that it was sent to, or "" if unknown. */
  readonly endpoint: string
  /** Whether it reused an open connection. */
  readonly reused: boolean
  /**
   * Its DNS lookup: the result, the server and the duration. The result may be cached from before the request. `silent`
   * means that there was no response.
   */
  readonly name:
    | {
        readonly name: string
        readonly address: string
        readonly server: string
        readonly micros: Micros
        readonly silent?: true
      }
    | undefined
  /**
   * The hosts that the request passed, with the netfilter chains that it traversed on each. If it got a response, the
   * last host sent it.
   */
  readonly steps: readonly Hop[]
  readonly server: ActorId | undefined
  /** Set if it timed out because a NetworkPolicy dropped it. */
  readonly drop?: PolicyDrop
}

/** The number of recent traces to keep. */
const tracesMax = 20

export function keepTrace(traces: Table<number, Trace>, trace: Trace): void {
  traces.set(trace.number, trace)
  if (traces.size > tracesMax) traces.delete(traces.first()?.[0] ?? 0)
}
