import type { ExperimentSource } from "../../../world/experiments/contract.ts"
import type { Case, Problem } from "../contract.ts"
import { expressionsOf } from "../expressions.ts"
import type { ReportProblem } from "./blocks.ts"
import type { LocatedCase } from "./directives.ts"
import { problemInExperiment, readExperimentScenario } from "./experiment.ts"

export const assembleCases = (found: readonly LocatedCase[], report: ReportProblem): readonly Case[] =>
  found.map(({ line, question, source, commands, prints }, i) => {
    if (found.slice(0, i).some((each) => each.question.id === question.id))
      report(line, `${question.id} is already in use`, "id")
    if (expressionsOf(question, { steps: [] }).length > 0)
      report(line, "a case cannot have {{ values }}, because it is asked without the lesson's cluster")
    return { question, source, commands, prints }
  })

export function caseFileProblems(source: ExperimentSource): readonly Problem[] {
  const read = readExperimentScenario(source)
  if ("problems" in read) return read.problems
  return read.settings.length > 0
    ? [problemInExperiment(source, "spec.experiment.settings", "a case has no settings")]
    : []
}
