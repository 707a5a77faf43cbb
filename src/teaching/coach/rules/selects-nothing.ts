import { fromMap, matches, type Labels } from "../../../core/api/selectors.ts"
import { valueAt } from "../../../core/base/json-path.ts"
import { changesOf, keyOf, named, objectsNamed } from "../objects.ts"
import { advice, type Rule } from "../situation.ts"
import { nearest } from "../../../core/base/spelling.ts"

const pairsOf = (labels: Labels | undefined): readonly string[] =>
  Object.entries(labels ?? {}).map(([key, value]) => `${key}=${value}`)

/** The selector of a Service or NetworkPolicy that the command changed matches no Pod. */
export const selectsNothing: Rule = (situation) => {
  for (const change of changesOf(situation)) {
    const path = { Service: ["selector"], NetworkPolicy: ["podSelector", "matchLabels"] }[change.type.kind]
    const selector = path && (valueAt(change.object, ["spec", ...path]) as Labels | undefined)
    const pods = objectsNamed(situation, "pods", change.namespace)
    if (!selector || pods.length === 0 || pods.some(({ metadata }) => matches(fromMap(selector), metadata.labels)))
      continue
    const labels = pods.flatMap(({ metadata }) => pairsOf(metadata.labels))
    const wrong = pairsOf(selector).find((pair) => !labels.includes(pair)) ?? ""
    const meant = nearest(wrong, labels) ?? labels.find((label) => label.split("=")[1] === wrong.split("=")[1])
    return advice(
      `${named(change)} selects \`${pairsOf(selector).join(",")}\`, and no Pod in its namespace has that.${meant ? ` Did you mean \`${meant}\`?` : ""}`,
      { type: "why", key: keyOf(change) },
    )
  }
  return undefined
}
