import { noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/** Stops every API server. Running workloads continue, but nothing can read or change the cluster's state. */
export const apiUnavailable: MachineFault = {
  hits: "machines",
  roles: ["control-plane"],
  everywhere: true,
  unit: "kube-apiserver",
  settings: noSettings,
  begin: ({ machines }) => toHosts(machines, { type: "process/stop", process: "kube-apiserver" }),
  end: ({ machines }) => toHosts(machines, { type: "process/start", process: "kube-apiserver" }),
}
