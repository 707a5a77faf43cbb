import type { Context } from "../../core/sim/types.ts"
import { setRoutes, setTables } from "./host-network.ts"
import { notifyLocally, type LocalNotification } from "./local.ts"
import type { Tables } from "./netfilter.ts"
import type { Route } from "./places.ts"

/**
 * Names that a process can bind to be notified of manual changes, such as those made with `iptables` or `ip route`. A
 * process that maintains a host's rules or routes binds one instead of polling. It then receives "tables/changed" or
 * "routes/changed", and can schedule its next sync.
 */
export const tablesNotice = "notice/netfilter"
export const routesNotice = "notice/routes"

/** Applies a manual change to the host's netfilter rules, and sends the notification. */
export function changeTables(context: Context, tables: Tables): void {
  setTables(context, tables)
  notify(context, "tables/changed", tablesNotice)
}

/** Applies a manual change to the host's routing table, and sends the notification. */
export function changeRoutes(context: Context, routes: readonly Route[]): void {
  setRoutes(context, routes)
  notify(context, "routes/changed", routesNotice)
}

interface NetworkChanged extends LocalNotification {
  readonly type: "tables/changed" | "routes/changed"
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    networkChanges: NetworkChanged
  }
}

function notify(context: Context, type: NetworkChanged["type"], binding: string): void {
  const notification: NetworkChanged = { type, binding }
  notifyLocally(context, notification)
}
