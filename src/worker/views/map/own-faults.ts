// What the graph's cards say is wrong with a workload, a Service or a route, even without a caller.
import { baseName } from "../../../core/base/base-name.ts"
import { fieldOf } from "../../../teaching/diagnosis/evidence.ts"
import { dnsService } from "../../../teaching/diagnosis/facts/pods.ts"
import { isBrokenService, type GraphObject } from "../../protocol/diagram.ts"
import type { CardFault } from "../../protocol/map.ts"
import { proxiesIn } from "../../protocol/proxies.ts"
import { serviceKeyOf } from "../calls/workloads.ts"
import { hasHadWorkload } from "../graph/meant-workload.ts"
import type { System } from "./system.ts"

const isFailing = ({ look, problem }: GraphObject): boolean =>
  look === "failed" || look === "unknown" || (problem !== undefined && look !== "terminating" && look !== "completed")

/** A controller's slots leave out the Pods that it has already replaced. */
function podsOf(workload: GraphObject, { drawn }: System): readonly GraphObject[] {
  if (workload.role === "pod") return [workload]
  if (workload.slots) return workload.slots.flatMap(({ pod }) => drawn.get(pod) ?? [])
  const pods = [...drawn.values()].filter(({ role, workload: owner }) => role === "pod" && owner === workload.key)
  // Of a Job's Pods, only the newest says how it is doing.
  return workload.wanted === undefined ? pods.slice(-1) : pods
}

const servicesOf = (key: string, { drawn, backends }: System): readonly GraphObject[] =>
  Object.entries(backends).flatMap(([service, all]) => (all.length === 1 && all[0] === key && drawn.get(service)) || [])

/** A fault that shows without any caller. */
export function faultOfWorkload(key: string, system: System): CardFault | undefined {
  const workload = system.drawn.get(key)
  if (!workload || workload.look === "terminating" || workload.look === "completed") return undefined
  const about = { name: workload.name }
  const pods = podsOf(workload, system)
  const failing = pods.filter(isFailing)
  const isServing = pods.some((pod) => pod.look === "ready" && !isFailing(pod))
  const [first] = failing
  if (first) {
    // Pods that fail beside ready ones, as in a stuck rollout, get no requests.
    const role = isServing && first.look !== "ready" ? "suspect" : "cause"
    if (first.look === "unknown")
      return { key, role, say: "nodeLost", about: { ...about, node: first.pod?.node ?? "" } }
    const status = typeof first.status === "string" ? first.status.replace(/ \d+\/\d+$/, "") : ""
    const counts = { count: failing.length, all: pods.length, status }
    const say = isServing || first.look === "ready" ? "somePodsFail" : "podsFail"
    return { key, role, say, about: { ...about, ...counts }, detail: first.problem ?? first.status }
  }
  if (workload.problem && isServing) return { key, role: "suspect", say: "lacksPods", about, detail: workload.problem }
  if (workload.problem)
    return { key, role: "cause", say: pods.length === 0 ? "noPods" : "broken", about, detail: workload.problem }
  const service = servicesOf(key, system).find(isBrokenService)
  if (!service || !isServing) return undefined
  const { name, problem: detail } = service
  const stored = system.ctx.object(service.key)
  const field = stored && fieldOf(stored, "spec")
  const other = system.workloads.find(
    (each) => each.key !== key && each.services.some(({ metadata }) => serviceKeyOf(metadata) === service.key),
  )
  if (other)
    return {
      key,
      role: "cause",
      say: "selectsOthers",
      about: { ...about, service: name, other: baseName(other.key) },
      detail,
      field,
    }
  return { key, role: "cause", say: "serviceBroken", about: { ...about, service: name }, detail, field }
}

/** Why a card that is called has no ready endpoint, if it has no fault of its own. */
export function faultOfCallee(key: string, system: System): CardFault | undefined {
  const object = system.drawn.get(key)
  if (!object) return undefined
  const about = { name: object.name }
  if (object.role === "service") return { key, role: "cause", say: "broken", about, detail: object.problem }
  if (object.wanted === 0) return { key, role: "cause", say: "scaledToZero", about }
  const pods = podsOf(object, system)
  return { key, role: "suspect", say: pods.length > 0 ? "starting" : "noPods", about }
}

/** Whether a Service has nowhere to send a request. */
export const hasNoEndpoints = (key: string, { drawn }: System): boolean =>
  drawn.get(key)?.role === "service" && drawn.get(key)?.look === "failed"

/** The routes, Gateways and Services that have a card of their own and a problem. */
export function faultsOfOthers({ graph, backends, ctx }: System): readonly CardFault[] {
  const isOwnCard = ({ key, role, look }: GraphObject): boolean =>
    role === "route" || role === "gateway" || (role === "service" && look === "failed" && !backends[key]?.length)
  return graph.objects
    .filter((object) => object.problem && !object.missing && (isOwnCard(object) || object.key === dnsService))
    .map(({ key, kind, name, namespace, role, problem: detail }): CardFault => {
      if (key === dnsService) return { key, role: "cause", say: "dnsDown", about: { name } }
      // The selector's nearest Pods belong to other workloads, so naming them would mislead.
      if (role === "service") {
        const say = hasHadWorkload(ctx.directory ?? [], { name, namespace }) ? "deleted" : "noWorkload"
        return { key, role: "cause", say, about: { name } }
      }
      return { key, role: "cause", say: "broken", about: { name: `${kind} ${name}` }, detail }
    })
}

/** The proxies that take no requests. Nothing calls them, so no call would show it. */
export const faultsOfProxies = (system: System): readonly CardFault[] =>
  [...proxiesIn(system.graph)].flatMap((key) => {
    const isDown = servicesOf(key, system).some((service) => hasNoEndpoints(service.key, system))
    return (isDown && faultOfCallee(key, system)) || []
  })
