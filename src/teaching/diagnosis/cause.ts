// A cause is one way in which something goes wrong. A rule defines it once, with its words, and returns an instance of
// it, a reason, for each object that has it. Cards, paths, "Why?", feedback and Test my manifest only display reasons.
import type { Micros } from "../../core/base/time.ts"
import type { Claim } from "../../world/scenarios/findings/claim.ts"
import type { Evidence } from "./evidence.ts"
import type { GateName } from "./gates.ts"
import { defineText, wordsOf, type Phrase, type Text, type Values, type Words } from "./phrases.ts"

/** A cause's key and values, with what its displays need to know. */
export interface Reason extends Phrase, Traits, Shown {
  /** The key of what it is about: "nodes/node-2", "hosts/node-2", "pods/default/web-5d7f-x2k"; "" if there is none. */
  readonly subject: string
  /** When the problem started, if known. The page offers to rewind to that time. */
  readonly since: Micros | undefined
  /** They explain this one: Service → endpoint → Pod → container → image. */
  readonly reasons: readonly Reason[]
  /** If it quotes a component's error, what that means in plain words. */
  readonly meaning?: Reason | undefined
  /** The place and the value that its sentence names. */
  readonly claim?: Claim | undefined
  readonly [evidence]?: Details["evidence"]
}

/** Evidence is computed only for a path. A symbol keeps that function out of the copy that is sent to the page. */
const evidence = Symbol("evidence")

export const evidenceOf = (reason: Reason | undefined): Evidence | undefined => reason?.[evidence]?.()

/** A definition sets these for every instance, and an instance can override them. */
interface Traits {
  /** Where it stops the path of its subject. Without a gate, it is on a path only as the cause of a reason above it. */
  readonly gate?: GateName | undefined
  /** It ends by itself, so its path waits instead of stopping. */
  readonly isWaiting?: boolean | undefined
  /** It is a stop for now, but a command that waits for its subject may still finish, as after a slow start. */
  readonly isInconclusive?: boolean | undefined
  /**
   * How it counts in the search for root causes, which otherwise takes the reasons that have none below them.
   *
   * - "effect": never, because it only follows from another one.
   * - "vague": only if nothing else is found.
   * - "final": also when there are details below it.
   * - "remedy": a component is already removing the other causes, so a path shows this one.
   */
  readonly role?: "effect" | "vague" | "final" | "remedy" | undefined
  /**
   * For Test my manifest: whether it is a fault on any cluster, may be none on the reader's, or is no fault. By
   * default, that follows from the gate and from what was assumed.
   */
  readonly certainty?: "certain" | "doubtful" | "harmless" | undefined
  /** Set if it is the behaviour of a container's program, which the log may explain. */
  readonly program?: "fails" | "unresponsive" | undefined
  /** Set on a note that points at a mistake, so that feedback shows it. Most notes are true of healthy objects too. */
  readonly isTelling?: boolean | undefined
}

interface Shown {
  /** A few words for the card of its subject. Without them, the card shows nothing of it. */
  readonly card?: Words | undefined
  /** A word or two for its gate. */
  readonly word?: Words | undefined
  /** What a path says before the sentence of this reason, or of one below it. */
  readonly intro?: Words | undefined
  /** What a path says in place of its sentence. */
  readonly onPath?: Words | undefined
  /** The command that shows the program's log, if the sentence has only an exit code. */
  readonly logsCommand?: string | undefined
}

export interface Details extends Traits, Shown {
  readonly since?: Micros | undefined
  readonly reasons?: readonly Reason[] | undefined
  /** The two values that disagree, the field to change, and the command that shows them on a real cluster. */
  readonly evidence?: (() => Evidence | undefined) | undefined
}

/** `field` and `command` are literal. The others name a value of the reason. */
type Pointer = Readonly<Partial<Record<"field" | "command" | "file" | "object" | "value", string>>>

export interface Definition extends Traits {
  readonly text: Text
  readonly card?: (about: Values) => Words | undefined
  /** What its sentence names. Feedback prefers the messages that agree on a place. */
  readonly names?: Pointer
  /** Set if it says that the learner has made this mistake. Otherwise it says only what the cluster lacks. */
  readonly blames?: true
}

/** Makes an instance of a cause from the values of its sentence and the key of its subject. */
export interface Cause {
  (about: Values, subject: string, details?: Details): Reason
  readonly key: string
}

/** Translations refer to `key`, so it must stay the same once it is released. */
export function defineCause(key: string, { text, card, names, blames, ...traits }: Definition): Cause {
  const sentence = defineText("line", key, text)
  const create = (about: Values, subject: string, details: Details = {}): Reason => ({
    ...traits,
    ...(card && { card: card(about) }),
    ...((names ?? blames) && { claim: claimOf(blames ? "blame" : "observation", names, about) }),
    ...reason(key, about, subject, details),
    ...sentence(about),
  })
  return Object.assign(create, { key })
}

function claimOf(type: Claim["type"], { file, object, value, ...literal }: Pointer = {}, about: Values): Claim {
  const read = (name: string | undefined): string | undefined =>
    name === undefined ? undefined : about[name]?.toString()
  return { type, ...literal, file: read(file), object: read(object), value: read(value) }
}

/** A line of the message catalogue in the form of a reason, such as a step of a request that has passed. */
export function reason(say: string, about: Values, subject: string, details: Details = {}): Reason {
  const { since, reasons = [], evidence: compute, ...others } = details
  return { say, about, subject, since, reasons, ...others, ...(compute && { [evidence]: compute }) }
}

export const isCause = ({ say }: Reason, ...causes: readonly Pick<Cause, "key">[]): boolean =>
  causes.some(({ key }) => key === say)

/** These reasons and those below them, each before its own. */
export const allReasons = (reasons: readonly Reason[]): readonly Reason[] =>
  reasons.flatMap((each) => [each, ...allReasons(each.reasons)])

/** A reason takes its place on a path from the one that it explains, as far as it has none of its own. */
export const explaining = (symptom: Reason, cause: Reason): Reason => ({
  ...cause,
  gate: cause.gate ?? symptom.gate,
  word: cause.word ?? symptom.word,
  intro: cause.intro ?? symptom.intro,
  [evidence]: () => evidenceOf(cause) ?? evidenceOf(symptom),
})

/** A gate's sentences, for a path that ends at this reason. */
export const sentencesOf = (cause: Reason): readonly Words[] => [
  ...(cause.intro ? [cause.intro] : []),
  cause.onPath ?? wordsOf(cause),
]
