import { noSettings } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/** A client overwrites one key until the old revisions fill etcd's quota. The next write raises the NOSPACE alarm. */
export const etcdFull: MachineFault = {
  hits: "machines",
  roles: ["control-plane", "etcd"],
  everywhere: true,
  unit: "etcd",
  once: true,
  settings: noSettings,
  task: { type: "fill-etcd" },
  needs: () => 1,
  begin: () => [],
  end: () => [],
}
