// Turns the lines of an attempt into a learner's actions.
import { unreachable } from "../../../core/base/assert.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import type { HostInput } from "../../../core/sim/inputs.ts"
import type { HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import { manualStepPrefix } from "../../../world/scenarios/fault-injection.ts"
import type { StepView } from "../../../world/scenarios/view.ts"
import { goalsIn, groupAt } from "../lesson-state.ts"
import type { Action } from "./actions.ts"
import { CheckFailure } from "./failure.ts"
import type { Learner } from "./learner.ts"
import type { RanCommand } from "./observer.ts"
import { readingTime, type ShownCommand } from "./shown-code.ts"
import { ownMarks } from "../rewind.ts"

/** The command that the coach offers in place of one that has failed. */
export type Coach = (cluster: HeadlessCluster, failed: RanCommand) => string | undefined

/** Called when `follow` arrives at the task for a goal, which is where `follow until` that goal would stop. */
type OnArrival = (goal: string) => void

/** Does one line of an attempt. Throws a {@link CheckFailure} if that fails. */
export function perform(learner: Learner, action: Action, onArrival?: OnArrival): void {
  if (!["follow", "wait", "answer"].includes(action.type)) {
    learner.readOn()
    learner.pause()
  }
  const problem = tryAction(learner, action, onArrival)
  if (problem !== "") throw new CheckFailure(`line ${action.line}, ${action.text}: ${problem}`)
}

/** Returns why the action failed, or "". */
export function tryAction(learner: Learner, action: Action, onArrival?: OnArrival): string {
  switch (action.type) {
    case "command":
      return learner.command(action.command, { host: action.host }).problem
    case "apply":
      return learner.command("kubectl apply -f -", { stdin: action.manifest }).problem
    case "follow":
      return follow(learner, action.until, onArrival)
    case "wait":
      return learner.awaitGoal() ? "" : learner.status
    case "attack":
      if (learner.step?.type === "check" && learner.awaitGoal()) learner.readOn()
      if (learner.step?.type !== "attack") return `the lesson is not at an attack: ${learner.status}`
      learner.awaitGoal()
      return ""
    case "answer":
      return learner.lesson.steps.some((step) => step.type === "predict" && step.id === action.id)
        ? ""
        : "there is no such prediction"
    case "run":
      learner.stage.run(action.time)
      return ""
    case "until":
      return learner.runUntil(action.expression) ? "" : "still false after 30 minutes"
    case "rewind":
      return learner.rewind(action.mark) ? "" : "the lesson has not reached that mark"
    case "machine": {
      const { host, process } = action
      return learner.stage.sendToHost(
        host,
        (process === ""
          ? { type: `host/${action.action}` }
          : { type: `process/${action.action}`, process }) as HostInput,
      )
    }
    case "repair":
      return "can stand only once, in a wrong-*.txt"
    case "fault":
      return startFault(learner, action.fault)
    case "expect":
      return learner.goals.some(({ name }) => learner.stage.feedbackOn(name).includes(action.message))
        ? ""
        : learner.status
    default:
      return unreachable(action)
  }
}

/** Runs the commands and manifests of the text and its hints, up to the task for the goal `until` or to the end. */
function follow(learner: Learner, until: string | undefined, onArrival?: OnArrival): string {
  if (learner.goals.length > 0 && learner.hasPassed) learner.leaveStep()
  const start = Math.max(-1, ...Object.keys(learner.walk.past).map(Number)) + 1
  for (const [position, step] of [...learner.lesson.steps.entries()].slice(start)) {
    if (step.type === "check" || step.type === "attack") {
      const goal = step.type === "check" ? step.goal : step.id
      if (goal === until) return ""
      onArrival?.(goal)
    }
    const opensTask = step.type === "check" && groupAt(learner.lesson, position)[0] === position
    if (opensTask) learner.pause()
    // The editor has nothing to show until the set-up has created its object.
    if (step.type === "check" && step.edit)
      for (const mark of ownMarks(learner.lesson, position)) learner.awaitSetup(mark)
    if (opensTask && learner.hasPassed) return `goal ${step.goal} passes before its task is done`
    for (const shown of learner.commandsAt(position)) {
      const problem = runShown(learner, shown)
      if (problem !== "") return problem
    }
    if (position !== learner.position) continue
    if (goalsIn(step).length > 0 && !learner.awaitGoal()) return learner.status
    learner.leaveStep()
  }
  return until === undefined ? "" : "no later task has that goal"
}

function startFault(learner: Learner, fault: JsonObject): string {
  const manual = (): readonly StepView[] =>
    learner.stage.scenarioRun?.steps.filter(({ name }) => name.startsWith(manualStepPrefix)) ?? []
  const before = manual().length
  learner.stage.sendToRunner({ type: "play/fault", fault })
  learner.stage.runUntil(() => manual().length > before, seconds(1))
  return manual()[before]?.problem ?? "the fault does not start"
}

/** Runs a command of the text. Returns how it differs from what the text expects, or "". */
export function runShown(learner: Learner, shown: ShownCommand, coach?: Coach): string {
  const ran = learner.command(shown.line, shown)
  const correction = ran.problem !== "" && !shown.fails ? coach?.(learner.stage, ran) : undefined
  const { problem } = correction === undefined ? ran : learner.command(correction, shown)
  learner.stage.run(readingTime)
  return shown.fails === (problem !== "") ? "" : `${shown.line}: ${problem || "succeeds, but is marked `fails`"}`
}
