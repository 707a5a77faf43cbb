// A condition of advice that reads a missing field is merely false, so no answer shows that the field is misspelt.
import { definitionIds, definitionOf } from "../../core/api/schema/definition.ts"
import { nearest } from "../../core/base/spelling.ts"
import type { Program } from "../../core/cel/program.ts"
import { isRecord } from "../../core/cel/types.ts"
import type { TaskSet } from "../../teaching/practice/tasks/generate.ts"
import { readScenarioFile } from "../../world/cluster/scenario-file.ts"
import { readScenario } from "../../world/scenarios/script/scenario.ts"

/** The fields that the type checker could not verify, also in the named values that the expression uses. */
function uncheckedFields<S>({ types, uses, vocabulary }: Program<S>): readonly string[] {
  const own = [...types.keys()].flatMap((node) => {
    if (node.type !== "field") return []
    const owner = types.get(node.of) ?? "dyn"
    return isRecord(owner) && Object.hasOwn(owner.fields, node.field) ? [] : [node.field]
  })
  const named = [...uses].flatMap((name) => vocabulary.named?.get(name) ?? [])
  return [...own, ...named.flatMap(uncheckedFields)]
}

/**
 * Reports the fields in the conditions of advice that are almost a field of the Kubernetes API. A name that the task
 * itself writes, such as a key of a ConfigMap or a field of a custom resource, is taken as correct.
 */
export function misspeltFields({ scenario, tasks }: TaskSet): readonly string[] {
  const file = readScenarioFile(scenario, () => undefined)
  const read = "problems" in file ? undefined : readScenario(file.scenario.script)
  if (!read || !("play" in read)) return []
  const apiFields = new Set(definitionIds().flatMap((id) => [...definitionOf(id).fields.keys()]))
  const written = JSON.stringify(
    tasks.map(({ fields }) => fields),
    (key, value: unknown) => (key === "unless" || key === "let" ? undefined : value),
  )
  const ownWords = new Set(written.replaceAll("\\n", " ").split(/\W+/))
  return read.play.goals.flatMap(({ name, unless }) =>
    [...new Set(unless.flatMap(({ when }) => uncheckedFields(when)))].flatMap((field) => {
      const meant = apiFields.has(field) || ownWords.has(field) ? undefined : nearest(field, apiFields)
      return meant ? [`${name}: a condition in unless reads the unknown field ${field}; did you mean ${meant}?`] : []
    }),
  )
}
