import type { MessageKey } from "../../messages/format.ts"
import type { Question } from "../../teaching/why/contract.ts"

/**
 * A "Why?" question. `say` is the key of the message shown as the heading of its explanation, and `about` holds that
 * message's values.
 */
export interface WhyQuestion {
  readonly question: Question
  readonly say: MessageKey
  readonly about: Readonly<Record<string, string>>
}
