import type { ObjectGraph } from "./diagram.ts"

/** The keys of the workloads that carry out routes: the Deployment that a Gateway owns, and the Ingress controller. */
export function proxiesIn({ objects, edges }: ObjectGraph): ReadonlySet<string> {
  const gateways = new Set(objects.flatMap(({ key, role }) => (role === "gateway" ? key : [])))
  const hasIngress = objects.some(({ kind }) => kind === "Ingress")
  return new Set([
    ...edges.flatMap(({ from, to, type }) => (type === "owns" && gateways.has(from) ? to : [])),
    ...objects.flatMap(({ key, role, namespace }) =>
      hasIngress && role === "workload" && namespace === "ingress-nginx" ? key : [],
    ),
  ])
}
