import type { Input } from "../../core/sim/recording.ts"
import { hasVerdict } from "../../world/cluster/has-verdict.ts"
import { hasPast, isLessonScript } from "../../world/scenarios/script/written.ts"

/** Whether a branch has started a lesson, or a scenario with goals or hidden steps. */
export const hasAssessment = (inputs: readonly Input[]): boolean => inputs.some(startsAssessment)

function startsAssessment({ body }: Input): boolean {
  if (body.type !== "play/start" && body.type !== "play/update") return false
  if (body.type === "play/start" && (body.hides || body.student !== undefined)) return true
  const { script } = body
  if (isLessonScript(script) || hasPast(script) || script.tasks || script.diagnosis) return true
  const hasHiddenStep = (script.timeline ?? []).some(({ reveal = "Always" }) => reveal !== "Always")
  return !script.experiment && (hasVerdict(script) || hasHiddenStep)
}
