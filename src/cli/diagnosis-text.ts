import { viewHosts } from "../worker/observers/host-view.ts"
import { diagnoseGoal } from "../worker/session/goal-feedback/diagnose-goal.ts"
import type { HeadlessCluster } from "../world/cluster/headless-cluster.ts"
import { openCatalogue } from "../messages/catalogue.ts"
import { causesText, findingsText } from "../messages/explanation-text.ts"
import { diagnose } from "../teaching/diagnosis/diagnose.ts"
import { clusterSnapshot } from "../teaching/diagnosis/facts/snapshot.ts"
import { withReview } from "../worker/session/goal-feedback/review-attempt.ts"
import { micros } from "../core/base/time.ts"
import type { Input } from "../core/sim/recording.ts"
import { isAnswer, unobservedActions } from "../worker/session/goal-feedback/attempts.ts"
import type { Comparison } from "../teaching/why/solution/comparison.ts"
import { comparerOf, type CompareCheck } from "../worker/session/goal-feedback/solution-comparison.ts"
import { isComparable, taskOf } from "../worker/session/goal-feedback/task-checks.ts"
import { diagnoseCheck } from "../worker/session/goal-feedback/task-diagnosis.ts"
import { replay } from "../world/cluster/cluster.ts"
import { terminalAt } from "../world/cluster/hosts.ts"
import type { ScenarioRunView } from "../world/scenarios/view.ts"
import { runnerStateIn } from "../world/scenarios/run-state.ts"

/**
 * What "Why?" says about an object's current state, with nothing hidden. `key` is like "deployments/shop/web" or
 * "nodes/node-1".
 */
export function diagnosisText({ kernel }: HeadlessCluster, key: string): string {
  openCatalogue()
  return findingsText(diagnose(key, clusterSnapshot(kernel, viewHosts(kernel))))
}

export interface GoalFeedback {
  /** What a learner reads: the author's message, the finding and the diagnosis. */
  readonly why: string
  /** For a task's check, the expected values, which a learner gets on request. */
  readonly expected?: string
}

export function goalFeedback(cluster: HeadlessCluster, goal: string): GoalFeedback {
  const { kernel, scenarioRun: run, recording } = cluster
  if (!run) return { why: "" }
  const attempt = { kernel, actions: unobservedActions(kernel, recording.inputs), run, question: { goal } }
  const diagnosis = taskOf(run, goal)
    ? diagnoseCheck(attempt, compareWithSolution(cluster, run, goal))
    : withReview(diagnoseGoal(kernel, goal), attempt)
  const { text, trialText = "", causes, answer = "", comparison } = diagnosis
  const mistakes = comparison?.mistake ? [comparison.mistake.reason] : []
  openCatalogue()
  const message = runnerStateIn(kernel)?.runState?.goals.get(goal)?.why ?? ""
  const values = joined(answer, causesText(comparison?.correction ?? []))
  return {
    why: joined(message, text || trialText, causesText([...mistakes, ...causes])),
    ...(values !== "" && { expected: values }),
  }
}

const joined = (...texts: readonly string[]): string => texts.filter((text) => text !== "").join(" ")

/** For each cluster, the comparer of the task that was last asked about. */
const comparers = new WeakMap<HeadlessCluster, { readonly submission: string; readonly compare: CompareCheck }>()

function compareWithSolution(cluster: HeadlessCluster, run: ScenarioRunView, goal: string): Comparison | undefined {
  const task = taskOf(run, goal)
  const inputs = actionsIn(cluster, run)
  const actions = unobservedActions(cluster.kernel, inputs)
  if (!task || !inputs[0] || !actions.some(isAnswer) || !isComparable(run, goal)) return undefined
  const submission = `${task.name} ${cluster.now}`
  if (comparers.get(cluster)?.submission !== submission) {
    const world = replay(cluster.recording, micros(inputs[0].at - 1))
    const opening = "error" in world ? undefined : world.kernels[0]
    if (!opening) return undefined
    comparers.set(cluster, { submission, compare: comparerOf({ run, task, actions, opening, kernel: cluster.kernel }) })
  }
  const work = comparers.get(cluster)?.compare(goal)
  for (let step = work?.next(); step; step = work?.next()) if (step.done) return step.value
  return undefined
}

/** The learner's commands. Those of a solution file are the last steps of the timeline, and may fail. */
function actionsIn({ kernel, recording, topology }: HeadlessCluster, run: ScenarioRunView): readonly Input[] {
  const { script, steps } = runnerStateIn(kernel)?.runState ?? {}
  const timeline = script?.timeline ?? []
  const scripted = timeline.slice(timeline.findLastIndex(({ mayFail }) => mayFail !== true) + 1).flatMap((step) => {
    const { name, do: action } = step
    const { at, line = "" } = steps?.get(name) ?? {}
    const { node, stdin, shell } = typeof action?.run === "object" ? action.run : {}
    const to = terminalAt(node || undefined, kernel.hosts, topology)
    if (at === undefined || line === "" || to === undefined) return []
    const body = { type: "terminal/line", run: name, line, ...(stdin && { stdin }), ...(shell && { shell }) } as const
    return [{ at, number: 0, to, body }]
  })
  return [...recording.inputs, ...scripted]
    .filter(({ at, body }) => at >= (run.openedAt ?? run.begunAt) && !body.type.startsWith("play/"))
    .toSorted((a, b) => a.at - b.at)
}
