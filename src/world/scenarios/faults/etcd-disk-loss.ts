import { etcdFull } from "./etcd-full.ts"
import type { MachineFault } from "./fault.ts"

/** The disk with a member's data directory fails and is replaced by an empty one. The member restarts without data. */
export const etcdDiskLoss: MachineFault = { ...etcdFull, task: { type: "lose-etcd-disk" } }
