import { seconds } from "../../../core/base/time.ts"
import { noSettings, toProcess } from "./actions.ts"
import type { ContainerFault } from "./fault.ts"

const frozen = (program: string): ContainerFault => ({
  hits: "pods",
  component: { namespace: "kube-system", selector: `app=${program}` },
  everywhere: true,
  needsCloud: true,
  settings: noSettings,
  afterMicros: seconds(0),
  inject: (process) => toProcess({ ...process, name: program }, "process/hang"),
  release: (process) => toProcess({ ...process, name: program }, "process/resume"),
})

/** No volume is created, attached, detached, expanded or deleted. Mounted volumes keep working. */
export const csiControllerDown = frozen("csi-controller")

/** No volume is mounted or unmounted on the nodes that it hits. Mounted volumes keep working. */
export const csiNodePluginDown = frozen("csi-node")
