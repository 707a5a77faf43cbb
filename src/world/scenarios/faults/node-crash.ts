import { noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/** Powers a machine off. When the fault ends the machine is powered on, unless it is already running. */
export const nodeCrash: MachineFault = {
  hits: "machines",
  roles: ["worker", "control-plane", "etcd"],
  silences: true,
  settings: noSettings,
  begin: ({ machines }) => toHosts(machines, { type: "host/crash" }),
  end: ({ machines }) => toHosts(machines, { type: "host/start" }),
}
