import { noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/** Stops the controller manager. No Pod is replaced, no node's health is evaluated, and no endpoint changes. */
export const controllerManagerDown: MachineFault = {
  hits: "machines",
  roles: ["control-plane"],
  everywhere: true,
  unit: "kube-controller-manager",
  settings: noSettings,
  begin: ({ machines }) => toHosts(machines, { type: "process/stop", process: "kube-controller-manager" }),
  end: ({ machines }) => toHosts(machines, { type: "process/start", process: "kube-controller-manager" }),
}
