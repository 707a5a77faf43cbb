// A graph in words.
import type { Micros } from "../../../../core/base/time.ts"
import type { Graph, GraphSeries, TimeAxis } from "../../../../worker/protocol/metrics.ts"
import { shortList, type FigureDescription } from "../../../widgets/figure/description.ts"
import { phasesOf, shapeText, toleranceOf, type Samples } from "../../../widgets/figure/shape.ts"
import type { FigureText } from "../../../widgets/figure/text.ts"
import { valueRange, valueText } from "./units.ts"

export interface DrawnGraph {
  readonly name: string
  readonly graph: Graph
  readonly axis: TimeAxis
  /** The marks that are not releases. */
  readonly marks: readonly { readonly at: Micros; readonly label: string | undefined }[]
}

export interface GraphWords {
  readonly t: FigureText
  readonly timeText: (at: Micros) => string
}

const shapesMax = 4
const namesMax = 4
const marksMax = 6
const tableSeriesMax = 6
const tableRowsMax = 10

/** Its sentences give each line's shape. Its table has the times at which a line turns. */
export function describeGraph(drawn: DrawnGraph, words: GraphWords): FigureDescription {
  const { name, graph, axis } = drawn
  const { t, timeText } = words
  const samples = graph.series.flatMap(({ values }) => values.filter((value) => value !== null))
  const [bottom, top] = valueRange(graph.unit, Math.min(0, ...samples), Math.max(0, ...samples))
  const height = top - bottom
  const timeAt = (index: number): string => timeText(axis.times[index] ?? axis.until)
  const textOf = (value: number): string => valueText(value, graph.unit)
  const groups = overlappingSeries(graph.series, height)
  const shapes = groups.slice(0, shapesMax).map((group) => {
    const shape = shapeText(middleOf(group), height, { t, valueText: textOf, timeText: timeAt })
    const names = shortList(
      t,
      group.map((series) => series.name || name),
      namesMax,
    )
    const isAll = groups.length === 1 && group.length > 1
    const isMean = group.some(({ values }) => String(values) !== String(group[0]?.values))
    return t(isMean ? "graph>mean" : "graph>series", {
      names: isAll ? t("graph>all", { count: group.length, names }) : names,
      shape,
    })
  })
  const others = groups.slice(shapesMax).flat().length
  const columns = groups.flatMap((group) => group.slice(0, 1)).concat(groups.flatMap((group) => group.slice(1)))
  const listed = graph.series.filter((series) => columns.indexOf(series) < tableSeriesMax)
  return {
    sentences: [
      t("range", { name, from: timeText(axis.from), until: timeText(axis.until) }),
      ...shapes,
      ...(others > 0 ? [t("graph>others", { count: others })] : []),
      ...markSentences(drawn, words),
    ],
    columns: [t("time"), ...listed.map((series) => series.name || t("graph>value"))],
    rows: tableIndexes(listed, axis.times.length, height).map((index) => [
      timeAt(index),
      ...listed.map(({ values }) => (values[index] == null ? t("noValue") : textOf(values[index]))),
    ]),
  }
}

/** Groups the lines that the eye takes for one. Those that change most come first. */
function overlappingSeries(all: readonly GraphSeries[], height: number): readonly (readonly GraphSeries[])[] {
  const overlaps = (a: GraphSeries, b: GraphSeries): boolean =>
    a.isLimit === b.isLimit &&
    // A line at zero is never mixed with one above it: "no errors" is a fact of its own.
    isZero(a) === isZero(b) &&
    a.values.every((value, i) => {
      const other = b.values[i] ?? null
      if (value === null || other === null) return value === other
      return Math.abs(value - other) <= 2 * toleranceOf(height)
    })
  const groups: GraphSeries[][] = []
  for (const series of all.toSorted((a, b) => spreadOf(b) - spreadOf(a))) {
    const group = groups.find((members) => members.every((member) => overlaps(member, series)))
    if (group) group.push(series)
    else groups.push([series])
  }
  return groups.map((group) => all.filter((series) => group.includes(series)))
}

const isZero = ({ values }: GraphSeries): boolean => !values.some(Boolean)

function spreadOf({ values }: GraphSeries): number {
  const present = values.filter((value) => value !== null)
  return present.length === 0 ? -1 : Math.max(...present) - Math.min(...present)
}

/** The mean of lines that have their gaps in the same places. */
const middleOf = (group: readonly GraphSeries[]): Samples =>
  (group[0]?.values ?? []).map((first, i) =>
    first === null ? null : group.reduce((sum, { values }) => sum + (values[i] ?? 0), 0) / group.length,
  )

/** The ends and the turns of the lines, thinned out evenly if there are too many. */
function tableIndexes(series: readonly GraphSeries[], length: number, height: number): readonly number[] {
  if (length === 0) return []
  const turns = series.flatMap(({ values }) =>
    phasesOf(values, height).flatMap(({ type, from, until }) => (type === "gap" ? [] : [from, until])),
  )
  const indexes = [...new Set([0, ...turns, length - 1])].toSorted((a, b) => a - b)
  const stride = Math.ceil(indexes.length / (tableRowsMax - 1))
  return indexes.filter((_, i) => i % stride === 0 || i === indexes.length - 1)
}

function markSentences({ axis, marks }: DrawnGraph, { t, timeText }: GraphWords): readonly string[] {
  const releases = (["releases", "commits"] as const).flatMap((type) => {
    const times = axis.releases.filter(({ workload }) => (workload === "") === (type === "commits"))
    const texts = times.map(({ at }) => timeText(at))
    return texts.length === 0 ? [] : [t(`graph>${type}`, { count: texts.length, times: shortList(t, texts, marksMax) })]
  })
  const labelled = marks.flatMap(({ at, label }) => (label ? [t("at", { text: label, time: timeText(at) })] : []))
  return labelled.length === 0 ? releases : [...releases, t("graph>marks", { marks: shortList(t, labelled, marksMax) })]
}
