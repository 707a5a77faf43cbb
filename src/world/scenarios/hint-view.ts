import { plus, type Micros } from "../../core/base/time.ts"
import { initialGoalState, isDecided } from "./goals.ts"
import { levelHint } from "./inputs.ts"
import type { Knowledge } from "./knowledge.ts"
import type { RunState } from "./run-state.ts"
import type { Scenario } from "./script/scenario.ts"

export type HintView = {
  /** The hint's index in the script, which is sent to open it. */
  readonly hint: number
  readonly goal: string | undefined
  readonly cost: number
  /** The level of knowledge to which it raises the page. */
  readonly reveals?: Knowledge
  /** Undefined until the hint is opened. */
  readonly text: string | undefined
}

type Hinted = Pick<Scenario, "hints" | "past" | "knowledge" | "diagnosis" | "taskList">

/** The script's hints that are offered or open, and the level hint once it is open. */
export function viewHints(runState: RunState, scenario: Hinted, now: Micros, pointsMax: number): readonly HintView[] {
  const own = scenario.hints.flatMap(({ goal, cost, reveals, text }, hint): HintView[] => {
    if (!isOffered(runState, scenario, hint, now)) return []
    return [{ hint, goal, cost, ...(reveals && { reveals }), text: runState.hints.includes(hint) ? text : undefined }]
  })
  const level = runState.hints.includes(levelHint) ? levelHintOf(scenario, pointsMax) : undefined
  return level ? [...own, { ...level, text: "The diagram now shows the whole cluster." }] : own
}

/** The whole cluster usually shows the cause, so it costs as much as a built-in drill's hint that gives the answer. */
const levelHintPercent = 30

/** The hint that shows the whole cluster. Undefined if that is shown anyway, or if the author has set other terms. */
export function levelHintOf(
  { knowledge, diagnosis, taskList, hints }: Hinted,
  pointsMax: number,
): HintView | undefined {
  const hidesCluster = knowledge !== undefined && knowledge !== "Everything"
  if (!hidesCluster || diagnosis || taskList || hints.some(({ reveals }) => reveals)) return undefined
  const cost = Math.ceil((pointsMax * levelHintPercent) / 100)
  return { hint: levelHint, goal: undefined, cost, reveals: "Everything", text: undefined }
}

/**
 * Whether the hint at `index` is offered to the learner. A hint is offered once its delay has passed and the earlier
 * hints for its goal have been opened, until the goal is decided. An opened hint stays offered.
 */
function isOffered(
  { hints, startedAt, openedAt, goals }: RunState,
  scenario: Pick<Scenario, "hints" | "past">,
  index: number,
  now: Micros,
): boolean {
  const hint = scenario.hints[index]
  if (!hint || startedAt === undefined) return false
  if (hints.includes(index)) return true
  const goal = hint.goal === undefined ? undefined : (goals.get(hint.goal) ?? initialGoalState)
  const origin = scenario.past === undefined ? startedAt : openedAt
  const since = goal ? goal.openedAt : origin
  const earlier = scenario.hints.some((other, i) => i < index && other.goal === hint.goal && !hints.includes(i))
  return !earlier && !(goal && isDecided(goal)) && since !== undefined && now >= plus(since, hint.after)
}
