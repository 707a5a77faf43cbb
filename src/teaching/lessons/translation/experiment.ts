import { equalJson, isObject, type Json } from "../../../core/base/json.ts"
import type { ExperimentSource } from "../../../world/experiments/contract.ts"
import { typedDocument, writeAsTyped } from "../../../world/scenarios/script/as-typed.ts"
import { mappingIn } from "../read/references.ts"

/** The paths of the texts that a figure shows. */
const labelPaths = [
  /^\.spec\.((timeline|goals)\.\d+\.)?title$/,
  /^\.spec\.experiment\.(settings|readouts|plots|rows)\.\w+\.(label|unit|says|(says|labels)\..+)$/,
  /^\.spec\.experiment\.(band|(plots|rows)\.\d+\.(threshold|lines\.\d+))\.label$/,
]

/** The experiment with its titles, labels and units translated. */
export function mapLabels(source: ExperimentSource, translate: (text: string) => string): ExperimentSource {
  function map(value: Json, path: string): Json {
    if (Array.isArray(value)) return (value as readonly Json[]).map((item, i) => map(item, `${path}.${i}`))
    if (isObject(value))
      return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, map(inner, `${path}.${name}`)]))
    return typeof value === "string" && labelPaths.some((pattern) => pattern.test(path)) ? translate(value) : value
  }
  const { file, files } = source
  const text = files[file] ?? ""
  const original = typedDocument(text)?.value ?? {}
  const translated = map(original, "")
  if (equalJson(original, translated)) return source
  return { file, files: { ...files, [file]: writeAsTyped(translated, mappingIn(text)) } }
}
