import type { Table } from "../../core/base/table.ts"
import type { Handle } from "../../machine/net/rpc.ts"
import type { Sockets } from "../../machine/net/sockets.ts"
import type { Context } from "../../core/sim/types.ts"
import type { Health } from "./health.ts"
import type { Backend, Listener, Server, Settings } from "./settings.ts"

export interface ProxyState {
  readonly net: Sockets
  /** Frozen. */
  settings: Settings
  /** By server ID. */
  readonly health: Table<string, Health>
  /** The position of the next server in round-robin order, by backend. */
  readonly turns: Table<string, number>
  /** Backend connections, by client connection. */
  readonly pairs: Table<string, Pair>
  /** Client connections, by backend connection. */
  readonly clientOf: Table<string, string>
  /** Requests in flight, by client connection and stream. */
  readonly open: Table<string, Relayed>
  /** The ID of the server being checked, by the health check's connection. */
  readonly checks: Table<string, string>
}

export interface Pair {
  readonly connection: string
  readonly listener: Listener
  /** The client's address and port. */
  readonly client: string
  readonly server: string
  /** The number of connection attempts so far. */
  readonly tries: number
}

interface Relayed {
  readonly client: Handle
  readonly server: Handle
  readonly payload: unknown
}

/** HAProxy while it handles one event. */
export interface Proxy {
  readonly state: ProxyState
  readonly context: Context
  readonly log: ProxyLog
}

export interface ProxyLog {
  /** A server or a backend has changed its state. */
  change(context: Context, level: "WARNING" | "ALERT", text: string): void
  /** A connection has ended. `termination` is HAProxy's code, such as "SC" for a failed connection to the server. */
  connection(context: Context, ended: Pick<Pair, "listener" | "client" | "server">, termination: string): void
}

export const isUp = ({ health }: ProxyState, { id, rise, disabled }: Server): boolean =>
  !disabled && (health.get(id)?.score ?? rise) >= rise

export function serverWithId({ settings }: ProxyState, id: string): readonly [Server, Backend] | undefined {
  for (const backend of settings.backends) {
    const server = backend.servers.find((each) => each.id === id)
    if (server) return [server, backend]
  }
  return undefined
}

/** The client connections that are relayed to a server. */
export const clientsOf = ({ pairs }: ProxyState, { id }: Server): readonly string[] =>
  [...pairs.entries()].flatMap(([client, { server }]) => (server === id ? [client] : []))
