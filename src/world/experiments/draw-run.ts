import { drawHistory } from "../figures/draw-history.ts"
import { TimeFrame } from "../figures/frame.ts"
import { toSeconds } from "../history/intervals.ts"
import { authoredRow, type RowSources } from "./authored-rows.ts"
import type { ExperimentRun, FigureRun } from "./contract.ts"
import { plottedRows } from "./figure-plan.ts"
import { figureRunOf } from "./figure-run.ts"
import type { ExperimentSetup } from "./read-experiment.ts"

/** Without `rows` in the experiment, the run has every row that the figure may choose. */
export function drawRun({ experiment, plan }: ExperimentSetup, run: ExperimentRun, sources: RowSources): FigureRun {
  const { history } = sources
  const frame = new TimeFrame(history.from + toSeconds(plan.spec.window?.from ?? 0), experiment.figure.axis)
  const rows = [
    ...(plan.spec.rows ? [] : drawHistory(history, frame).rows),
    ...plottedRows(plan).map((row) => authoredRow(row, sources, frame)),
  ]
  const unfolded = { ...run, history: { ...history, plots: run.history?.plots ?? [] } }
  return figureRunOf(unfolded, experiment.figure, { actions: frame.events(history.actions), rows })
}
