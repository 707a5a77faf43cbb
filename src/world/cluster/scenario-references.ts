import { readDocuments } from "../../core/api/yaml.ts"
import { valueAt } from "../../core/base/json-path.ts"
import { isObject } from "../../core/base/json.ts"
import { placeholders } from "../scenarios/param-text.ts"
import { asTyped, type TypedTexts } from "../scenarios/script/as-typed.ts"
import { experimentShape, readSettings, type Setting, type SettingValues } from "../scenarios/script/experiment.ts"
import { withFiles } from "../scenarios/script/files.ts"
import { evaluateWithSettings } from "../scenarios/script/with-settings.ts"

/** Enough for every combination of choices. Only sliders can exceed it. */
const combinationsMax = 4_096
/** Placeholders evaluated for one scenario. After that, a name gets only the initial values. */
const evaluationsMax = 20_000

/** The manifests that a scenario names, for any values of an experiment's settings. */
export function scenarioReferences(source: string): readonly string[] {
  const read = valueAt(readDocuments(source).documents[0]?.value, ["spec"])
  if (!isObject(read)) return []
  const { spec, settings: texts } = asTyped(source, read)
  const templates = new Set<string>()
  withFiles(spec, (name) => void templates.add(name))
  const { experiment } = spec
  if (experiment === undefined) return [...templates]
  if (experimentShape.problems(experiment, "experiment").length > 0) return []
  const { settings, problems } = readSettings(experimentShape.parse(experiment))
  return problems.length > 0 ? [] : namesFrom(templates, settings, texts)
}

function namesFrom(templates: ReadonlySet<string>, settings: readonly Setting[], texts: TypedTexts): readonly string[] {
  const initial = Object.fromEntries(settings.map((setting) => [setting.name, setting.initial]))
  const names = new Set<string>()
  let evaluations = 0
  for (const template of templates) {
    const used = new Set<string>()
    const addName = (values: SettingValues): void => {
      let isValid = true
      const name = template.replaceAll(placeholders, (whole, source: string) => {
        evaluations++
        const result = evaluateWithSettings(source, values, texts)
        for (const setting of result?.uses ?? []) used.add(setting)
        if (result && result.value === undefined) isValid = false
        return result?.text ?? whole
      })
      if (isValid) names.add(name)
    }
    addName(initial)
    if (evaluations >= evaluationsMax) continue
    const varied = settings.filter(({ name }) => used.has(name))
    for (const values of combinationsOf(varied, initial)) if (evaluations < evaluationsMax) addName(values)
  }
  return [...names]
}

/** If there are too many combinations, one setting changes at a time. */
function combinationsOf(settings: readonly Setting[], initial: SettingValues): readonly SettingValues[] {
  const vary = (bases: readonly SettingValues[], { name, values }: Setting): readonly SettingValues[] =>
    bases.flatMap((base) => values.map((value) => ({ ...base, [name]: value })))
  const count = settings.reduce((product, { values }) => product * values.length, 1)
  return count > combinationsMax
    ? settings.flatMap((setting) => vary([initial], setting))
    : settings.reduce(vary, [initial])
}
