import { listAt, textAt } from "../../core/base/json-path.ts"
import type { Input } from "../../core/sim/recording.ts"
import { hasVerdict } from "../../world/cluster/has-verdict.ts"

/** Whether a branch has started a lesson, or a scenario with goals or hidden steps. */
export const hasAssessment = (inputs: readonly Input[]): boolean => inputs.some(startsAssessment)

function startsAssessment({ body }: Input): boolean {
  if (body.type !== "play/start" && body.type !== "play/update") return false
  if (body.type === "play/start" && (body.hides || body.student !== undefined)) return true
  const { script } = body
  if (["lesson", "tasks", "past", "diagnosis"].some((field) => field in script)) return true
  const hasHiddenStep = listAt(script, "timeline").some((step) => (textAt(step, "reveal") || "Always") !== "Always")
  return !("experiment" in script) && (hasVerdict(script) || hasHiddenStep)
}
