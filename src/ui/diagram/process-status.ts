import type { HostView, ProcessView } from "../../protocol/protocol.ts"
import type { Status } from "../widgets/shape.tsx"

/** The sign for a process's condition. */
export const processStatus: Readonly<Record<ProcessView["condition"], Status>> = {
  starting: "starting",
  running: "ready",
  hung: "notReady",
  ended: "failed",
  stopped: "terminating",
}

/** How a process fares on its machine: on a frozen one it is frozen too. */
export const processCondition = (
  host: Pick<HostView, "condition">,
  { condition }: Pick<ProcessView, "condition">,
): ProcessView["condition"] => (host.condition === "hung" && condition === "running" ? "hung" : condition)

/** The sign for a process on its machine: a member of the store without a leader runs, and is of no use. */
export const processSign = (host: Pick<HostView, "condition">, process: ProcessView): Status =>
  process.leaderless ? "notReady" : processStatus[processCondition(host, process)]

/** What runs on every node and starts the rest: drawn small, beside what it starts. */
export const agents: readonly string[] = ["kubelet", "containerd", "crio", "cri-docker", "docker"]
