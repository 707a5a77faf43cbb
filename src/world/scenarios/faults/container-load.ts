import type { Shape } from "../../../core/base/shape/shape.ts"
import { seconds } from "../../../core/base/time.ts"
import type { Load } from "../../../machine/containers/resources/cgroups.ts"
import type { LoadFault } from "../../../machine/containers/resources/monitor.ts"
import { actorId } from "../../../core/sim/types.ts"
import type { ContainerFault, FaultInput, Process } from "./fault.ts"
import { isChosenContainer, lacksContainer, type ContainerChoice } from "./pods.ts"

/** A fault that adds a load to the control groups of its target containers. */
export function containerLoad<W extends ContainerChoice>(
  name: string,
  settings: Shape<W>,
  loadOf: (settings: W) => Load,
): ContainerFault<W> {
  const setLoad = ({ host, name: process, namespace }: Process, load?: Load): FaultInput => {
    const body: LoadFault = { type: "resources/load", process, namespace, name, ...(load ? { load } : {}) }
    return { to: actorId(host, 0), body }
  }
  return {
    hits: "pods",
    settings,
    afterMicros: seconds(0),
    cannot: lacksContainer,
    selects: isChosenContainer,
    inject: (process, given) => setLoad(process, loadOf(given)),
    release: (process) => setLoad(process),
  }
}
