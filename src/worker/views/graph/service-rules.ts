// Where the nodes send a Service's connections now. Their rules follow the EndpointSlices with a delay, and not at all
// while kube-proxy is down.
import { derived } from "../../../core/base/memo.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { Tables } from "../../../machine/net/netfilter.ts"
import { networkOn } from "../../observers/packets/places.ts"
import type { GraphEdge, ObjectGraph } from "../../protocol/diagram.ts"

/** kube-proxy's comments read "default/web:http -> 10.244.1.2:8080". Most nodes share one copy of the tables. */
const endpointsIn = derived(({ nat }: Tables): ReadonlySet<string> => {
  const comments = Object.values(nat).flatMap((rules) => rules.map(({ comment = "" }) => comment))
  return new Set(comments.flatMap((comment) => /^([^: ]+)\S* -> ([\d.]+):/.exec(comment)?.slice(1).join(" ") ?? []))
})

/** The tables of the nodes that are running. A frozen object changes only by being replaced. */
export function tablesIn(kernel: Kernel): ReadonlyMap<string, Tables> {
  return new Map(
    kernel.hosts.flatMap((host) => {
      const isNode = host.spec.facts["role"] === "worker" || host.spec.facts["role"] === "control-plane"
      const tables = isNode && host.condition === "up" && kernel.owns(host.id) && networkOn(host)?.tables
      return tables && !host.removed ? [[host.spec.name, tables] as const] : []
    }),
  )
}

export const haveSameTables = (a: ReadonlyMap<string, Tables>, b: ReadonlyMap<string, Tables>): boolean =>
  a.size === b.size && [...a].every(([node, tables]) => b.get(node) === tables)

/** Makes the edge from a Service to a Pod active if any of these tables sends there. A headless Service has no rules. */
export function edgesByRules(
  { objects, edges }: Pick<ObjectGraph, "objects" | "edges">,
  tables: readonly Tables[],
): readonly GraphEdge[] {
  const installed = [...new Set(tables)].map(endpointsIn)
  if (installed.length === 0) return edges
  const byKey = new Map(objects.map((object) => [object.key, object]))
  return edges.map((edge) => {
    const [service, pod] = [byKey.get(edge.from), byKey.get(edge.to)?.pod]
    if (edge.type !== "selects" || !pod || !service || !/^\d/.test(service.address ?? "")) return edge
    const endpoint = `${service.namespace}/${service.name} ${pod.ip}`
    return { ...edge, state: installed.some((each) => each.has(endpoint)) ? "active" : "inactive" }
  })
}
