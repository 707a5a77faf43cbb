import { hasActed } from "../command-line.ts"
import { changesOf } from "../objects.ts"
import { advice, type Rule } from "../situation.ts"

/** Feedback about something that is under way. "There is no Service yet" is not: waiting would not create one. */
const takesTime = /\b(wait|still|until|not (yet )?(ready|bound|running|available|finished))/i

/** Some seconds after a change, the task is still open. Its author's feedback says what is missing. */
export const taskNotDone: Rule = (situation) => {
  const { feedback } = situation.cluster
  const hasChanged = hasActed(situation) || changesOf(situation).length > 0 || situation.output.includes('" deleted')
  return feedback && hasChanged
    ? advice(`The task is not done yet. ${feedback}`, takesTime.test(feedback) && { type: "speed-up" })
    : undefined
}
