import type { JsonObject } from "../../../core/base/json.ts"
import { Table } from "../../../core/base/table.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Handle } from "../../../machine/net/rpc.ts"

/** The port of every kubelet's server. */
export const kubeletPort = 10_250

/** The state of a kubelet's server. */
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
  /** The API server's answers to TokenReviews and SubjectAccessReviews, by their spec. */
  readonly reviews: Table<string, { readonly status: JsonObject; readonly until: Micros }>
  /** Set while the kubelet waits for its serving certificate: the key, and the name of the request once it exists. */
  pendingCertificate?: { readonly key: string; readonly request: string } | undefined
  /** Why the API server's latest request was refused. Only "Why?" reads it. */
  refusal?: string | undefined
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
  /** Set for /run, whose response is the command's whole output. */
  readonly isBuffered?: true
}

export const noServer = (): KubeletServer => ({
  followers: new Table(),
  executions: new Table(),
  executionOf: new Table(),
  nextExecution: 1,
  forwards: new Table(),
  reviews: new Table(),
})

export const streamKey = ({ connection, stream }: Handle): string => `${connection}/${stream}`
