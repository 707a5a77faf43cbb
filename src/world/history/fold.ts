// Prepares a history for drawing, by leaving out or summing up the lanes that say little.
import { equalJson } from "../../core/base/json.ts"
import type { Look } from "../cluster/pod-look.ts"
import type { ClusterHistory, Interval, Lane, PodStack } from "./contract.ts"
import { joinAdjacent } from "./intervals.ts"
import { groupBy } from "../../core/base/group.ts"

const laneLimits = {
  /** Unchanged Pods are drawn for comparison if their workload has at most this many. */
  unchanged: 6,
  /** A workload with more Pods than this is drawn as a stacked count. */
  workload: 14,
  total: 60,
} as const

const stackSteps = 200
const stackOrder: readonly Look[] = ["ready", "notReady", "starting", "failed", "unknown", "terminating", "completed"]

/** Whether anything changed or was wrong in a lane. */
export const isEventful = ({ spans, failures, marks, requests }: Lane, window: Interval): boolean =>
  failures.length > 0 ||
  marks.length > 0 ||
  requests.some(({ failed }) => failed > 0) ||
  spans.some(
    ({ from, until, look }) => from > window.from || until < window.until || (look !== "ready" && look !== "completed"),
  )

/** The Pods of the `kept` workloads are drawn even if nothing happened to them. */
export function foldHistory(history: ClusterHistory, kept: readonly string[] = []): ClusterHistory {
  const lanes: Lane[] = []
  const stacks: PodStack[] = []
  let unchanged = 0
  const podCount = history.lanes.filter(({ type }) => type === "pod").length
  for (const [group, members] of groupBy(history.lanes, (lane) => lane.group)) {
    const pods = members.filter(({ type }) => type === "pod")
    const changed = pods.filter((lane) => isEventful(lane, history))
    const isOfInterest =
      kept.includes(group) ||
      changed.length > 0 ||
      podCount <= laneLimits.unchanged ||
      pods.some(({ requests }) => requests.length > 0)
    lanes.push(
      ...members.filter((lane) =>
        lane.type === "workload"
          ? lane.spans.length > 1 || lane.spans[0]?.look === "failed"
          : lane.type !== "pod" && isEventful(lane, history),
      ),
    )
    if (!isOfInterest) unchanged += pods.length
    else if (pods.length - changed.length <= laneLimits.unchanged && pods.length <= laneLimits.workload)
      lanes.push(...pods)
    else {
      stacks.push(stackOf(group, pods, history))
      if (changed.length <= laneLimits.unchanged) lanes.push(...changed)
    }
  }
  const omitted = Math.max(0, lanes.length - laneLimits.total)
  return { ...history, lanes: lanes.slice(0, laneLimits.total), stacks, unchanged, omitted }
}

function stackOf(group: string, pods: readonly Lane[], window: Interval): PodStack {
  const spans = pods
    .flatMap((lane) => lane.spans)
    .toSorted((a, b) => stackOrder.indexOf(a.look) - stackOrder.indexOf(b.look))
  const timeOf = (step: number): number => window.from + ((window.until - window.from) * step) / stackSteps
  const byState = [...groupBy(spans, ({ state, version }) => (version ? `${state} (${version})` : state))]
  const steps = Array.from({ length: stackSteps }, (_, i) => {
    const middle = timeOf(i + 0.5)
    const counts = byState.flatMap(([state, own]) => {
      const current = own.filter(({ from, until }) => from <= middle && middle < until)
      if (!current[0]) return []
      const { look, versionIndex } = current[0]
      return [{ state, look, count: current.length, ...(versionIndex !== undefined && { versionIndex }) }]
    })
    return { from: timeOf(i), until: timeOf(i + 1), counts }
  })
  return { group, steps: joinAdjacent(steps, (a, b) => equalJson(a.counts, b.counts)) }
}
