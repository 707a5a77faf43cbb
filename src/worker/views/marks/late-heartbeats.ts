import { seconds, type Micros } from "../../../core/base/time.ts"
import type { NodeView } from "../../protocol/protocol.ts"

/** A kubelet renews its Lease every 10 s, plus a little jitter. */
const lateAfter = seconds(12)

export const isHeartbeatLate = ({ lastHeartbeatAt }: NodeView, now: Micros): boolean =>
  lastHeartbeatAt !== undefined && now - lastHeartbeatAt > lateAfter
