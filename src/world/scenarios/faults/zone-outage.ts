import { noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/** Powers off all machines in a zone at once, including control plane machines. */
export const zoneOutage: MachineFault = {
  hits: "machines",
  roles: ["worker", "control-plane", "etcd", "load-balancer"],
  silences: true,
  settings: noSettings,
  begin: ({ machines }) => toHosts(machines, { type: "host/crash" }),
  end: ({ machines }) => toHosts(machines, { type: "host/start" }),
}
