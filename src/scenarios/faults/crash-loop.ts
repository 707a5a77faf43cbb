import { seconds } from "../../base/time.ts"
import { plain, toProcess } from "./deeds.ts"
import type { ContainerFault } from "./fault.ts"

/** Kills a container's process one second after each start. The kubelet restarts it with increasing back-off. */
export const crashLoop: ContainerFault = {
  hits: "pods",
  settings: plain,
  afterMicros: seconds(1),
  strike: (process) => toProcess(process, "process/kill"),
}
