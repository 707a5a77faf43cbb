import type { JsonObject } from "../../core/base/json.ts"
import type { Micros } from "../../core/base/time.ts"
import type { StepView, ScenarioRunView } from "../../world/scenarios/view.ts"
import type { Step } from "../../core/sim/causes.ts"
import type { Input } from "../../core/sim/recording.ts"
import { eventId, nothing, outside, type Evidence, type HostId } from "../../core/sim/types.ts"
import type { Sentence } from "./contract.ts"
import type { Change } from "./ledger.ts"
import { linesOfDecision } from "./lines/decisions.ts"
import { lineOfInput } from "./lines/inputs.ts"
import { lineOfStep, lineOfRecovery } from "./lines/scenarios.ts"
import { keyOfRead } from "./names.ts"
import type { Message } from "./message.ts"

/** Whether a change deserves a sentence in an explanation. Most changes are routine status updates, which do not. */
export const isNotable = ({ what, lines }: Change): boolean => what !== "changed" || lines.length > 0

/** Whether a change is significant in itself, rather than a side effect such as a taint after missed heartbeats. */
export const isSignificant = ({ what, lines }: Change): boolean =>
  what !== "changed" || lines.some(({ interesting }) => interesting)

/**
 * Describes a change by the last of its event log lines that is marked interesting. There can be several, since one
 * status update can make a Pod both running and ready. If none is marked, it uses the first line, and without any
 * lines, a generic sentence.
 */
export function sentenceOfChange(change: Change): Sentence {
  const { at, event, kind, name, key, what, lines } = change
  const line = lines.findLast(({ interesting }) => interesting) ??
    lines[0] ?? { say: `why/${what}`, about: { kind, name }, subject: key, tone: "normal", interesting: false }
  // If the writer is not a kubelet, the Pod was marked unready because its node is unresponsive.
  const context =
    line.say === "pod/not-ready" && change.user !== "" && !change.user.startsWith("system:node:")
      ? { context: "node" }
      : {}
  return { ...line, about: { ...line.about, ...context }, at, event, read: [] }
}

/** Describes a change only by its effect on one condition. */
export function sentenceOfCondition(change: Change, type: string): Sentence {
  const { at, event, kind, name, key } = change
  const condition = change.conditions.find((each) => each.type === type)
  const { status = "", reason = "", message = "" } = condition ?? {}
  return {
    say: "why/condition",
    about: { kind, name, condition: type, status, reason, message, ...(reason === "" ? { context: "bare" } : {}) },
    subject: key,
    tone: "normal",
    interesting: true,
    at,
    event,
    read: [],
  }
}

export function sentenceOfDecision({ at, event }: Step, evidence: Evidence): Sentence {
  return { ...(linesOfDecision(evidence)[0] ?? plain(evidence)), at, event, read: evidence.read }
}

/**
 * The message for a decision that has no line in the event log. All fields of its `about` become values for the
 * message's placeholders.
 */
function plain({ say, about, read }: Evidence): Message {
  const [first] = read
  return {
    say,
    about: flat(about),
    subject: first ? keyOfRead(first) : "",
    tone: "normal",
    interesting: false,
  }
}

function flat(about: JsonObject | undefined): Readonly<Record<string, string | number>> {
  return Object.fromEntries(
    Object.entries(about ?? {}).map(([name, value]) => [
      name,
      typeof value === "number" || typeof value === "string" ? value : JSON.stringify(value),
    ]),
  )
}

export function sentenceOfInput(input: Input, nameOf: (host: HostId) => string): Sentence {
  return { ...lineOfInput(input, nameOf), at: input.at, event: eventId(outside, input.number), read: [] }
}

/** The sentence for a scenario's timeline step. */
export const sentenceOfStep = (step: StepView): Sentence =>
  toSentence(
    step.at,
    lineOfStep(step) ?? {
      say: "play/entered",
      about: { line: step.name },
      subject: "",
      tone: "learner",
      interesting: false,
    },
  )

/**
 * The sentence for the timeline step that began or ended at `at`, the time at which the scenario runner sent a message.
 * If no visible step matches, the sentence says that the cause is hidden. Undefined during the scenario's setup.
 */
export function sentenceOfScenarioRun({ startedAt, steps }: ScenarioRunView, at: Micros): Sentence | undefined {
  if (startedAt === undefined || at < startedAt) return undefined
  const step = steps.find((each) => each.at === at) ?? steps.find(({ recoveredAt }) => recoveredAt === at)
  if (!step) return remark("why/hidden", at)
  return step.at === at ? sentenceOfStep(step) : toSentence(at, lineOfRecovery(step))
}

const toSentence = (at: Micros, line: Message): Sentence => ({ ...line, at, event: nothing, read: [] })

/** A remark in an explanation that refers to no event. */
export function remark(say: string, at: Micros, about: Message["about"] = {}, subject = ""): Sentence {
  return toSentence(at, { say, about, subject, tone: "normal", interesting: false })
}
