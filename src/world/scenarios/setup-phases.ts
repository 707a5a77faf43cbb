// The phases of a run before its clock starts. `RunState.phase` describes them.
import { launchBrowser } from "../../commands/browser/inputs.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { micros, millis, plus, seconds, type Micros } from "../../core/base/time.ts"
import { routingDelayOf } from "../../machine/net/places.ts"
import { watchVariables } from "./code-variables/watch.ts"
import { valueIn } from "./conditions/vocabulary.ts"
import { recordBaselines } from "./preserve/check.ts"
import { endRun, endWithMistake, startCommand, type RunContext } from "./run-context.ts"
import type { RunState } from "./run-state.ts"
import { scheduleTick } from "./ticks.ts"
import { canStart, changeTraffic, entranceTimeout, syncEntrances, whyWaiting } from "./users/streams.ts"
import { applicationErrors, areWorkloadsReady } from "./workload-readiness.ts"

/**
 * How long the setup waits for the applied workloads to become ready (`workloadsTimeout`), and for the first responses
 * to user traffic (`trafficTimeout`). After a timeout the run starts anyway.
 */
export const workloadsTimeout = seconds(60)
const trafficTimeout = seconds(15)
/**
 * How long to wait after the last Pod is ready, until every node has the Service rules for it. kube-proxy writes its
 * rules at most once a second.
 */
const rulesDelay = millis(1_500)
/** How long before the end of a warm-up the streams start. */
const trafficLead = seconds(1)

/** Advances the setup through every phase that is already complete. After the last phase, it starts the clock. */
export function advanceSetup(ctx: RunContext): void {
  const { runState, scenario } = ctx
  if (runState.phase === "manifests") {
    const manifest = scenario.manifests[runState.applied]
    const run = `manifest-${runState.applied}`
    if (manifest?.text !== undefined) return startCommand(ctx, run, "kubectl apply -f -", { stdin: manifest.text })
    if (manifest) return startCommand(ctx, run, `kubectl apply -f ${manifest.name}`, {})
    enterPhase(ctx, "workloads")
  }
  if (runState.warmUp === undefined) startWhenReady(ctx)
  else startAt(ctx, plus(runState.begunAt, runState.warmUp))
}

function enterPhase({ runState, context }: RunContext, phase: RunState["phase"]): void {
  runState.phase = phase
  runState.since = context.now
}

/** Starts the clock at a fixed time, whether or not the Pods are ready. */
function startAt(ctx: RunContext, at: Micros): void {
  const { runState, scenario, context } = ctx
  const waitUntil = (time: Micros): void => context.backgroundTimer("turn", time, { type: "play/turn" })
  if (runState.phase === "workloads") {
    if (context.now < at - trafficLead) return waitUntil(micros(at - trafficLead))
    enterPhase(ctx, "traffic")
    for (const users of scenario.traffic) changeTraffic(ctx, users)
  }
  if (runState.phase !== "traffic") return
  if (context.now < at) return waitUntil(at)
  syncEntrances(ctx)
  if (haveStreamsStarted(ctx)) startClock(ctx)
  else endWithoutEntrance(ctx)
}

function startWhenReady(ctx: RunContext): void {
  const { runState, scenario, context } = ctx
  const isLate = (timeout: Micros): boolean => context.now >= plus(runState.since, timeout)
  if (
    runState.phase === "workloads" &&
    (scenario.manifests.length === 0 ||
      isLate(runState.workloadsTimeout ?? workloadsTimeout) ||
      (ctx.reader.store && areWorkloadsReady(ctx.reader.store)))
  )
    enterPhase(ctx, "services")
  const routingDelay = routingDelayOf(context.machines)
  const waitsForRules = scenario.manifests.length > 0 && (scenario.traffic.length > 0 || routingDelay > 0)
  const hasTimedOut = isLate(entranceTimeout)
  if (runState.phase === "services" && (!waitsForRules || isLate(plus(rulesDelay, routingDelay)))) {
    // Streams start together. One that did not wait for the others' addresses would fill queues before the clock starts.
    const mustWait = scenario.traffic.length > 1 && !scenario.traffic.every((users) => canStart(ctx, users))
    if (mustWait && !hasTimedOut) return scheduleTick(context)
    enterPhase(ctx, "entrances")
    for (const users of scenario.traffic) changeTraffic(ctx, users)
  }
  if (runState.phase === "entrances") {
    syncEntrances(ctx)
    if (haveStreamsStarted(ctx)) enterPhase(ctx, "traffic")
    else if (hasTimedOut) return endWithoutEntrance(ctx)
  }
  if (
    runState.phase === "traffic" &&
    (isLate(runState.outside ? entranceTimeout : trafficTimeout) ||
      scenario.traffic.every(({ input }) => (runState.traffic[input.id]?.answered ?? 0) > 0))
  )
    return startClock(ctx)
  scheduleTick(context)
}

const haveStreamsStarted = (ctx: RunContext): boolean =>
  ctx.scenario.traffic.every(({ input }) => whyWaiting(ctx, input.id) === undefined)

function endWithoutEntrance(ctx: RunContext): void {
  const problems = ctx.scenario.traffic.map(({ input }) => whyWaiting(ctx, input.id))
  const index = problems.findIndex((each) => each !== undefined)
  const causes = ctx.reader.store ? applicationErrors(ctx.reader.store) : []
  endWithMistake(ctx, `traffic[${index}].to`, [problems[index], ...causes].join(". "))
}

/** Picks the random parameters and starts the scenario's clock. */
function startClock(ctx: RunContext): void {
  const { runState, scenario, context, evalContext } = ctx
  runState.trafficAtMark = runState.traffic
  runState.startedAt = context.now
  const params: Record<string, (typeof runState.params)[string]> = {}
  for (const param of scenario.params) {
    const result =
      "pick" in param
        ? param.pick.run({ ...evalContext, params }, valueIn({ ...evalContext, params }))
        : { value: param.value }
    const value = "value" in result ? result.value : undefined
    const picked = "pick" in param && Array.isArray(value) ? (value as readonly (typeof value)[]) : undefined
    if (value === undefined || picked?.length === 0)
      return endRun(
        ctx,
        "broken",
        `params.${param.name}.pick: ${"error" in result ? result.error : "the list is empty"}`,
      )
    params[param.name] = picked ? (picked[context.draw(`param/${param.name}`, picked.length)] as never) : value
  }
  runState.params = deepFreeze(params)
  const page = runState.script.browser
  const problem = page ? launchBrowser(context, page.url, page.autoRefresh) : undefined
  if (problem !== undefined) return endRun(ctx, "broken", `browser: ${problem}`)
  watchVariables(ctx)
  runState.phase = "playing"
  if (scenario.openWhen || scenario.past !== undefined) runState.isOpening = true
  recordBaselines(ctx)
  scheduleTick(context)
}
