import { meetsGoals, runKey, textFingerprint, type ExperimentSource } from "../../../worker/protocol/experiment.ts"
import { tabStorage } from "../../platform/storage.ts"
import { waitUntil } from "../../platform/wait-until.ts"
import type { StagedExperiment } from "../../view-state/staged-experiment.ts"
import type { ExperimentState } from "./experiment-state.ts"
import { ExperimentController, type ExperimentServices } from "./experiment-store.ts"

const controllers = new WeakMap<
  ExperimentSource,
  { readonly attempt: number; readonly controller: ExperimentController }
>()

/** The controller outlasts its figure, which a look at the diagram or a change of layout unmounts. */
export function controllerOf(
  { source, attempt = 0, values, linkedValues }: StagedExperiment,
  services: ExperimentServices,
): ExperimentController {
  const known = controllers.get(source)
  if (known?.attempt === attempt) return known.controller
  const key = `experiment/${textFingerprint(JSON.stringify({ ...source, linkedValues }))}/${attempt}`
  const controller = new ExperimentController(source, {
    ...services,
    memory: {
      load: () => tabStorage.getJson(key) ?? { values: values ?? linkedValues },
      save: (choices) => void tabStorage.setItem(key, JSON.stringify(choices)),
    },
  })
  if (values) controller.markSolved()
  controllers.set(source, { attempt, controller })
  return controller
}

export const chosenValues = ({ source }: StagedExperiment): ExperimentState["values"] =>
  controllers.get(source)?.controller.store.getState().values ?? {}

/** Moves the controls of the figure that shows this experiment. */
export function chooseValues(source: ExperimentSource, values: ExperimentState["values"]): void {
  const controller = controllers.get(source)?.controller
  if (!controller) return
  // Until the experiment has been read, it accepts no values.
  void waitUntil([controller.store], () => controller.store.getState().experiment !== undefined).then(() => {
    controller.reset()
    for (const [name, value] of Object.entries(values)) controller.choose(name, value)
  })
}

/** Only the run of the chosen values counts, although others are simulated too. */
export function solvingValues({ values, runs }: ExperimentState): ExperimentState["values"] | undefined {
  const run = runs.get(runKey(values))
  return run && meetsGoals(run) ? values : undefined
}

/** Anywhere else, the figure would show the whole curve, and so the task's answer. */
export function isUnsolvedTask({ source, onGoalsMet }: StagedExperiment): boolean {
  const state = controllers.get(source)?.controller.store.getState()
  return onGoalsMet !== undefined && !state?.isSolved && state?.experiment?.figure.goals.length !== 0
}
