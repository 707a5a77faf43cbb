import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { hasVerdict } from "../../../world/cluster/has-verdict.ts"

/** A replay with another setup would reveal a scenario's secrets, and pass its goals after the fact. */
export const allowsWhatIf = (inputs: readonly Input[]): boolean => !inputs.some(startsAssessment)

function startsAssessment({ body }: Input): boolean {
  if (body.type !== "play/start" && body.type !== "play/update") return false
  if (body.type === "play/start" && (body.hides || body.student !== undefined)) return true
  const { script } = body
  if (["lesson", "tasks", "past", "diagnosis"].some((field) => field in script)) return true
  const hasHiddenStep = listAt(script, "timeline").some((step) => (textAt(step, "reveal") || "Always") !== "Always")
  return !("experiment" in script) && (hasVerdict(script) || hasHiddenStep)
}
