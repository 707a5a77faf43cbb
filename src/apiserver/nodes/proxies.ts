import { Table } from "../../base/table.ts"
import type { Handle } from "../../net/rpc.ts"

/** Requests that are being forwarded to kubelets. */
export interface Proxies {
  /** Keyed by the requesting flow. */
  readonly open: Table<number, Proxy>
  /** The flow for each client stream. */
  readonly byStream: Table<string, number>
}

/** Frozen. */
export interface Proxy {
  readonly client: Handle
  readonly kubelet: Handle
  /** Whether data is being relayed between the client and the kubelet. */
  readonly joined: boolean
}

export const noProxies = (): Proxies => ({ open: new Table(), byStream: new Table() })
