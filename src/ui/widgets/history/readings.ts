// What each row of a history's chart says at each time. The keyboard's readout, the sentences and the table share it.
import { translateMessage } from "../../../messages/format.ts"
import {
  delaySettingText,
  delayText,
  failureBursts,
  historyActionText,
  historyMarkText,
  laneSubjectText,
  measureText,
  secondsText,
  stackCountsText,
} from "../../../messages/history-text.ts"
import type { ClusterHistory, HistoryMark, HistoryPlot, Interval, Lane } from "../../../worker/protocol/history.ts"
import type { CursorRow } from "../figure/cursor.ts"
import type { FigureText } from "../figure/text.ts"
import { settledCounts } from "./request-ticks.ts"
import type { HistoryRow } from "./rows.ts"

/** It holds until the next one. */
export interface RowState {
  readonly at: number
  readonly text: string
  /** What hovering over it shows, if that is more. */
  readonly detail?: string
}

export interface RowEvent {
  readonly at: number
  readonly text: string
  readonly mark?: HistoryMark
}

export interface RowReading extends CursorRow {
  readonly name: string
  readonly states: readonly RowState[]
  readonly events: readonly RowEvent[]
  /** Its pattern in a phrase, where a list of its states would hide that. */
  readonly summary?: string
  readonly lane?: Lane
  readonly plot?: HistoryPlot
}

export type RowContent = Omit<RowReading, "key" | "times">

/** The cursor stops at both ends, and wherever the row changes. */
export function readingOf(key: string, content: RowContent, { from, until }: Interval): RowReading {
  const times = [...content.states, ...content.events].map(({ at }) => at)
  return { ...content, key, times: [...new Set([from, ...times, until])].toSorted((a, b) => a - b) }
}

/** The rows that are drawn, from top to bottom. A heading or a delay is read with its lane. */
export function historyReadings(
  t: FigureText,
  history: ClusterHistory,
  rows: readonly HistoryRow[],
  isCompact: boolean,
): readonly RowReading[] {
  const actions = history.actions.map((action) => ({ at: action.at, text: historyActionText(action) }))
  const reading = (key: string, content: RowContent): RowReading => readingOf(key, content, history)
  return [
    ...(actions.length > 0 ? [reading("actions", { name: t("history>actions"), states: [], events: actions })] : []),
    ...rows.flatMap((row) => {
      const content = contentOf(t, history, row, isCompact)
      return content ? [reading(row.key, content)] : []
    }),
  ]
}

function contentOf(
  t: FigureText,
  history: ClusterHistory,
  row: HistoryRow,
  isCompact: boolean,
): RowContent | undefined {
  switch (row.type) {
    case "traffic": {
      const { name, waitingSince } = row.traffic
      const bursts = failureBursts(settledCounts(row.traffic)).map((burst) => ({
        ...burst,
        text: t("history>failures", { count: burst.failed }),
      }))
      const waiting =
        waitingSince === undefined ? [] : [{ at: waitingSince, text: translateMessage("history>legend>waiting") }]
      return {
        name: history.traffic.length > 1 ? t("history>requests", { name }) : translateMessage("history>requests"),
        states: statesOf(history, bursts, t("history>noFailure"))
          .filter(({ at }) => at < (waitingSince ?? Infinity) || bursts.some(({ from }) => from === at))
          .concat(waiting)
          .toSorted((a, b) => a.at - b.at),
        events: [],
      }
    }
    case "retries": {
      const bursts = failureBursts(row.traffic.retries ?? []).map((burst) => ({
        ...burst,
        text: translateMessage("history>retryCount", { count: burst.failed }),
      }))
      const none = translateMessage("history>retryCount", { count: 0 })
      return { name: translateMessage("history>retries"), states: statesOf(history, bursts, none), events: [] }
    }
    case "lane":
      return laneContent(t, history, row.lane, isCompact)
    case "machine": {
      const failures = row.lane.failures.map((span) => ({
        ...span,
        text: translateMessage(`history>failure>${span.failure}`),
      }))
      const name = t("history>machine", { name: row.lane.name })
      return { name, lane: row.lane, states: statesOf(history, failures, t("history>working")), events: [] }
    }
    case "stack": {
      const steps = row.stack.steps.map((step) => ({ ...step, text: stackCountsText(step) }))
      return { name: row.stack.group.split("/").at(-1) ?? "", states: statesOf(history, steps, "0"), events: [] }
    }
    case "plot": {
      const { label, unit, points } = row.plot
      const states = points.map(([at, value]) => ({ at, text: measureText(value, unit) }))
      return {
        name: label,
        plot: row.plot,
        states: states.filter(({ text }, i) => text !== states[i - 1]?.text),
        events: [],
      }
    }
    case "heading":
    case "delay":
      return undefined
  }
}

function laneContent(t: FigureText, history: ClusterHistory, lane: Lane, isCompact: boolean): RowContent {
  const spans = lane.spans.map(({ from, until, state, version, node, detail }) => {
    // The length of a state that still holds would change with every frame, and be spoken again each time.
    const lasting = until < history.until ? t("history>lasting", { state, time: secondsText(until - from) }) : state
    return { from, until, text: state, detail: [lasting, version, node, detail].filter(Boolean).join(", ") }
  })
  const events: readonly RowEvent[] = [
    ...lane.marks.map((mark) => ({ at: mark.at, text: historyMarkText(mark), mark })),
    ...lane.failures.map(({ from, failure }) => ({
      at: from,
      text: t("history>hatched", { failure: translateMessage(`history>failure>${failure}`) }),
    })),
    ...(isCompact ? [] : lane.delays).map((delay) => ({
      at: delay.until,
      text: `${delayText(delay)} (${delaySettingText(delay)})`,
    })),
    ...failureBursts(isCompact ? [] : lane.requests).map(({ from, until, failed }) => ({
      at: from,
      text: t("history>failedRequests", { count: failed, time: secondsText(until - from) }),
    })),
  ]
  return {
    name: laneSubjectText(lane),
    lane,
    states: statesOf(history, spans, t("history>absent")),
    events: events.toSorted((a, b) => a.at - b.at),
  }
}

type TextSpan = Interval & Omit<RowState, "at">

/** Fills the time between the spans with `otherwise`. */
export function statesOf(window: Interval, spans: readonly TextSpan[], otherwise: string): readonly RowState[] {
  const states: RowState[] = []
  let end = window.from
  for (const { from, until, text, detail } of spans) {
    if (from > end) states.push({ at: end, text: otherwise })
    states.push({ at: Math.max(from, window.from), text, ...(detail !== undefined && { detail }) })
    end = until
  }
  return end < window.until || states.length === 0 ? [...states, { at: end, text: otherwise }] : states
}

/** A row's state at a time, and what happened just then. */
export function readAt({ states, events }: RowReading, time: number): readonly string[] {
  const state = states.findLast(({ at }) => at <= time)
  const happened = events.filter(({ at }) => at === time).map(({ text }) => text)
  return state ? [state.detail ?? state.text, ...happened] : happened
}
