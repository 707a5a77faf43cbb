import { seconds } from "../../../core/base/time.ts"
import type { HostInput } from "../../../core/sim/inputs.ts"
import { actorId } from "../../../core/sim/types.ts"
import { noSettings } from "./actions.ts"
import type { ContainerFault } from "./fault.ts"

const requests = Object.freeze(["container/get", "container/request", "container/health"])

/**
 * The server deadlocks until its container restarts. Connections still open and commands still run in the container, so
 * only a probe that sends a request notices.
 */
export const serverHang: ContainerFault = {
  hits: "pods",
  once: true,
  settings: noSettings,
  afterMicros: seconds(0),
  inject({ host, name, namespace }) {
    const body: HostInput = { type: "process/hang", process: name, tags: { namespace }, only: requests }
    return { to: actorId(host, 0), body }
  },
}
