import { addonStartup, noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/** A node loses its routes to other nodes' Pods. kindnet would restore them within 10 s, so it is frozen too. */
export const routeLoss: MachineFault = {
  hits: "machines",
  roles: ["worker", "control-plane"],
  addon: "kindnet-cni",
  reinjectAfter: addonStartup,
  settings: noSettings,
  task: { type: "delete-routes" },
  begin: ({ machines }) => toHosts(machines, { type: "process/hang", process: "kindnetd" }),
  end: ({ machines }) => toHosts(machines, { type: "process/resume", process: "kindnetd" }),
}
