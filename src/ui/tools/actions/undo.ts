import { micros, type Micros } from "../../../core/base/time.ts"
import type { EventLogLine } from "../../../worker/protocol/protocol.ts"
import type { Text } from "../../../messages/format.ts"
import { fork, pace, seek } from "../../cluster/engine/connection.ts"
import { replayOf } from "../../cluster/engine/replays.ts"
import { linesUpToNow, world, type World } from "../../cluster/engine/world.ts"

/** The message keys (`say`) of the event log lines that report the user's destructive actions on machines. */
const destroying = [
  "host/crash",
  "host/hang",
  "host/restart",
  "host/reimage",
  "process/kill",
  "process/stop",
  "process/hang",
  "link/partition",
] as const

/**
 * The kubectl verbs whose commands can be undone, because they change or delete existing objects. `onlyReads` exempts
 * read-only uses such as `--dry-run`.
 */
const changing: readonly string[] = [
  "apply",
  "delete",
  "replace",
  "patch",
  "edit",
  "scale",
  "set",
  "rollout",
  "cordon",
  "drain",
  "taint",
  "label",
  "annotate",
]
const onlyReads = /\brollout (status|history)\b|--dry-run=(client|server)/

/**
 * The longest name for the branch of history that an undo creates. Names are kept short because they appear in menus.
 */
const nameMax = 40

/** Whether a line of the event log reports an action that can be undone. */
export function isUndoable({ tone, say, about }: Pick<EventLogLine, "tone" | "say" | "about">): boolean {
  if (tone !== "learner") return false
  if (say !== "terminal/line") return destroying.some((each) => each === say)
  const line = String(about["line"] ?? "")
  // Remove `-n <namespace>`, which may come before the verb, so that its value is not taken for the verb.
  const [command, ...words] = line
    .trim()
    .replace(/ (-n|--namespace) \S+/g, "")
    .split(/\s+/)
  return (
    command === "kubectl" &&
    changing.includes(words.find((word) => !word.startsWith("-")) ?? "") &&
    !onlyReads.test(line)
  )
}

/**
 * The last undoable action among lines that have just arrived. Opening a saved cluster sends its whole event log, so
 * the actions from before it was saved are left out. On another branch, a new action can have an earlier time.
 * The actions that "What if?" replays are left out too.
 */
export function newUndoable(
  arrived: readonly EventLogLine[],
  { booted, branch, openedBranch }: Pick<World, "booted" | "branch" | "openedBranch">,
): EventLogLine | undefined {
  const recordedUntil = branch === openedBranch ? booted?.until : replayOf({ booted, branch })?.until
  return arrived.findLast((line) => isUndoable(line) && (recordedUntil === undefined || line.at > recordedUntil))
}

/** The last undoable action up to the current time. */
export const lastUndoable = (): EventLogLine | undefined => linesUpToNow(world.getState()).findLast(isUndoable)

/** The name of the branch that undoes an action: "before crash node-2". */
export function undoName(t: Text, { say, about }: Pick<EventLogLine, "say" | "about">): string {
  const sort = destroying.find((each) => each === say) ?? "terminal/line"
  const what = t(`undo>what>${sort}`, { ...about, line: String(about["line"] ?? "").replace(/^kubectl\s+/, "") })
  const name = t("undo>before", { what })
  return name.length > nameMax ? `${name.slice(0, nameMax - 1)}…` : name
}

/** Rewinds to just before an action and continues on a new branch, playing or paused as before. */
export function undo(t: Text, line: EventLogLine): void {
  const { playing, skipping, following, speed } = world.getState()
  seek(justBefore(line.at))
  fork(undoName(t, line))
  pace(playing || skipping || following.on, speed)
}

/**
 * The last time at which an action recorded at `at` has not happened yet. No two recorded actions share a microsecond,
 * so rewinding to this time keeps all earlier ones.
 */
const justBefore = (at: Micros): Micros => micros(Math.max(0, at - 1))
