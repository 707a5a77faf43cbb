import { plus, type Micros, micros } from "../../core/base/time.ts"
import { actorId, type HostId } from "../../core/sim/types.ts"
import { callAgent } from "./agent-client.ts"
import type { FaultInput, Machine, MachineFault, PodFault, FaultScope } from "./faults/fault.ts"
import { faults } from "./faults/index.ts"
import { containersOf } from "./faults/pods.ts"
import { sendInput, endRun, holds, reportProblem, textOf, type RunContext } from "./run-context.ts"
import type { StepState } from "./run-state.ts"
import { peersOf, release, injectIntoPods, warnOfUnsuitedPods } from "./pod-faults.ts"
import { isGiven, type FaultAction } from "./script/actions.ts"
import { hostOf, machinesOf, nameOf, noMatch, podsOf, pickRandom, unknownTargetIn } from "./targets.ts"
import { warnOfStep } from "./warnings.ts"

const none = Object.freeze([])

/** The name prefix of the timeline steps for faults that an instructor injected by hand. */
export const manualStepPrefix = "by-hand-"

/** The initial state of a step that has just run. `line` is its command. */
export const initialStepState = (at: Micros, line = ""): StepState =>
  Object.freeze({
    at,
    line,
    hosts: none,
    machines: none,
    names: none,
    affected: none,
    recoversAt: undefined,
    recoveredAt: undefined,
    problem: "",
  })

/** The timer message that ends a fault when its duration is over. */
interface RecoverTimer {
  readonly type: "play/recover"
  readonly cue: string
}

/** The timer that injects a fault again on machines that another fault has rebooted. */
export interface Reinject {
  readonly type: "fault/reinject"
  readonly cue: string
  readonly hosts: readonly HostId[]
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    faultInjection: RecoverTimer | Reinject
  }
}

/** Begins a fault: resolves its target and injects it. */
export function beginFault(ctx: RunContext, name: string, action: FaultAction): void {
  const { runState, context } = ctx
  const recoversAt = action.duration === undefined ? undefined : plus(context.now, micros(Math.max(1, action.duration)))
  const fault = faults[action.kind]
  if (fault.needsCloud && !context.machines.some(({ spec }) => spec.virtual))
    return failInjection(ctx, name, `${action.kind} needs a cluster of profile 2 or later that runs on the cloud`)
  const obstacle = fault.whyImpossible?.(ctx.reader, action.settings)
  if (obstacle !== undefined) return failInjection(ctx, name, obstacle)
  const unknownTarget = unknownTargetIn(ctx, fault, action)
  if (unknownTarget !== undefined) return failInjection(ctx, name, `there is no ${unknownTarget}`)
  const hit =
    fault.hits === "machines" ? chooseMachines(ctx, name, action, fault) : choosePods(ctx, name, action, fault)
  if (typeof hit === "string") return failInjection(ctx, name, hit)
  const { image, count, percent } = action.target
  // The release may be still to come, or already rolled back.
  const awaitsPods = hit.hosts.length === 0 && image !== undefined && !fault.once && (count ?? percent) === undefined
  if (hit.hosts.length === 0 && !awaitsPods) return failInjection(ctx, name, noMatch(ctx, fault, action.target))
  const state: StepState = Object.freeze({
    ...initialStepState(context.now),
    ...hit,
    ...(awaitsPods && { awaitsPods }),
    recoversAt,
    recoveredAt: fault.once ? context.now : undefined,
  })
  runState.steps.set(name, state)
  if (fault.hits === "machines") inject(ctx, scopeOf(ctx, name, state), fault, action.settings)
  else injectIntoPods(ctx, name, action, fault)
  if (fault.once && fault.hits === "pods" && runState.steps.get(name)?.affected.length === 0)
    reportProblem(ctx, name, "no container of the target is running")
  const timer: RecoverTimer = { type: "play/recover", cue: name }
  if (recoversAt !== undefined) context.backgroundTimer(`recover/${name}`, recoversAt, timer)
}

/**
 * Handles a fault that cannot be injected. The run would prove nothing, so it ends with the status "broken". For a
 * fault injected by hand, or a later repetition of a step, the problem is only recorded.
 */
function failInjection(ctx: RunContext, name: string, problem: string): void {
  ctx.runState.steps.set(name, Object.freeze({ ...initialStepState(ctx.context.now), problem }))
  const isRepetition = (ctx.runState.repeats.get(name)?.runs ?? 1) > 1
  if (!name.startsWith(manualStepPrefix) && !isRepetition) endRun(ctx, "broken", `${name}: ${problem}`)
}

function inject(ctx: RunContext, scope: FaultScope, fault: MachineFault, settings: unknown): void {
  for (const input of fault.begin(scope, settings)) sendInput(ctx, input)
  if (fault.task)
    for (const { spec } of scope.machines) callAgent(ctx.context, spec.name, `${scope.id}/${spec.name}`, fault.task)
}

/** A fault's resolved targets, or the reason why it cannot act. */
type Choice = Pick<StepState, "hosts" | "machines" | "names"> | string

function chooseMachines(ctx: RunContext, name: string, { kind, target }: FaultAction, fault: MachineFault): Choice {
  let machines = machinesOf(ctx, name, fault, target)
  if (fault.needs && machines.length > 0) {
    const needed = fault.needs(machinesOf(ctx, name, fault, {}).length)
    if (machines.length < needed) return `${kind} must hit ${needed} machines, but the target has ${machines.length}`
    const rank = ({ spec }: Machine): number => (spec.name === ctx.reader.store?.leader ? 0 : 1)
    if (!isGiven(target)) machines = machines.toSorted((a, b) => rank(a) - rank(b)).slice(0, needed)
  }
  if (fault.images && !target.names) warnOfStep(ctx, name, `${kind} has no effect without images in target.names`)
  if (fault.addon && !hasAddon(ctx, fault.addon))
    warnOfStep(ctx, name, `${kind} acts on ${fault.addon}, which this cluster does not run`)
  const images = fault.images ? (target.names ?? []).map((template) => textOf(ctx, template)) : []
  return {
    ...hostFields(
      ctx,
      machines.map(({ id }) => id),
    ),
    names: Object.freeze(images),
  }
}

const hasAddon = (ctx: RunContext, container: string): boolean =>
  !ctx.reader.store ||
  podsOf(ctx, {}, { namespace: "kube-system" })
    .flatMap(containersOf)
    .some(({ name }) => name === container)

function choosePods(ctx: RunContext, name: string, action: FaultAction, fault: PodFault): Choice {
  const { target, settings } = action
  if (fault.component && target.selector !== undefined && target.selector !== fault.component.selector)
    warnOfStep(ctx, name, `${action.kind} ignores target.selector: choose nodes with names or zones`)
  const matching = podsOf(ctx, fault, target)
  const eligible = matching.filter((pod) => fault.cannot?.(pod, settings) === undefined)
  const pods = pickRandom(ctx, name, eligible, target.count, target.percent)
  const [first] = matching
  if (first && eligible.length === 0) return `Pod ${nameOf(first)} ${fault.cannot?.(first, settings)}`
  warnOfUnsuitedPods(ctx, name, action, fault, matching)
  if (pods.length > 0 && "effect" in fault && peersOf(ctx, action, fault, pods)?.length === 0)
    return "peers matches no Pod on the Pod network"
  const isSubset = target.count !== undefined || target.percent !== undefined
  return {
    ...hostFields(ctx, [...new Set(pods.flatMap((pod) => hostOf(ctx, pod) ?? []))]),
    names: Object.freeze(isSubset ? pods.map(nameOf) : []),
  }
}

const hostFields = ({ context }: RunContext, hosts: readonly HostId[]): Pick<StepState, "hosts" | "machines"> => ({
  hosts: Object.freeze(hosts),
  machines: Object.freeze(hosts.map((host) => context.machines[host - 1]?.spec.name ?? "")),
})

interface ActiveFault {
  readonly name: string
  readonly action: FaultAction
  readonly state: StepState
}

/** The faults that were injected and have not ended. */
function activeFaults({ scenario, runState }: RunContext): readonly ActiveFault[] {
  const found: ActiveFault[] = []
  for (const { name, action } of scenario.steps) {
    const state = runState.steps.get(name)
    if (
      action.type === "fault" &&
      state &&
      (state.hosts.length > 0 || state.awaitsPods) &&
      state.recoveredAt === undefined
    )
      found.push({ name, action, state })
  }
  return found
}

/**
 * Ends a step's fault, when its duration is over or on request. An effect that another active fault shares stays until
 * that fault ends.
 */
export function recover(ctx: RunContext, name: string, endedByUser = false): void {
  const all = activeFaults(ctx)
  const own = all.find((each) => each.name === name)
  if (!own) return
  const others = all.filter((each) => each !== own)
  const later = others.flatMap((each) => recoveryInputs(ctx, each))
  const identical = new Set(later.map((input) => JSON.stringify(input)))
  const fixes = recoveryInputs(ctx, own).filter(
    (input) => !identical.has(JSON.stringify(input)) && !later.some((other) => resumeSameAddon(input, other)),
  )
  for (const input of fixes) sendInput(ctx, input)
  for (const other of others) scheduleReinjection(ctx, other, name, fixes)
  ctx.context.cancel(`recover/${name}`)
  ctx.runState.steps.set(name, Object.freeze({ ...own.state, recoveredAt: ctx.context.now, endedByUser }))
}

/**
 * Whether both inputs resume the same add-on process. Faults name such a process either by its binary ("coredns") or by
 * Pod and container ("coredns-5d7f/coredns").
 */
function resumeSameAddon(a: FaultInput, b: FaultInput): boolean {
  if (a.to !== b.to || a.body.type !== "process/resume" || b.body.type !== a.body.type) return false
  const [one, other] = [a.body.process, b.body.process]
  return one.endsWith(`/${other}`) || other.endsWith(`/${one}`)
}

function scheduleReinjection(
  { context }: RunContext,
  { name, action, state }: ActiveFault,
  ended: string,
  fixes: readonly FaultInput[],
): void {
  const fault = faults[action.kind]
  if (fault.hits !== "machines" || fault.reinjectAfter === undefined) return
  const hosts = state.hosts.filter((host) =>
    fixes.some(({ to, body }) => to === actorId(host, 0) && body.type === "host/start"),
  )
  const timer: Reinject = { type: "fault/reinject", cue: name, hosts }
  if (hosts.length > 0)
    context.backgroundTimer(`reinject/${name}/${ended}`, plus(context.now, fault.reinjectAfter), timer)
}

/** Injects a fault again after a reboot, unless it has ended since. */
export function reinject(ctx: RunContext, { cue: step, hosts }: Reinject): void {
  const own = activeFaults(ctx).find(({ name }) => name === step)
  const fault = own && faults[own.action.kind]
  if (!own || fault?.hits !== "machines") return
  const stillHit = hosts.filter((host) => own.state.hosts.includes(host))
  inject(ctx, scopeOf(ctx, step, { ...own.state, hosts: stillHit }), fault, own.action.settings)
}

/** The inputs that undo a fault. */
function recoveryInputs(ctx: RunContext, { name, action, state }: ActiveFault): readonly FaultInput[] {
  const fault = faults[action.kind]
  return fault.hits === "machines"
    ? fault.end(scopeOf(ctx, name, state), action.settings)
    : release(ctx, name, state, fault, action)
}

/**
 * Ends the faults whose `until` holds, and applies the other Pod faults to the Pods and containers that have started
 * since the last call. Returns whether any fault needs further calls.
 */
export function syncFaults(ctx: RunContext): boolean {
  let isNeeded = false
  for (const { name, action, state } of activeFaults(ctx)) {
    const fault = faults[action.kind]
    if (action.until && holds(ctx, action.until) === true) {
      if (state.at === ctx.context.now) warnOfStep(ctx, name, `${action.kind} ended at once: until was already true`)
      recover(ctx, name)
      continue
    }
    if (fault.hits === "pods") injectIntoPods(ctx, name, action, fault)
    isNeeded ||= fault.hits === "pods" || action.until !== undefined
  }
  return isNeeded
}

function scopeOf({ context, runState }: RunContext, name: string, { hosts, names }: StepState): FaultScope {
  const machines = context.machines.flatMap(({ spec, removed }, i): Machine[] =>
    hosts.some((host) => host === i + 1) && !removed ? [{ id: (i + 1) as HostId, spec }] : [],
  )
  return { id: `play/${runState.number}/${name}`, machines, names }
}
