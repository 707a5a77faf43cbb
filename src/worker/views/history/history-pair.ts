import { outcomesOf } from "../../../world/cluster/outcomes.ts"
import type { HistoryAction, Interval } from "../../../world/history/contract.ts"
import { figureHistory } from "../../../world/history/figure-history.ts"
import { shifted, toSeconds } from "../../../world/history/intervals.ts"
import { findStory, readHistory } from "../../../world/history/read-history.ts"
import type { TrackFilter } from "../../../world/history/tracks.ts"
import type { BranchHistory, HistoryFacts, HistoryRange } from "../../protocol/history.ts"
import { actionsOf, recent, viewHistory, type HistorySource } from "./history-facts.ts"
import { userActions } from "./user-actions.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { commandAction } from "../../../world/history/actions.ts"

export interface BranchSource extends HistorySource {
  readonly branch: number
}

const failedCommandsMax = 10
const succeeded = "exit code 0"

/** The histories of two branches on one axis. A zoom is in the older branch's time. */
export function viewHistoryPair(
  current: BranchSource,
  other: BranchSource,
  range: HistoryRange,
  filter: TrackFilter,
): HistoryFacts {
  const [older, newer] = current.branch < other.branch ? [current, other] : [other, current]
  const delay = clockDelay(older, newer)
  const axis = sharedAxis(older, newer, range, filter)
  const view = (source: BranchSource, interval: Interval): BranchHistory | undefined => {
    const history = readHistory(source.kernel, interval, { ...filter, actions: actionsOf(source) })
    if (!history) return undefined
    return {
      branch: source.branch,
      history: figureHistory(history),
      axis: interval,
      ...(delay !== 0 && { origin: toSeconds(source.run?.startedAt ?? 0) }),
      failedCommands: source === newer ? failedCommands(older, newer) : [],
    }
  }
  const [first, second] = [view(older, axis), view(newer, shifted(axis, toSeconds(delay)))]
  if (!first || !second) return viewHistory(current, range, filter)
  const own = current === older ? first : second
  return { type: "kept", history: own.history, axis: own.axis, pair: [first, second] }
}

/** How many microseconds later the clock of the same scenario started on the newer branch. */
const clockDelay = ({ run: a }: HistorySource, { run: b }: HistorySource): number =>
  a?.startedAt !== undefined && b?.startedAt !== undefined && a.begunAt === b.begunAt ? b.startedAt - a.startedAt : 0

const isRepeated = ({ at, number }: Input, older: HistorySource, newer: HistorySource): boolean =>
  [at, at - clockDelay(older, newer)].includes(older.inputs[number - 1]?.at ?? -1)

/** It starts from the older branch's story, so that it stands still while a replay grows into it. */
function sharedAxis(older: HistorySource, newer: HistorySource, range: HistoryRange, filter: TrackFilter): Interval {
  if (range.type === "zoom") return range.interval
  const delay = toSeconds(clockDelay(older, newer))
  const now = Math.max(toSeconds(older.kernel.now), toSeconds(newer.kernel.now) - delay)
  if (range.type === "last") return recent(now, range.seconds)
  const facts = viewHistory(older, range, filter)
  const story = facts.type === "kept" ? facts.axis : recent(now, 60)
  const ownInputs = newer.inputs.filter((input) => input.at <= newer.kernel.now && !isRepeated(input, older, newer))
  const ownActions = userActions(newer.kernel, ownInputs)
  const from = Math.min(story.from, (ownActions.at(-1)?.at ?? Infinity) - delay - 1)
  const later = findStory(newer.kernel, from + delay, { ...filter, actions: userActions(newer.kernel, newer.inputs) })
  return { from, until: Math.max(story.until, later ? Math.min(later.until - delay, Math.ceil(now / 10) * 10) : 0) }
}

function failedCommands(older: HistorySource, newer: HistorySource): readonly HistoryAction[] {
  const [before, after] = [
    outcomesOf(older.kernel, older.inputs).actions,
    outcomesOf(newer.kernel, newer.inputs).actions,
  ]
  return newer.inputs
    .filter((input) => isRepeated(input, older, newer))
    .filter(({ number }) => before[number] === succeeded && (after[number] ?? succeeded) !== succeeded)
    .flatMap(({ at, body }) => (body.type === "terminal/line" ? [commandAction(toSeconds(at), body.line)] : []))
    .slice(0, failedCommandsMax)
}
