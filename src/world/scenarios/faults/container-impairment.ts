import type { JsonObject } from "../../../core/base/json.ts"
import type { Shape } from "../../../core/base/shape/shape.ts"
import { seconds } from "../../../core/base/time.ts"
import type { Impairment } from "../../../machine/containers/impairments.ts"
import type { ImpairmentFault } from "../../../machine/containers/resources/monitor.ts"
import { actorId } from "../../../core/sim/types.ts"
import type { ContainerFault, FaultInput, Process } from "./fault.ts"
import { isChosenContainer, lacksContainer, type ContainerChoice } from "./pods.ts"

/** A fault that changes the clock or the volumes of its target containers. */
export function containerImpairment<W extends ContainerChoice>(
  settings: Shape<W>,
  impairmentOf: (settings: W) => Impairment,
  cannot: (pod: JsonObject, settings: W) => string | undefined,
): ContainerFault<W> {
  const input = ({ host, name: process, namespace }: Process, given: W, isActive: boolean): FaultInput => {
    const impairment = impairmentOf(given)
    // Faults with different settings add up, and end independently.
    const name = JSON.stringify(impairment)
    const body: ImpairmentFault = {
      type: "resources/impair",
      process,
      namespace,
      name,
      ...(isActive && { impairment }),
    }
    return { to: actorId(host, 0), body }
  }
  return {
    hits: "pods",
    settings,
    afterMicros: seconds(0),
    cannot: (pod, given) => lacksContainer(pod, given) ?? cannot(pod, given),
    selects: isChosenContainer,
    inject: (process, given) => input(process, given, true),
    release: (process, given) => input(process, given, false),
  }
}
