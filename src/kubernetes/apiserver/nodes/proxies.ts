import { Table } from "../../../core/base/table.ts"
import type { Handle } from "../../../machine/net/rpc.ts"

/** Requests that are being forwarded to kubelets. */
export interface Proxies {
  /**
   * The forwarded requests, by the ID of the flow (the generator that serves the client's request, see `core/sim/flows.ts`).
   */
  readonly open: Table<number, Proxy>
  /** The flow ID for each client stream. */
  readonly byStream: Table<string, number>
}

/** One forwarded request: the client's stream and the stream to the kubelet. Immutable. */
export interface Proxy {
  readonly client: Handle
  readonly kubelet: Handle
  /** Whether data is being relayed between the client and the kubelet. */
  readonly joined: boolean
}

export const noProxies = (): Proxies => ({ open: new Table(), byStream: new Table() })
