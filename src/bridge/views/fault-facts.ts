import { isObject } from "../../base/json.ts"
import type { Fault } from "../../scenarios/faults/fault.ts"
import { faultKinds, faults } from "../../scenarios/faults/index.ts"
import type { FaultFacts } from "../../protocol/lesson.ts"

/** The descriptions that the page needs to offer faults, derived from the fault definitions. */
export const faultFacts = (): readonly FaultFacts[] => faultKinds.map((kind) => factsOf(kind, faults[kind]))

function factsOf(kind: string, fault: Fault): FaultFacts {
  const { properties } = fault.settings.schema
  const settings = isObject(properties) ? properties : {}
  if (fault.everywhere) return { kind, targets: "nothing", roles: [], settings }
  if (fault.hits === "pods") return { kind, targets: "pods", roles: [], settings }
  return { kind, targets: fault.images ? "images" : "machines", roles: fault.images ? [] : fault.roles, settings }
}
