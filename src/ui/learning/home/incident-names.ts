import type { Assignment } from "../../../teaching/lessons/contract.ts"
import { scenarioNameOf } from "../../../teaching/practice/incidents/code.ts"

/** The scenario name of each of a student's incidents, by the id of its assignment. */
export async function incidentNames(
  assignments: readonly Assignment[],
  student: string,
): Promise<ReadonlyMap<string, string>> {
  const names = new Map<string, string>()
  for (const each of assignments) {
    if (each.kind !== "incident") continue
    const { assignedIncident, catalogueOf } = await import("../practice/incident-catalogue.ts")
    const { code } = assignedIncident(await catalogueOf(each.pool.edition), each, student)
    names.set(each.id, scenarioNameOf(code))
  }
  return names
}
