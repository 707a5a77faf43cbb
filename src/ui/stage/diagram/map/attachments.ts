// Finds the place of what is neither a workload nor a way to one: configuration, storage, policies and permissions.
import { groupBy } from "../../../../core/base/group.ts"
import type { GraphEdge, GraphObject } from "../../../../worker/protocol/diagram.ts"
import { componentsOf } from "../layered/graph.ts"
import type { MapFacts } from "./facts.ts"
import { isShown } from "./units.ts"

/** Objects that refer to each other, such as a claim and its volume, or an account with its bindings and roles. */
export interface Chain {
  readonly objects: readonly GraphObject[]
  /** The edges between these and a workload or its Pods. */
  readonly ties: readonly GraphEdge[]
  /** The keys of those workloads. */
  readonly users: ReadonlySet<string>
}

const roles: readonly GraphObject["role"][] = ["attachment", "volume", "binding", "permissions"]

/** A custom resource that an operator has made a workload of stands before that workload, like a Helm release. */
export const isOwner = ({ graph }: MapFacts, { key, role }: GraphObject): boolean =>
  role === "repository" ||
  role === "application" ||
  (role === "attachment" && graph.edges.some(({ from, type }) => from === key && type === "owns"))

/** `unitOf` has the workload of each Pod, ReplicaSet and workload. */
export function chainsOf(facts: MapFacts, unitOf: ReadonlyMap<string, string>): readonly Chain[] {
  const { objects, edges } = facts.graph
  const attached = objects.filter((each) => roles.includes(each.role) && isShown(facts, each) && !isOwner(facts, each))
  const byKey = new Map(attached.map((object) => [object.key, object]))
  const links = edges.filter(({ from, to }) => byKey.has(from) && byKey.has(to))
  const tiesOf = groupBy(
    edges.filter(({ from, to }) => (byKey.has(from) && unitOf.has(to)) || (byKey.has(to) && unitOf.has(from))),
    ({ from, to }) => (byKey.has(from) ? from : to),
  )
  return componentsOf({ nodes: attached.map(({ key }) => ({ id: key })), links }).map(({ nodes }) => {
    const ties = nodes.flatMap(({ id }) => tiesOf.get(id) ?? [])
    return {
      objects: nodes.flatMap(({ id }) => byKey.get(id) ?? []),
      ties,
      users: new Set(ties.flatMap(({ from, to }) => unitOf.get(from) ?? unitOf.get(to) ?? [])),
    }
  })
}
