import { textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Assignment } from "../../../teaching/lessons/contract.ts"
import { assignedSeed } from "../../../teaching/practice/assigned.ts"
import { summarizeScript, type ScenarioRunView } from "../../../worker/protocol/scenario.ts"

export type GradingCaveat = "otherSeed" | "leftOut"

/** The inputs that change a cluster and that grading does not replay. */
const leftOut = /^(host|process|net|topology|traffic)\/|^play\/(fault|recover)$/

/** Why the class sheet may give a drill or incident fewer points than the page shows. `inputs` are its recorded bodies. */
export function gradingCaveat(
  inputs: readonly JsonObject[],
  assignments: readonly Assignment[],
  student: string,
  scenarioName = "",
): GradingCaveat | undefined {
  const start = inputs.find(({ type }) => type === "play/start")
  const { title, has } = summarizeScript(start?.["script"])
  // Exam mode sets the seed itself, and refuses what grading would leave out.
  if (!start || "student" in start || has("exam")) return undefined
  const seeds = assignments.flatMap((each) =>
    each.kind === "drill" && (scenarioName === "" ? each.title === title : each.name === scenarioName)
      ? [assignedSeed(each, student)]
      : [],
  )
  if (student !== "" && seeds.length > 0 && !seeds.some((seed) => seed === start["seed"])) return "otherSeed"
  return inputs.some((input) => leftOut.test(textAt(input, "type"))) ? "leftOut" : undefined
}

/** A run in which the instructor tools ended a fault shows nothing about the learner, so progress does not record it. */
export const wasEndedByHand = ({ steps }: Pick<ScenarioRunView, "steps">): boolean =>
  steps.some(({ endedByUser }) => endedByUser)
