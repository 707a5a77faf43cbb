// Which workloads stand behind each Service. A Service is the way into its workload's card, so the answer must not
// change when Pods go or a selector is mistyped.
import { fromMap, matches } from "../../../core/api/selectors.ts"
import { isServing } from "../../../teaching/diagnosis/facts/pods.ts"
import { isBrokenService, type GraphObject } from "../../protocol/diagram.ts"
import type { SystemMap } from "../../protocol/map.ts"
import { serviceKeyOf, type Service, type Workload } from "../calls/workloads.ts"

interface Context {
  readonly workloads: readonly Workload[]
  readonly drawn: ReadonlyMap<string, GraphObject>
  /** The backends of the map before. */
  readonly before: SystemMap["backends"]
}

function workloadsBehind(service: Service, { workloads, drawn, before }: Context): readonly Workload[] {
  const { namespace } = service.metadata
  if (service.spec?.type === "ExternalName") return []
  const selector = fromMap(service.spec?.selector ?? {})
  const neighbours = workloads.filter(({ object }) => object.metadata.namespace === namespace)
  // A controller adds labels to its Pods, such as a StatefulSet's Pod name.
  const selectsPod = ({ pods }: Workload): boolean =>
    selector.length > 0 && pods.some(({ metadata }) => matches(selector, metadata.labels))
  const selected = neighbours.filter((each) => each.services.includes(service) || selectsPod(each))
  // A wrong selector, such as that of the database on the Service of the API, must not move the Service to another card.
  // A deliberate switch, as from blue to green, shows once the Service works there or the old Pods have gone.
  const key = serviceKeyOf(service.metadata)
  const card = drawn.get(key)
  const former = neighbours.filter((each) => before[key]?.includes(each.key))
  const isUp = ({ pods }: Workload): boolean => pods.some(isServing)
  const isMistaken = selected.length === 0 || (card && isBrokenService(card) && [...selected, ...former].every(isUp))
  if (former.length === 1 && isMistaken && !selected.some((each) => former.includes(each))) return former
  return selected.length > 0 ? selected : neighbours.filter((each) => each.key === card?.workload)
}

export const backendsOf = (services: readonly Service[], context: Context): SystemMap["backends"] =>
  Object.fromEntries(
    services.map((service) => [
      serviceKeyOf(service.metadata),
      workloadsBehind(service, context).map(({ key }) => key),
    ]),
  )
