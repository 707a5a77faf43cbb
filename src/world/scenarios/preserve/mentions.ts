// Tells the objects that a scenario is about from those that a learner made to try something out.
import { nameOf } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import type { Condition } from "../script/reader.ts"
import type { WrittenScript } from "../script/written.ts"

const wordsOf = derived((script: WrittenScript) => new Set(JSON.stringify(script).split(/[^\w-]+/)))

/** Whether the object's name occurs anywhere in the script. */
export const isMentioned = (object: JsonObject, script: WrittenScript): boolean =>
  nameOf(object)
    .split(".")
    .every((label) => wordsOf(script).has(label))

/** The names that are quoted in expressions, as in 'web', 'pod/web', 'run=web' and 'web:sidecar'. */
const namesQuotedIn = (source: string): ReadonlySet<string> =>
  new Set(source.match(/(?<=(?:'|\\")(?:\w+[/=])?)[\w.-]+(?=[':]|\\")/g))

/** The names that are quoted in a condition, or in the `let` values that it uses. */
export function namesIn({ source, uses, vocabulary }: Condition): ReadonlySet<string> {
  const definitions = [...uses].flatMap((name) => vocabulary.named?.get(name)?.source ?? [])
  return namesQuotedIn([source, ...definitions].join("\n"))
}

/** The timeline is left out, because a solution file's commands become part of it. */
const checkedNamesOf = derived(({ timeline: _timeline, ...script }: WrittenScript) =>
  namesQuotedIn(JSON.stringify(script)),
)

/** Whether an expression of the script refers to the object by its name. */
export const isChecked = (object: JsonObject, script: WrittenScript): boolean =>
  checkedNamesOf(script).has(nameOf(object))

/** A task's setup can note a UID or a volume's handle in a label of its Namespace, for its checks alone. */
export function isMarker(kind: string, label: string, script: WrittenScript | undefined): boolean {
  const tasks = script?.tasks ?? []
  if (kind !== "Namespace" || !label.includes("/") || label.includes("kubernetes.io/")) return false
  return tasks.length > 0 && !tasks.some((task) => task.text.includes(label))
}
