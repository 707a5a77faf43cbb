import type { Assignment } from "../../../teaching/lessons/contract.ts"
import type { BoardStudent } from "../../../worker/protocol/live-class.ts"

/** What each view of the board gets. */
export interface ClassProps {
  /** In the order of the names that are shown. */
  readonly students: readonly BoardStudent[]
  readonly assignments: readonly Assignment[]
}
