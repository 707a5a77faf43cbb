import { noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/**
 * Stops the targeted API servers, by default all. Without any API server, running workloads continue, but no client can
 * read or change the cluster's state.
 */
export const apiUnavailable: MachineFault = {
  hits: "machines",
  roles: ["control-plane"],
  everywhere: true,
  unit: "kube-apiserver",
  settings: noSettings,
  begin: ({ machines }) => toHosts(machines, { type: "process/stop", process: "kube-apiserver" }),
  end: ({ machines }) => toHosts(machines, { type: "process/start", process: "kube-apiserver" }),
}
