import { etcdMemberLoss } from "./etcd-member-loss.ts"
import type { MachineFault } from "./fault.ts"

/** Stops enough etcd members that the rest are not a majority: two of three. */
export const etcdQuorumLoss: MachineFault = { ...etcdMemberLoss, needs: (members) => Math.ceil(members / 2) }
