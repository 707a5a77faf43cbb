// The figure's sentence and its goals follow the label that the author gives a result.
import { text } from "../../../../core/base/json-path.ts"
import type { Json, JsonObject } from "../../../../core/base/json.ts"
import type { Difference } from "../../../../worker/protocol/experiment.ts"
import { itemsOf, objectOf } from "../spec.ts"
import type { Edit } from "../yaml-edit.ts"
import { goalsOf, readoutOf } from "./difference-offers.ts"
import { isWrittenBy, limitOf, measuresTheSame, type GoalOffer, type Labelled } from "./offers.ts"

const readoutsOf = (spec: JsonObject): readonly JsonObject[] => itemsOf(objectOf(spec["experiment"]), "readouts")

/** The goals for a difference, under the label that it has in the draft. */
export function labelledGoalsOf(spec: JsonObject, difference: Difference): readonly GoalOffer[] {
  const offered = readoutOf(difference)
  const added = readoutsOf(spec).find((readout) => measuresTheSame(readout, offered))
  return goalsOf(difference, text(added?.["label"]) || offered.label)
}

interface Offered {
  readonly found: readonly Difference[]
  readonly usual: readonly Labelled[]
}

/** Ignores the capital letter of the first result, and the special cases, which depend on the slider's range. */
const mainClause = (says: Json = ""): string => text(objectOf(says)["other"] ?? says).toLowerCase()

export function renameEdits(
  spec: JsonObject,
  index: number,
  label: string,
  { found, usual }: Offered,
): readonly Edit[] {
  const readout = readoutsOf(spec)[index] ?? {}
  // The form has no field for an offer's clause, so the new label replaces it. A clause from the YAML stays.
  const hasOfferedClause = [...found.map(readoutOf), ...usual].some(
    ({ says }) => says !== undefined && mainClause(says) === mainClause(readout["says"]),
  )
  const difference = found.find((each) => measuresTheSame(readout, readoutOf(each)))
  return [
    [["experiment", "readouts", index, "label"], label],
    ...(hasOfferedClause ? [[["experiment", "readouts", index, "says"], undefined] as const] : []),
    ...(difference ? goalTitleEdits(spec, difference, label) : []),
  ]
}

/** A title that the author has rewritten stays. */
function goalTitleEdits(spec: JsonObject, difference: Difference, label: string): readonly Edit[] {
  const before = labelledGoalsOf(spec, difference)
  const after = goalsOf(difference, label || readoutOf(difference).label)
  return itemsOf(spec, "goals").flatMap((goal, i): readonly Edit[] => {
    const limit = limitOf(goal)
    const offer =
      after[before.findIndex((each) => isWrittenBy(goal, each) && each.write(limit).title === goal["title"])]
    return offer ? [[["goals", i, "title"], offer.write(limit).title]] : []
  })
}
