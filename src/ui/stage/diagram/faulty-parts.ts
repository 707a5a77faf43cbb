// A lesson leaves out the parts that it is not about. A mistake in one of them must still be seen.
import { isBrokenService, type GraphObject, type ObjectGraph } from "../../../worker/protocol/diagram.ts"
import { diagramParts } from "../../../world/scenarios/direction.ts"
import { partOf } from "./cards/parts.ts"
import type { Display } from "./direction.ts"

/** Whether an object's problem is on the requests' way, and one that the cards of the Pods would not show. */
function hasOwnFault({ role, look, problem, workload }: GraphObject, { objects }: ObjectGraph): boolean {
  if (role === "route" || role === "gateway") return role === "route" || look === "failed"
  const hasReadyPod = objects.some((each) => each.role === "pod" && each.look === "ready" && each.workload === workload)
  return role === "service" && isBrokenService({ look, problem }) && hasReadyPod
}

/** The display, with the Services or the routes if one of them has a fault of its own. */
export function withFaultyParts(display: Display, graph: ObjectGraph): Display {
  const faulty = graph.objects.filter((object) => object.problem && hasOwnFault(object, graph)).map(partOf)
  const added = faulty.filter((part) => part !== undefined && !display.parts.includes(part))
  // A route's fault is often the Service that it names.
  const revealed = added.includes("routes") ? [...added, "services"] : added
  const showsPods = (["nodes", "pods", "namespaces", "workloads"] as const).some((part) => display.parts.includes(part))
  return revealed.length > 0 && showsPods
    ? { ...display, revealed: diagramParts.filter((part) => revealed.includes(part)) }
    : display
}
