import type { Micros } from "../../../core/base/time.ts"
import type { RuntimeDelays } from "../../../world/cluster/topology.ts"
import type { HostInput } from "../../../core/sim/inputs.ts"
import type { Row } from "./row.ts"

/**
 * Describes how to simulate one scenario that was recorded on a real cluster, and how to compare the result with the
 * recording. A row is one API write, and a mark is a labelled point in time, such as a command (see `row.ts`).
 */
export interface TraceScenario {
  /** The recording's name. */
  readonly name: string
  /**
   * The simulated time that corresponds to the recording's zero. It is chosen so that periodic loops have about the
   * recorded phase.
   */
  readonly startsAt: Micros
  /**
   * The cluster setup for a workload scenario. If present, the recorded kubectl writes are replayed at their original
   * times.
   */
  readonly setup?: ClusterSetup
  /** What the simulation does at each of the recording's marks. A mark for a read-only command needs no action. */
  readonly actions: readonly MarkAction[]
  /** The marks that have no action in the simulation, with the reason. */
  readonly omitted: Readonly<Record<string, string>>
  /** The mark at which the comparison ends: its text, and which occurrence of it. */
  readonly until: { readonly mark: string; readonly nth: number }
  /** Selects the rows to compare. */
  readonly rows: (row: Row) => boolean
  /**
   * Set if the recording machine was so busy that delays below this many milliseconds, and the order of rows within
   * them, are meaningless.
   */
  readonly loadMillis?: number
  /** Removes from a row the details that differ between any two runs. */
  readonly normalize?: (row: Row) => Row
  /** Periodic rows, whose phase is arbitrary. */
  readonly periodicRows: readonly PeriodicRows[]
  /**
   * Rows whose timing varies in a real cluster, each with its allowed range. Every other row must have about the same
   * delay since the last mark as in the recording.
   */
  readonly ranges: readonly Range[]
  /**
   * The things that are not simulated, with reasons. Such fields are left out of a write that also changed others. A
   * write that changed no others is listed, but not counted.
   */
  readonly absent: readonly NotSimulated[]
  /** Process stalls that reproduce delays of the busy recording machine, so that races end as recorded. */
  readonly stalls: readonly Stall[]
  readonly deviations: readonly KnownDeviation[]
}

/**
 * Something that is not simulated: the fields whose path starts with `name`, or the whole rows that `rows` selects.
 * Such recorded rows are listed but not counted, and simulated ones are ignored.
 */
export type NotSimulated = { readonly why: string } & (
  | { readonly name: string }
  | { readonly rows: (row: Row) => boolean }
)

export interface ClusterSetup {
  /** A namespace to create before the scenario starts; "" for none. */
  readonly namespace: string
  /** Images that are already on every node, or on one: "busybox:1.37 on node-1". */
  readonly present: readonly string[]
  /** Unrelated Pods and their CPU requests. They stand for other namespaces in the recorded cluster. */
  readonly others: readonly { readonly node: string; readonly cpu: string }[]
  readonly delays: RuntimeDelays
  /** `nodes` is the number of nodes. `late` names those that join later, whose kubelets do not run at first. */
  readonly nodes: number
  readonly late: readonly string[]
  /** Replacements for recorded images. */
  readonly standIns: Readonly<Record<string, string>>
}

export type MarkAction =
  /**
   * Sends an input to a host, at the recorded delay after the previous mark. If `loses` is set, the host first loses
   * its container processes, and its files whose key starts with `loses`.
   */
  | { readonly mark: string; readonly host: string; readonly input: HostInput; readonly loses?: string }
  /** Waits for an observation: the mark's time is that of the first matching row after the previous mark. */
  | { readonly mark: string; readonly row: (row: Row) => boolean }
  /** Creates or removes, on all nodes, a file that probes check. */
  | { readonly mark: string; readonly flag: string; readonly there: boolean }

export interface PeriodicRows {
  readonly rows: (row: Row) => boolean
  /** The interval between two rows. */
  readonly millisMin: number
  readonly millisMax: number
}

export interface Range {
  readonly rows: (row: Row) => boolean
  /** The mark from which the delay is measured. */
  readonly since: string
  readonly secondsMin: number
  readonly secondsMax: number
}

/** Freezes a process for a while. The times are in milliseconds after a mark. */
export interface Stall {
  readonly mark: string
  /** Which occurrence of the mark; all if absent. */
  readonly nth?: number
  readonly host: string
  readonly process: string
  readonly fromMillis: number
  readonly toMillis: number
  readonly why: string
}

/** Rows that are allowed to disagree with the recording, and why. */
export interface KnownDeviation {
  readonly rows: (row: Row) => boolean
  readonly why: string
}
