// Adds to an incident of edition 2 what its released script lacks: what was at fault, what happened, and how to prevent
// it. There is a file for each folder of lessons/practice/incidents/causes/.
//
// A culprit is what an on-call engineer would name as at fault, the most direct first. An old commit is one if it holds
// the flaw. A release or scale-up that only revealed a flaw is not.
import { listAt, textAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { access } from "./access.ts"
import { configuration } from "./configuration.ts"
import { factsOf, stages, type CauseNotes, type CauseTable } from "./facts.ts"
import { lifecycle } from "./lifecycle.ts"
import { network } from "./network.ts"
import { nodes } from "./nodes.ts"
import { resources } from "./resources.ts"
import { routing } from "./routing.ts"
import { scheduling } from "./scheduling.ts"
import { start } from "./start.ts"
import { storage } from "./storage.ts"

const families = [access, configuration, lifecycle, network, nodes, resources, routing, scheduling, start, storage]
const causesByTitle = new Map(families.flatMap((family: CauseTable) => Object.entries(family)))

const rankOf = ({ stage }: CauseNotes): number => (stage ? stages.indexOf(stage) : stages.length)

/** The fields to add to the script's `diagnosis`. A cause that an author has added keeps its own. */
export function diagnosisNotes(script: JsonObject): JsonObject {
  const facts = factsOf(script)
  const causes = listAt(script, "diagnosis", "causes")
  const notes = listAt(script, "diagnosis", "choices")
    .filter(({ correct }) => correct === true)
    .flatMap((choice) => causesByTitle.get(textAt(choice, "text"))?.(facts) ?? [])
    .toSorted((a, b) => rankOf(a) - rankOf(b))
  const own = listAt(script, "diagnosis", "culprits")
  const isComplete = notes.length === causes.length
  // Without the culprits of one of two causes, a right answer could be marked as wrong.
  const culprits = isComplete || own.length > 0 ? [...own, ...notes.flatMap((each) => each.culprits)] : []
  const described = causes.map((cause, i) => {
    const known = isComplete ? notes[i] : undefined
    return known ? { change: known.change, prevention: known.prevention, ...cause } : cause
  })
  return { causes: described, ...(culprits.length > 0 && { culprits }) }
}
