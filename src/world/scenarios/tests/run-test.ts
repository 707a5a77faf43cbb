// Runs a goal's test. This happens only in a copy of the cluster (core/sim/fork.ts), which is discarded afterwards.
import { unreachable } from "../../../core/base/assert.ts"
import { formatDuration } from "../../../core/base/duration.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { textAt } from "../../../core/base/json-path.ts"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { millis, minutes, plus, type Micros } from "../../../core/base/time.ts"
import { fuelMax } from "../../../core/cel/compile.ts"
import { singleQuoted } from "../../../machine/shell/quote.ts"
import type { LineEnded } from "../../../machine/shell/terminal.ts"
import type { ForkExit } from "../../../core/sim/fork.ts"
import { hostNamed, sample } from "../agent-client.ts"
import { kinds, podFacts } from "../conditions/objects.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import { valueIn } from "../conditions/vocabulary.ts"
import { beginFault, syncFaults } from "../fault-injection.ts"
import { passiveContext } from "../findings/goal-finding.ts"
import { testFinding } from "../findings/test-finding.ts"
import {
  evaluate,
  evidenceOf,
  isPending,
  lineName,
  runContextOf,
  startCommand,
  textOf,
  type RunContext,
} from "../run-context.ts"
import type { RunState } from "../run-state.ts"
import type { Scenario, TimelineStep } from "../script/scenario.ts"
import type { Operation, Test } from "../script/test.ts"
import { dueSteps, runStep } from "../timeline.ts"
import { prepareKubeconfigs } from "./kubeconfigs.ts"
import { disrupt, judgeSurvival, workingIn } from "./survival.ts"
import { createPodCommand } from "./test-pod.ts"
import type { TestResult, TestRun, Working } from "./test-state.ts"
import { changeTraffic, entranceTimeout, syncEntrances, whyWaiting } from "../users/streams.ts"

const commandTimeout = minutes(2)
const podTimeout = minutes(1)
/** After a Pod has started, the time until every node's NetworkPolicy rules know its address. */
const rulesDelay = millis(1_500)

/** An operation is "done", "running", or has failed. Its own `feedback` replaces the author's. */
type Progress = "done" | "running" | { readonly evidence: string; readonly feedback?: string }

type Of<T extends Operation["type"]> = Extract<Operation, { readonly type: T }>

export function beginTest(ctx: RunContext, goal: string): void {
  const { context, runState } = ctx
  const unset = { since: undefined, exit: undefined, holdsSince: undefined, pod: undefined }
  runState.testRun = { goal, begunAt: context.now, index: 0, working: deepFreeze([]), ...unset }
  runState.trafficAtMark = runState.traffic
  setVariable(runState, "output", "")
  prepareKubeconfigs(ctx)
}

export function onTestCommandEnded({ runState }: RunContext, testRun: TestRun, { run, exit }: LineEnded): void {
  if (run === lineName(runState, nameOf(testRun.index))) testRun.exit = exit
}

const testOf = ({ goals }: Scenario, { goal }: TestRun): Test => goals.find(({ name }) => name === goal)?.test ?? []

/** The scenario as the copy runs it: faults and repeating steps go on, and no other step of the timeline starts. */
export function scenarioUnderTest(scenario: Scenario, { steps }: RunState, testRun: TestRun): Scenario {
  const started = scenario.steps.filter(({ name }) => steps.has(name))
  return { ...scenario, steps: [...started, ...faultSteps(testOf(scenario, testRun))], fuel: fuelMax }
}

/** Advances the test by one tick. Returns false once it has reported its result. */
export function tickTest(ctx: RunContext, testRun: TestRun): boolean {
  const { context, runState, scenario, reader } = ctx
  for (const step of dueSteps(ctx)) runStep(ctx, step)
  syncFaults(ctx)
  syncEntrances(ctx)

  const exit = (result: Omit<TestResult, "duration">): false => {
    const duration = (context.now - testRun.begunAt) as Micros
    context.output({ type: "fork/exit", result: { ...result, duration } } satisfies ForkExit)
    return false
  }
  const operation = testOf(scenario, testRun)[testRun.index]
  if (!operation) return exit({ passed: true, feedback: "", evidence: "" })
  if (testRun.since === undefined) {
    testRun.since = context.now
    start(ctx, testRun, operation)
    return true
  }
  const progress = poll(ctx, testRun, operation, context.now - testRun.since)
  if (progress === "running") return true
  if (progress === "done") {
    Object.assign(testRun, { index: testRun.index + 1, since: undefined, exit: undefined, holdsSince: undefined })
    return true
  }
  // A new context, because the operation may have set `output`.
  const say = operation.say && textOf(runContextOf(context, runState, scenario, reader), operation.say)
  const finding = testFinding(passiveContext(ctx), testOf(scenario, testRun), testRun)
  return exit({
    passed: false,
    ...(finding && { finding }),
    ...(hasRestarted(passiveContext(ctx), testOf(scenario, testRun), testRun) && { failedAfterRestart: true }),
    feedback: progress.feedback ?? say ?? (finding?.text ? "" : "The cluster does not behave as the task requires."),
    evidence: `test[${operation.step}]: ${progress.evidence}`,
  })
}

/** As a word of its own, unlike in `kubectl run --restart=Never`. */
const restartCommand = /(^|[\s;&|'"])(reboot|restart)($|[\s;&|'"])/

/** Whether the test has got as far as an operation that shows if a repair lasts. */
const hasRestarted = (ctx: EvalContext, test: Test, { index }: TestRun): boolean =>
  test
    .slice(0, index + 1)
    .some(
      (operation) =>
        operation.type === "survives" ||
        (operation.type === "run" && restartCommand.test(operation.line.text(ctx, valueIn(ctx)))),
    )

const nameOf = (index: number): string => `orrery-test-${index + 1}`
const outputPath = ({ index }: TestRun): string => `/tmp/.${nameOf(index)}`

/** The test's faults, as timeline steps that are never due, so that lasting faults follow new Pods and end in time. */
const faultSteps = (test: Test): readonly TimelineStep[] =>
  test.flatMap((action, i) =>
    action.type === "fault"
      ? [{ name: nameOf(i), trigger: { after: "" }, repeat: undefined, action, reveal: "Never" as const }]
      : [],
  )

function setVariable(runState: RunState, name: string, value: Json): void {
  runState.params = deepFreeze({ ...runState.params, [name]: value })
  runState.version++
}

function start(ctx: RunContext, testRun: TestRun, operation: Operation): void {
  const { runState } = ctx
  // Results from before this operation say nothing about its effects.
  for (const key of runState.samples.keys()) runState.samples.delete(key)
  if (operation.type === "fault") beginFault(ctx, nameOf(testRun.index), operation)
  else if (operation.type === "traffic") changeTraffic(ctx, operation)
  else if (operation.type === "run") {
    testRun.line = textOf(ctx, operation.line)
    startLine(ctx, testRun, lineOf(testRun, operation), machineOf(ctx, operation))
  } else if (operation.type === "survives") {
    testRun.working = deepFreeze(workingNow(ctx, testRun))
    disrupt(ctx, nameOf(testRun.index), operation.disruption, testRun.working)
  } else if (operation.type === "pod") {
    const pod = Object.freeze({ name: nameOf(testRun.index), namespace: textOf(ctx, operation.pod.namespace) })
    testRun.pod = pod
    startLine(ctx, testRun, createPodCommand(ctx, operation.pod, pod.name, pod.namespace), "laptop")
  }
}

function workingNow({ reader, scenario }: RunContext, { goal }: TestRun): readonly Working[] {
  return workingIn(reader, scenario.goals.find(({ name }) => name === goal)?.preserve)
}

const machineOf = (ctx: RunContext, { node }: Of<"run">): string => (node ? textOf(ctx, node) : "laptop")

function lineOf({ pod, line = "" }: TestRun, { isInPod }: Of<"run">): string {
  if (!isInPod || !pod) return line
  return `kubectl exec -n ${singleQuoted(pod.namespace)} ${pod.name} -- sh -c ${singleQuoted(line)}`
}

function startLine(ctx: RunContext, testRun: TestRun, line: string, machine: string): void {
  const host = hostNamed(ctx.context, machine)
  const redirected = `(\n${line}\n) > ${outputPath(testRun)} 2>&1`
  if (host === undefined) testRun.exit = 255
  else startCommand(ctx, nameOf(testRun.index), redirected, host === ctx.context.host ? {} : { host })
}

function poll(ctx: RunContext, testRun: TestRun, operation: Operation, elapsed: number): Progress {
  switch (operation.type) {
    case "let":
      return pollLet(ctx, operation)
    case "pod":
      return pollPod(ctx, testRun, elapsed)
    case "fault": {
      const problem = ctx.runState.steps.get(nameOf(testRun.index))?.problem
      return problem ? { evidence: problem } : "done"
    }
    case "traffic": {
      const problem = whyWaiting(ctx, operation.input.id)
      if (problem === undefined) return "done"
      return elapsed < entranceTimeout ? "running" : { evidence: problem }
    }
    case "run":
      return pollRun(ctx, testRun, operation, elapsed)
    case "survives":
      if (testRun.exit)
        return { evidence: "reboot failed", feedback: "This test reboots machines, which needs cluster profile 3." }
      return judgeSurvival(operation.disruption, testRun.working, () => workingNow(ctx, testRun), elapsed)
    case "wait":
      return elapsed >= operation.time ? "done" : "running"
    case "expect":
      return pollExpect(ctx, testRun, operation, elapsed)
    default:
      return unreachable(operation)
  }
}

function pollLet({ runState, evalContext }: RunContext, { name, value }: Of<"let">): Progress {
  const result = value.run(evalContext, valueIn(evalContext))
  if ("error" in result) return isPending(result) ? "running" : { evidence: result.error }
  // A copy, because some values have getters or belong to a cache.
  setVariable(runState, name, JSON.parse(JSON.stringify(result.value)) as Json)
  return "done"
}

/** What the ended command printed; undefined while that is being read. */
function outputOf({ context, runState }: RunContext, testRun: TestRun, machine: string): string | undefined {
  const result = sample(context, runState, machine, { type: "file", path: outputPath(testRun) })
  return result && ("error" in result ? result.error : textAt(result.value as JsonObject, "text"))
}

const lastLineOf = (output: string): string => (output.trimEnd().split("\n").at(-1) ?? "").slice(0, 300)

function pollRun(ctx: RunContext, testRun: TestRun, operation: Of<"run">, elapsed: number): Progress {
  const { exit } = testRun
  if (exit === undefined)
    return elapsed < commandTimeout ? "running" : { evidence: `still running after ${formatDuration(commandTimeout)}` }
  const output = outputOf(ctx, testRun, machineOf(ctx, operation))
  if (output === undefined) return "running"
  setVariable(ctx.runState, "output", output)
  return operation.fails === (exit !== 0) ? "done" : { evidence: `exit code ${exit}: ${lastLineOf(output)}` }
}

function pollPod(ctx: RunContext, testRun: TestRun, elapsed: number): Progress {
  const { name = "", namespace = "" } = testRun.pod ?? {}
  const failure = (evidence: string): Progress => ({
    evidence,
    feedback: `A new Pod cannot start in the namespace ${namespace}: ${evidence}`,
  })
  if (testRun.exit) {
    const output = outputOf(ctx, testRun, "laptop")
    return output === undefined ? "running" : failure(lastLineOf(output))
  }
  const object = ctx.reader.store?.object(kinds.pods, name, namespace)
  const pod = object && podFacts.of(object, 0)
  if (pod?.["phase"] !== "Running")
    return elapsed < podTimeout ? "running" : failure(textAt(pod, "reason") || "it was not created")
  testRun.holdsSince ??= ctx.context.now
  return ctx.context.now >= plus(testRun.holdsSince, rulesDelay) ? "done" : "running"
}

function pollExpect(ctx: RunContext, testRun: TestRun, operation: Of<"expect">, elapsed: number): Progress {
  const { condition, within, stable } = operation
  const { now } = ctx.context
  const result = evaluate(ctx, condition)
  if (result.holds) {
    testRun.holdsSince ??= now
    return now >= plus(testRun.holdsSince, stable) ? "done" : "running"
  }
  // A probe that has not answered yet is no failure, unless new ones keep being made.
  if (isPending(result) && elapsed < within + stable + podTimeout) return "running"
  testRun.holdsSince = undefined
  return elapsed < within ? "running" : { evidence: evidenceOf(ctx, condition) || "false" }
}
