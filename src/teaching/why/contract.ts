import type { Micros } from "../../core/base/time.ts"
import type { Read } from "../../core/sim/types.ts"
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

/**
 * Why an object is not in its desired state. Nested reasons explain this one: Service → endpoint → Pod → container →
 * image.
 */
export interface Reason extends Message {
  /** When the problem started, if known. The page offers to rewind to that time. */
  readonly since: Micros | undefined
  readonly reasons: readonly Reason[]
}

/** Something that a diagnosis examines. */
export type Check =
  | "claim"
  | "dns"
  | "endpoints"
  | "gateway"
  | "ingress"
  | "job"
  | "jobs"
  | "listening"
  | "machine"
  | "node"
  | "paths"
  | "pod"
  | "replicas"
  | "rollout"
  | "route"
  | "scaling"
  | "upstreams"

/** What the current state shows about an object. */
export interface Findings {
  /** The root causes among `blockers`, in plain words. */
  readonly causes: readonly Reason[]
  /** What keeps it from its desired state, or from working. */
  readonly blockers: readonly Reason[]
  /** Facts that may explain a problem, but need not be faults. */
  readonly notes: readonly Reason[]
  /** What was examined. Without blockers, only this much is known to be well. */
  readonly checked: readonly Check[]
}

export interface Explanation extends Findings {
  /** The object being explained, as in {@link Message.subject}. */
  readonly subject: string
  readonly chains: readonly Chain[]
}
