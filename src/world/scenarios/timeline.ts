import { plus } from "../../core/base/time.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { watchVariables } from "./code-variables/watch.ts"
import { mapDirection } from "./direction.ts"
import { callAgent, hostNamed } from "./agent-client.ts"
import { startCommand, holds, lineName, reportProblem, textOf, endWithMistake, type RunContext } from "./run-context.ts"
import type { Action } from "./script/actions.ts"
import type { TimelineStep } from "./script/scenario.ts"
import { beginFault, initialStepState, recover } from "./fault-injection.ts"
import { whyMalformed } from "./malformed-command.ts"
import { changeTraffic } from "./users/streams.ts"
import type { LineEnded } from "../../machine/shell/terminal.ts"
import { isIncomplete } from "../../machine/shell/index.ts"
import { isLessonScript } from "./script/written.ts"

/** The timeline steps that are due now. */
export function dueSteps(ctx: RunContext): readonly TimelineStep[] {
  const { runState, scenario, context } = ctx
  return scenario.steps.filter((step) => {
    const { name, trigger } = step
    const origin = step.byLearner && scenario.past !== undefined ? runState.openedAt : runState.startedAt
    if (origin === undefined || (runState.steps.has(name) && !isRepeatDue(ctx, step))) return false
    if ("at" in trigger) return context.now >= plus(origin, trigger.at)
    return "after" in trigger ? runState.steps.has(trigger.after) : holds(ctx, trigger.when) === true
  })
}

function isRepeatDue({ runState, context }: RunContext, { name, repeat }: TimelineStep): boolean {
  if (!repeat || runState.phase !== "playing") return false
  const lastAt = runState.steps.get(name)?.at ?? context.now
  return (
    (runState.repeats.get(name)?.runs ?? 0) < (repeat.times ?? Infinity) && context.now >= plus(lastAt, repeat.every)
  )
}

/** Executes a timeline step. */
export function runStep(ctx: RunContext, { name, repeat, action, mayFail }: TimelineStep): void {
  const { runState, context } = ctx
  const line =
    action.type === "line"
      ? textOf(ctx, action.line)
      : action.type === "apply"
        ? `kubectl apply -f ${action.manifest.name}`
        : ""
  if (line !== "") watchVariables(ctx)
  runState.version++
  const { firstAt = context.now, runs = 0 } = runState.repeats.get(name) ?? {}
  if (repeat) runState.repeats.set(name, Object.freeze({ firstAt, runs: runs + 1 }))
  if (runs > 0) recover(ctx, name)
  // The command of an earlier repetition may still be running, so each repetition gets its own command name.
  const run = runs === 0 ? name : `${name}/${runs + 1}`
  runState.steps.set(
    name,
    Object.freeze({
      ...initialStepState(context.now, line),
      problem: runState.steps.get(name)?.problem ?? "",
      ...(line !== "" && runs === 0 && !mayFail && { awaitsCommand: true }),
    }),
  )
  switch (action.type) {
    case "fault":
      return beginFault(ctx, name, action)
    case "apply":
      return startCommand(ctx, run, applyLine, { stdin: action.manifest.text })
    case "line":
      return runCommand(ctx, name, run, line, action)
    case "traffic":
      return changeTraffic(ctx, action, name)
    case "say":
      runState.messages = Object.freeze(
        [...runState.messages, Object.freeze({ at: context.now, text: textOf(ctx, action.words) })].slice(-messagesMax),
      )
      return
    case "focus":
      runState.focus = Object.freeze(action.on.map((template) => textOf(ctx, template)))
      return
    case "diagram":
      runState.diagram = deepFreeze({
        ...runState.diagram,
        ...mapDirection(action.direction, (template) => textOf(ctx, template)),
      })
      return
    case "pause":
      runState.pausedAt = context.now
  }
}

const messagesMax = 50
const applyLine = "kubectl apply -f -"

function runCommand(
  ctx: RunContext,
  step: string,
  run: string,
  line: string,
  command: Extract<Action, { type: "line" }>,
): void {
  // The shell would wait for the rest of the line for ever.
  if (command.shell !== undefined && command.stdin === undefined && isIncomplete(line))
    return onStepCommandEnded(ctx, step, { exit: 2, errors: "bash: syntax error: unexpected end of file" })
  if (!command.node) return startCommand(ctx, run, line, command)
  const node = textOf(ctx, command.node)
  const host = hostNamed(ctx.context, node)
  const role = host && ctx.context.machines[host - 1]?.spec.facts["role"]
  if (!host || !["worker", "control-plane", "etcd", "load-balancer"].some((each) => each === role))
    return reportProblem(ctx, step, `there is no node ${node}`)
  startCommand(ctx, run, line, { ...command, host })
  // Ping the node too. A machine that is off silently drops the command, and the ping's timeout then reports the
  // problem.
  callAgent(ctx.context, node, lineName(ctx.runState, run), { type: "ping" })
}

/**
 * Reports a step's failed command. After a malformed one the run would prove nothing, so it ends. A learner keeps a
 * verdict that they have seen, and can finish a lesson: there, only the author's tools report the mistake.
 */
export function onStepCommandEnded(ctx: RunContext, name: string, ended: Pick<LineEnded, "exit" | "errors">): void {
  const { runState, scenario } = ctx
  watchVariables(ctx)
  const state = runState.steps.get(name)
  const ending = { exitCode: ended.exit, ...(state?.awaitsCommand && { awaitsCommand: false }) }
  if (state) runState.steps.set(name, Object.freeze({ ...state, ...ending }))
  if (ended.exit !== 0) reportProblem(ctx, name, ended.errors || `exit code ${ended.exit}`)
  const index = scenario.steps.findIndex((step) => step.name === name)
  const { action, mayFail } = scenario.steps[index] ?? {}
  if (mayFail || (action?.type !== "line" && action?.type !== "apply")) return
  const command =
    action.type === "apply"
      ? { line: applyLine, isTemplate: false, isOnNode: false }
      : {
          line: state?.line ?? "",
          isTemplate: action.line.uses.size > 0,
          isOnNode: action.node !== undefined,
        }
  const error = whyMalformed(command, ended)
  if (error === undefined) return
  reportProblem(ctx, name, ended.errors)
  const mistake = { path: `timeline[${index}]`, message: `the command of step ${name} is malformed: ${error}` }
  if (runState.phase === "playing" && !isLessonScript(runState.script))
    endWithMistake(ctx, mistake.path, mistake.message)
  else runState.toleratedMistake ??= Object.freeze(mistake)
}
