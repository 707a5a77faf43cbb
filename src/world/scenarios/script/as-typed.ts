// YAML reads the tag 1.30 as the number 1.3, and 010 as 8. A scenario's choices and parameters end up in
// text, so they keep what the author typed. An expression still computes with what YAML reads, which is their meaning.
import { defineScalarTag, NOT_RESOLVED } from "js-yaml"
import { readDocuments, type YamlDocument } from "../../../core/api/yaml.ts"
import { kubernetesSchema } from "../../../core/api/yaml-scalars.ts"
import { valueAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { placeholders } from "../param-text.ts"
import { meaningOf, type SettingValue } from "./setting-value.ts"

/** By the name of a setting or parameter: its values that YAML would print otherwise than they were typed. */
export type TypedTexts = ReadonlyMap<string, readonly string[]>

export interface TypedSpec {
  /** Its choices are strings if they are among `settings`. A parameter keeps its meaning, and its text is filled in. */
  readonly spec: JsonObject
  readonly settings: TypedTexts
  readonly params: TypedTexts
}

const typedSchema = kubernetesSchema.withTags(
  ["int", "float"].map((name) =>
    defineScalarTag<SettingValue>(`tag:yaml.org,2002:${name}`, {
      implicit: true,
      resolve(source) {
        const meaning = meaningOf(source)
        if (meaning === undefined) return NOT_RESOLVED
        return String(meaning) === source ? meaning : source
      },
      identify: () => false,
    }),
  ),
)

/** The file's document, in which a number is a string if it would print otherwise than it was typed. */
export const typedDocument = (source: string): YamlDocument | undefined =>
  readDocuments(source, typedSchema).documents[0]

/** Writes a changed `typedDocument` as YAML. `read` is the ordinary reading, which tells what had no quotes. */
export function writeAsTyped(typed: Json, read: Json | undefined): string {
  if (Array.isArray(typed))
    return `[${listOf(typed)
      .map((item, i) => writeAsTyped(item, listOf(read)[i]))
      .join(", ")}]`
  if (!isObject(typed))
    return typeof read === "number" || typeof read === "boolean" ? textOf(typed) : JSON.stringify(typed)
  const fields = Object.entries(typed).map(([key, value]) => {
    const meaning = valueAt(read, [key]) === undefined ? meaningOf(key) : undefined
    return `${writeAsTyped(key, meaning)}: ${writeAsTyped(value, valueAt(read, [String(meaning ?? key)]))}`
  })
  return `{${fields.join(", ")}}`
}

/** `spec` is that of the scenario file `source`. It has not been validated. */
export function asTyped(source: string, spec: JsonObject): TypedSpec {
  const settingsPath = ["experiment", "settings"]
  const [settings, params] = [objectAt(spec, settingsPath), objectAt(spec, ["params"])]
  const choicesIn = (setting: Json | undefined): readonly Json[] => listOf(valueAt(setting, ["choices"]))
  const valuesIn = (param: Json | undefined): readonly Json[] => [valueAt(param, ["value"]) ?? null]
  const values = [...Object.values(settings).flatMap(choicesIn), ...Object.values(params).flatMap(valuesIn)]
  const hasSecondReading = values.some((value) => value !== null)
  const typed = hasSecondReading ? objectAt(typedDocument(source)?.value, ["spec"]) : spec
  const typedParams = textsIn(params, objectAt(typed, ["params"]), valuesIn)
  const filled = withTypedParams(spec, typedParams) as JsonObject
  const withChoices = Object.keys(settings).filter(
    (name) => choicesIn(valueAt(typed, [...settingsPath, name])).length > 0,
  )
  return {
    spec: withChoices.length === 0 ? filled : { ...filled, experiment: typedExperiment(spec, typed, withChoices) },
    settings: textsIn(settings, objectAt(typed, settingsPath), choicesIn),
    params: typedParams,
  }
}

function objectAt(owner: Json | undefined, path: readonly string[]): JsonObject {
  const value = valueAt(owner, path)
  return isObject(value) ? value : {}
}

const listOf = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? (value as readonly Json[]) : [])

/** Compares the two readings of a mapping of settings or parameters. */
const textsIn = (read: JsonObject, typed: JsonObject, valuesOf: (each?: Json) => readonly Json[]): TypedTexts =>
  new Map(
    Object.entries(read).flatMap(([name, each]) => {
      const meanings = valuesOf(each)
      const texts = valuesOf(valueAt(typed, [name])).filter(
        (text, i): text is string => typeof text === "string" && text !== meanings[i],
      )
      return texts.length > 0 ? [[name, texts]] : []
    }),
  )

/** The experiment, in which `value`, `labels` and `solution` spell each choice as `choices` does. */
function typedExperiment(spec: JsonObject, typed: JsonObject, names: readonly string[]): JsonObject {
  const experiment = objectAt(spec, ["experiment"])
  const settings = { ...objectAt(experiment, ["settings"]) }
  const solution = { ...objectAt(experiment, ["solution"]) }
  for (const name of names) {
    const setting = objectAt(typed, ["experiment", "settings", name])
    const { choices, value, labels } = setting
    const spelled = (given: Json): Json => choiceFor(listOf(choices), given)
    const respelled = ([key, label]: readonly [string, Json]): [string, Json] => [textOf(spelled(key)), label]
    settings[name] = {
      ...setting,
      ...(value !== undefined && { value: spelled(value) }),
      ...(isObject(labels) && { labels: Object.fromEntries(Object.entries(labels).map(respelled)) }),
    }
    const solved = valueAt(typed, ["experiment", "solution", name])
    if (solved !== undefined) solution[name] = spelled(solved)
  }
  return { ...experiment, settings, ...(Object.keys(solution).length > 0 && { solution }) }
}

const textOf = (value: Json): string => (typeof value === "string" ? value : JSON.stringify(value))

/** The choice that was typed alike or, failing that, means the same. */
function choiceFor(choices: readonly Json[], given: Json): Json {
  const meaning = (value: Json): Json => meaningOf(textOf(value)) ?? value
  return (
    choices.find((choice) => textOf(choice) === textOf(given)) ??
    choices.find((choice) => meaning(choice) === meaning(given)) ??
    given
  )
}

/** Manifests and shell commands have no placeholders for parameters. */
const literalFields: readonly string[] = ["manifests", "apply", "run"]

/** Fills each placeholder that is only the name of one of these parameters. */
function withTypedParams(value: Json, params: TypedTexts): Json {
  if (params.size === 0) return value
  if (Array.isArray(value)) return (value as readonly Json[]).map((item) => withTypedParams(item, params))
  if (isObject(value))
    return Object.fromEntries(
      Object.entries(value).map(([key, each]) => [
        key,
        literalFields.includes(key) ? each : withTypedParams(each, params),
      ]),
    )
  if (typeof value !== "string") return value
  return value.replaceAll(placeholders, (whole, name: string) => params.get(name.trim())?.[0] ?? whole)
}
