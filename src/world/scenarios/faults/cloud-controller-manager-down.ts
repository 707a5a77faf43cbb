import { noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

const process = "cloud-controller-manager"

/** New Nodes stay uninitialized, and LoadBalancer Services are neither provisioned nor cleaned up. */
export const cloudControllerManagerDown: MachineFault = {
  hits: "machines",
  roles: ["control-plane"],
  everywhere: true,
  needsCloud: true,
  unit: process,
  settings: noSettings,
  begin: ({ machines }) => toHosts(machines, { type: "process/stop", process }),
  end: ({ machines }) => toHosts(machines, { type: "process/start", process }),
}
