import { listAt, numberAt, textAt } from "../../../core/base/json-path.ts"
import { containerStatusesOf, podKey, podsChangedBy } from "../objects.ts"
import { advice, type Rule } from "../situation.ts"

/** A Pod of the object that the command changed cannot be scheduled, cannot start, or keeps exiting. */
export const stuckPod: Rule = (situation) => {
  // Only the newest Pod is sure to come from this command's template.
  const [pod] = podsChangedBy(situation)
  if (!pod) return undefined
  const say = (text: string): ReturnType<Rule> =>
    advice(`Pod \`${pod.metadata.name}\` ${text}`, { type: "why", key: podKey(pod) })
  const conditions = listAt(pod, "status", "conditions")
  if (conditions.some((condition) => textAt(condition, "reason") === "Unschedulable"))
    return say("is Pending, because the scheduler has found no node for it.")
  for (const status of containerStatusesOf(pod)) {
    const reason = textAt(status, "state", "waiting", "reason")
    if (reason === "CreateContainerConfigError")
      return say(`cannot start: ${textAt(status, "state", "waiting", "message")}.`)
    if (numberAt(status, "restartCount") > 0 && status["ready"] !== true)
      return say(`is not ready: its container \`${textAt(status, "name")}\` has exited and was restarted.`)
  }
  return undefined
}
