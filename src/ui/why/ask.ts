import type { Hop, Line, PodView } from "../../protocol/protocol.ts"
import { lineText } from "../../messages/say.ts"
import { world } from "../engine/world.ts"
import { subjectOf } from "../state/selection.ts"
import { settings } from "../state/settings.ts"
import type { Question } from "../../why/contract.ts"
import type { Asked } from "./question.ts"

/** Opens the answer in place of the details. */
function ask(asked: Asked): void {
  settings.setState({ asked, panelOpen: true, panel: "details", sheet: "details" })
}

const nameOf = (key: string): string => key.slice(key.lastIndexOf("/") + 1)

/** Selects the wording of the question. */
function contextOf(pod: PodView | undefined): string {
  if (!pod) return ""
  if (pod.node === "") return "pending"
  return pod.look === "failed" ? "failed" : "Pod"
}

/** Why an object is here, and what it waits for. A machine stands for the Node that is kept of it. */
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

const questionOf = ({ event, at, revision }: Line): Question => ({
  type: "event",
  event,
  at,
  ...(revision === undefined ? {} : { revision }),
})

export const askLine = (line: Line): void =>
  ask({ question: questionOf(line), say: "why>ask>event", about: { line: lineText(line) } })

export function askHop({ id, sentAt, label, kind, from, fromProcess, to, toProcess }: Hop): void {
  const about = { label: label || kind, from: fromProcess || from, to: toProcess || to }
  ask({ question: { type: "event", event: id, at: sentAt }, say: "why>ask>packet", about })
}

/** Of what is chosen: W. */
export function askSelection(): void {
  const { selection } = settings.getState()
  const key = selection === undefined ? undefined : keyToAsk(selection)
  if (key === undefined) settings.setState({ asked: "nothing", panelOpen: true, panel: "details", sheet: "details" })
  else askObject(key)
}

/** The object that a selection is about: of a machine its Node, of an electing process its Lease. */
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
