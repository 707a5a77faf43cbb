import type { Table } from "../../../core/base/table.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { PortRequest, ProcessConfig, ProcessRequest } from "../../../machine/containers/programs/contract.ts"
import type { Backlog } from "../../../machine/containers/resources/backlog.ts"
import type { Sockets } from "../../../machine/net/sockets.ts"
import type { ApiClient, Requester } from "../../client/api-client.ts"
import type { Informer } from "../../client/informer.ts"
import type { Affinity } from "./affinity.ts"
import type { ExternalBackend, Target } from "./external-name.ts"
import type { RouteCounts } from "./metrics.ts"
import type { ProxySettings } from "./proxy-settings.ts"
import type { Route } from "./routes.ts"

export type Get = ProcessRequest & Extract<PortRequest, { readonly type: "container/get" }>

/** A client's request that has matched a rule. */
export interface RoutedRequest {
  readonly request: Get
  readonly route: Route
  readonly receivedAt: Micros
  /** The endpoints that the request has been sent to. One can occur several times. */
  readonly tried: readonly Target[]
  /** The status of each try that has ended. */
  readonly statuses: readonly number[]
}

/** A request that is being passed to a Pod. */
export interface ProxiedRequest extends RoutedRequest {
  readonly settings: ProxySettings
  readonly external?: ExternalBackend
  readonly affinity?: Affinity
  /** Whether the latest try has connected to its endpoint. */
  readonly isConnected?: boolean
}

export interface IngressState {
  readonly config: ProcessConfig
  readonly flags: Readonly<Record<string, string>>
  readonly net: Sockets
  readonly client: ApiClient
  readonly requester: Requester
  readonly startedAt: Micros
  readonly ingresses: Informer
  readonly classes: Informer
  readonly services: Informer
  readonly slices: Informer
  readonly secrets: Informer
  /** What the last check found, kept so that each finding is logged only when it first appears. */
  findings?: readonly string[]
  /** The number of the next request that is logged as an error or passed to a Pod. */
  next: number
  /** Whether an injected fault makes the health check fail. */
  failing: boolean
  readonly proxied: Table<number, ProxiedRequest>
  /** How many turns the round robin of each backend has had, by "NAMESPACE/SERVICE:PORT". */
  readonly turns: Table<string, number>
  readonly backlog: Backlog
  readonly counts: RouteCounts
}
