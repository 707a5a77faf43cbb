import type { Micros } from "../../core/base/time.ts"
import type { Knowledge } from "../../world/scenarios/knowledge.ts"

export { knowledgeLevels, type Knowledge } from "../../world/scenarios/knowledge.ts"

/**
 * Chooses the level of knowledge. It is not recorded. It holds only during the scenario run that began at `run`, or
 * while there is none if that is null, and cannot hide what the scenario shows.
 */
export interface KnowledgeRequest {
  readonly type: "knowledge"
  readonly level: Knowledge
  readonly run: Micros | null
}

/** When a command last showed an object, and what it showed. Set only at the level "Commands". */
export type Seen = {
  readonly at: Micros
  /** Whether that was so long ago that the object may well have changed. */
  readonly stale: boolean
  /** The cells of its row, by column header; empty if it was not listed in a table. */
  readonly columns: Readonly<Record<string, string>>
}
