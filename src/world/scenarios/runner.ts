import { deepFreeze } from "../../core/base/freeze.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { Table } from "../../core/base/table.ts"
import { millis, never, plus, type Micros } from "../../core/base/time.ts"
import type { LineEnded } from "../../machine/shell/terminal.ts"
import type { ForkEnded } from "../../core/sim/fork.ts"
import type { ReseedInput } from "../../core/sim/inputs.ts"
import type { ActorId, Context, Program } from "../../core/sim/types.ts"
import { expireSamples, receiveReply } from "./agent-client.ts"
import type { AgentReply } from "./agent-protocol.ts"
import { watchVariables } from "./code-variables/watch.ts"
import type { ClusterReader } from "./conditions/cluster-reader.ts"
import { isTooLate } from "./diagnosed.ts"
import { withFinding } from "./findings/goal-finding.ts"
import { expectsFirstRequest, awaitsRequests, evaluateGoal, evidenceOfGoal } from "./goal-condition.ts"
import { dueSteps, onStepCommandEnded, runStep } from "./timeline.ts"
import { isDecided, isSameState, finalizeGoal, advanceGoal, opened, initialGoalState, type GoalState } from "./goals.ts"
import {
  sendInput,
  endRun,
  runContextOf,
  holds,
  isPending,
  lineName,
  reportProblem,
  textOf,
  type RunContext,
} from "./run-context.ts"
import { advanceLab, onLabCommandEnded, requestCheck } from "./lab/run-scripts.ts"
import { isScenarioInput, type ScenarioInput } from "./inputs.ts"
import {
  countsNow,
  isSimulatingPast,
  timeOf,
  initialRunnerState,
  type RunnerState,
  type RunState,
} from "./run-state.ts"
import { touchesCluster } from "./script/actions.ts"
import type { Goal } from "./script/goal.ts"
import { flowNamesOf, readScenario } from "./script/scenario.ts"
import type { TaskList } from "./script/tasks.ts"
import { advanceSetup } from "./setup-phases.ts"
import { period, scheduleTick } from "./ticks.ts"
import { objectionTo, recordBaselines, withPreserve, withRemarks } from "./preserve/check.ts"
import { gradeTasks, gradingTime, submitTasks } from "./tasks.ts"
import { receiveResult, retestSoon, withFinalTest, withTest } from "./tests/request-test.ts"
import { beginTest, onTestCommandEnded, scenarioUnderTest, tickTest } from "./tests/run-test.ts"
import type { BeginTest } from "./tests/test-state.ts"
import { manualStepPrefix, syncFaults, recover, reinject } from "./fault-injection.ts"
import { changeTraffic, syncEntrances } from "./users/streams.ts"
import { passMitigationIfFixed } from "./incident/stages.ts"
import { openIfDue } from "./opening.ts"
import { interruptLearner, tickWithoutLearner } from "./incident/outage-copy.ts"
import type { OutageQuestion } from "./incident/outage-state.ts"
import { excuseLearner, receiveAnswer, watchOutages } from "./incident/outage-watch.ts"
import { periodWithPast } from "./incident/contract.ts"
import { takeMeasurements, withPodsByNode } from "./experiment-run.ts"
import { withExtraTime } from "./extra-time.ts"
import { hasPast, type WrittenScript } from "./script/written.ts"
import { validateScript } from "./script/validate.ts"
import { faultObservedAt, observationPeriod, observedUntil } from "./observation.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    scenarioRunner: { readonly type: "play/turn" }
  }
}

/** How long a run continues after a command has started, so that it cannot pass before a malformed one is rejected. */
const rejectionTime = millis(500)

/**
 * The scenario runner: a process on the learner's simulated laptop that reads the whole cluster, executes a scenario's
 * timeline and evaluates its goals. Its state is part of the simulation, so a run can be rewound and forked. It costs
 * nothing until a scenario starts.
 */
export function scenarioRunner(readerFrom: (context: Context) => ClusterReader): Program {
  const runContextFor = (context: Context, runState: RunState): RunContext | undefined => {
    const read = readScenario(runState.script)
    if (!("play" in read)) return undefined
    const reader = read.play.experiment ? withPodsByNode(readerFrom(context)) : readerFrom(context)
    runState.traffic = countsNow(runState.traffic, reader.traffic)
    const timed = withExtraTime(read.play, runState.timeFactor)
    const scenario = runState.testRun ? scenarioUnderTest(timed, runState, runState.testRun) : timed
    return runContextOf(context, runState, scenario, reader)
  }
  const program: Program<RunnerState> = {
    name: "director",
    start: initialRunnerState,
    handle(state, body, context) {
      if (body.type === "play/start") begin(state, context, body, runContextFor)
      const { runState } = state
      const ctx = runState && runContextFor(context, runState)
      if (!ctx) return
      if (ctx.scenario.taskList && runState.phase === "playing" && isScenarioInput(body)) scheduleTick(context)
      if (isScenarioInput(body)) onInput(ctx, body)
      else if (body.type === "line/ended") onCommandEnded(ctx, body)
      else if (body.type === "agent/reply") onAgentReply(ctx, body)
      else if (body.type === "fault/reinject") reinject(ctx, body)
      else if (body.type === "play/turn") tick(ctx)
      else if (body.type === "test/begin") onCopied(ctx, body)
      else if (body.type === "outage/compare") onRestored(ctx, body)
      else if (body.type === "fork/ended") onCopyEnded(ctx, body)
    },
  }
  return program
}

function begin(
  state: RunnerState,
  context: Context,
  { script, hides, timeFactor, warmUp, workloadsTimeout }: Extract<ScenarioInput, { readonly type: "play/start" }>,
  runContextFor: (context: Context, runState: RunState) => RunContext | undefined,
): void {
  const before = state.runState && runContextFor(context, state.runState)
  if (before) end(before)
  const runState: RunState = {
    script: deepFreeze(script),
    hides: hides === true,
    ...(timeFactor !== undefined && { timeFactor }),
    ...(warmUp !== undefined && { warmUp }),
    ...(workloadsTimeout !== undefined && { workloadsTimeout }),
    number: ++state.runCount,
    phase: "manifests",
    why: "",
    begunAt: context.now,
    since: context.now,
    startedAt: undefined,
    endedAt: undefined,
    applied: 0,
    params: Object.freeze({}),
    version: 0,
    marks: new Table(),
    answers: new Table(),
    steps: new Table(),
    goals: new Table(),
    tests: new Table(),
    repeats: new Table(),
    samples: new Table(),
    suspicions: new Table(),
    messages: Object.freeze([]),
    focus: Object.freeze([]),
    pausedAt: undefined,
    hints: Object.freeze([]),
    revealed: false,
    traffic: Object.freeze({}),
    trafficAtMark: Object.freeze({}),
  }
  state.runState = runState
  const read = readScenario(runState.script)
  if ("play" in read) return
  runState.phase = "broken"
  runState.why = `${read.problems[0]?.path}: ${read.problems[0]?.message}`
}

function onInput(ctx: RunContext, input: ScenarioInput): void {
  const { runState, context } = ctx
  runState.version++
  if (input.type === "play/fault" || input.type === "play/update") excuseLearner(ctx)
  switch (input.type) {
    case "play/start":
      if (!input.seed) return advanceSetup(ctx)
      reseed(ctx, input.seed)
      return context.backgroundTimer("turn", plus(context.now, millis(2)), { type: "play/turn" })
    case "play/update":
      return update(ctx, input.script)
    case "play/mark":
      runState.marks.set(input.name, context.now)
      runState.trafficAtMark = runState.traffic
      advanceLab(ctx)
      return void recordBaselines(ctx)
    case "play/check":
      retestSoon(ctx, input.goal)
      return requestCheck(ctx, input.goal)
    case "play/answer":
      if (ctx.scenario.diagnosis && isTooLate(input.id, (id) => runState.answers.has(id))) return
      return runState.answers.set(input.id, input.answer)
    case "play/hint":
      if (!runState.hints.includes(input.hint)) runState.hints = Object.freeze([...runState.hints, input.hint])
      return
    case "play/submit":
      return submitTasks(ctx)
    case "play/reveal":
      return void (runState.revealed = true)
    case "play/fault":
      return addManualFault(ctx, input.fault)
    case "play/recover":
      // The timer of a fault with a duration sends this message too. At any other time than `recoversAt`, it comes from
      // the user.
      return recover(ctx, input.cue, runState.steps.get(input.cue)?.recoversAt !== context.now)
    case "play/end":
      return end(ctx)
  }
}

function update({ runState, context }: RunContext, script: WrittenScript): void {
  if (!("play" in readScenario(script))) return
  runState.script = deepFreeze(script)
  if (runState.phase !== "passed") return
  // Resume a run that has passed, because the new version of the script may have further goals.
  runState.phase = "playing"
  runState.endedAt = undefined
  scheduleTick(context)
}

/** Reseeds the randomness of all actors. It takes effect after the short delay of `sendInput`. */
function reseed(ctx: RunContext, seed: number): void {
  const chance: ReseedInput = { type: "chance/seed", seed }
  sendInput(ctx, { to: 0 as ActorId, body: chance })
}

/** Appends an instructor's manual fault to the script's timeline, so that it can be saved and run again. */
function addManualFault({ runState, context }: RunContext, fault: JsonObject): void {
  const timeline = runState.script.timeline ?? []
  const name = `${manualStepPrefix}${timeline.length + 1}`
  const offset = `${Math.floor((context.now - (runState.startedAt ?? context.now)) / 1_000)}ms`
  const read = validateScript(deepFreeze({ ...runState.script, timeline: [...timeline, { name, at: offset, fault }] }))
  if ("problems" in read) return
  runState.script = read.script
  if (context.armed("turn") === undefined)
    context.backgroundTimer("turn", plus(context.now, 1 as Micros), { type: "play/turn" })
}

/** Ends the run: undoes its faults and stops its traffic. */
function end(ctx: RunContext): void {
  const { runState, scenario, context } = ctx
  for (const { name } of scenario.steps) recover(ctx, name)
  for (const id of flowNamesOf(scenario)) changeTraffic(ctx, { type: "traffic", input: { type: "traffic/stop", id } })
  context.cancel("turn")
  if (runState.endedAt !== undefined) return
  runState.phase = "ended"
  runState.endedAt = context.now
}

function tick(ctx: RunContext): void {
  const { runState, scenario, context } = ctx
  if (runState.startedAt === undefined) return advanceSetup(ctx)
  const isLong = hasPast(runState.script) || (runState.isFarAhead && !runState.testRun)
  const interval = isLong ? periodWithPast : period
  expireSamples(context, runState)
  if (runState.testRun) return tickTest(ctx, runState.testRun) ? scheduleTick(context, interval) : undefined
  if (runState.outageQuestion)
    return tickWithoutLearner(ctx, runState.outageQuestion) ? scheduleTick(context, interval) : undefined
  for (const step of dueSteps(ctx)) runStep(ctx, step)
  const watchesFaults = syncFaults(ctx)
  const hasEntrances = syncEntrances(ctx)
  // Faults outlast the run: they must still be applied to new containers, and end on their condition.
  if (runState.phase !== "playing") return watchesFaults ? scheduleTick(context, interval) : undefined
  if (runState.isOpening || !scenario.taskList) watchVariables(ctx)
  if (runState.isOpening) openIfDue(ctx)
  if (runState.endedAt !== undefined) return
  const awaitsBaseline = recordBaselines(ctx)
  if (isSimulatingPast(runState)) return scheduleTick(context, interval)
  if (scenario.taskList) return tickWithTasks(ctx, scenario.taskList, watchesFaults || hasEntrances || awaitsBaseline)
  advanceLab(ctx)
  if (scenario.experiment) takeMeasurements(ctx, scenario.experiment)
  evaluateGoals(ctx)
  passMitigationIfFixed(runState, scenario.goals, context.now)
  const stop = scenario.stops.find(({ when }) => holds(ctx, when) === true)
  if (stop) finish(ctx, stop.verdict)
  // A lab may have steps to set up after its last goal.
  else if (!scenario.labSetup && isComplete(ctx)) finish(ctx, "Passed")
  if (scenario.outageCost > 0 && runState.endedAt === undefined) watchOutages(ctx)
  if (runState.endedAt === undefined || watchesFaults) scheduleTick(context, interval)
}

/** From here on, this runner is the one in a copy of the cluster, and only runs the test. */
function onCopied(ctx: RunContext, { goal }: BeginTest): void {
  beginTest(ctx, goal)
  scheduleTick(ctx.context)
}

/** From here on, this runner is the one in a copy of the cluster, and only answers the question. */
function onRestored(ctx: RunContext, question: OutageQuestion): void {
  ctx.runState.outageQuestion = question
  interruptLearner(ctx)
}

function onCopyEnded(ctx: RunContext, ended: ForkEnded): void {
  const question = ctx.runState.outageWatch?.question
  if (question) receiveAnswer(ctx, question, ended)
  else onTestEnded(ctx, ended)
}

/** The tests at the end of a run follow each other at once, so that they all see the same cluster. */
function onTestEnded(ctx: RunContext, ended: ForkEnded): void {
  const { runState, scenario } = ctx
  receiveResult(ctx, ended)
  if (runState.phase !== "playing") return
  if (scenario.taskList) gradeTasks(ctx, scenario.taskList)
  else if (runState.ending) finish(ctx, runState.ending)
}

/**
 * The tick of a scenario with graded tasks. Once the timeline is finished, it stops polling unless it `mustPoll`: the
 * next tick is at the time of grading, or after an input.
 */
function tickWithTasks(ctx: RunContext, list: TaskList, mustPoll: boolean): void {
  const { runState, scenario, context } = ctx
  if (runState.isOpening) return scheduleTick(context)
  gradeTasks(ctx, list)
  if (runState.endedAt !== undefined && !mustPoll) return
  const gradedAt = gradingTime(runState, list)
  const hasSteps = scenario.steps.some(({ name, repeat }) => repeat !== undefined || !runState.steps.has(name))
  if (mustPoll || hasSteps || context.now >= gradedAt) scheduleTick(context)
  else if (gradedAt !== never) context.backgroundTimer("turn", gradedAt, { type: "play/turn" })
}

function evaluateGoals(ctx: RunContext): void {
  const { runState, scenario, context } = ctx
  for (const goal of scenario.goals) {
    const before = runState.goals.get(goal.name) ?? initialGoalState
    const isOpen = goal.since === undefined ? true : timeOf(runState)(goal.since) !== undefined
    if (!isOpen || isDecided(before)) continue
    const result = evaluateGoal(ctx, goal)
    if (isPending(result) || awaitsRequests(ctx, goal, before, result.holds)) {
      runState.goals.set(goal.name, Object.freeze(opened(before, context.now)))
      continue
    }
    const expects = result.holds ?? (ctx.reader.store ? undefined : "blind")
    const reason = expects === true ? undefined : goal.unless.find(({ when }) => holds(ctx, when) === true)
    const desired = goal.mode !== "Never"
    const objection = expects === desired ? objectionTo(ctx, goal) : undefined
    const observedAt = faultObservedAt(runState, scenario, goal)
    const advanced = advanceGoal(goal, before, objection ? !desired : expects, context.now, observedAt)
    const feedback = objection ?? { why: reason ? textOf(ctx, reason.say) : "", evidence: "" }
    const after = withTest(ctx, goal, { ...advanced, ...feedback })
    const evidence = after.evidence || (isDecided(after) ? evidenceOfGoal(ctx, goal) : "")
    if (!isSameState(before, { ...after, evidence }))
      runState.goals.set(
        goal.name,
        Object.freeze(withFinding(ctx, goal, withRemarks(ctx, goal, { ...after, evidence }))),
      )
  }
}

/**
 * Whether the run can end. An experiment ends after its duration.
 * Any other run needs at least one goal that is `Eventually` or has a deadline, and all such goals must
 * be decided. The timeline must be finished, except for steps with a `when` trigger, and no undecided goal may be
 * waiting for its first file, log, probe result or request. If some goal is undecided and none has failed, the run also waits
 * for the `observationPeriod` of each step that affects the cluster.
 */
function isComplete(ctx: RunContext): boolean {
  const { runState, scenario, context } = ctx
  if (scenario.experiment) return context.now >= plus(runState.startedAt ?? context.now, scenario.experiment.duration)
  const stateOf = ({ name }: Goal): GoalState => runState.goals.get(name) ?? initialGoalState
  const boundedGoals = scenario.goals.filter(({ mode, within }) => mode === "Eventually" || within !== undefined)
  if (boundedGoals.length === 0 || !boundedGoals.map(stateOf).every(isDecided)) return false
  const states = scenario.goals.map(stateOf)
  const isOpen = !states.every(isDecided) && !states.some(({ state }) => state === "failed")
  const isTimelineOver = scenario.steps.every(({ name, trigger, repeat, action }) => {
    const step = runState.steps.get(name)
    if (!step) return "when" in trigger
    const { firstAt = step.at, runs = 1 } = runState.repeats.get(name) ?? {}
    if (runs < (repeat?.times ?? 1) && !("when" in trigger)) return false
    if ((action.type === "line" || action.type === "apply") && context.now < plus(firstAt, rejectionTime)) return false
    const isEndless = repeat !== undefined && repeat.times === undefined
    return (
      !isOpen ||
      !touchesCluster(action) ||
      context.now >= (isEndless ? plus(firstAt, observationPeriod) : observedUntil(step))
    )
  })
  const lacksMeasurement = (goal: Goal): boolean => {
    const result = evaluateGoal(ctx, goal)
    return isPending(result) || (expectsFirstRequest(ctx) && awaitsRequests(ctx, goal, stateOf(goal), result.holds))
  }
  return isTimelineOver && !scenario.goals.some((goal) => !isDecided(stateOf(goal)) && lacksMeasurement(goal))
}

function finish(ctx: RunContext, verdict: "Passed" | "Failed"): void {
  const { runState, scenario, context } = ctx
  for (const goal of scenario.goals) {
    const before = runState.goals.get(goal.name) ?? initialGoalState
    if (isDecided(before)) continue
    const judged = finalizeGoal(goal, before, evaluateGoal(ctx, goal).holds, context.now)
    const final = withFinalTest(ctx, goal, withPreserve(ctx, goal, { ...judged, evidence: evidenceOfGoal(ctx, goal) }))
    if (!final) return void (runState.ending = verdict)
    runState.goals.set(goal.name, Object.freeze(withFinding(ctx, goal, final)))
  }
  delete runState.ending
  const failed = scenario.goals.find(({ name }) => runState.goals.get(name)?.state === "failed")
  endRun(ctx, verdict === "Passed" && !failed ? "passed" : "failed", failed?.name ?? "")
}

/** Handles the end of a command that the scenario started. */
function onCommandEnded(ctx: RunContext, ended: LineEnded): void {
  const { runState, scenario } = ctx
  const { run, exit, errors } = ended
  if (runState.testRun) return onTestCommandEnded(ctx, runState.testRun, ended)
  onLabCommandEnded(ctx, ended)
  const step = stepOf(ctx, run)
  if (step !== undefined) return onStepCommandEnded(ctx, step, ended)
  if (runState.phase !== "manifests" || run !== lineName(runState, `manifest-${runState.applied}`)) return
  if (exit !== 0) return endRun(ctx, "broken", `${scenario.manifests[runState.applied]?.name}: ${errors}`)
  runState.applied++
  advanceSetup(ctx)
}

function onAgentReply(ctx: RunContext, reply: AgentReply): void {
  receiveReply(ctx.context, ctx.runState, reply)
  const step = stepOf(ctx, reply.id)
  if (step !== undefined && "error" in reply.result) reportProblem(ctx, step, reply.result.error)
}

/** The step that started the command, or the task on a machine (such as a ping), that has this ID. */
const stepOf = ({ runState }: RunContext, id: string): string | undefined =>
  runState.steps.keys().find((name) => `${id}/`.startsWith(`${lineName(runState, name)}/`))
