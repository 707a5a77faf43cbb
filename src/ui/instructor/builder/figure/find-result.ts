// Has the engine compare the ends of a draft's sliders, and writes what differs most as the figure's results.
import { valueAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import type { DraftFiles } from "../../../../worker/protocol/builder.ts"
import { experimentLimits, type Comparison, type ExperimentSource } from "../../../../worker/protocol/experiment.ts"
import { inventoryOf, manifestTexts } from "../inventory.ts"
import { experimentSourceOf } from "../sources.ts"
import { durationText, itemsOf, objectOf, secondsOf, specOf, withSpecEdits } from "../spec.ts"
import type { Edit } from "../yaml-edit.ts"
import { leadingReadoutOf, readoutOf, rowOf } from "./difference-offers.ts"
import { podsRow } from "./offers.ts"
import { usualSeconds } from "./sliders.ts"
import { filesWith, startedFiles, withoutStartSteps, withStartSteps } from "./start-steps.ts"

export interface ComparisonRequest {
  readonly source: ExperimentSource
  readonly seconds: number
  readonly canGrow: boolean
}

export type Compare = (request: ComparisonRequest) => Promise<Comparison | undefined>

/** The parts of a figure that the builder chooses, because the author has not changed them. */
export interface Automatic {
  /** With them, the rows and whether a step applies the manifests. */
  readonly readouts: boolean
  readonly duration: boolean
}

export interface FoundResult {
  readonly comparison: Comparison
  /** With its automatic parts filled in. */
  readonly draft: DraftFiles
}

/** It leaves out all that cannot change a run, so that a new label or goal needs no new comparison. */
function requestFor(draft: DraftFiles, automatic: Automatic, minutesMax: number): ComparisonRequest {
  const spec = specOf(draft)
  const { duration, settings } = objectOf(spec["experiment"])
  const unlabelled = Object.entries(objectOf(settings)).map(([name, setting]) => {
    const { label: _label, ...range } = objectOf(setting)
    return [name, range] as const
  })
  const experiment = { duration: `${minutesMax}m`, settings: Object.fromEntries(unlabelled) }
  const bare = withSpecEdits(draft, [
    [["experiment"], experiment],
    ...["title", "description", "goals"].map((field): Edit => [[field], undefined]),
  ])
  const seconds = automatic.duration ? usualSeconds(spec) : (secondsOf(duration) ?? 0)
  return { source: experimentSourceOf(bare), seconds, canGrow: automatic.duration }
}

/** Enough to see whether traffic alone makes a difference. */
const glanceMinutes = 2

const podOwners = ["Pod", "Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", "CronJob"]

/** Undefined if the engine cannot run the draft. */
export async function findResult(
  draft: DraftFiles,
  automatic: Automatic,
  compare: Compare,
): Promise<FoundResult | undefined> {
  const tryDraft = async (
    tried: DraftFiles,
    minutesMax: number = experimentLimits.minutes,
  ): Promise<FoundResult | undefined> => {
    const comparison = await compare(requestFor(tried, automatic, minutesMax))
    // Steps that are back where they were keep their place in the text.
    const isUnmoved = String(startedFiles(specOf(tried))) === String(startedFiles(specOf(draft)))
    return comparison && { comparison, draft: withResults(isUnmoved ? draft : tried, comparison, automatic) }
  }
  if (!automatic.readouts) return tryDraft(draft)
  const plain = withoutStartSteps(draft)
  const spec = specOf(plain)
  // A Job would be over, or half done, when the clock starts.
  const jobs = filesWith(plain, ["Job"])
  if (jobs.length > 0 || itemsOf(spec, "timeline").length > 0) return tryDraft(withStartSteps(plain, jobs))
  // Without steps, all that happens is that users send requests, or that the workloads start.
  const steady = itemsOf(spec, "traffic").length > 0 ? await tryDraft(plain, glanceMinutes) : undefined
  if (steady?.comparison.startsReady && steady.comparison.best.length > 0) return tryDraft(plain)
  const started = await tryDraft(withStartSteps(plain, filesWith(plain, podOwners)))
  return started?.comparison.best.length ? started : (steady ?? tryDraft(plain))
}

function withResults(draft: DraftFiles, comparison: Comparison, automatic: Automatic): DraftFiles {
  const spec = specOf(draft)
  const fields = {
    ...(automatic.duration && { duration: durationText(comparison.seconds) }),
    ...(automatic.readouts && resultFields(draft, comparison)),
  }
  const changes = [
    ...Object.entries(fields)
      .filter(([field, value]) => JSON.stringify(valueAt(spec, ["experiment", field])) !== JSON.stringify(value))
      .map(([field, value]): Edit => [["experiment", field], value]),
    ...(automatic.readouts ? mayFailEdits(spec, comparison) : []),
  ]
  return changes.length > 0 ? withSpecEdits(draft, changes) : draft
}

/** A figure that draws requests starts with those that fail. If the setting does not change them, it gets other rows. */
function resultFields(
  draft: DraftFiles,
  { best, losesRequests }: Comparison,
): Readonly<Record<"readouts" | "rows", readonly JsonObject[] | undefined>> {
  const own = best.filter(({ quantity }) => quantity.type !== "failedRequests")
  const hidesRequests = losesRequests && own.length > 0 && own.length === best.length
  const readouts = own.map((each) => (each === best[0] ? leadingReadoutOf(each) : readoutOf(each)))
  const { workloads } = inventoryOf(manifestTexts(specOf(draft), draft.manifests))
  const rows = [...workloads.map(podsRow), ...own.map(rowOf)].slice(0, 1)
  return { readouts: own.length > 0 ? readouts : undefined, rows: hidesRequests ? rows : undefined }
}

/** A command that fails leaves a run without results, unless its step allows that. Here, its ending is the result. */
export function mayFailEdits(spec: JsonObject, { differences, failingSteps }: Comparison): readonly Edit[] {
  const measured = new Set(differences.flatMap(({ quantity }) => ("step" in quantity ? [quantity.step] : [])))
  const allowed: readonly unknown[] = failingSteps.filter((step) => measured.has(step))
  return itemsOf(spec, "timeline").flatMap((step, i): Edit[] =>
    allowed.includes(step["name"]) && step["mayFail"] !== true ? [[["timeline", i, "mayFail"], true]] : [],
  )
}
