/**
 * A message for the user, before it gets an ID and a time. `say` is a key of the message catalogue, and `about` has its
 * values.
 */
export interface Message {
  readonly say: string
  readonly about: Readonly<Record<string, string | number>>
  /**
   * The key of its subject: "nodes/node-2", "hosts/node-2", "pods/default/web-5d7f-x2k"; "" if there is nothing to
   * show.
   */
  readonly subject: string
  readonly tone: "normal" | "warning" | "learner"
  /** Whether the page's "Next event" button stops at this message, and the timeline shows a marker for it. */
  readonly interesting: boolean
}
