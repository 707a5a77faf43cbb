import type { Message } from "../../messages/say.ts"
import type { Question } from "../../why/contract.ts"

/** A question, with the message that is shown as the heading of its explanation. */
export interface Asked {
  readonly question: Question
  readonly say: Message
  readonly about: Readonly<Record<string, string>>
}
