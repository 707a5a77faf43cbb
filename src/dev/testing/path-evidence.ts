// A gate's evidence as short lines, which do not depend on the wording of messages.
import type { Evidence, Fact } from "../../teaching/diagnosis/evidence.ts"
import type { Words } from "../../teaching/diagnosis/phrases.ts"

/** A message is given by its key. */
export const keyText = (words: Words): string => (typeof words === "string" ? words : words.say.replace("path/", ""))

const factText = (fact: Fact | undefined): readonly string[] =>
  fact ? [`${keyText(fact.label)}: ${keyText(fact.value)}`] : []

/** Such as ["✗ port: 81 | ports: 80", "Service web: spec.ports[0].port"]. The last line is the field to change. */
export const evidenceText = (evidence: Evidence | undefined): readonly string[] => [
  ...(evidence?.rows ?? []).map(
    ({ left, right, isWrong }) => `${isWrong ? "✗" : "✓"} ${[...factText(left), ...factText(right)].join(" | ")}`,
  ),
  ...(evidence?.field ? [`${evidence.field.kind} ${evidence.field.name}: ${evidence.field.path}`] : []),
]
