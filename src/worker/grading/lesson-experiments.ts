// Decides whether the values that a student chose in an experiment earn its point. Only the last answer of a recording
// counts, so a list of guesses fails.
import type { ExperimentStep, Files } from "../../teaching/lessons/contract.ts"
import { readAnswer } from "../../teaching/lessons/experiment-answer.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import { enginesOf } from "../../world/cluster/recording/earlier-engines.ts"
import { valuesText } from "../../world/experiments/grid.ts"
import { meetsGoals } from "../../world/experiments/contract.ts"
import { runExperiment } from "../../world/experiments/experiment-runner.ts"
import { readExperiment } from "../../world/experiments/read-experiment.ts"
import type { Setting, SettingValues } from "../../world/scenarios/script/experiment.ts"
import type { LessonWork } from "../protocol/class-sheet.ts"
import { experimentRules } from "./experiment-rules.ts"
import { answersTo, type LessonRecording } from "./lesson-recordings.ts"
import { pinFiles } from "../../teaching/lessons/pin-profile.ts"
import { earlierDefaultProfiles } from "../../world/cluster/profile-ids.ts"

/** The engine of 0.4.0, which started an experiment's clock as soon as the Pods were ready. */
const engineWithoutWarmUp = "c5d2ca8c6c5bbbfa"

export type ExperimentVerdict =
  /** With `earlierProfile`, the experiment names no profile, and the values pass only on that earlier default. */
  | { readonly type: "passed"; readonly earlierProfile?: number }
  /** Values from another engine miss the goals on this one, and a neighbour of theirs meets them. */
  | { readonly type: "nearlyPassed"; readonly values: string; readonly neighbour: string }
  /** Values from another engine miss the goals on this one. Nobody can tell whether they met them there. */
  | { readonly type: "engineDiffers"; readonly values: string }
  | { readonly type: "refuted" }

export const earnsPoint = (verdict: ExperimentVerdict | undefined): boolean =>
  verdict?.type === "passed" || verdict?.type === "nearlyPassed"

/** The student's file supplies only values and the names of engines. Every point rests on a run, or on the archive. */
export function judgeExperiment(
  step: ExperimentStep,
  recordings: readonly LessonRecording[],
  passingValues: LessonWork["passingValues"],
): ExperimentVerdict {
  const builtin = typeof passingValues === "object" ? passingValues[experimentRules(step.source)] : undefined
  const releases = builtin?.releases ?? []
  const claims = recordings.map(({ saved }) => ({
    answer: answersTo(saved, step.id).at(-1) ?? "",
    engines: enginesOf(saved),
  }))
  // Answers are compared as text, because a later release may no longer offer their values.
  const released = new Set(releases.flatMap(({ passing }) => passing.map(withSortedSettings)))
  if (claims.some(({ answer }) => released.has(withSortedSettings(answer)))) return { type: "passed" }
  const valuesOf = (some: typeof claims): readonly (SettingValues | undefined)[] =>
    [...new Set(some.map(({ answer }) => answer))].map((answer) => readAnswer(step, answer))
  const ofOtherEngines = claims.filter(({ engines }) => engines.some((engine) => engine !== engineId))
  const verdict = passedOnAnyProfile(step, valuesOf(claims), valuesOf(ofOtherEngines))
  if (verdict) return verdict

  // The values are now known to fail on this engine, and on each engine whose passing values were recorded.
  const known = new Set([engineId, ...releases.map(({ engine }) => engine)])
  const unsettled = claims.flatMap(({ answer, engines }) => {
    const values = readAnswer(step, answer)
    const others = engines.filter((engine) => !known.has(engine))
    return values && others.length > 0 ? [{ values, startsWhenReady: others.includes(engineWithoutWarmUp) }] : []
  })
  // Arrivals need no such care: they are even in every profile that 0.4.0 had.
  const withoutWarmUp = unsettled.filter(({ startsWhenReady }) => startsWhenReady).map(({ values }) => values)
  const earlyVerdict = passedOnAnyProfile(step, withoutWarmUp, withoutWarmUp, { startsWhenReady: true })
  if (earlyVerdict) return earlyVerdict
  const [claim] = unsettled
  if (!claim) return { type: "refuted" }
  const { values } = claim
  // Every released engine has passing values for a built-in experiment that still ships, so it needs no tolerance.
  const neighbours = builtin?.isCurrent ? [] : neighboursOf(step.settings, values)
  const neighbour = neighbours.find((each) => passes(step, each, claim))
  return neighbour
    ? { type: "nearlyPassed", values: valuesText(values), neighbour: valuesText(neighbour) }
    : { type: "engineDiffers", values: valuesText(values) }
}

/** The values with one slider moved by one step: at most eight, for four settings. Choices have no order. */
export const neighboursOf = (settings: readonly Setting[], chosen: SettingValues): readonly SettingValues[] =>
  settings
    .filter(({ control }) => control === "slider")
    .flatMap(({ name, values, initial }) => {
      const position = values.indexOf(chosen[name] ?? initial)
      const beside = [values[position - 1], values[position + 1]].filter((value) => value !== undefined)
      return beside.map((value) => ({ ...chosen, [name]: value }))
    })

/**
 * No recording says which profile an experiment ran on. If it names none, the `earlierAnswers`, which come from other
 * engines, are also tried on each earlier default.
 */
function passedOnAnyProfile(
  { source }: ExperimentStep,
  answers: readonly (SettingValues | undefined)[],
  earlierAnswers: readonly (SettingValues | undefined)[],
  options?: { readonly startsWhenReady: boolean },
): ExperimentVerdict | undefined {
  const passesIn = (files: Files, tried: typeof answers): boolean =>
    tried.some((values) => passes({ source: { ...source, files } }, values, options))
  if (passesIn(source.files, answers)) return { type: "passed" }
  const earlierProfile = earlierDefaultProfiles.find((profile) => {
    const pinned = pinFiles(source.files, profile)
    return pinned[source.file] !== source.files[source.file] && passesIn(pinned, earlierAnswers)
  })
  return earlierProfile === undefined ? undefined : { type: "passed", earlierProfile }
}

function passes(
  { source }: Pick<ExperimentStep, "source">,
  values: SettingValues | undefined,
  { startsWhenReady = false } = {},
): boolean {
  const setup = values && readExperiment(source, values)
  return (
    setup !== undefined &&
    !("problems" in setup) &&
    meetsGoals(runExperiment(setup, startsWhenReady ? { warmUp: "untilReady" } : {}))
  )
}

/** A copy of an experiment may list its settings in another order. */
const withSortedSettings = (answer: string): string => answer.split(" ").toSorted().join(" ")
