import type { Problem } from "../../../core/base/shape/shape.ts"
import type { CommandOptions, CommandResult, HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import type { Lesson } from "../contract.ts"
import type { LessonState } from "../lesson-state.ts"

/** A command that the learner has run. */
export interface RanCommand extends CommandOptions, CommandResult {
  readonly line: string
  readonly lesson: Lesson
  readonly walk: LessonState
}

/** Receives a check's output other than its verdict. Without `log`, what attempts have in common is reported once. */
export interface Observer {
  /** Commands with their output, and the values in the text. */
  readonly log?: (text: string) => void
  /** `quote` is the text in the lesson that the warning is about. */
  readonly warn?: (message: string, quote: string) => void
  /** Called whenever the learner has moved on in the lesson. */
  readonly onProgress?: (cluster: HeadlessCluster, state: LessonState) => void
  /** Called with the cluster in which the learner continues after a rewind. */
  readonly onRewind?: (cluster: HeadlessCluster) => void
  /** Called when a command of a solution has ended. */
  readonly onCommand?: ((cluster: HeadlessCluster, command: RanCommand) => void) | undefined
  /** A failed scenario step, or a likely mistake in a goal. */
  readonly warnOfScript?: (problem: Problem) => void
}
