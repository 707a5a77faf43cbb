import { WorkLimit } from "../../../world/cluster/work-limit.ts"
import { finishedRunner } from "../../../world/experiments/experiment-runner.ts"
import { readExperiment } from "../../../world/experiments/read-experiment.ts"
import type { Case } from "../contract.ts"
import { orFailure } from "./failure.ts"

/** What fits beside the question on a laptop. */
const linesMax = 24

/** Simulates a case. Returns the ways in which its evidence does not support its question. */
export function checkCase({ source, commands, prints }: Case, log?: (text: string) => void): readonly string[] {
  const setup = readExperiment(source)
  if ("problems" in setup) return setup.problems
  const runner = orFailure(() => finishedRunner(setup, { limit: new WorkLimit() }))
  if (typeof runner === "string") return [runner]
  const { problems, goals } = runner.result
  const { chart, transcript } = runner.evidence(commands)
  const text = transcript.map(({ line, output }) => `$ ${line}\n${output}`.trimEnd()).join("\n")
  log?.(text)

  const errors = [
    ...problems,
    ...goals.filter(({ isMet }) => !isMet).map(({ title }) => `its goal is not met: ${title}`),
  ]
  if (!chart && commands.length === 0) errors.push("it has no evidence: add a console block, or rows to its experiment")
  if (prints !== "" && !transcript.some(({ output }) => output.includes(prints)))
    errors.push(`no command prints "${prints}"`)
  const { length } = text.split("\n")
  if (length > linesMax) errors.push(`its commands and their output have ${length} lines, and at most ${linesMax} fit`)
  return errors
}
