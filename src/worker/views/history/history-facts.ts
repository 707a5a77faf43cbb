import type { ScenarioRunView } from "../../../world/scenarios/view.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { headStart } from "../../../world/cluster/epoch.ts"
import { journalLimits } from "../../../world/cluster/journal/journal.ts"
import { actionsOfRun } from "../../../world/history/actions.ts"
import type { ClusterHistory, Interval } from "../../../world/history/contract.ts"
import { foldHistory } from "../../../world/history/fold.ts"
import { toSeconds } from "../../../world/history/intervals.ts"
import { findStory, readHistory } from "../../../world/history/read-history.ts"
import type { TrackFilter } from "../../../world/history/tracks.ts"
import type { HistoryFacts, HistoryRange } from "../../protocol/history.ts"
import { userActions } from "./user-actions.ts"
import { readBuckets, trafficLanes } from "../../../world/history/requests.ts"

export interface HistorySource {
  readonly kernel: Kernel
  readonly inputs: readonly Input[]
  /** With only the steps that the user may see. */
  readonly run: ScenarioRunView | undefined
}

export const actionsOf = ({ kernel, inputs, run }: HistorySource): ClusterHistory["actions"] => [
  ...userActions(kernel, inputs),
  ...actionsOfRun(kernel, run),
]

export function viewHistory(source: HistorySource, range: HistoryRange, filter: TrackFilter): HistoryFacts {
  const { kernel, run } = source
  const options = { ...filter, actions: actionsOf(source) }
  const start = storiesStart(run)
  const now = toSeconds(kernel.now)
  const period =
    range.type === "zoom"
      ? range.interval
      : range.type === "last"
        ? recent(now, range.seconds)
        : (findStory(kernel, start, options) ?? recent(now, 60, now < start ? 0 : start))
  const axis = range.type === "story" && range.untilNow ? extendedTo(now, period) : period
  const history = readHistory(kernel, axis, options)
  return history
    ? { type: "kept", history: foldHistory(history, range.type === "zoom" ? range.replay?.involved : []), axis }
    : { type: "too large", nodesMax: journalLimits.nodes }
}

/**
 * Neither the cluster's start nor a scenario's setup is part of a story. A fault that is injected by hand starts a
 * scenario without any setup.
 */
export const storiesStart = (run: ScenarioRunView | undefined): number =>
  toSeconds(run?.startedAt !== undefined && run.startedAt > run.begunAt ? run.startedAt : headStart)

/** It grows in steps, ahead of the present, so that the drawing does not shift all the time. */
function extendedTo(now: number, { from, until }: Interval): Interval {
  let length = Math.max(1, until - from)
  while (from + 0.95 * length < now) length *= 1.5
  return { from, until: from + length }
}

/** Only the user's actions and requests, which give no hidden cause away and need no journal. */
export const viewTrafficHistory = (kernel: Kernel, inputs: readonly Input[], window: Interval): ClusterHistory => ({
  ...window,
  lanes: [],
  actions: userActions(kernel, inputs).filter(({ at }) => at >= window.from),
  traffic: trafficLanes(readBuckets(kernel, window), window),
})

/** It moves in steps, and starts no earlier than `earliest`. */
export function recent(now: number, length: number, earliest = 0): Interval {
  const step = Math.min(length / 6, 60)
  const until = (Math.floor(now / step) + 1) * step
  return { from: Math.max(earliest, until - step - length), until }
}
