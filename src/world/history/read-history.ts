import type { Kernel } from "../../core/sim/kernel.ts"
import { routingDelayOf } from "../../machine/net/places.ts"
import { journalOf } from "../cluster/journal/journal.ts"
import type { ScenarioRunView } from "../scenarios/view.ts"
import { failuresOf } from "../traffic/buckets.ts"
import { actionsOfRun } from "./actions.ts"
import type { ClusterHistory, HistoryAction, Interval } from "./contract.ts"
import { includesTime, toSeconds } from "./intervals.ts"
import { readLanes } from "./lanes.ts"
import { latestStory, storySecondsMax } from "./latest-story.ts"
import { readBuckets, requestsByPod, trafficLanes, withWaiting } from "./requests.ts"
import { readTracks, type TrackFilter } from "./tracks.ts"

export interface HistoryOptions extends TrackFilter {
  readonly actions?: readonly HistoryAction[]
}

const actionsMax = 100

/** What happened within the window, up to the present. Undefined in a cluster that is too large to keep a history. */
export function readHistory(
  kernel: Kernel,
  requested: Interval,
  options: HistoryOptions = {},
): ClusterHistory | undefined {
  const journal = journalOf(kernel)
  if (!journal) return undefined
  const { actions = [], withoutCauses = false } = options
  const keptSince = toSeconds(journal.keptSince)
  const from = Math.max(requested.from, keptSince)
  const window = { from, until: Math.max(from, Math.min(requested.until, toSeconds(kernel.now))) }
  const tracks = readTracks(journal, options)
  const streams = readBuckets(kernel, window)
  const requests = requestsByPod(tracks.values(), withoutCauses ? [] : [...streams.values()].flat(), window)
  const routingSeconds = toSeconds(routingDelayOf(kernel.hosts))
  return {
    ...window,
    lanes: readLanes({ tracks, window, requests, withoutCauses, routingSeconds }),
    actions: inOrder(actions)
      .filter(({ at }) => includesTime(window, at))
      .slice(-actionsMax),
    traffic: trafficLanes(streams, window).map((lane) => withWaiting(kernel, lane, window)),
    ...(keptSince > Math.max(0, requested.from) && { keptSince }),
  }
}

/** The history of a scenario's run, from the start of its clock. It hides the namespaces that its diagram does. */
export function historyOfRun(kernel: Kernel, run: ScenarioRunView): ClusterHistory | undefined {
  const { startedAt, endedAt = kernel.now, diagram } = run
  if (startedAt === undefined) return undefined
  return readHistory(
    kernel,
    { from: toSeconds(startedAt), until: toSeconds(endedAt) },
    {
      actions: actionsOfRun(kernel, run),
      include: diagram?.include,
      hiddenNamespaces: ["kube-system", ...(diagram?.exclude ?? [])],
    },
  )
}

/** The interval of the latest changes after `since`, if there are any. */
export function findStory(kernel: Kernel, since: number, options: HistoryOptions): Interval | undefined {
  const journal = journalOf(kernel)
  if (!journal) return undefined
  const now = toSeconds(kernel.now)
  const buckets = [...readBuckets(kernel, { from: now - 4 * storySecondsMax, until: now }).values()].flat()
  const failed = buckets.filter(({ bucket }) => failuresOf(bucket) > 0)
  return latestStory([...readTracks(journal, options).values()], inOrder(options.actions ?? []), failed, {
    from: since,
    until: now,
  })
}

const inOrder = (actions: readonly HistoryAction[]): readonly HistoryAction[] => actions.toSorted((a, b) => a.at - b.at)
