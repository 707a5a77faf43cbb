import type { Hop, EventLogLine, PodView } from "../../../worker/protocol/protocol.ts"
import { lineText } from "../../../messages/format.ts"
import { world } from "../../cluster/engine/world.ts"
import { subjectOf } from "../../view-state/selection.ts"
import { settings, showWhy } from "../../view-state/settings.ts"
import type { Question } from "../../../teaching/why/contract.ts"
import type { WhyQuestion } from "../../view-state/why-question.ts"
import { seconds } from "../../../core/base/time.ts"
import type { HistoryCause } from "../../../worker/protocol/history.ts"

/** Opens the explanation for a "Why?" question in place of the inspector. */
function ask(whyQuestion: WhyQuestion): void {
  showWhy(whyQuestion)
}

const nameOf = (key: string): string => key.slice(key.lastIndexOf("/") + 1)

/**
 * The translation context that selects the wording of a question about a Pod: "pending" if it is unscheduled, "failed"
 * if it has failed, and otherwise "Pod". It is "" for other objects.
 */
function contextOf(pod: PodView | undefined): string {
  if (!pod) return ""
  if (pod.node === "") return "pending"
  return pod.look === "failed" ? "failed" : "Pod"
}

/** Asks why an object exists and what it is waiting for. For a machine, the object is its Node. */
export function askObject(key: string): void {
  const pod = world.getState().pods.get(key)
  ask({
    question: { type: "object", key },
    say: "why>ask>object",
    about: { name: nameOf(key), context: contextOf(pod) },
  })
}

export const askCondition = (key: string, condition: string): void =>
  ask({
    question: { type: "condition", key, condition },
    say: "why>ask>condition",
    about: { name: nameOf(key), condition },
  })

const questionOf = ({ event, at, revision }: EventLogLine): Question => ({
  type: "event",
  event,
  at,
  ...(revision === undefined ? {} : { revision }),
})

export const askLine = (line: EventLogLine): void =>
  ask({ question: questionOf(line), say: "why>ask>event", about: { line: lineText(line) } })

export const askCause = ({ at, event, revision }: HistoryCause, line: string): void =>
  ask({
    question: { type: "event", event, at: seconds(at), ...(revision !== undefined && { revision }) },
    say: "why>ask>event",
    about: { line },
  })

export function askHop({ id, sentAt, label, kind, from, fromProcess, to, toProcess }: Hop): void {
  const about = { label: label || kind, from: fromProcess || from, to: toProcess || to }
  ask({ question: { type: "event", event: id, at: sentAt }, say: "why>ask>packet", about })
}

/** Asks about the selection (the W shortcut). */
export function askSelection(): void {
  const { selection } = settings.getState()
  const key = selection === undefined ? undefined : keyToAsk(selection)
  if (key === undefined) showWhy("nothing")
  else askObject(key)
}

/**
 * The key of the object to explain for a selection: the selected object itself, a machine's Node, or the Lease of a
 * process with leader election. Undefined if there is no such object.
 */
export function keyToAsk(selection: string): string | undefined {
  const { hosts, nodes } = world.getState()
  const subject = subjectOf(selection, hosts)
  switch (subject.type) {
    case "object":
      return subject.key
    case "host": {
      const node = [...nodes.values()].find(({ host }) => host === subject.host)
      return node && `nodes/${node.name}`
    }
    case "process":
      return hosts.get(subject.host)?.processes.find(({ name }) => name === subject.process)?.lease
  }
}
