import type { MessageKey } from "../../messages/format.ts"
import type { Question } from "../../why/contract.ts"

/** A question, with the message that is shown as the heading of its explanation. */
export interface WhyQuestion {
  readonly question: Question
  readonly say: MessageKey
  readonly about: Readonly<Record<string, string>>
}
