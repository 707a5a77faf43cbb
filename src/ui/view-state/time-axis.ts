// The time axis that the timeline's track shares with the charts above it.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { Interval } from "../../worker/protocol/history.ts"

export type TimeChart = "strip" | "traffic"

/** In pixels. */
export interface Edges {
  readonly left: number
  readonly right: number
}

/** Its edges are measured from the left of the window. */
interface DrawnAxis {
  readonly track: Edges
  /** The period that the track draws to scale, and where. */
  readonly period: Interval
  readonly edges: Edges
}

interface TimeAxisState extends Readonly<Record<TimeChart, Interval | undefined>> {
  /** Undefined while the timeline is closed. */
  readonly drawn: DrawnAxis | undefined
}

const timeAxis = createStore<TimeAxisState>()(() => ({ strip: undefined, traffic: undefined, drawn: undefined }))

export const useTimeAxis = <T>(select: (state: TimeAxisState) => T): T => useStore(timeAxis, select)

/** Asks the track to draw a chart's period to scale. The strip's period takes precedence. */
export const requestPeriod = (chart: TimeChart, period: Interval | undefined): void =>
  timeAxis.setState({ [chart]: period })

export const setDrawnAxis = (drawn: DrawnAxis | undefined): void => timeAxis.setState({ drawn })
