import { noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/** The cloud API refuses connections. Instances and load balancers keep working, but none can be looked up, created or changed. */
export const cloudApiOutage: MachineFault = {
  hits: "machines",
  roles: ["cloud"],
  everywhere: true,
  needsCloud: true,
  settings: noSettings,
  begin: ({ machines }) => toHosts(machines, { type: "process/stop", process: "cloud-api" }),
  end: ({ machines }) => toHosts(machines, { type: "process/start", process: "cloud-api" }),
}
