import { noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/** Stops an etcd member, by default the leader. It keeps its data and catches up when it returns. */
export const etcdMemberLoss: MachineFault = {
  hits: "machines",
  roles: ["control-plane", "etcd"],
  everywhere: true,
  unit: "etcd",
  settings: noSettings,
  needs: () => 1,
  begin: ({ machines }) => toHosts(machines, { type: "process/stop", process: "etcd" }),
  end: ({ machines }) => toHosts(machines, { type: "process/start", process: "etcd" }),
}
