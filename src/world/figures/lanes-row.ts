import { groupBy } from "../../core/base/group.ts"
import type { Delay, HistoryMark, Lane, PodStack } from "../history/contract.ts"
import { joinAdjacent, overlaps } from "../history/intervals.ts"
import type { FigureLane, FigureSpan, LanesRow } from "./contract.ts"
import type { TimeFrame } from "./frame.ts"
import { versionIndexOf } from "./version-index.ts"

/** The most times of failed requests that a lane keeps. */
const failedTicksMax = 150
/** The object of a stopped Pod is normally removed within this time. */
const removalSeconds = 2

export const groupName = (group: string): string => group.slice(group.lastIndexOf("/") + 1)

/** A Pod without a controller is grouped by its namespace. */
export const isBarePod = ({ group }: Lane): boolean => group.startsWith("namespaces/")

export function lanesRow(key: string, of: LanesRow["of"], lanes: readonly Lane[], frame: TimeFrame): LanesRow {
  const inOrder = lanes.flatMap(({ spans }) => spans).toSorted((a, b) => a.from - b.from)
  const versions = [...new Set(inOrder.map(({ version }) => version))]
  // A bracket around failed probes would only repeat their marks.
  const delays = longestDelays(
    lanes
      .flatMap((lane) => lane.delays)
      .filter((each) => each.type !== "probeFailures" && overlaps(each, frame.window)),
  )
  const drawn = lanes.map((lane) => figureLane(lane, versions.length > 1 ? versions.at(-1) : undefined, frame))
  return {
    type: "lanes",
    key,
    of,
    lanes: drawn.filter(({ spans, outages }) => spans.length > 0 || outages),
    ...(delays.length > 0 && { delays: delays.map((each) => frame.interval(each)) }),
  }
}

export const figureSpans = (spans: readonly FigureSpan[], frame: TimeFrame): readonly FigureSpan[] =>
  joinAdjacent(
    frame.intervals(spans.map(storedSpan)),
    (a, b) => a.state === b.state && a.look === b.look && a.age === b.age && a.versionIndex === b.versionIndex,
  )

function storedSpan(span: FigureSpan): FigureSpan {
  const { from, until, state, look, age } = span
  const stored = { from, until, state, look, ...(age && { age }) }
  const versionIndex = versionIndexOf(span)
  return versionIndex === undefined || versionIndex === versionIndexOf(stored) ? stored : { ...stored, versionIndex }
}

function figureLane(lane: Lane, newest: string | undefined, frame: TimeFrame): FigureLane {
  const spans = workingSpans(lane).map((span): FigureSpan =>
    newest !== undefined && span.look === "ready" ? { ...span, age: span.version === newest ? "new" : "old" } : span,
  )
  const marks = frame.events(lane.marks.filter((mark) => !isRoutine(mark, lane)).map(({ at, type }) => ({ at, type })))
  const outages = frame.intervals(lane.failures.map(({ from, until }) => ({ from, until })))
  const failures = frame.events(lane.requests.filter(({ failed }) => failed > 0).map(({ from }) => ({ at: from })))
  const tick = (frame.axis.until - frame.axis.from) / failedTicksMax
  const failedAt = [...groupBy(failures, ({ at }) => String(Math.floor(at / tick))).values()].flatMap(
    ([first]) => first?.at ?? [],
  )
  return {
    ...(lane.type === "pod" && lane.group.startsWith("statefulsets/") && { name: lane.name }),
    spans: figureSpans(spans, frame),
    ...(marks.length > 0 && { marks }),
    ...(outages.length > 0 && { outages }),
    ...(failedAt.length > 0 && { failedAt }),
  }
}

/** Nearly every Pod fails its readiness probe while it starts, and gets SIGTERM as soon as it is deleted. */
function isRoutine({ type, at }: HistoryMark, { spans, delays, requests, marks }: Lane): boolean {
  if (type === "readiness") return at < (spans.find(({ look }) => look === "ready")?.from ?? -Infinity)
  if (type !== "sigterm") return false
  const losesRequests = requests.some(({ failed, until }) => failed > 0 && until >= at)
  const isDelayed = delays.some((delay) => delay.type === "preStop")
  return marks.some((mark) => mark.type === "restart") || !(losesRequests || isDelayed)
}

/** A deleted Pod's bar ends with its containers. A Job's Pod serves no requests, so "Ready" would say little. */
function workingSpans({ type, group, spans }: Lane): Lane["spans"] {
  if (type !== "pod") return spans
  const isJob = /^(cron)?jobs\//.test(group)
  return spans
    .filter(
      ({ look, state, from, until }) =>
        look !== "terminating" || state === "Terminating" || until - from > removalSeconds,
    )
    .map((span) => (isJob && span.look === "ready" ? { ...span, state: "Running" } : span))
}

/** Of delays that are about equally long, the first is kept, so that its label stays in place from run to run. */
function longestDelays(delays: readonly Delay[]): readonly Delay[] {
  const lengthOf = ({ from, until }: Delay): number => Math.round(until - from)
  const sorted = delays.toSorted((a, b) => lengthOf(b) - lengthOf(a) || a.from - b.from)
  return [...groupBy(sorted, ({ type }) => type).values()]
    .flatMap(([longest]) => longest ?? [])
    .toSorted((a, b) => (a.type < b.type ? 1 : -1))
}

/** A folded history has only counts of a large workload. Each lane then stands for a place in the stack. */
export function lanesOfStack({ steps }: PodStack, frame: TimeFrame): readonly FigureLane[] {
  const columns = steps.map(({ from, until, counts }) =>
    counts.flatMap(({ count, ...kind }) => Array.from({ length: count }, () => ({ from, until, ...kind }))),
  )
  return Array.from({ length: Math.max(0, ...columns.map(({ length }) => length)) }, (_, place) => ({
    spans: figureSpans(
      columns.flatMap((column) => column[place] ?? []),
      frame,
    ),
  }))
}
