import { noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/**
 * Stops a node's kubelet. Its containers keep running, but their status is not reported, and none is started, restarted
 * or stopped.
 */
export const kubeletDown: MachineFault = {
  hits: "machines",
  roles: ["worker", "control-plane"],
  silences: true,
  unit: "kubelet",
  settings: noSettings,
  begin: ({ machines }) => toHosts(machines, { type: "process/stop", process: "kubelet" }),
  end: ({ machines }) => toHosts(machines, { type: "process/start", process: "kubelet" }),
}
