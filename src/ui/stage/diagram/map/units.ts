// Sorts the graph's objects into the map's cards. A workload's card holds its Services, its Pods and their owners.
import { groupBy } from "../../../../core/base/group.ts"
import type { GraphObject } from "../../../../worker/protocol/diagram.ts"
import { cardOfStop } from "../../../../worker/protocol/map.ts"
import { partOf } from "../cards/parts.ts"
import { isIncluded, isPartDrawn, isSubject } from "../direction.ts"
import { isNamed } from "../named.ts"
import type { MapFacts } from "./facts.ts"

/** A workload, or a Pod without one. */
export interface Unit {
  readonly key: string
  readonly object: GraphObject
  readonly services: readonly GraphObject[]
  readonly pods: readonly GraphObject[]
  readonly revisions: readonly GraphObject[]
}

/** With so few workloads, their cards start open. A lesson about what is inside them may have more. */
const openMax = { usually: 2, asSubject: 6 }

/** Whether the display has an object's part, or includes the object by its key. */
export function isShown({ display }: MapFacts, object: GraphObject): boolean {
  const part = partOf(object)
  return isIncluded(display, object.key) || part === undefined || isPartDrawn(display, part)
}

/** By namespace and name, so that the order in which they were created does not shape the map. */
export function unitsOf({ graph: { objects }, system }: MapFacts): readonly Unit[] {
  const keys = new Set(objects.flatMap(({ key, missing }) => (missing ? [] : key)))
  const unitKeyOf = ({ key, role, workload, missing }: GraphObject): string => {
    if (missing) return ""
    if (role === "service") return cardOfStop(key, system.backends)
    return (role === "pod" || role === "revision") && keys.has(workload) ? workload : key
  }
  const members = groupBy(objects, unitKeyOf)
  const isUnit = (object: GraphObject): boolean =>
    ["workload", "revision", "pod"].includes(object.role) && unitKeyOf(object) === object.key
  const order = ({ namespace, name }: GraphObject): string =>
    `${Number(namespace.endsWith("-system"))} ${namespace} ${name}`
  return objects
    .filter(isUnit)
    .toSorted((a, b) => (order(a) < order(b) ? -1 : 1))
    .map((object) => {
      const own = members.get(object.key) ?? []
      const withRole = (role: GraphObject["role"]): readonly GraphObject[] => own.filter((each) => each.role === role)
      const revisions = withRole("revision").filter((each) => each !== object)
      return { key: object.key, object, services: withRole("service"), pods: withRole("pod"), revisions }
    })
}

/** Whether a lesson shows the map for what its cards hold, more than for the calls between them. */
export function isAboutInside({ display }: MapFacts): boolean {
  const insideParts = ["replicasets", "config", "storage", "rbac"] as const
  // Without visitors, a route is shown for the Services that it names.
  const isAboutRoutes = isSubject(display, "routes") && !display.parts.includes("users")
  return display.facts.length > 0 || insideParts.some((part) => isSubject(display, part)) || isAboutRoutes
}

export function startsOpen(facts: MapFacts, units: readonly Unit[]): boolean {
  if (isAboutInside(facts)) return units.length <= openMax.asSubject
  // A Service that is called keeps the card of its deleted workload, so that the other cards stay as they are.
  const { calls, backends } = facts.system
  const emptied = new Set(calls.flatMap(({ to = "" }) => (backends[to]?.length === 0 ? to : [])))
  return !facts.startsClosed && units.length + emptied.size <= openMax.usually
}

/** A plural, such as "services", names all of that kind. */
export const isNamedKey = ({ named }: MapFacts, key: string): boolean =>
  isNamed(named, key) || named.some((plural) => key.startsWith(`${plural}/`))
