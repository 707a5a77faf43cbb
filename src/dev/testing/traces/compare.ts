import { alignSiblings, netEffects } from "./load.ts"
import { pair, type Pair } from "./pair.ts"
import { lineOf, type Mark, type Row, type Trace } from "./row.ts"
import type { NotSimulated, Range, PeriodicRows, TraceScenario } from "./scenario.ts"

/** Rows (API writes) that were recorded at least this far apart must have the same order in the simulation. */
const orderMillis = 100
/** The tolerance for a delay is at least `slackMillis`, and at least `slackFraction` of the recorded delay. */
const slackMillis = 250
const slackFraction = 0.05

export interface Disagreement {
  /** The recorded row, or the simulated one if the recording has none. */
  readonly row: Row
  readonly problem: string
}

export interface Comparison {
  /** The number of counted recorded rows, plus the simulated rows that the recording lacks. */
  readonly rows: number
  readonly disagreements: readonly Disagreement[]
  /** Recorded rows that concern only things that are not simulated. */
  readonly uncounted: readonly Row[]
}

/**
 * Compares the API writes of a simulation with those recorded on a real cluster. Both traces have the same marks, the
 * labelled points in time from which delays are measured.
 */
export function compare(scenario: TraceScenario, recorded: Trace, simulatedTrace: Trace): Comparison {
  const { loadMillis } = scenario
  const ours = loadMillis === undefined ? simulatedTrace : alignSiblings(recorded, simulatedTrace)
  const end = (trace: Trace): number => trace.marks.at(-1)?.t ?? 0
  const settled = (rows: readonly Row[]): readonly Row[] =>
    loadMillis === undefined ? rows : netEffects(rows, loadMillis)
  const counted = (trace: Trace): readonly Row[] =>
    settled(trace.rows)
      .filter((row) => row.t <= end(trace) && scenario.rows(row))
      .map((row) => withoutAbsent(scenario.normalize?.(row) ?? row, scenario))
  const all = counted(recorded)
  const uncounted = all.filter((row) => exclusionOf(row, scenario))
  const sides = {
    recorded: all.filter((row) => !uncounted.includes(row)),
    ours: counted(ours).filter((row) => !isIgnored(row, scenario)),
  }
  const periodic = scenario.periodicRows.flatMap((pattern) =>
    comparePeriodic(pattern, scenario, sides, { recorded, ours }),
  )
  const isPeriodic = (row: Row): boolean => scenario.periodicRows.some((pattern) => matchesPeriod(pattern, row))
  const single = {
    recorded: sides.recorded.filter((row) => !isPeriodic(row)),
    ours: sides.ours.filter((row) => !isPeriodic(row)),
  }
  const pairs = pairsOf(single.recorded, single.ours)
  const both = pairs.flatMap(({ recorded, simulated, same }) =>
    recorded && simulated && same ? [{ recorded, simulated }] : [],
  )
  const late = both.flatMap(({ recorded: recordedItem, simulated }) =>
    checkDelay(recordedItem, simulated, scenario, recorded.marks, ours.marks),
  )
  const disagreements = [...periodic, ...pairs.flatMap(checkPair), ...late, ...checkOrder(both, scenario)]
  const extra = pairs.filter(({ recorded }) => !recorded).length
  return {
    rows: sides.recorded.length + extra,
    disagreements: firstOfEach(disagreements).toSorted((a, b) => a.row.t - b.row.t),
    uncounted,
  }
}

/** Removes the fields that are not simulated from a row, unless that would leave it with no fields. */
function withoutAbsent(row: Row, scenario: TraceScenario): Row {
  const fields = row.fields.filter((field) => !isAbsent(field, scenario))
  return fields.length === 0 ? row : { ...row, fields }
}

const matchesField = (field: string, each: NotSimulated): boolean =>
  "name" in each && field.replace(/^[+-]/, "").startsWith(each.name)
const isAbsent = (field: string, { absent }: TraceScenario): boolean => absent.some((each) => matchesField(field, each))
const isIgnored = (row: Row, { absent }: TraceScenario): boolean =>
  absent.some((each) => "rows" in each && each.rows(row))

/** The reason why a row is not counted, if any. */
export const exclusionOf = (row: Row, { absent }: TraceScenario): NotSimulated | undefined =>
  absent.find((each) => ("rows" in each ? each.rows(row) : row.fields.some((field) => matchesField(field, each))))

/** The key that rows are grouped by. It includes the text, because Events about one object may come in any order. */
const groupKeyOf = ({ resource, object, text }: Row): string => `${resource} ${object} ${text}`

/** The content that must match, in the same sequence, within each group. */
const contentOf = ({ who, verb, subresource, fields, text }: Row): string =>
  JSON.stringify([who, verb, subresource, fields, text])

function pairsOf(recorded: readonly Row[], ours: readonly Row[]): readonly Pair<Row>[] {
  const groupKeys = [...new Set([...recorded, ...ours].map(groupKeyOf))]
  const rowsIn = (rows: readonly Row[], groupKey: string): readonly Row[] =>
    rows.filter((row) => groupKeyOf(row) === groupKey)
  return groupKeys.flatMap((groupKey) => pair(rowsIn(recorded, groupKey), rowsIn(ours, groupKey), contentOf))
}

function checkPair({ recorded, simulated, same }: Pair<Row>): readonly Disagreement[] {
  if (same) return []
  if (recorded && simulated) return [{ row: recorded, problem: `here ${differenceOf(recorded, simulated)}` }]
  const row = recorded ?? simulated
  return row ? [{ row, problem: recorded ? "missing here" : "only here" }] : []
}

function differenceOf(recorded: Row, simulated: Row): string {
  const more = simulated.fields.filter((field) => !recorded.fields.includes(field))
  const fewer = recorded.fields.filter((field) => !simulated.fields.includes(field))
  const fields = [...more.map((field) => `also ${field}`), ...fewer.map((field) => `not ${field}`)].join(", ")
  return `it is: ${lineOf(simulated).trim()}${fields && ` (${fields})`}`
}

function checkDelay(
  recorded: Row,
  simulated: Row,
  { ranges, loadMillis }: TraceScenario,
  recordedMarks: readonly Mark[],
  ourMarks: readonly Mark[],
): readonly Disagreement[] {
  const range = ranges.find(({ rows }) => rows(recorded))
  const since = recordedMarks.findLastIndex((mark) => mark.t <= recorded.t && (!range || mark.text === range.since))
  const delay = recorded.t - (recordedMarks[since]?.t ?? 0)
  const ourDelay = simulated.t - (ourMarks[since]?.t ?? 0)
  const [min, max] = boundsOf(delay, range, loadMillis)
  if (ourDelay >= min && ourDelay <= max) return []
  return [
    {
      row: recorded,
      problem: `${ourDelay.toFixed(0)} ms after "${recordedMarks[since]?.text ?? "the beginning"}", not ${min.toFixed(0)} to ${max.toFixed(0)}`,
    },
  ]
}

function boundsOf(delay: number, range: Range | undefined, loadMillis = 0): readonly [min: number, max: number] {
  if (range) return [range.secondsMin * 1_000, range.secondsMax * 1_000]
  const slack = Math.max(slackMillis, loadMillis, delay * slackFraction)
  return [delay - slack, delay + slack]
}

/** Rows that are well apart in the recording must have the same order in the simulation. */
function checkOrder(
  both: readonly { readonly recorded: Row; readonly simulated: Row }[],
  { loadMillis = 0 }: TraceScenario,
): readonly Disagreement[] {
  return both.flatMap(({ recorded, simulated }) => {
    const overtaken = both.find(
      (earlier) =>
        recorded.t - earlier.recorded.t >= Math.max(orderMillis, loadMillis) &&
        simulated.t <= earlier.simulated.t &&
        !areIndependent(earlier.recorded, recorded),
    )
    return overtaken ? [{ row: recorded, problem: `comes before: ${lineOf(overtaken.simulated).trim()}` }] : []
  })
}

/**
 * Whether two rows may come in either order. Kubelets of different nodes run independently, and node names are removed
 * from the rows, so this holds for any kubelet writes to different objects.
 */
const areIndependent = (a: Row, b: Row): boolean => a.who === "kubelet" && b.who === "kubelet" && a.object !== b.object

function matchesPeriod({ rows, millisMin, millisMax }: PeriodicRows, row: Row): boolean {
  return rows(row) && row.gap !== undefined && row.gap >= millisMin && row.gap <= millisMax + slackMillis
}

/**
 * Checks the rows that repeat periodically. Between two marks that send an input, each object's count may differ from
 * the recording by one, because the phase is arbitrary. If the recording has no such row in an interval longer than the
 * period, the simulation must have none either.
 */
function comparePeriodic(
  pattern: PeriodicRows,
  { actions }: TraceScenario,
  sides: { readonly recorded: readonly Row[]; readonly ours: readonly Row[] },
  traces: { readonly recorded: Trace; readonly ours: Trace },
): readonly Disagreement[] {
  const isCut = (mark: Mark): boolean => actions.some((action) => "input" in action && action.mark === mark.text)
  const cuts = [
    -1,
    ...traces.recorded.marks.flatMap((mark, i) => (isCut(mark) ? [i] : [])),
    traces.recorded.marks.length - 1,
  ]
  const periodic = {
    recorded: sides.recorded.filter((row) => matchesPeriod(pattern, row)),
    ours: sides.ours.filter((row) => matchesPeriod(pattern, row)),
  }
  const groupKeys = [...new Set([...periodic.recorded, ...periodic.ours].map(groupKeyOf))]
  return cuts.slice(1).flatMap((cut, i) =>
    groupKeys.flatMap((groupKey) => {
      const [recorded, simulated] = [
        within(periodic.recorded, traces.recorded.marks),
        within(periodic.ours, traces.ours.marks),
      ]
      const span = (traces.recorded.marks[cut]?.t ?? 0) - (traces.recorded.marks[cuts[i] ?? -1]?.t ?? 0)
      const most = recorded.length === 0 && span > pattern.millisMax ? 0 : recorded.length + 1
      if (simulated.length >= recorded.length - 1 && simulated.length <= most) return []
      const problem = `${simulated.length} times here, ${recorded.length} times there, before "${traces.recorded.marks[cut]?.text}"`
      return (recorded.length > 0 ? recorded : simulated).map((row) => ({ row, problem }))

      function within(rows: readonly Row[], marks: readonly Mark[]): readonly Row[] {
        return rows.filter(
          (row) =>
            groupKeyOf(row) === groupKey && row.t > (marks[cuts[i] ?? -1]?.t ?? -1) && row.t <= (marks[cut]?.t ?? 0),
        )
      }
    }),
  )
}

const firstOfEach = (disagreements: readonly Disagreement[]): readonly Disagreement[] => [
  ...new Map(disagreements.toReversed().map((each) => [each.row, each])).values(),
]
