import { groupBy } from "../../core/base/group.ts"
import type { ClusterHistory, HistoryPlot, Interval, Lane } from "../history/contract.ts"
import type { Drawing, LanesRow, PlotLine, PlotRow } from "./contract.ts"
import { TimeFrame } from "./frame.ts"
import { groupName, isBarePod, lanesOfStack, lanesRow } from "./lanes-row.ts"
import { requestsRow } from "./requests-row.ts"

/** Every row that a history can have. `chooseRows` picks those that a figure shows. */
export function drawHistory(
  history: ClusterHistory,
  frame: TimeFrame = new TimeFrame(history.from, { from: 0, until: history.until - history.from }),
): Drawing {
  const { actions, traffic, lanes, stacks = [], plots = [] } = history
  const unstacked = lanes.filter(({ type, group }) => type !== "pod" || !stacks.some((each) => each.group === group))
  const laneRows = [...groupBy(unstacked, rowKey)].flatMap(([key, own]): LanesRow[] =>
    own[0] ? [{ ...lanesRow(key, isReplica(own[0]) ? "pods" : own[0].type, own, frame), name: rowName(own[0]) }] : [],
  )
  const stackRows = stacks.map((stack): LanesRow => ({
    type: "lanes",
    key: podsKey(stack.group),
    of: "pods",
    name: groupName(stack.group),
    lanes: lanesOfStack(stack, frame),
  }))
  const plotRows = plots.map((plot, i): PlotRow => ({
    type: "plot",
    key: `plots/${i}`,
    label: plot.label,
    unit: plot.unit,
    lines: [plotLine(plot, frame)],
  }))
  return {
    actions: frame.events(actions),
    rows: [...traffic.map((each) => requestsRow(each, frame)), ...laneRows, ...stackRows, ...plotRows],
  }
}

/** The requests of each name, and the states of the last one's Pods. Time counts from the start of the interval. */
export function drawWorkloads(history: ClusterHistory, { from, until }: Interval, names: readonly string[]): Drawing {
  const { actions, rows } = drawHistory(history, new TimeFrame(from, { from: 0, until: until - from }))
  const requests = names.flatMap((name) => rows.filter((row) => row.type === "requests" && row.name === name))
  const pods = rows
    .filter((row) => row.type === "lanes")
    .filter(({ of, name }) => of === "pods" && name === names.at(-1))
  return { actions, rows: [...requests, ...pods.map(statesOnly)] }
}

const statesOnly = (row: LanesRow): LanesRow => ({
  ...row,
  delays: [],
  lanes: row.lanes.map(({ spans }) => ({ spans: spans.map(({ age: _age, versionIndex: _index, ...span }) => span) })),
})

export const plotLine = ({ unit: _unit, points, ...rest }: HistoryPlot, frame: TimeFrame): PlotLine => ({
  ...rest,
  points: frame.points(points),
})

/** The Pods of a workload share a row, because their names and their number differ from run to run. */
const isReplica = (lane: Lane): boolean => lane.type === "pod" && !isBarePod(lane)
const podsKey = (group: string): string => `${group}/pods`
const rowKey = (lane: Lane): string => (isReplica(lane) ? podsKey(lane.group) : lane.key)
const rowName = (lane: Lane): string => (isReplica(lane) ? groupName(lane.group) : lane.name)
