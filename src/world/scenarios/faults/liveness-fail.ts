import type { JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import { noSettings, toProcess } from "./actions.ts"
import type { ContainerFault } from "./fault.ts"
import { containersOf, hasProbe } from "./pods.ts"

// A TCP probe does not notice: the kernel accepts connections for a frozen process.
const detectsDeadlock = (container: JsonObject): boolean =>
  hasProbe(container, "livenessProbe", "httpGet", "grpc", "exec")

/** The process deadlocks. Its probes time out, and the kubelet restarts it when the grace period has run out. */
export const livenessFail: ContainerFault = {
  hits: "pods",
  settings: noSettings,
  afterMicros: seconds(1),
  cannot: (pod) => (containersOf(pod).some(detectsDeadlock) ? undefined : "has no HTTP, gRPC or exec liveness probe"),
  selects: detectsDeadlock,
  inject: (process) => toProcess(process, "process/hang"),
  release: (process) => toProcess(process, "process/resume"),
}
