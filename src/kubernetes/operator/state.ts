import type { Table } from "../../core/base/table.ts"
import type { ApiClient, Requester } from "../client/api-client.ts"
import type { Informer } from "../client/informer.ts"
import type { Workqueue } from "../client/workqueue.ts"
import type { ProcessConfig } from "../../machine/containers/programs/contract.ts"
import type { Sockets } from "../../machine/net/sockets.ts"
import type { Read } from "../../core/sim/types.ts"
import type { Call } from "./calls.ts"
import type { Resource } from "./resources.ts"
import type { RunInput, Script } from "./sandbox/run.ts"
import type { WatchSpec } from "./watch-spec.ts"

/** A reconcile in progress. Frozen. */
export interface Reconcile extends RunInput {
  readonly key: string
  /** How many of the run's messages were handled in earlier runs. */
  readonly handled: number
  /** The call that awaits its response, and its place in the source as "file:line". */
  readonly call?: Call
  readonly place: string
  /** The object revisions that it has seen, starting with the one being reconciled. */
  readonly read: readonly Read[]
}

export interface OperatorState {
  readonly config: ProcessConfig
  readonly script: Script
  /** The file's base name, which is also the field manager. */
  readonly name: string
  readonly namespace: string
  readonly net: Sockets
  readonly client: ApiClient
  requester: Requester
  watch: WatchSpec | undefined
  /** Both by `typeKey`. */
  readonly resources: Table<string, Resource>
  readonly informers: Record<string, Informer>
  /** Whether all caches have synced. No key is reconciled before. */
  started: boolean
  readonly queue: Workqueue
  /** For each queued key, the owned object whose change queued it last. */
  readonly changedChildren: Table<string, Read>
  current: Reconcile | undefined
}
