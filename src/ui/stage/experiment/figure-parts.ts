// What a figure shows of each run. It is decided from all the runs that are known, so that it is the same for each.
import { endValues, runKey, type Experiment, type FigureRun } from "../../../worker/protocol/experiment.ts"
import { chooseRows, rowIn } from "../../../worker/protocol/figure.ts"
import { chooseScene, momentOf, type ScenePlan } from "../../../worker/protocol/scene.ts"
import { planRows, type RowPlan } from "../../widgets/run-chart/row-plan.ts"
import type { Size } from "../../widgets/rect.ts"
import { naturalSize } from "../../widgets/scene/layout.ts"
import { leadingResults, rankResults, type RankedResult } from "./finding.ts"

export interface FigureParts {
  /** The runs that have a result. */
  readonly done: readonly FigureRun[]
  /** Those of the rows in its text alternative. */
  readonly keys: readonly string[]
  readonly rows: readonly RowPlan[]
  /** The key of the one row that a figure with a scene opens with. */
  readonly openingRow: string | undefined
  readonly results: readonly RankedResult[]
  /** The results that get a curve. */
  readonly curves: readonly RankedResult[]
  /** Absent if there is nothing to draw, or if the runs were stored without their scenes. */
  readonly scene: (ScenePlan & { readonly moment: number; readonly natural: Size }) | undefined
}

/** A result that varies by less than this share would be a flat line. */
const variationMin = 0.15

export function partsOf(experiment: Experiment, runs: ReadonlyMap<string, FigureRun>): FigureParts {
  const { axis, rows: sizes, goals } = experiment.figure
  const done = [...runs.values()].filter(({ status }) => status === "done")
  const ends = endValues(experiment.settings)
    .flatMap((end) => runs.get(runKey(end)) ?? [])
    .filter(({ status }) => status === "done")
  const deciding = ends.length > 0 ? ends : done
  const keys = chooseRows(deciding, axis, sizes.length)
  const plan = done.every(({ scene }) => scene) ? chooseScene(deciding, keys, axis) : undefined
  const results = rankResults(experiment, ends)
  // A scene draws the nodes as bins itself, and at every time.
  const rows = planRows(keys, done, axis).filter(({ sample }) => sample.type !== "bins" || !plan?.bins)
  const telling = rows.find((row) => row.varies && !isConstant(row, deciding)) ?? rows[0]
  return {
    done,
    keys,
    rows,
    openingRow: telling?.sample.key,
    results,
    curves: curvesOf(results.slice(0, leadingResults), done, goals.length > 0),
    scene: plan && {
      ...plan,
      moment: momentOf(deciding, plan, axis),
      natural: naturalSize(
        deciding.flatMap(({ scene }) => scene ?? []),
        plan,
      ),
    },
  }
}

/** A value in words that never changes during a run says nothing over time. */
const isConstant = ({ sample: { key } }: RowPlan, runs: readonly FigureRun[]): boolean =>
  runs
    .map((run) => rowIn(run, key))
    .every((row) => row?.type === "lanes" && row.of === "value" && row.lanes[0]?.spans.length === 1)

/** A second curve is drawn for a trade-off: with goals, or if one result rises where the other falls. */
function curvesOf(
  results: readonly RankedResult[],
  runs: readonly FigureRun[],
  hasGoals: boolean,
): readonly RankedResult[] {
  const [first = results[0], second] = results.filter((result) => varies(result, runs))
  if (!first || !second) return first ? [first] : []
  const changeOf = ({ index }: RankedResult, run: FigureRun): number =>
    Number(run.results[index]?.value) - Number(runs[0]?.results[index]?.value)
  const agreement = runs.reduce((sum, run) => sum + Math.sign(changeOf(first, run) * changeOf(second, run)), 0)
  return hasGoals || agreement < 0 ? [first, second] : [first]
}

function varies({ index }: RankedResult, runs: readonly FigureRun[]): boolean {
  const values = runs.map(({ results }) => results[index]?.value)
  const numbers = values.filter((value) => typeof value === "number")
  if (numbers.length < values.length) return new Set(values).size > 1
  const [min, max] = [Math.min(...numbers), Math.max(...numbers)]
  return max - min > Math.max(Math.abs(min), Math.abs(max)) * variationMin
}
