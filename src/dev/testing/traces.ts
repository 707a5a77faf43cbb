import { assert } from "../../core/base/assert.ts"
import { exclusionOf, compare } from "./traces/compare.ts"
import { simulate } from "./traces/simulate.ts"
import { readRecording } from "./traces/recording.ts"
import { lineOf, type Mark, type Trace } from "./traces/row.ts"
import type { MarkAction, TraceScenario } from "./traces/scenario.ts"

export { nodeBack, nodeKilled } from "./traces/scenarios.ts"
export { pods } from "./traces/pods.ts"
export { workloads } from "./traces/workloads.ts"

/**
 * How well a simulated scenario agrees with its recording from a real cluster. They are compared in rows, one for each
 * API write.
 */
export interface Report {
  readonly rows: number
  /** The percentage of rows that agree. */
  readonly agreeing: number
  readonly excused: readonly string[]
  /** Disagreements that no known deviation explains. */
  readonly unexcused: readonly string[]
  /** Rows that are not counted, because they change only things that are not simulated. */
  readonly uncounted: readonly string[]
  /** Known deviations that no longer match any disagreement. */
  readonly stale: readonly string[]
  /**
   * The reasons in the scenario's `absent` list (things that are not simulated) that are still needed: without their
   * entries, more rows would disagree.
   */
  readonly neededReasons: readonly string[]
}

/** Runs a scenario and compares it with its recording. */
export function compareWithRecording(scenario: TraceScenario): Report {
  const read = readRecording(scenario.name, scenario.setup?.standIns)
  const recorded = { ...read, marks: marksOf(scenario, read) }
  const simulated = simulate(scenario, recorded.marks, read.replayedWrites)
  const { rows, disagreements, uncounted } = compare(scenario, recorded, simulated)
  const isNeeded = (why: string): boolean => {
    const absent = scenario.absent.filter((other) => other.why !== why)
    return compare({ ...scenario, absent }, recorded, simulated).disagreements.length > disagreements.length
  }
  const deviations = disagreements.map(({ row }) => scenario.deviations.find((deviation) => deviation.rows(row)))
  return {
    rows,
    agreeing: ((rows - disagreements.length) * 100) / rows,
    excused: disagreements.flatMap(({ row, problem }, i) =>
      deviations[i] ? [`${lineOf(row)} — ${problem}: ${deviations[i].why}`] : [],
    ),
    unexcused: disagreements.flatMap(({ row, problem }, i) => (deviations[i] ? [] : [`${lineOf(row)} — ${problem}`])),
    uncounted: uncounted.map((row) => `${lineOf(row)} — ${exclusionOf(row, scenario)?.why}`),
    stale: scenario.deviations.flatMap((deviation) => (deviations.includes(deviation) ? [] : [deviation.why])),
    neededReasons: [...new Set(scenario.absent.map(({ why }) => why))].filter(isNeeded),
  }
}

/**
 * The marks (labelled points in time) of the recording up to the scenario's end, plus those that only the scenario
 * defines. Each must be mapped to an action, be a `kubectl get` or `describe`, or be listed in `omitted`. This is not
 * checked for a scenario with a `setup`, whose kubectl writes are replayed instead.
 */
function marksOf({ actions, omitted, until, name, setup }: TraceScenario, { marks, rows }: Trace): readonly Mark[] {
  const named = actions.flatMap((action): Mark[] => {
    if (marks.some(({ text }) => text === action.mark)) return []
    const row = "row" in action ? rows.find(action.row) : undefined
    assert(row, `the recording ${name} has no row that matches: ${action.mark}`)
    return [{ t: row.t, text: action.mark }]
  })
  const all = [...marks, ...named].toSorted((a, b) => a.t - b.t)
  const end = all.filter(({ text }) => text === until.mark)[until.nth - 1]
  assert(end, `the recording ${name} has no mark ${until.mark}`)
  const counted = all.slice(0, all.indexOf(end) + 1)
  if (!setup)
    for (const { text } of counted)
      assert(
        isMapped(text, actions) || Object.keys(omitted).some((key) => matchesKey(text, key)),
        `the scenario ${name} defines no action for: ${text}`,
      )
  return counted
}

/** Whether a mark's text matches a key: exactly, or for a kubectl command by its verb, as in "kubectl get". */
const matchesKey = (text: string, key: string): boolean =>
  text === key ||
  (text.startsWith("$ kubectl ") && text.replace(/^\$ kubectl (-n \S+ )?/, "kubectl ").startsWith(`${key} `))

const isMapped = (text: string, actions: readonly MarkAction[]): boolean =>
  actions.some(({ mark }) => mark === text) || matchesKey(text, "kubectl get") || matchesKey(text, "kubectl describe")
