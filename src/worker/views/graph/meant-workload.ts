// A Service stays with its workload when the Pods go, or its selector is mistyped.
import type { Directory } from "../../../core/api/calls/directory.ts"
import type { ObjectMeta } from "../../../core/api/meta.ts"
import { closestMatch } from "../../../core/api/rules/closest-match.ts"
import { fromMap } from "../../../core/api/selectors.ts"
import type { GraphObject } from "../../protocol/diagram.ts"
import { workloadsIn, type Service, type Workload } from "../calls/workloads.ts"
import type { ObjectIndex } from "./object-index.ts"

export const hasHadWorkload = (
  directory: Directory,
  { name, namespace }: Pick<ObjectMeta, "name" | "namespace">,
): boolean => directory.some((each) => each.type === "workload" && each.name === name && each.namespace === namespace)

function meantBy(service: Service, workloads: readonly Workload[], directory: Directory): Workload | undefined {
  const { name, namespace } = service.metadata
  if (service.spec?.type === "ExternalName") return undefined
  const neighbours = workloads.filter(({ object }) => object.metadata.namespace === namespace)
  const known =
    neighbours.find(({ services }) => services.includes(service)) ??
    neighbours.find(({ object }) => object.metadata.name === name)
  // The selector is right if its workload was deleted. A workload that has a Service is no candidate either.
  if (known || hasHadWorkload(directory, service.metadata)) return known
  const closest = closestMatch(
    fromMap(service.spec?.selector ?? {}),
    neighbours.flatMap(({ template, services }) => (services.length > 0 ? [] : template)),
  )
  return closest?.isWeak === false ? neighbours.find(({ template }) => template === closest.object) : undefined
}

const selectsNoPod = ({ role, key, workload, missing }: GraphObject): boolean =>
  role === "service" && workload === key && !missing && key !== "services/default/kubernetes"

/** Gives each Service that selects no Pod the workload that it is meant for, if there is one. */
export function withMeantWorkloads(
  objects: readonly GraphObject[],
  index: ObjectIndex,
  directory: Directory = [],
): readonly GraphObject[] {
  if (!objects.some(selectsNoPod)) return objects
  const drawn = new Set(objects.map(({ key }) => key))
  const workloads = workloadsIn(index, (_, key) => drawn.has(key))
  return objects.map((object) => {
    const meant = selectsNoPod(object) && meantBy(index.all.get(object.key) as Service, workloads, directory)
    return meant ? { ...object, workload: meant.key } : object
  })
}
