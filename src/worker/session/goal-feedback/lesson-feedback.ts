// Answers the page's question about an attempt at a lesson's task, without making the learner wait for long.
import { textAt } from "../../../core/base/json-path.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { Input } from "../../../core/sim/recording.ts"
import type { Reason } from "../../../teaching/diagnosis/cause.ts"
import { valuesToFind } from "../../../teaching/lessons/giveaways.ts"
import { groupAt } from "../../../teaching/lessons/lesson-state.ts"
import { givenCode, type LessonTask } from "../../../teaching/lessons/task-text.ts"
import type { Comparison } from "../../../teaching/why/solution/comparison.ts"
import type { Sliced } from "../../../teaching/why/solution/smallest.ts"
import type { GoalReport } from "../../protocol/scenario.ts"
import type { SessionState } from "../session-state.ts"
import { isAnswer, isGiven, type Action } from "./attempts.ts"
import { unlessBroken, workOf } from "./difference-search.ts"
import { compareAttempt, findTypo, resemblesSolution } from "./lesson-comparison.ts"
import { failureOf } from "./review-commands.ts"

interface Search {
  readonly goal: string
  readonly lastAnswer: Input
  readonly work: Promise<Sliced<Comparison | undefined>>
  result?: Comparison | undefined
}

/** After this time the report goes without the comparison, and the next question resumes the search. */
const timeoutMillis = 10_000

/** Each session's latest search. */
const searches = new WeakMap<SessionState, Search>()

/** `actions` are those since the task began. */
export async function compareWithLesson(
  state: SessionState,
  task: LessonTask,
  goal: string,
  actions: readonly Action[],
): Promise<Pick<GoalReport, "comparison" | "valuesToFind">> {
  const isOpen = state.observed.scenarioRuns.view?.goals.find(({ name }) => name === goal)?.state === "open"
  // In a checklist, the work on one requirement would look like a mistake in another.
  const canTry = isOpen && groupAt(task, task.position).length === 1
  const comparison =
    state.policy.can.getAdviceOnCluster &&
    ((canTry && (await searchIn(state, task, goal, actions))) || findTypo(actions, task))
  const entered = actions.flatMap(({ input: { body } }) =>
    Object.values(body).filter((value) => typeof value === "string"),
  )
  return { valuesToFind: valuesToFind(task, entered.join(" ")), ...(comparison && { comparison }) }
}

/** Other errors, such as a timeout, may be what the learner was looking for. */
const usageError = /not simulated|unknown|unrecognized|invalid|usage/i

/** The error of the learner's last command, if that was their version of one of the solution's. */
export function failedVariant(kernel: Kernel, task: LessonTask, last: Action): readonly Reason[] {
  const isOwn = !isGiven(last, givenCode(task)) && resemblesSolution(last, task)
  return isOwn ? failureOf(kernel, last).filter(({ about }) => usageError.test(textAt(about, "error"))) : []
}

async function searchIn(
  state: SessionState,
  task: LessonTask,
  goal: string,
  actions: readonly Action[],
): Promise<Comparison | undefined> {
  const lastAnswer = actions.findLast((action) => isAnswer(action) || resemblesSolution(action, task))?.input
  if (!lastAnswer || state.history.local.kernel.setup.owns) return undefined
  const known = searches.get(state)
  const isKnown = known?.goal === goal && known.lastAnswer === lastAnswer
  const start = async (): Search["work"] => unlessBroken(compareAttempt(await workOf(state, actions), task, goal))
  const search: Search = isKnown ? known : { goal, lastAnswer, work: start() }
  searches.set(state, search)
  const deadline = state.env.wallMillis() + timeoutMillis
  const work = await search.work
  while (!state.isStopped && searches.get(state) === search && state.env.wallMillis() < deadline) {
    const step = work.next()
    if (step.done) return (search.result ??= step.value)
    await state.soon()
  }
  return undefined
}
