// The part of a figure that is known before any run: its axis, its results and its size.
import { toSeconds } from "../history/intervals.ts"
import type { ExperimentPlan, PlannedRow } from "../scenarios/script/experiment-plan.ts"
import type { ReadoutSpec } from "../scenarios/script/figure.ts"
import type { WrittenScript } from "../scenarios/script/written.ts"
import type { FigurePlan, GoalBand, ResultPlan, RowSize } from "./contract.ts"

const failedRequests = /^traffic\(['"]([^'"]*)['"]\)\.failed$/

/** `source` is the experiment's text before its placeholders were filled in. */
export function planFigure(plan: ExperimentPlan, script: WrittenScript, source: string): FigurePlan {
  const { window, band, rows } = plan.spec
  const streams = [...(script.traffic ?? []), ...(script.timeline ?? []).flatMap((step) => step.do?.traffic ?? [])]
  const drawnStreams = rows?.flatMap(({ requests }) => requests ?? []) ?? streams.map(({ name }) => name)
  const showsRequests = drawnStreams.length > 0
  const failed = { type: "failed", unit: "", ...(rows && { streams: drawnStreams }) } as const
  const countsAll = (expression: string): boolean =>
    showsRequests && drawnStreams.every((name) => failedRequests.exec(expression)?.[1] === name)
  const bounds = boundsIn(script, source)
  const readouts = (plan.spec.readouts ?? []).map((readout, i): ResultPlan => {
    const { label, says, goal = bandOf(bounds.filter((bound) => isAbout(bound, readout))) } = readout
    // Among several streams, only the author's label says whose requests these are.
    const countsFailures = countsAll(readout.value ?? "")
    return {
      ...(countsFailures ? failed : { type: "readout" }),
      readout: i,
      label,
      unit: plan.measures[i]?.unit ?? "",
      ...(says && { says: typeof says === "string" ? { other: says } : says }),
      ...(goal && { goal }),
    }
  })
  const goal = bandOf(bounds.filter(({ subject }) => countsAll(subject)))
  const addsFailures = showsRequests && !plan.spec.readouts?.some(({ value = "" }) => failedRequests.test(value))
  const results: ResultPlan[] = [...(addsFailures ? [{ ...failed, ...(goal && { goal }) }] : []), ...readouts]
  const [line] = plan.rows.find((row) => sizeOf(row) === "plot")?.lines ?? []
  if (line && readouts.length === 0) results.push({ type: "plotMean", label: line.label, unit: line.unit })
  const automatic: readonly RowSize[] = plan.rows.length > 0 ? ["pods"] : ["pods", "lane"]
  const onAxis = (time: number): number => toSeconds(time - (window?.from ?? 0))
  return {
    axis: { from: 0, until: onAxis(window?.until ?? plan.duration) },
    ...(band && { band: { label: band.label, from: onAxis(band.from), until: onAxis(band.until) } }),
    results: addsFailures || readouts.length > 0 ? results : [...results, { type: "readyMean", unit: "" }],
    goals: (script.goals ?? []).map(({ name, title = name.replaceAll("-", " ") }) => title),
    rows: [
      ...(rows ? [] : [...(showsRequests ? (["requests"] as const) : []), ...automatic]),
      ...plottedRows(plan).map(sizeOf),
    ],
  }
}

/** The author's rows. Plain entries of `plots` with the same unit share a scale, and so they share a row. */
export function plottedRows({ rows, spec }: ExperimentPlan): readonly PlannedRow[] {
  if (spec.rows) return rows
  const isPlain = (row: PlannedRow): boolean => Boolean(row.spec.unit) && !row.spec.lines && !row.threshold
  return rows.flatMap((row) => {
    const peers = rows.filter((each) => isPlain(row) && isPlain(each) && each.spec.unit === row.spec.unit)
    if (peers.length < 2 || peers.length > 3) return [row]
    return peers[0] === row ? [{ ...row, spec: { label: "" }, lines: peers.flatMap(({ lines }) => lines) }] : []
  })
}

function sizeOf({ spec, lines: [line] }: PlannedRow): RowSize {
  if (spec.bins) return "bins"
  if (spec.requests !== undefined) return "requests"
  if (spec.pods !== undefined) return "pods"
  // It is one lane, but the only one that matters on so short an axis.
  if (spec.throttling !== undefined) return "plot"
  const type = line?.expression.type
  return !line || spec.colors || type === "string" || type === "bool" ? "lane" : "plot"
}

/** A goal of the form `SUBJECT <= 12`. */
interface Bound {
  readonly subject: string
  readonly isAlways: boolean
  readonly band: GoalBand
}

function boundsIn({ goals = [] }: WrittenScript, source: string): readonly Bound[] {
  return goals.flatMap(({ expect = "", mode = "AtEnd", since, within }): Bound[] => {
    const [, subject, comparison = "", operator, limit] = /^(.+?) *((<=|>=|==) *(\d+(?:\.\d+)?))$/.exec(expect) ?? []
    const coversRun = (mode === "AtEnd" || mode === "Always") && since === undefined && within === undefined
    // A limit that is not in the source comes from a placeholder, and differs from run to run.
    if (subject === undefined || !coversRun || !source.includes(comparison)) return []
    const band = {
      ...(operator !== "<=" && { atLeast: Number(limit) }),
      ...(operator !== ">=" && { atMost: Number(limit) }),
    }
    return [{ subject, isAlways: mode === "Always", band }]
  })
}

function isAbout({ subject, isAlways, band }: Bound, { value, min, max }: ReadoutSpec): boolean {
  if (!isAlways) return subject === value
  return (subject === min && band.atLeast !== undefined) || (subject === max && band.atMost !== undefined)
}

/** The values that lie within all bounds. */
function bandOf(bounds: readonly Bound[]): GoalBand | undefined {
  if (bounds.length === 0) return undefined
  const atLeast = Math.max(...bounds.flatMap(({ band }) => band.atLeast ?? []))
  const atMost = Math.min(...bounds.flatMap(({ band }) => band.atMost ?? []))
  return { ...(Number.isFinite(atLeast) && { atLeast }), ...(Number.isFinite(atMost) && { atMost }) }
}
