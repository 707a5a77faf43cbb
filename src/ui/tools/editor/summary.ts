import type { Draft } from "./draft.ts"
import { isScenario } from "./draft-kind.ts"
import { isReopened } from "./objects/kubectl-edits.ts"

type Summary = "nothing" | "checking" | "problems" | "playable" | "saveRefused" | "changedSinceApply" | "fine"

export const problemCount = ({ marks }: Draft): number => marks.filter(({ severity }) => severity !== "info").length

/** The message that heads the list of problems. */
export function summaryOf(state: Draft): Summary {
  const { text, checked, task, applied } = state
  if (text.trim() === "") return "nothing"
  if (!checked) return "checking"
  if (problemCount(state) > 0) return "problems"
  if (checked.documents.length === 0) return "nothing"
  if (isScenario(state)) return "playable"
  // Validation cannot tell whether the API server would refuse the text again.
  if (task && !task.editor.file && isReopened(text)) return "saveRefused"
  if (applied?.finished.exit && applied.text !== text) return "changedSinceApply"
  return "fine"
}
