import { meetsGoals, type ExperimentSource } from "../../../worker/protocol/experiment.ts"
import type { StagedExperiment } from "../../view-state/staged-experiment.ts"
import { ExperimentController, runKey, type ExperimentServices, type ExperimentState } from "./experiment-store.ts"

const controllers = new WeakMap<
  ExperimentSource,
  { readonly attempt: number; readonly controller: ExperimentController }
>()

/** The controller outlasts its figure, which a look at the diagram or a change of layout unmounts. */
export function controllerOf(
  { source, attempt = 0, values = {} }: StagedExperiment,
  services: ExperimentServices,
): ExperimentController {
  const known = controllers.get(source)
  if (known?.attempt === attempt) return known.controller
  const controller = new ExperimentController(source, services)
  controllers.set(source, { attempt, controller })
  const unsubscribe = controller.store.subscribe(({ experiment }) => {
    if (!experiment) return
    unsubscribe()
    for (const [name, value] of Object.entries(values)) controller.choose(name, value, true)
  })
  return controller
}

/** Only the run of the chosen values counts, although neighbouring ones are simulated too. */
export function solvingValues({ values, runs }: ExperimentState): ExperimentState["values"] | undefined {
  const run = runs.get(runKey(values))
  return run && meetsGoals(run) ? values : undefined
}
