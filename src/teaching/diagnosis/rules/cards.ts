// The words that the cards of several causes share.
import { cardText, type Words } from "../phrases.ts"

export const notFoundCard = cardText("notFound", '{{kind}} "{{name}}" not found')

/** The inspector shows a message of Kubernetes whole. */
export const firstSentence = (message: string | undefined): string | undefined => message?.split(/\. | \(pod: /)[0]

/** The scheduler's reasons, starting with the one that ruled out most nodes. Its later sentences are about preemption. */
export function schedulingCard(message: string): Words | undefined {
  const [summary, list] = firstSentence(message)?.split(" nodes are available: ") ?? []
  if (list === undefined) return summary
  const reasons = list
    .split(/, (?=\d)/)
    .map((each) => each.replaceAll(/node\(s\) (had |were )?|Pod's |\(s\)| \{.*\}|\.$/g, ""))
    .toSorted((a, b) => Number.parseInt(b, 10) - Number.parseInt(a, 10))
  return noNodeFits({ reasons: reasons.join(", ") })
}

const noNodeFits = cardText("noNodeFits", "No node fits: {{reasons}}")
const cannotCreatePods = cardText("cannotCreatePods", "Cannot create Pods: {{cause}}")

/** Why the API server refuses a controller's Pods, without the Pod's name and the list of details. */
export function creationCard(message: string): Words {
  const [cause = ""] = message
    .replace(/^.*? is forbidden: (error looking up [^:]*: )?|^Internal error occurred: /, "")
    .split(": ")
  return cannotCreatePods({ cause })
}
