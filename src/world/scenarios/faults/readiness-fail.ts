import { seconds } from "../../../core/base/time.ts"
import { actorId } from "../../../core/sim/types.ts"
import { noSettings, toProcess } from "./actions.ts"
import type { ContainerFault } from "./fault.ts"
import { containersOf, hasProbe } from "./pods.ts"

/**
 * Simulates a lost dependency: the program keeps running, but answers every request with an error, including probes.
 */
export const readinessFail: ContainerFault = {
  hits: "pods",
  settings: noSettings,
  afterMicros: seconds(0),
  caveat: (pod) =>
    containersOf(pod).some((container) => hasProbe(container, "readinessProbe", "httpGet"))
      ? undefined
      : "has no HTTP readiness probe, so it may stay Ready",
  inject: (process) => toProcess(process, "process/fail"),
  announce(host, id, containers) {
    const processes = containers.map(({ name, namespace, image }) => ({ process: name, tags: { namespace, image } }))
    return { to: actorId(host, 0), body: { type: "process/fail-at-start", id, processes } }
  },
  release: (process) => toProcess(process, "process/mend"),
}
