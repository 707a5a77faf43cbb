import { noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/**
 * Stops the targeted controller managers, by default all. Without any, Pods are not replaced, node health is not
 * evaluated, and endpoints are not updated.
 */
export const controllerManagerDown: MachineFault = {
  hits: "machines",
  roles: ["control-plane"],
  everywhere: true,
  unit: "kube-controller-manager",
  settings: noSettings,
  begin: ({ machines }) => toHosts(machines, { type: "process/stop", process: "kube-controller-manager" }),
  end: ({ machines }) => toHosts(machines, { type: "process/start", process: "kube-controller-manager" }),
}
