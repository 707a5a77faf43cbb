import type { HostView, ProcessView } from "../../../worker/protocol/protocol.ts"
import type { Status } from "../../widgets/shape.tsx"

/** The status shape for a process's condition. */
const processStatus: Readonly<Record<ProcessView["condition"], Status>> = {
  starting: "starting",
  running: "ready",
  hung: "notReady",
  ended: "failed",
  stopped: "terminating",
}

/** A process's condition. On a frozen machine it is frozen too. */
export const processCondition = (
  host: Pick<HostView, "condition">,
  { condition }: Pick<ProcessView, "condition">,
): ProcessView["condition"] => (host.condition === "hung" && condition === "running" ? "hung" : condition)

/** A process's status shape. An etcd member without a leader runs, but is not ready. */
export const processLook = (host: Pick<HostView, "condition">, process: ProcessView): Status =>
  process.leaderless ? "notReady" : processStatus[processCondition(host, process)]

/** The kubelet and the container runtimes, which start everything else on a machine. */
export const agents: readonly string[] = ["kubelet", "containerd", "crio", "cri-docker", "docker"]
