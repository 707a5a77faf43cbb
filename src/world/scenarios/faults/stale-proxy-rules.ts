import { addonStartup, noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/**
 * Freezes kube-proxy. Its node keeps the last rules, whatever happens to the Pods that they point to. Restarting
 * kube-proxy fixes it.
 */
export const staleProxyRules: MachineFault = {
  hits: "machines",
  // "users" is the machine that sends simulated user traffic. Its rules are a copy of a control plane node's.
  roles: ["worker", "control-plane", "users"],
  everywhere: true,
  addon: "kube-proxy",
  reinjectAfter: addonStartup,
  settings: noSettings,
  begin: ({ machines }) => toHosts(machines, { type: "process/hang", process: "kube-proxy" }),
  end: ({ machines }) => toHosts(machines, { type: "process/resume", process: "kube-proxy" }),
}
