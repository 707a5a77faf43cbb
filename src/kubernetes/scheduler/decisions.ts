import { Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Decision, PluginScores } from "./cycle.ts"
import type { Rejection } from "./framework.ts"

/** Recent scheduling decisions, kept for explanations: the latest one for each Pod uid. */
export interface Decisions {
  readonly byPod: Table<string, DecisionRecord>
  readonly order: Table<number, string>
  next: number
}

/** A scheduling decision with all its scores and rejections. */
export interface DecisionRecord {
  readonly number: number
  readonly at: Micros
  /** The Pod's "namespace/name". */
  readonly pod: string
  readonly node: string
  readonly message: string
  readonly nominated: string
  readonly victims: readonly string[]
  readonly feasible: readonly string[]
  readonly scores: readonly PluginScores[]
  readonly totals: readonly number[]
  readonly rejections: Readonly<Record<string, Rejection>>
}

const recordsMax = 256

export const noDecisions = (): Decisions => ({ byPod: new Table(), order: new Table(), next: 0 })

/** Records a decision in place of the Pod's previous one, and drops the oldest record if there are too many. */
export function recordDecision(decisions: Decisions, uid: string, pod: string, at: Micros, decision: Decision): void {
  const { node = "", message, nominated = "", victims, feasible, scores, totals, rejections } = decision
  const previous = decisions.byPod.get(uid)
  if (previous) decisions.order.delete(previous.number)
  const number = decisions.next++
  // A shallow freeze is enough, because the long lists inside were frozen where they were built. Deep-freezing them
  // again would cost more than the decision itself.
  const record: DecisionRecord = {
    number,
    at,
    pod,
    node,
    message,
    nominated,
    feasible: Object.freeze(feasible),
    totals: Object.freeze(totals),
    victims: Object.freeze(victims.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)),
    scores: Object.freeze(scores.map((each) => Object.freeze(each))),
    rejections: Object.freeze(Object.fromEntries(rejections)),
  }
  decisions.byPod.set(uid, Object.freeze(record))
  decisions.order.set(number, uid)
  const oldest = decisions.order.first()
  if (decisions.order.size <= recordsMax || !oldest) return
  decisions.order.delete(oldest[0])
  decisions.byPod.delete(oldest[1])
}
