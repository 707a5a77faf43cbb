// Recognizes an experiment by its rules, so that an instructor's copy of a built-in one is known under any name.
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { mappingIn } from "../../teaching/lessons/read/references.ts"
import type { ExperimentSource } from "../../world/experiments/contract.ts"
import { withFiles } from "../../world/scenarios/script/files.ts"
import { rulesHash } from "./rules.ts"

/** The fields of `experiment`, and of each setting, that cannot decide whether a value meets the goals. */
const shownOfExperiment = ["solution", "readouts", "plots", "rows", "window", "band"]
const shownOfSetting = ["label", "labels", "unit", "value"]

const without = (value: Json | undefined, fields: readonly string[] = []): JsonObject =>
  Object.fromEntries(Object.entries(isObject(value) ? value : {}).filter(([field]) => !fields.includes(field)))

/**
 * The same for two experiments that differ only in wording, comments, layout and what their figures measure. It covers
 * the placeholders themselves, because two different ones can agree on some values.
 */
export function experimentRules({ file, files }: ExperimentSource): string {
  const spec = without(mappingIn(files[file] ?? "")["spec"])
  const experiment = without(spec["experiment"], shownOfExperiment)
  const settings = Object.entries(without(experiment["settings"])).map(
    ([name, setting]) => [name, without(setting, shownOfSetting)] as const,
  )
  const inlined = new Set([file])
  const script = withFiles(spec, (name) => {
    inlined.add(name)
    return Object.hasOwn(files, name) ? files[name] : undefined
  })
  // A manifest whose name has a placeholder cannot be inlined until a value is chosen.
  const chosenFiles = Object.entries(without(files, [...inlined])).map(
    ([name, text]) => [name, { manifests: [{ text }] }] as const,
  )
  const rules = {
    ...script,
    experiment: { ...experiment, settings: Object.fromEntries(settings) },
    chosenFiles: Object.fromEntries(chosenFiles),
  }
  return rulesHash({}, rules)
}
