import { assert } from "../base/assert.ts"
import type { Json } from "../base/json.ts"
import { never, type Micros } from "../base/time.ts"
import { diskOf, diskReaderOf } from "./disk.ts"
import type { Actor, Host } from "./host.ts"
import type { KernelApi, Observer } from "./kernel-api.ts"
import { drawFrom, openStream } from "./random.ts"
import {
  eventId,
  hostOf,
  nothing,
  slotOf,
  type ActorId,
  type Body,
  type Context,
  type Disk,
  type DiskReader,
  type Evidence,
  type Event,
  type EventId,
  type HostId,
  type ProcessFacts,
  type State,
} from "./types.ts"
import type { CommitDraft } from "../git/drafts.ts"

/**
 * `drawFor` gives each owner (such as one API object) its own random stream, until the actor has this many streams.
 * Further owners share one stream per purpose. The limit is needed because checkpoints copy every stream, and a CronJob
 * keeps creating new objects.
 */
const streamsMax = 2_000

const noCauses: readonly EventId[] = Object.freeze([])

/**
 * The kernel's only `Context` object. It is pointed at whichever actor (simulated process) is running, so handling an
 * event allocates no new context.
 */
export class ActorContext implements Context {
  now = 0 as Micros
  event: Event | undefined
  #behalf: readonly EventId[] = noCauses
  readonly disk: Disk
  readonly #kernel: KernelApi
  #host: Host | undefined
  #actor: Actor | undefined
  #isBookkeeping = false

  constructor(kernel: KernelApi) {
    this.#kernel = kernel
    this.disk = diskOf(
      () => this.owner,
      () => this,
      (key) => this.#writeObserver?.wrote?.(key, this.#actor),
    )
  }

  /** Points the context at `actor` on `host`. Returns the previous target, for {@link restore}. */
  enter(host: Host, actor: Actor): { host: Host | undefined; actor: Actor | undefined } {
    const before = { host: this.#host, actor: this.#actor }
    this.#host = host
    this.#actor = actor
    return before
  }

  restore(before: { host: Host | undefined; actor: Actor | undefined }): void {
    this.#host = before.host
    this.#actor = before.actor
  }

  get owner(): Host {
    assert(this.#host, "a context is used outside its handler")
    return this.#host
  }

  get actor(): Actor {
    assert(this.#actor, "a context is used outside its handler")
    return this.#actor
  }

  /** The running actor, if any. There is none when the host's init system sends an event. */
  get sender(): Actor | undefined {
    return this.#actor
  }

  get self(): ActorId {
    return this.actor.id
  }

  get host(): HostId {
    return this.owner.id
  }

  get hostName(): string {
    return this.owner.spec.name
  }

  get name(): string {
    return this.actor.name
  }

  get parent(): ActorId | undefined {
    return this.actor.parent
  }

  get incarnation(): number {
    return this.actor.incarnation
  }

  get boots(): number {
    return this.owner.incarnation
  }

  get bootTimes(): readonly Micros[] {
    return [0 as Micros, ...(this.owner.restartedAt ?? [])]
  }

  get strict(): boolean {
    return this.#kernel.setup.strict === true
  }

  get tap(): object | undefined {
    return this.#kernel.tap
  }

  get fabric(): State {
    return this.#kernel.fabric
  }

  get epochMicros(): number {
    return this.#kernel.setup.epochMicros
  }

  get machines(): Context["machines"] {
    return this.#kernel.hosts
  }

  get meter(): Context["meter"] {
    return this.#kernel.setup.meter
  }

  get cpuTap(): Context["cpuTap"] {
    return this.#kernel.setup.cpuTap
  }

  get scratch(): Map<string | number, unknown> {
    return this.#kernel.scratchOf(this.actor)
  }

  get stack(): State {
    const stack = this.#kernel.ownActor(this.owner, 0)
    assert(stack, "a host has a stack")
    return stack.state
  }

  get processes(): readonly ProcessFacts[] {
    const { actors, stopped } = this.owner
    return actors.flatMap((actor) =>
      actor && actor.slot !== 0
        ? [
            {
              id: actor.id,
              name: actor.name,
              config: actor.config,
              parent: actor.parent,
              condition: actor.condition,
              life: actor.incarnation,
              since: actor.since,
              stopped: stopped.includes(actor.name),
            },
          ]
        : [],
    )
  }

  get cause(): EventId {
    return this.#behalf[0] ?? (this.event ? eventId(this.event.from, this.event.seq) : nothing)
  }

  get causes(): readonly EventId[] {
    return this.#behalf.length > 0 ? this.#behalf : [this.cause]
  }

  onBehalf(cause: EventId | readonly EventId[], act: () => void): void {
    const before = this.#behalf
    if (typeof cause !== "number") this.#behalf = cause.every((each) => each === cause[0]) ? cause.slice(0, 1) : cause
    else if (cause !== nothing) this.#behalf = [cause]
    act()
    this.#behalf = before
  }

  partOf(index: number): EventId {
    return this.event?.parts?.[index] ?? this.cause
  }

  timer(name: string, at: Micros, body: Body): void {
    this.#arm(name, at, body, true)
  }

  backgroundTimer(name: string, at: Micros, body: Body): void {
    this.#arm(name, at, body, false)
  }

  #arm(name: string, at: Micros, body: Body, follows: boolean): void {
    assert(name !== "", "a timer needs a name")
    const { actor, owner, event } = this
    if (actor.condition === "ended") return
    // A time too far in the future cancels the timer instead of failing, because it can come from a number of seconds
    // that a user typed.
    if (at >= never) return this.cancel(name)
    // A repeating timer is attributed to the event that started the loop, not to its previous tick.
    const isRepeating = event && event.timer === name && event.to === actor.id && this.#behalf.length === 0
    const cause = isRepeating ? event.cause : this.cause
    const seq = this.#kernel.emit(owner, {
      at,
      to: actor.id,
      incarnation: actor.incarnation,
      timer: name,
      body,
      cause,
      parts: undefined,
      follows,
    })
    actor.timers.set(name, { seq, at })
  }

  cancel(name: string): void {
    this.actor.timers.delete(name)
  }

  armed(name: string): Micros | undefined {
    return this.actor.timers.get(name)?.at as Micros | undefined
  }

  send(to: ActorId, incarnation: number, at: Micros, body: Body): void {
    if (this.actor.condition === "ended") return
    this.#kernel.emit(this.owner, {
      at,
      to,
      incarnation,
      timer: "",
      body,
      cause: this.cause,
      parts: this.#behalf.length > 1 ? this.#behalf : undefined,
    })
  }

  draw(purpose: string, below: number): number {
    const { actor } = this
    const { seed, generation } = this.#kernel.randomSeed
    if (actor.seedGeneration !== generation) {
      actor.seedGeneration = generation
      actor.streams = new Map()
    }
    let stream = actor.streams.get(purpose)
    if (!stream)
      actor.streams.set(
        purpose,
        (stream = openStream(seed, `${this.#streamPrefix}/${purpose}${generation === 0 ? "" : `/${generation}`}`)),
      )
    return drawFrom(stream, below)
  }

  drawFor(owner: string, purpose: string, below: number): number {
    const own = `${purpose}/${owner}`
    const { streams } = this.actor
    const hasOwn = !this.#kernel.setup.sharedStreams && (streams.size < streamsMax || streams.has(own))
    return this.draw(hasOwn ? own : purpose, below)
  }

  /**
   * The prefix of this actor's random stream names. It is unique within the simulation, so no two actors share a
   * sequence.
   */
  get #streamPrefix(): string {
    const { name, slot, parent } = this.actor
    // A service that init starts (it has no parent) is the same actor for its host's lifetime. A spawned process, such
    // as a container's, is a new actor each time. Its prefix includes its slot on the host, so that it does not repeat
    // the random numbers of an earlier process with the same name.
    return `${this.hostName}/${parent === undefined ? name : `${name}#${slot}`}`
  }

  bind(key: string): boolean {
    if (this.actor.condition === "ended" || this.owner.bindings.has(key)) return false
    this.owner.bindings.set(key, this.actor.slot)
    return true
  }

  unbind(key: string): void {
    if (this.owner.bindings.get(key) === this.actor.slot) this.owner.bindings.delete(key)
  }

  spawn(name: string, program: string, config: Json): ActorId {
    return this.#kernel.spawn(this.owner, name, program, config, this.actor.id)
  }

  kill(actor: ActorId, exitCode: number): void {
    this.changed()
    this.#kernel.end(this.owner, actor, exitCode)
  }

  bindings(): readonly (readonly [key: string, actor: ActorId])[] {
    return [...this.owner.bindings].flatMap(([key, slot]) => {
      const actor = this.owner.actors[slot]
      return actor ? [[key, actor.id] as const] : []
    })
  }

  conditionOf(actor: ActorId): "running" | "hung" | undefined {
    const found = hostOf(actor) === this.host ? this.owner.actors[slotOf(actor)] : undefined
    return found?.condition === "ended" ? undefined : found?.condition
  }

  exit(code: number): void {
    this.#kernel.end(this.owner, this.actor.id, code)
  }

  because(evidence: Evidence): void {
    if (!this.event) return
    this.#kernel.setup.journal?.explained(this.#kernel, this.cause, evidence)
    this.#kernel.observer?.explained?.(this.cause, evidence, this.owner.seq)
  }

  lost(to: ActorId, body: Body): void {
    this.#kernel.observer?.lost?.(this.self, to, body, this.now)
  }

  changed(): void {
    this.#writeObserver?.changed?.(this.#actor)
  }

  bookkeeping<T>(act: () => T): T {
    const before = this.#isBookkeeping
    this.#isBookkeeping = true
    const result = act()
    this.#isBookkeeping = before
    return result
  }

  get #writeObserver(): Observer | undefined {
    return this.#isBookkeeping ? undefined : this.#kernel.observer
  }

  dateCommit(draft: CommitDraft, at: Micros): number {
    return this.#kernel.dateCommit(draft, at)
  }

  output(value: Json): void {
    this.#kernel.addOutput(value)
  }

  inspect(program: string): readonly State[] {
    return this.#kernel.inspect(program)
  }

  inspectDisk(host: HostId): DiskReader {
    return diskReaderOf(this.#kernel.hosts[host - 1])
  }
}
