// A lesson leaves out the parts that it is not about. A mistake in one of them must still be seen.
import { isBrokenService, type GraphObject, type ObjectGraph } from "../../../worker/protocol/diagram.ts"
import type { DiagramPart } from "../../../world/scenarios/direction.ts"
import { partOf } from "./cards/parts.ts"
import type { Display } from "./direction.ts"
import { present } from "./layout/content.ts"

/** Whether an object's problem is on the requests' way, and one that the cards of the Pods would not show. */
export function hasOwnFault({ role, look, problem, workload }: GraphObject, { objects }: ObjectGraph): boolean {
  if (role === "route" || role === "gateway") return role === "route" || look === "failed"
  if (role !== "service" || !isBrokenService({ look, problem })) return false
  return objects.some((each) => each.role === "pod" && each.look === "ready" && each.workload === workload)
}

/** A Pod in a crash loop also counts while it runs, or the picture would change with each restart. */
function failsBehindService({ role, look, problem, pod, workload }: GraphObject, { objects }: ObjectGraph): boolean {
  const fails = role === "pod" && ((look === "failed" && problem !== undefined) || (pod?.restarts ?? 0) > 0)
  return fails && objects.some((each) => each.role === "service" && each.workload === workload)
}

const isWithoutPods = ({ role, problem, slots }: GraphObject): boolean =>
  role === "workload" && problem !== undefined && slots?.length === 0

/** The display, with the routes, Services, workloads or Pods if one of them has a fault that no other card shows. */
export function withFaultyParts(display: Display, graph: ObjectGraph): Display {
  const has = (...parts: readonly DiagramPart[]): boolean => parts.some((part) => display.parts.includes(part))
  const showsPods = has("nodes", "pods", "namespaces")
  // A diagram of something else, such as the control plane alone, stays as it is.
  if (!showsPods && !has("workloads", "services")) return display
  const faulty = new Set(graph.objects.filter((each) => each.problem && hasOwnFault(each, graph)).map(partOf))
  const revealed = present<DiagramPart>(
    faulty.has("routes") && "routes",
    // A route's fault is often the Service that it names.
    faulty.size > 0 && "services",
    graph.objects.some(isWithoutPods) && "workloads",
    !showsPods && !has("workloads") && graph.objects.some((each) => failsBehindService(each, graph)) && "pods",
  )
  return revealed.every((part) => has(part)) ? display : { ...display, revealed }
}
