import type { ExperimentStep } from "../../teaching/lessons/contract.ts"
import { readAnswer } from "../../teaching/lessons/experiment-answer.ts"
import { meetsGoals } from "../../world/experiments/contract.ts"
import { runExperiment } from "../../world/experiments/experiment-runner.ts"
import { readExperiment } from "../../world/experiments/read-experiment.ts"
import { answersTo, type LessonRecording } from "./lesson-recordings.ts"

/** Runs the instructor's experiment with the student's values. Only the last answer counts, so a list of guesses fails. */
export function solvesExperiment(step: ExperimentStep, { saved }: LessonRecording): boolean {
  const values = readAnswer(step, answersTo(saved, step.id).at(-1) ?? "")
  const setup = values && readExperiment(step.source, values)
  return setup !== undefined && !("problems" in setup) && meetsGoals(runExperiment(setup))
}
