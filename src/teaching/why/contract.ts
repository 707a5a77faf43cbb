import type { Micros } from "../../core/base/time.ts"
import type { Read } from "../../core/sim/types.ts"
import type { Findings } from "../diagnosis/diagnose.ts"
import type { Message } from "./message.ts"

/** A "why?" question. Keys resemble API paths: "pods/default/web-5d7f-x2k", "nodes/node-2". */
export type Question =
  /** Why does the object exist, why is it in this state, and what is it waiting for? */
  | { readonly type: "object"; readonly key: string }
  /** Why does this condition have its current status? */
  | { readonly type: "condition"; readonly key: string; readonly condition: string }
  /**
   * What caused a network message or a line of the event log? `at` is when it was sent or logged. `revision` is set if
   * the line reports a write.
   */
  | { readonly type: "event"; readonly event: number; readonly at: Micros; readonly revision?: number }

/** One sentence of an explanation: what happened, when, and which objects the acting component had read. */
export interface Sentence extends Message {
  readonly at: Micros
  /** The underlying event, for follow-up questions. */
  readonly event: number
  /** If the sentence reports a component's decision, the object revisions that the component read. */
  readonly read: readonly Read[]
}

/**
 * A causal chain from effect to cause: each sentence caused the one before it. It usually ends at an external action,
 * in a process's normal operation ("why/began"), or where the history is no longer recorded ("why/lost").
 */
export interface Chain {
  /** The message key of the question that the chain answers: "why>here", "why>placed", "why>state". */
  readonly titleKey: string
  readonly sentences: readonly Sentence[]
}

export interface Explanation extends Findings {
  /** The object being explained, as in {@link Message.subject}. */
  readonly subject: string
  readonly chains: readonly Chain[]
}
