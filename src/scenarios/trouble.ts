import { plus, type Micros } from "../base/time.ts"
import { actorId, type HostId } from "../sim/types.ts"
import { callAgent } from "./agent-client.ts"
import type { Deed, Machine, MachineFault, PodFault, Stage } from "./faults/fault.ts"
import { faults } from "./faults/index.ts"
import { containersOf } from "./faults/pods.ts"
import { act, close, reportProblem, textOf, type Hand } from "./hand.ts"
import type { CueState } from "./performance.ts"
import { hostOf, nameOf, peersOf, release, strike } from "./pod-faults.ts"
import { isGiven, type FaultAct } from "./script/acts.ts"
import { machinesOf, noMatch, podsOf, some, strangerIn } from "./targets.ts"
import { warnOfStep } from "./warnings.ts"

const none = Object.freeze([])

/** The name prefix of steps that were added by hand. */
export const byHandPrefix = "by-hand-"

/** The initial state of a step that has just run. `line` is its command. */
export const came = (at: Micros, line = ""): CueState =>
  Object.freeze({
    at,
    line,
    hosts: none,
    machines: none,
    names: none,
    struck: none,
    recoversAt: undefined,
    recoveredAt: undefined,
    problem: "",
  })

/** The timer message that ends a fault when its duration is over. */
interface Over {
  readonly type: "play/recover"
  readonly cue: string
}

/** The timer that injects a fault again on machines that another fault has rebooted. */
export interface Reinject {
  readonly type: "fault/reinject"
  readonly cue: string
  readonly hosts: readonly HostId[]
}

/** Begins a fault: resolves its target and injects it. */
export function begin(at: Hand, name: string, wanted: FaultAct): void {
  const { performance, context } = at
  const recoversAt = wanted.duration === undefined ? undefined : plus(context.now, wanted.duration)
  const fault = faults[wanted.kind]
  if (fault.needsLimits && context.firstRelease)
    return miss(at, name, `${wanted.kind} needs a cluster of profile 2 or later, which enforces resource limits`)
  if (fault.needsFiles && context.firstRelease)
    return miss(at, name, `${wanted.kind} needs a cluster of profile 2 or later`)
  if (fault.needsCloud && !context.machines.some(({ spec }) => spec.virtual))
    return miss(at, name, `${wanted.kind} needs a cluster of profile 2 or later that runs on the cloud`)
  const stranger = strangerIn(at, fault, wanted)
  if (stranger !== undefined) return miss(at, name, `there is no ${stranger}`)
  const hit = fault.hits === "machines" ? chooseMachines(at, name, wanted, fault) : choosePods(at, name, wanted, fault)
  if (typeof hit === "string") return miss(at, name, hit)
  if (hit.hosts.length === 0) return miss(at, name, noMatch(at, fault, wanted.target))
  const state: CueState = Object.freeze({
    ...came(context.now),
    ...hit,
    recoversAt,
    recoveredAt: fault.once ? context.now : undefined,
  })
  performance.cues.set(name, state)
  if (fault.hits === "machines") inject(at, stageOf(at, name, state), fault, wanted.settings)
  else strike(at, name, wanted, fault)
  if (fault.once && fault.hits === "pods" && performance.cues.get(name)?.struck.length === 0)
    reportProblem(at, name, "no container of the target is running")
  const over: Over = { type: "play/recover", cue: name }
  if (recoversAt !== undefined) context.round(`recover/${name}`, recoversAt, over)
}

/**
 * Handles a fault that cannot be injected. The run would prove nothing, so it ends as broken. A manual or repeated
 * fault only records the problem.
 */
function miss(at: Hand, name: string, problem: string): void {
  at.performance.cues.set(name, Object.freeze({ ...came(at.context.now), problem }))
  const isRepetition = (at.performance.repeats.get(name)?.runs ?? 1) > 1
  if (!name.startsWith(byHandPrefix) && !isRepetition) close(at, "broken", `${name}: ${problem}`)
}

function inject(at: Hand, stage: Stage, fault: MachineFault, settings: unknown): void {
  for (const deed of fault.begin(stage, settings)) act(at, deed)
  if (fault.task)
    for (const { spec } of stage.machines) callAgent(at.context, spec.name, `${stage.id}/${spec.name}`, fault.task)
}

/** A fault's resolved targets, or the reason why it cannot act. */
type Choice = Pick<CueState, "hosts" | "machines" | "names"> | string

function chooseMachines(at: Hand, name: string, { kind, target }: FaultAct, fault: MachineFault): Choice {
  let machines = machinesOf(at, name, fault, target)
  if (fault.needs && machines.length > 0) {
    const needed = fault.needs(machinesOf(at, name, fault, {}).length)
    if (machines.length < needed) return `${kind} must hit ${needed} machines, but the target has ${machines.length}`
    const rank = ({ spec }: Machine): number => (spec.name === at.sight.store?.leader ? 0 : 1)
    if (!isGiven(target)) machines = machines.toSorted((a, b) => rank(a) - rank(b)).slice(0, needed)
  }
  if (fault.images && !target.names) warnOfStep(at, name, `${kind} has no effect without images in target.names`)
  if (fault.addon && !hasAddon(at, fault.addon))
    warnOfStep(at, name, `${kind} acts on ${fault.addon}, which this cluster does not run`)
  const images = fault.images ? (target.names ?? []).map((words) => textOf(at, words)) : []
  return {
    ...places(
      at,
      machines.map(({ id }) => id),
    ),
    names: Object.freeze(images),
  }
}

const hasAddon = (at: Hand, container: string): boolean =>
  !at.sight.store ||
  podsOf(at, {}, { namespace: "kube-system" })
    .flatMap(containersOf)
    .some(({ name }) => name === container)

function choosePods(at: Hand, name: string, wanted: FaultAct, fault: PodFault): Choice {
  const { target, settings } = wanted
  if (fault.part && target.selector !== undefined && target.selector !== fault.part.selector)
    warnOfStep(at, name, `${wanted.kind} ignores target.selector: choose nodes with names or zones`)
  const matching = podsOf(at, fault, target)
  const eligible = matching.filter((pod) => fault.cannot?.(pod, settings) === undefined)
  const pods = some(at, name, eligible, target.count, target.percent)
  for (const pod of matching) {
    const reason = fault.cannot?.(pod, settings) ?? fault.caveat?.(pod)
    if (reason === undefined) continue
    if (eligible.length === 0) return `Pod ${nameOf(pod)} ${reason}`
    warnOfStep(at, name, `Pod ${nameOf(pod)} ${reason}`)
  }
  if (pods.length > 0 && "effect" in fault && peersOf(at, wanted, fault)?.length === 0)
    return "peers matches no Pod on the Pod network"
  const isSome = target.count !== undefined || target.percent !== undefined
  return {
    ...places(at, [...new Set(pods.flatMap((pod) => hostOf(at, pod) ?? []))]),
    names: Object.freeze(isSome ? pods.map(nameOf) : []),
  }
}

const places = ({ context }: Hand, hosts: readonly HostId[]): Pick<CueState, "hosts" | "machines"> => ({
  hosts: Object.freeze(hosts),
  machines: Object.freeze(hosts.map((host) => context.machines[host - 1]?.spec.name ?? "")),
})

interface Lasting {
  readonly name: string
  readonly wanted: FaultAct
  readonly state: CueState
}

/** The faults that were injected and have not ended. */
function lasting({ play, performance }: Hand): readonly Lasting[] {
  const found: Lasting[] = []
  for (const { name, act: wanted } of play.cues) {
    const state = performance.cues.get(name)
    if (wanted.type === "fault" && state && state.hosts.length > 0 && state.recoveredAt === undefined)
      found.push({ name, wanted, state })
  }
  return found
}

/**
 * Ends a step's fault, when its duration is over or on request. An effect that another active fault shares stays until
 * that fault ends.
 */
export function recover(at: Hand, name: string, endedByUser = false): void {
  const all = lasting(at)
  const own = all.find((each) => each.name === name)
  if (!own) return
  const others = all.filter((each) => each !== own)
  const later = others.flatMap((each) => mending(at, each))
  const identical = new Set(later.map((deed) => JSON.stringify(deed)))
  const fixes = mending(at, own).filter(
    (deed) => !identical.has(JSON.stringify(deed)) && !later.some((other) => resumeSameAddon(deed, other)),
  )
  for (const deed of fixes) act(at, deed)
  for (const other of others) scheduleReinjection(at, other, name, fixes)
  at.context.cancel(`recover/${name}`)
  at.performance.cues.set(name, Object.freeze({ ...own.state, recoveredAt: at.context.now, endedByUser }))
}

/** Faults name an add-on's process either by its binary ("coredns") or by Pod and container ("coredns-5d7f/coredns"). */
function resumeSameAddon(a: Deed, b: Deed): boolean {
  if (a.to !== b.to || a.body.type !== "process/resume" || b.body.type !== a.body.type) return false
  const [one = "", other = ""] = [a, b].map(({ body }) => ("process" in body ? String(body.process) : ""))
  return one.endsWith(`/${other}`) || other.endsWith(`/${one}`)
}

function scheduleReinjection(
  { context }: Hand,
  { name, wanted, state }: Lasting,
  ended: string,
  fixes: readonly Deed[],
): void {
  const fault = faults[wanted.kind]
  if (fault.hits !== "machines" || fault.reinjectAfter === undefined) return
  const hosts = state.hosts.filter((host) =>
    fixes.some(({ to, body }) => to === actorId(host, 0) && body.type === "host/start"),
  )
  const timer: Reinject = { type: "fault/reinject", cue: name, hosts }
  if (hosts.length > 0) context.round(`reinject/${name}/${ended}`, plus(context.now, fault.reinjectAfter), timer)
}

/** Injects a fault again after a reboot, unless it has ended since. */
export function reinject(at: Hand, { cue, hosts }: Reinject): void {
  const own = lasting(at).find(({ name }) => name === cue)
  const fault = own && faults[own.wanted.kind]
  if (!own || fault?.hits !== "machines") return
  const stillHit = hosts.filter((host) => own.state.hosts.includes(host))
  inject(at, stageOf(at, cue, { ...own.state, hosts: stillHit }), fault, own.wanted.settings)
}

/** The inputs that undo a fault. */
function mending(at: Hand, { name, wanted: { kind, settings }, state }: Lasting): readonly Deed[] {
  const fault = faults[kind]
  return fault.hits === "machines"
    ? fault.end(stageOf(at, name, state), settings)
    : release(at, name, state, fault, settings)
}

/**
 * Applies the active Pod faults to the Pods and containers that have started since. Returns whether there are any such
 * faults.
 */
export function persist(at: Hand): boolean {
  let lasts = false
  for (const { name, wanted } of lasting(at)) {
    const fault = faults[wanted.kind]
    if (fault.hits !== "pods") continue
    strike(at, name, wanted, fault)
    lasts = true
  }
  return lasts
}

function stageOf({ context, performance }: Hand, name: string, { hosts, names }: CueState): Stage {
  const machines = context.machines.flatMap(({ spec, removed }, i): Machine[] =>
    hosts.some((host) => host === i + 1) && !removed ? [{ id: (i + 1) as HostId, spec }] : [],
  )
  return { id: `play/${performance.number}/${name}`, machines, names }
}
