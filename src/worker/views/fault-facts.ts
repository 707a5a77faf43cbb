import { isObject } from "../../core/base/json.ts"
import type { Fault } from "../../world/scenarios/faults/fault.ts"
import { faultKinds, faults } from "../../world/scenarios/faults/index.ts"
import type { FaultFacts } from "../protocol/lesson.ts"

/** The descriptions that the page needs to offer faults, derived from the fault definitions. */
export const faultFacts = (): readonly FaultFacts[] => faultKinds.map((kind) => factsOf(kind, faults[kind]))

function factsOf(kind: string, fault: Fault): FaultFacts {
  const { properties, required } = fault.settings.schema
  const common = {
    kind,
    settings: isObject(properties) ? properties : {},
    required: Array.isArray(required) ? required.map(String) : [],
    once: fault.once === true,
  }
  if (fault.hits === "pods") return { ...common, targets: fault.everywhere ? "nothing" : "pods", roles: [] }
  if (fault.images) return { ...common, targets: "images", roles: [] }
  return { ...common, targets: fault.everywhere ? "nothing" : "machines", roles: fault.roles }
}
