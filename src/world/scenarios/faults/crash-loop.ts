import { seconds } from "../../../core/base/time.ts"
import { noSettings, toProcess } from "./actions.ts"
import type { ContainerFault } from "./fault.ts"

/** Kills a container's process one second after each start. The kubelet restarts it with increasing back-off. */
export const crashLoop: ContainerFault = {
  hits: "pods",
  settings: noSettings,
  afterMicros: seconds(1),
  inject: (process) => toProcess(process, "process/kill"),
}
