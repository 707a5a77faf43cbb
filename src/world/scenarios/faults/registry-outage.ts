import { noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/** The registry refuses connections. Nodes can start only the images that they have cached. */
export const registryOutage: MachineFault = {
  hits: "machines",
  roles: ["registry"],
  everywhere: true,
  settings: noSettings,
  begin: ({ machines }) => toHosts(machines, { type: "process/stop", process: "registry" }),
  end: ({ machines }) => toHosts(machines, { type: "process/start", process: "registry" }),
}
