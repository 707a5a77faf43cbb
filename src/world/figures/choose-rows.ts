// Which rows a figure shows if its author has not chosen any.
import type { Interval } from "../history/contract.ts"
import type { Drawing, FigureRow } from "./contract.ts"
import { looksAlike } from "./look-alike.ts"

export const rowIn = (drawing: Drawing | undefined, key: string): FigureRow | undefined =>
  drawing?.rows.find((row) => row.key === key)

/** The keys of at most `max` rows, in the order of the drawings: above all those that differ between them. */
export function chooseRows(drawings: readonly Drawing[], axis: Interval, max: number): readonly string[] {
  const keys = [...new Set(drawings.flatMap(({ rows }) => rows.map(({ key }) => key)))]
  const ranked = keys
    .map((key) => ({
      key,
      interest: interestOf(
        drawings.map((each) => rowIn(each, key)),
        axis,
      ),
    }))
    .toSorted((a, b) => b.interest - a.interest)
  const chosen = ranked.filter(({ interest }, i) => i < max && (interest >= weights.eventful || i === 0))
  return keys.filter((key) => chosen.some((each) => each.key === key))
}

const weights = { authored: 16, differs: 4, eventful: 3, requests: 3, pods: 2, node: 1 } as const

function interestOf(versions: readonly (FigureRow | undefined)[], axis: Interval): number {
  const rows = versions.filter((row) => row !== undefined)
  const [row] = rows
  if (!row || row.label !== undefined || (row.type === "lanes" && row.of === "value")) return weights.authored
  const subject = row.type === "lanes" ? row.of : row.type
  // These repeat what their Pods show, unless a controller cannot create any.
  if (subject === "service" || (subject === "workload" && !rows.some(hasFailure))) return 0
  return (
    (versions.every((each) => each && looksAlike(row, each, axis)) ? 0 : weights.differs) +
    (rows.some((each) => isEventfulRow(each, axis)) ? weights.eventful : 0) +
    (subject === "requests" || subject === "node" ? weights[subject] : subject.startsWith("pod") ? weights.pods : 0)
  )
}

const hasFailure = (row: FigureRow): boolean =>
  row.type === "lanes" && row.lanes.some(({ spans }) => spans.some(({ look }) => look === "failed"))

function isEventfulRow(row: FigureRow, axis: Interval): boolean {
  if (row.type !== "lanes") return row.type !== "requests" || row.bursts.length > 0
  return row.lanes.some(
    ({ spans, marks, outages, failedAt }) =>
      (marks ?? outages ?? failedAt) !== undefined ||
      spans.some(({ from, look }) => from > axis.from || (look !== "ready" && look !== "completed")),
  )
}
