// The state of one figure, and what follows from it.
import {
  curveValues,
  endValues,
  figureSeeds,
  runKey,
  spacedValues,
  valueNamed,
  type Experiment,
  type FigureRun,
  type Setting,
  type SettingValues,
} from "../../../worker/protocol/experiment.ts"
import type { SweepPoint } from "./sweep-axis.ts"

export interface KeptRun extends FigureRun {
  /** The fragment that opens it in the sandbox, once the reader has asked for that. */
  readonly link?: string | undefined
  readonly notSimulated?: readonly string[] | undefined
  /** It comes from a preview, so running it again would not help. */
  readonly isStored?: true
  /** It may be out of date, and is shown until this engine has run it. */
  readonly isProvisional?: true
}

/** What the reader has done. It outlasts a reload. */
export interface ReaderChoices {
  readonly values: SettingValues
  /** The keys of the runs that they have chosen. */
  readonly tried: readonly string[]
}

export interface ExperimentState extends ReaderChoices {
  readonly experiment: Experiment | undefined
  /** Why it cannot run at all. */
  readonly problems: readonly string[]
  readonly isEngineReady: boolean
  readonly isSolved: boolean
  /** Whether the reader waits for the link to the chosen run. */
  readonly wantsLink: boolean
  readonly runs: ReadonlyMap<string, KeptRun>
}

export interface RunOrder {
  readonly values: SettingValues
  readonly seedOffset?: number
  readonly wantsLink?: true
}

/** The chosen run, then those that decide the rows and scales, the rest of the curves, and last other seeds. */
export function nextRun({ experiment, values, runs, wantsLink }: ExperimentState): RunOrder | undefined {
  const { settings = [] } = experiment ?? {}
  if (wantsLink) return { values, wantsLink }
  const missing = [values, ...endValues(settings), ...curveValues(settings, values)].find((each) => {
    const run = runs.get(runKey(each))
    return !run || run.isProvisional
  })
  if (missing) return { values: missing }
  const chosen = runs.get(runKey(values))
  return chosen?.status === "done" && !chosen.isStored && chosen.seeds < figureSeeds
    ? { values, seedOffset: chosen.seeds }
    : undefined
}

/** The known results along one setting, while the others keep their chosen values. */
export function sweepOf(
  setting: Setting,
  { values, runs, tried }: Pick<ExperimentState, "values" | "runs" | "tried">,
  onlyTried: boolean,
): readonly SweepPoint[] {
  const expected = new Set(spacedValues(setting))
  const points: SweepPoint[] = []
  let isJoined = false
  for (const value of setting.values) {
    const key = runKey({ ...values, [setting.name]: value })
    const run = onlyTried && !tried.includes(key) ? undefined : runs.get(key)
    if (run?.status === "done") points.push({ value, run, isJoined })
    isJoined = run?.status === "done" || (isJoined && !expected.has(value))
  }
  return points
}

/** Keeps of stored choices what the experiment still offers. */
export function validChoices(settings: readonly Setting[], stored: unknown): ReaderChoices {
  const { values, tried } = Object(stored) as { readonly values?: SettingValues | null; readonly tried?: unknown }
  const valuesOf = (chosen: typeof values): SettingValues =>
    Object.fromEntries(
      settings.map((each) => [each.name, valueNamed(each.values, chosen?.[each.name]?.toString()) ?? each.initial]),
    )
  const keys = [runKey(valuesOf({})), ...(Array.isArray(tried) ? tried.map(String) : []), runKey(valuesOf(values))]
  return { values: valuesOf(values), tried: [...new Set(keys)] }
}
