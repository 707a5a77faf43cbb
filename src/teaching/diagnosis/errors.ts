// Many causes are known only from the error that a component has reported. A rule quotes that error as a symptom, and
// attaches its meaning.
import { textAt } from "../../core/base/json-path.ts"
import { defineCause, explaining, type Definition, type Reason } from "./cause.ts"
import type { Evidence } from "./evidence.ts"
import type { Values, Words } from "./phrases.ts"

export interface ErrorDefinition<Case> extends Omit<Definition, "card"> {
  /** Its named groups become values, beside those of the symptom. */
  readonly pattern: RegExp
  /** A further condition, on the cluster as it is now. */
  readonly when?: (about: Values, it: Case) => boolean
  /** By default, these two are the symptom's. */
  readonly card?: (about: Values, it: Case) => Words | undefined
  readonly evidence?: (it: Case, about: Values) => Evidence | undefined
}

/** The meaning of a symptom; undefined if it quotes another error. */
export interface KnownError<Case> {
  (symptom: Reason, it: Case): Reason | undefined
  readonly key: string
}

/** The values in which a symptom quotes a component. */
const quotations = ["reason", "message", "probe", "error"]

export function defineError<Case = unknown>(
  key: string,
  { pattern, when, card, evidence, ...definition }: ErrorDefinition<Case>,
): KnownError<Case> {
  const cause = defineCause(key, definition)
  function read(symptom: Reason, it: Case): Reason | undefined {
    const match = pattern.exec(quotations.map((name) => textAt(symptom.about, name)).join(" "))
    if (!match) return undefined
    // These two choose among the symptom's sentences.
    const { context: _context, count: _count, ...values } = symptom.about
    const groups = Object.entries<string | undefined>(match.groups ?? {}).filter(([, value]) => value !== undefined)
    const about: Values = { ...values, ...(Object.fromEntries(groups) as Values) }
    if (when && !when(about, it)) return undefined
    const meaning = cause(about, symptom.subject, {
      since: symptom.since,
      isWaiting: definition.isWaiting ?? symptom.isWaiting,
      isInconclusive: symptom.isInconclusive,
      card: card?.(about, it) ?? symptom.card,
      evidence: () => evidence?.(it, about),
    })
    return explaining(symptom, meaning)
  }
  return Object.assign(read, { key })
}

/** The first of the errors that the symptom quotes is its meaning. */
export function withMeaning<Case>(symptom: Reason, errors: readonly KnownError<Case>[], it: Case): Reason {
  for (const read of errors) {
    const meaning = read(symptom, it)
    if (meaning) return { ...symptom, gate: meaning.gate, meaning }
  }
  return symptom
}
