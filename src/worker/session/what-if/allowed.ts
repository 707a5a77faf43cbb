import { listAt } from "../../../core/base/json-path.ts"
import type { Input } from "../../../core/sim/recording.ts"

/** A replay with another setup would reveal a scenario's secrets, and pass its goals after the fact. */
export const allowsWhatIf = (inputs: readonly Input[]): boolean => !inputs.some(startsAssessment)

function startsAssessment({ body }: Input): boolean {
  if (body.type !== "play/start" && body.type !== "play/update") return false
  if (body.type === "play/start" && (body.hides || body.student !== undefined)) return true
  const { script } = body
  if (["lesson", "tasks", "past", "diagnosis"].some((field) => field in script)) return true
  return !("experiment" in script) && listAt(script, "goals").length > 0
}
