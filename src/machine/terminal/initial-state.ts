import { noProcesses } from "../processes/table.ts"
import { Table } from "../../core/base/table.ts"
import type { Json } from "../../core/base/json.ts"
import { setRoutes } from "../net/host-network.ts"
import type { Route } from "../net/places.ts"
import { noSockets } from "../net/sockets.ts"
import { noFlows } from "../../core/sim/flows.ts"
import type { Context } from "../../core/sim/types.ts"
import type { TerminalState } from "./types.ts"

/**
 * The initial state of a terminal. Also installs `config.routes`, the machine's routes to networks other than its own.
 */
export function initialTerminalState(context: Context, config: Json): TerminalState {
  const { routes } = (config ?? {}) as { readonly routes?: readonly Route[] }
  if (routes && routes.length > 0) setRoutes(context, routes)
  return {
    net: noSockets(),
    flows: noFlows(),
    processes: noProcesses(),
    runs: new Table(),
    calls: new Table(),
    shells: new Table(),
    ports: new Table(),
    sessions: new Table(),
    entered: Object.freeze([]),
  }
}
