// Which workloads stand behind each Service. A Service is the way into its workload's card, so the answer must not
// change when Pods go or a selector is mistyped.
import type { Directory } from "../../../core/api/calls/directory.ts"
import { closestMatch } from "../../../core/api/rules/closest-match.ts"
import { fromMap, matches } from "../../../core/api/selectors.ts"
import type { SystemMap } from "../../protocol/map.ts"
import { serviceKeyOf, type Service, type Workload } from "../calls/workloads.ts"

function workloadsBehind(service: Service, workloads: readonly Workload[], directory: Directory): readonly Workload[] {
  const { name, namespace } = service.metadata
  if (service.spec?.type === "ExternalName") return []
  const selector = fromMap(service.spec?.selector ?? {})
  const neighbours = workloads.filter(({ object }) => object.metadata.namespace === namespace)
  // A controller adds labels to its Pods, such as a StatefulSet's Pod name.
  const selectsPod = ({ pods }: Workload): boolean =>
    selector.length > 0 && pods.some(({ metadata }) => matches(selector, metadata.labels))
  const selected = neighbours.filter((each) => each.services.includes(service) || selectsPod(each))
  if (selected.length > 0) return selected
  const namesake = neighbours.find(({ object }) => object.metadata.name === name)
  if (namesake) return [namesake]
  // The selector is right if its workload was deleted. A workload that has a Service is no candidate either.
  if (directory.some((each) => each.type === "workload" && each.name === name && each.namespace === namespace))
    return []
  const closest = closestMatch(
    selector,
    neighbours.flatMap(({ template, services }) => (services.length > 0 ? [] : template)),
  )
  return closest?.isWeak === false ? neighbours.filter(({ template }) => template === closest.object) : []
}

export const backendsOf = (
  services: readonly Service[],
  workloads: readonly Workload[],
  directory: Directory,
): SystemMap["backends"] =>
  Object.fromEntries(
    services.map((service) => [
      serviceKeyOf(service.metadata),
      workloadsBehind(service, workloads, directory).map(({ key }) => key),
    ]),
  )
