import { Table } from "../../base/table.ts"
import type { Micros } from "../../base/time.ts"
import type { Handle } from "../../net/rpc.ts"

/** The open streams of a kubelet's server. */
export interface KubeletServer {
  /** Clients that follow logs, by connection and stream. */
  readonly followers: Table<string, Follower>
  /**
   * `executions` has the exec and attach sessions, by the tag of their runtime call. `executionOf` maps a `streamKey`
   * to that tag.
   */
  readonly executions: Table<string, Execution>
  readonly executionOf: Table<string, string>
  nextExecution: number
  /** Open port-forward streams, by connection and stream. */
  readonly forwards: Table<string, { readonly stream: Handle; readonly uid: string; readonly sandbox: string }>
}

/** A client that follows a container's log. Frozen. */
export interface Follower {
  readonly stream: Handle
  readonly uid: string
  readonly container: string
  /** Lines completed before this time have been sent. */
  readonly from: Micros
  readonly timestamps: boolean
  /** How many more bytes may be sent under the request's `limitBytes`; undefined if it has no limit. */
  readonly bytesLeft: number | undefined
}

/** An exec or attach session, and its client's stream. Frozen. */
export interface Execution {
  readonly stream: Handle
  readonly tag: string
  readonly uid: string
  readonly container: string
  /** The exit code to report if the container exits first. */
  readonly code: number
}

export const noServer = (): KubeletServer => ({
  followers: new Table(),
  executions: new Table(),
  executionOf: new Table(),
  nextExecution: 1,
  forwards: new Table(),
})

export const streamKey = ({ connection, stream }: Handle): string => `${connection}/${stream}`
