import { noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/** Stops the scheduler, so that no Pod is bound to a node. */
export const schedulerDown: MachineFault = {
  hits: "machines",
  roles: ["control-plane"],
  everywhere: true,
  unit: "kube-scheduler",
  settings: noSettings,
  begin: ({ machines }) => toHosts(machines, { type: "process/stop", process: "kube-scheduler" }),
  end: ({ machines }) => toHosts(machines, { type: "process/start", process: "kube-scheduler" }),
}
