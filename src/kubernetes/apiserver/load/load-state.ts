import { Table } from "../../../core/base/table.ts"
import { newBacklog, type Backlog } from "../../../machine/containers/resources/backlog.ts"
import type { Cost } from "./costs.ts"

/** An API server's use of CPU and memory. */
export interface Load {
  readonly backlog: Backlog
  /** The requests that wait for a CPU, by flow and so in order of arrival, and the sums of their costs. */
  readonly queue: Table<number, Cost>
  queuedMicros: number
  queuedBytes: number
  /** Set from when the wait is long enough to fail a probe until the queue is empty. */
  isOverloaded: boolean
  /** The large responses that have left the queue, and are being written. */
  responses: readonly { readonly until: number; readonly bytes: number }[]
  cachedBytes: number
  /** The memory for responses and garbage, and when some of it was last released. */
  extraBytes: number
  releasedAt: number
  /** What the container was last told. */
  heldBytes: number
}

export const noLoad = (container: string): Load => ({
  backlog: newBacklog(container),
  queue: new Table(),
  queuedMicros: 0,
  queuedBytes: 0,
  isOverloaded: false,
  responses: Object.freeze([]),
  cachedBytes: 0,
  extraBytes: 0,
  releasedAt: 0,
  heldBytes: 0,
})
