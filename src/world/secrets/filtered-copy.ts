// Makes the copy of a recording that other people get. See README.md.
import { deepFreeze } from "../../core/base/freeze.ts"
import { mapStrings, stringsIn, type JsonObject } from "../../core/base/json.ts"
import type { Sliced } from "../../core/base/slices.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Input, Saved } from "../../core/sim/recording.ts"
import { outcomesOf, type OutcomeDifference } from "../cluster/outcomes.ts"
import { replacePodWords, ReplicaPairs, replicasIn } from "../history/replicas.ts"
import { inspectRecording, isLong, keyOf } from "./inspect-recording.ts"
import { sourcesIn } from "./private-values.ts"
import { Replayer } from "./replay.ts"
import { differencesFrom } from "./results.ts"
import { allInputsOf, scriptsOf, textsOf, withChangedTexts } from "./user-texts.ts"

export interface FilteredCopy {
  readonly saved: Saved
  /** The view that was given, which may select an object by its name. */
  readonly view: JsonObject
  /** Where the replaced values came from, such as "Secret db". If there are none, the copy is the recording itself. */
  readonly replaced: readonly string[]
  /** The Secrets and passwords that a lesson or scenario starts with. They stay, because goals may check them. */
  readonly authors: readonly string[]
  /** How the copy turns out differently at the saved moment. Undefined if it could not be replayed. */
  readonly differences: readonly OutcomeDifference[] | undefined
}

interface Options {
  readonly view?: JsonObject
  /** The running cluster, for a recording that cannot be replayed. */
  readonly live?: Kernel
}

export function* filteredCopy(original: Saved, { view: originalView = {}, live }: Options = {}): Sliced<FilteredCopy> {
  const { filter, isComplete, results, namedPods, stops } = yield* inspectRecording(original, live)
  const authors = sourcesIn(stringsIn(scriptsOf(original).map(({ manifests }) => manifests)))
  if (filter.sources.length === 0)
    return { saved: original, view: originalView, replaced: [], authors, differences: isComplete ? [] : undefined }
  const longTexts = new Map<string, string>()
  for (const text of allInputsOf(original).flatMap(textsOf).filter(isLong)) {
    longTexts.set(text, filter.replace(text))
    yield
  }
  const replace = (text: string): string => longTexts.get(text) ?? filter.replace(text)
  const { hash: _hash, outcomes: _outcomes, ...unchecked } = original
  let saved = withChangedTexts(unchecked, replace)
  let view = mapStrings(originalView, replace)
  let differences: FilteredCopy["differences"]
  const replayer = new Replayer()
  for (const stop of isComplete ? stops : []) {
    const pairs = new ReplicaPairs()
    const renamed = new Map<number, Input>()
    yield* replayer.replay(saved, stop, {
      // A Pod's name comes from a hash of its template, which may have had a password.
      beforeInput(input, kernel) {
        const pods = namedPods.get(keyOf(stop.branch, input)) ?? []
        if (pods.length === 0) return input
        const changed = deepFreeze({
          ...input,
          body: replacePodWords(input.body, pairs.renaming(pods, replicasIn(kernel))),
        })
        renamed.set(input.number, changed)
        return changed
      },
      atSavedMoment(kernel, inputs) {
        differences = results && differencesFrom(results, replace, kernel, inputs)
        const rename = pairs.renaming(results?.pods ?? [], replicasIn(kernel))
        view = mapStrings(view, (text) => text.split("/").map(rename).join("/"))
        saved = { ...saved, outcomes: outcomesOf(kernel, inputs) }
      },
    })
    const branches = saved.branches.map((branch) =>
      branch.id === stop.branch
        ? { ...branch, inputs: branch.inputs.map((input) => renamed.get(input.number) ?? input) }
        : branch,
    )
    saved = { ...saved, branches }
  }
  return { saved, view, replaced: filter.sources.map(replace), authors, differences }
}

/** Completes "The link …", for the command line and the library. Undefined if the copy turns out the same. */
export function differenceText({ differences }: FilteredCopy): string | undefined {
  if (!differences)
    return "could not be replayed, so it may turn out differently, or still have the files of a deleted Secret"
  const [first] = differences
  return (
    first && `turns out differently with the placeholders (${first.subject}: ${first.recorded}, now ${first.replayed})`
  )
}
