import { assert, unreachable } from "../base/assert.ts"
import { isObject, type Json } from "../base/json.ts"
import { textAt } from "../base/json-path.ts"
import { millis, plus, seconds, type Micros } from "../base/time.ts"
import { diskReaderOf, isDiskDelay, loseUnsynced, moveFile, newDisk, setDelay } from "./disk.ts"
import { hold, type Actor, type Host } from "./host.ts"
import {
  isHostInput,
  isInitBody,
  isMachineInput,
  type HostInput,
  type InitBody,
  type ProcessSelector,
} from "./inputs.ts"
import type { KernelApi } from "./kernel-api.ts"
import {
  actorId,
  disabledKey,
  noticeOf,
  outside,
  processWatch,
  type ActorId,
  type Body,
  type Event,
  type FileChanged,
  type HostLost,
  type Impaired,
  type FileManagedProcess,
  type PowerChanged,
  type ProcessStateChanged,
  type TermSignal,
  type Unit,
} from "./types.ts"
import { maskOf } from "./unit-masks.ts"

/**
 * How long init waits after SIGTERM before it kills a process. This is the 30-second grace period of kubeadm's static
 * Pods, and not systemd's default of 90 seconds.
 */
const graceMicros = seconds(30)

/**
 * Schedules init, the host's systemd-like service manager, to start the host's services (units) after `delay`, which is
 * at least 1 µs.
 */
export function bootHost(kernel: KernelApi, host: Host, delay: Micros): void {
  toInit(kernel, host, delay, { type: "init/boot", life: host.incarnation })
}

/** Applies the faults that were waiting for a process to start. */
export function onProcessSpawned(kernel: KernelApi, host: Host, actor: Actor): void {
  const mustFail = host.failAtStart?.some(({ processes }) => processes.some((selector) => isSelected(actor, selector)))
  if (mustFail) impair(kernel, host, actor, true)
}

/** Handles a unit that exited or was killed. Init restarts it after its restart delay, unless it was stopped. */
export function onUnitExited(kernel: KernelApi, host: Host, actor: Actor): void {
  notifyStateChange(kernel, host, actor, "unit/ended")
  if (host.stopped.includes(actor.name)) return
  const { restartMicros } = unitOf(host, actor.name)
  kernel.observer?.explained?.(
    kernel.cause,
    {
      say: "init/restart",
      about: { host: host.spec.name, process: actor.name, seconds: restartMicros / 1_000_000 },
      read: [],
    },
    host.seq,
  )
  toInit(kernel, host, restartMicros, { type: "init/start", process: actor.name, life: actor.incarnation })
}

/**
 * Handles an event addressed to the host itself: an input, a disk delay or one of init's timers. Returns false for any
 * other event, which is left to the network stack.
 */
export function hostEvent(kernel: KernelApi, host: Host, event: Event): boolean {
  const { body } = event
  // An input is a command that normally comes from outside the simulation. A message with a `by` field counts as an
  // input too: the scenario runner, or a machine at its first boot, sends it in place of a user.
  const isInput = event.from === outside || "by" in body
  if (host.condition === "up" && passToUnit(kernel, host, body, isInput)) return true
  if (isDiskDelay(body)) {
    setDelay(host.disk, body)
    return true
  }
  if (body.type === "process/fail-at-start") {
    const others = host.failAtStart?.filter(({ id }) => id !== body.id) ?? []
    host.failAtStart = Object.freeze(body.processes.length > 0 ? [...others, body] : others)
    return true
  }
  if (!isHostInput(body) && !isInitBody(body)) return false
  if (host.removed) return true
  // A frozen machine starts and stops no processes until it resumes. Only inputs for the whole machine apply
  // immediately.
  if (host.condition === "hung" && !isMachineInput(body)) hold(host, event)
  else if (isHostInput(body)) {
    if (body.type === "process/stop") noteStop(host, body.process, !isInput)
    applyInput(kernel, host, body)
  } else if (host.condition === "up") onInitTimer(kernel, host, body)
  return true
}

function noteStop(host: Host, name: string, isUntilBoot: boolean): void {
  const others = host.stoppedUntilBoot?.filter((each) => each !== name) ?? []
  if (isUntilBoot || host.stoppedUntilBoot)
    host.stoppedUntilBoot = Object.freeze(isUntilBoot ? [...others, name] : others)
}

/**
 * Passes an event to the unit whose `inputPrefix` matches its type, starting that unit on demand. Returns false if no
 * unit takes it.
 */
function passToUnit(kernel: KernelApi, host: Host, body: Body, isInput: boolean): boolean {
  const unit = host.spec.units.find(
    ({ inputPrefix, takesMessages }) =>
      (isInput || takesMessages) && inputPrefix !== undefined && body.type.startsWith(inputPrefix),
  )
  if (!unit) return false
  startUnit(kernel, host, unit.name)
  const actor = actorNamed(kernel, host, unit.name)
  if (actor)
    kernel.emit(host, {
      at: (kernel.now + 1) as Micros,
      to: actor.id,
      incarnation: actor.incarnation,
      timer: "",
      body,
      cause: kernel.cause,
    })
  return true
}

function onInitTimer(kernel: KernelApi, host: Host, body: InitBody): void {
  if (body.type === "init/boot") {
    if (body.life !== host.incarnation) return
    host.stopped = host.stopped.filter((name) => !host.stoppedUntilBoot?.includes(name))
    for (const { name } of host.spec.units)
      if (host.disk.view.get(disabledKey(name)) === true || isMasked(host, name)) stopUntilBoot(kernel, host, name)
    for (const unit of host.spec.units)
      if (unit.inputPrefix === undefined && !host.stopped.includes(unit.name)) startUnit(kernel, host, unit.name)
    return
  }
  const actor = actorNamed(kernel, host, body.process)
  if (!actor || actor.incarnation !== body.life) return
  if (body.type === "init/force") kernel.end(host, actor.id, 137)
  else if (host.stopped.includes(body.process)) return
  else if (isMasked(host, body.process)) stopUntilBoot(kernel, host, body.process)
  else startUnit(kernel, host, body.process)
}

const isMasked = (host: Host, name: string): boolean => maskOf(diskReaderOf(host), `${name}.service`) !== undefined

function stopUntilBoot(kernel: KernelApi, host: Host, name: string): void {
  if (!host.stopped.includes(name)) noteStop(host, name, true)
  stopProcess(kernel, host, name)
}

function applyInput(kernel: KernelApi, host: Host, input: HostInput): void {
  switch (input.type) {
    case "host/crash":
      reportPower(kernel, host, false)
      return crash(kernel, host)
    case "host/hang":
      if (host.condition === "up") host.condition = "hung"
      return
    case "host/resume":
      return resumeHost(kernel, host)
    case "host/restart":
      reportPower(kernel, host, true)
      crash(kernel, host)
      powerOn(kernel, host)
      return bootHost(kernel, host, host.spec.bootMicros)
    case "host/reimage":
      return reimage(kernel, host)
    case "host/start":
      return host.condition === "down" ? applyInput(kernel, host, { type: "host/restart" }) : undefined
    case "process/kill":
      return killProcess(kernel, host, input)
    case "process/stop":
      return stopProcess(kernel, host, input.process)
    case "process/start":
      return startProcess(kernel, host, input.process)
    case "process/hang":
      return hangProcess(kernel, host, input, input.only)
    case "process/resume":
      return resumeProcess(kernel, host, input)
    case "process/fail":
    case "process/mend":
      return impair(kernel, host, findProcess(kernel, host, input), input.type === "process/fail")
    default:
      return unreachable(input)
  }
}

/**
 * The delay before the simulated network learns that a virtual machine was switched off or on. It must be at least the
 * latency between shards (workers that each run some of the hosts), because they must all apply the report at the same
 * instant.
 */
const powerReportDelay = millis(1)

/** Tells the simulated network (the fabric) that a virtual machine is about to be switched off or on. */
function reportPower(kernel: KernelApi, host: Host, on: boolean): void {
  const isOn = host.condition !== "down"
  if (!host.spec.virtual || on === isOn) return
  const body: PowerChanged = { type: "hypervisor/power", host: host.id, on }
  const at = plus(kernel.now, powerReportDelay)
  kernel.emit(host, { at, to: 0 as ActorId, incarnation: 0, timer: "", body, cause: kernel.cause })
}

/**
 * The "host/lost" output, which tells code outside the simulation not to wait for the results of inputs that it sent to
 * this host.
 */
export const hostLostOutput = ({ id }: Pick<Host, "id">, at: Micros): Json & HostLost => ({
  type: "host/lost",
  host: id,
  at,
})

/**
 * Simulates a power loss. Processes and their state vanish without notifying anyone, and the disk keeps only synced
 * data.
 */
function crash(kernel: KernelApi, host: Host): void {
  if (host.condition === "down") return
  host.condition = "down"
  kernel.addOutput(hostLostOutput(host, kernel.now))
  host.held = undefined
  host.bindings = new Map()
  loseUnsynced(host.disk, host.spec.volatile)
  host.actors.forEach((_, slot) => {
    const actor = kernel.ownActor(host, slot)
    if (!actor) return
    if (slot === 0) return void (actor.state = {})
    // Include processes that had already exited, so that their pending restarts are cancelled.
    kernel.forget(host, actor)
    if (actor.parent !== undefined) host.actors[slot] = undefined
  })
}

function powerOn({ now }: KernelApi, host: Host): void {
  host.condition = "up"
  host.incarnation++
  host.restartedAt = Object.freeze([...(host.restartedAt ?? []), now])
}

function reimage(kernel: KernelApi, host: Host): void {
  const { image, bootMicros } = host.spec
  if (!image) return
  applyInput(kernel, host, { type: "host/restart" })
  host.disk = newDisk(image.disk)
  host.stopped = []
  if (!image.firstBoot) return
  const self = actorId(host.id, 0)
  const body = { ...image.firstBoot, by: self }
  const at = (kernel.now + bootMicros + 1) as Micros
  kernel.emit(host, { at, to: self, incarnation: 0, timer: "", body, cause: kernel.cause })
}

/**
 * Removes a machine and its disk. Later messages to it are dropped, and it cannot be restarted. Only a spare host can
 * return, through {@link launchHost}.
 */
export function removeHost(kernel: KernelApi, host: Host): void {
  crash(kernel, host)
  host.removed = true
  host.disk = newDisk()
  host.stopped = []
}

/**
 * Brings a spare host into the simulation as a new machine. Every shard marks it as present, but only the one that runs
 * it (`isOwned`) boots it.
 */
export function launchHost(kernel: KernelApi, host: Host, isOwned: boolean): void {
  host.removed = false
  if (!isOwned) return
  reportPower(kernel, host, true)
  powerOn(kernel, host)
  host.disk = newDisk(host.spec.disk)
  bootHost(kernel, host, host.spec.startMicros)
}

function resumeHost(kernel: KernelApi, host: Host): void {
  if (host.condition !== "hung") return
  host.condition = "up"
  thaw(kernel, host, host)
}

function killProcess(kernel: KernelApi, host: Host, selector: ProcessSelector): void {
  const actor = findProcess(kernel, host, selector)
  if (actor && host.condition !== "down") kernel.end(host, actor.id, 137)
}

function startProcess(kernel: KernelApi, host: Host, name: string): void {
  const managed = fileManagedProcess(host, name)
  if (managed) return move(kernel, host, managed.stoppedFile, managed.file)
  if (isMasked(host, name)) return
  host.stopped = host.stopped.filter((each) => each !== name)
  if (host.condition === "up") startUnit(kernel, host, name)
}

/** Moves a file, and notifies the processes that watch its old and new directories. */
function move(kernel: KernelApi, host: Host, from: string, to: string): void {
  if (!moveFile(host.disk, from, to)) return
  for (const file of [from, to]) {
    const body: FileChanged = { type: "file/changed", file }
    notify(kernel, host, noticeOf(file.slice(0, file.lastIndexOf("/"))), body)
  }
}

function stopProcess(kernel: KernelApi, host: Host, name: string): void {
  const managed = fileManagedProcess(host, name)
  if (managed) return move(kernel, host, managed.file, managed.stoppedFile)
  if (!host.stopped.includes(name)) host.stopped = Object.freeze([...host.stopped, name])
  const actor = actorNamed(kernel, host, name)
  if (!actor || actor.condition === "ended") return
  if (!kernel.setup.programs[actor.program]?.graceful) return kernel.end(host, actor.id, 137)
  const signal: TermSignal = { type: "signal/term" }
  kernel.emit(host, {
    at: (kernel.now + 1) as Micros,
    to: actor.id,
    incarnation: actor.incarnation,
    timer: "",
    body: signal,
    cause: kernel.cause,
  })
  toInit(kernel, host, graceMicros, { type: "init/force", process: name, life: actor.incarnation })
}

function hangProcess(kernel: KernelApi, host: Host, selector: ProcessSelector, only?: readonly string[]): void {
  const actor = findProcess(kernel, host, selector, "running")
  if (!actor) return
  if (only) actor.ignores = only
  else actor.condition = "hung"
  notifyStateChange(kernel, host, actor, "process/halted")
}

function resumeProcess(kernel: KernelApi, host: Host, selector: ProcessSelector): void {
  const actor = findProcess(kernel, host, selector, "hung")
  if (!actor) return
  actor.condition = "running"
  thaw(kernel, host, actor)
  notifyStateChange(kernel, host, actor, "process/continued")
}

function impair(kernel: KernelApi, host: Host, actor: Actor | undefined, failing: boolean): void {
  const body: Impaired = { type: "process/impaired", failing }
  if (actor)
    kernel.emit(host, {
      at: (kernel.now + 1) as Micros,
      to: actor.id,
      incarnation: actor.incarnation,
      timer: "",
      body,
      cause: kernel.cause,
    })
}

function notifyStateChange(
  kernel: KernelApi,
  host: Host,
  { id, name }: Actor,
  type: ProcessStateChanged["type"],
): void {
  const body: ProcessStateChanged = { type, actor: id, name }
  notify(kernel, host, processWatch, body)
}

/** Sends `body` to the process that has bound `name`, if any. */
function notify(kernel: KernelApi, host: Host, name: string, body: Body): void {
  const slot = host.bindings.get(name)
  if (slot !== undefined)
    kernel.emit(host, {
      at: (kernel.now + 1) as Micros,
      to: actorId(host.id, slot),
      incarnation: 0,
      timer: "",
      body,
      cause: kernel.cause,
    })
}

/**
 * Delivers the events that were held during a hang, in their original order. It delivers them directly instead of
 * queueing them, so that no newer event overtakes them and connections stay in order.
 */
function thaw(kernel: KernelApi, host: Host, frozen: Host | Actor): void {
  const { held } = frozen
  frozen.held = undefined
  for (const event of held?.values() ?? []) kernel.deliverHeld(host, event)
}

/** False for a unit whose package is not on the host's disk. */
export function isInstalled({ spec, disk }: Host, name: string): boolean {
  const key = spec.units.find((each) => each.name === name)?.installedIf
  return key === undefined || disk.view.get(key) !== undefined
}

function startUnit(kernel: KernelApi, host: Host, name: string): void {
  if (!isInstalled(host, name)) return
  const known = actorNamed(kernel, host, name)
  if (!known) {
    const unit = unitOf(host, name)
    kernel.spawn(host, unit.name, unit.program, unit.config, undefined)
  } else if (known.condition === "ended") {
    known.condition = "running"
    notifyStateChange(kernel, host, known, "unit/began")
    kernel.begin(host, known)
  }
}

function actorNamed(kernel: KernelApi, host: Host, name: string): Actor | undefined {
  const slot = host.actors.findIndex((actor) => actor?.name === name && actor.slot !== 0 && actor.parent === undefined)
  return slot < 0 ? undefined : kernel.ownActor(host, slot)
}

/**
 * The first live process that is selected, optionally in a given condition. It may have been started by init or
 * by another process.
 */
function findProcess(
  kernel: KernelApi,
  host: Host,
  selector: ProcessSelector,
  condition?: Actor["condition"],
): Actor | undefined {
  const slot = host.actors.findIndex(
    (actor) =>
      actor !== undefined &&
      isSelected(actor, selector) &&
      actor.slot !== 0 &&
      actor.condition !== "ended" &&
      (condition === undefined || actor.condition === condition),
  )
  return slot < 0 ? undefined : kernel.ownActor(host, slot)
}

function isSelected({ name, config }: Actor, { process, tags = {} }: ProcessSelector): boolean {
  const isNamed = name === process || (isObject(config) && config["alias"] === process)
  return isNamed && Object.entries(tags).every(([tag, value]) => textAt(config, "processTags", tag) === value)
}

const fileManagedProcess = (host: Host, name: string): FileManagedProcess | undefined =>
  host.spec.fileManaged?.find((each) => each.name === name)

function unitOf(host: Host, name: string): Unit {
  const unit = host.spec.units.find((each) => each.name === name)
  assert(unit, `host ${host.spec.name} has no unit ${name}`)
  return unit
}

function toInit(kernel: KernelApi, host: Host, delay: Micros, body: InitBody): void {
  const at = (kernel.now + Math.max(1, delay)) as Micros
  kernel.emit(host, { at, to: actorId(host.id, 0), incarnation: 0, timer: "", body, cause: kernel.cause })
}
