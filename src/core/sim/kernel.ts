import { assert } from "../base/assert.ts"
import { deepFreeze } from "../base/freeze.ts"
import { emptyHash, hex, type Hash } from "../base/hash.ts"
import type { Json } from "../base/json.ts"
import { noteProgress } from "../base/progress.ts"
import { Table } from "../base/table.ts"
import { never, type Micros } from "../base/time.ts"
import { forkTimer, savepointsMax, savepointTimer, startFork, type Fork } from "./fork.ts"
import { fold } from "./hash-chains.ts"
import { ActorContext } from "./context.ts"
import { makeDurable } from "./disk.ts"
import {
  copyActor,
  copyHost,
  copyState,
  hold,
  newActor,
  newHost,
  type Actor,
  type RandomSeed,
  type Host,
} from "./host.ts"
import { bootHost, onProcessSpawned, onUnitExited, hostEvent, launchHost, hostLostOutput, removeHost } from "./init.ts"
import { isReseedInput } from "./inputs.ts"
import type { Draft, KernelApi, Observer, Setup, Tap } from "./kernel-api.ts"
import { EventQueue } from "./queue.ts"
import {
  actorId,
  hostOf,
  nothing,
  outside,
  slotOf,
  type ActorId,
  type Body,
  type Event,
  type EventId,
  type HostId,
  type ProcessEnded,
  type State,
} from "./types.ts"
import type { CommitDraft } from "../git/drafts.ts"
import { clockSeconds, commitsField, commitTimesMax, recordedSeconds, type CommitTime } from "./commit-times.ts"

/**
 * A snapshot of one kernel: its state and pending events. The contents are shared with the running simulation, which
 * copies them before any change.
 */
export interface Checkpoint {
  readonly now: Micros
  readonly age: number
  readonly hosts: readonly Host[]
  readonly outsideHash: Hash
  readonly fabric: State
  readonly events: readonly Event[]
  readonly randomSeed: RandomSeed
  readonly outcomes: Table<string, string>
  readonly journal?: State
  readonly commits?: readonly CommitTime[]
  readonly savepoints?: readonly Checkpoint[]
}

const sweepSizeMin = 1_000

/**
 * The event loop. It runs the events of one shard in total order. A shard is the set of hosts that one worker runs, and
 * is usually all of them.
 */
export class Kernel implements KernelApi {
  readonly setup: Setup
  observer: Observer | undefined
  tap: Tap | undefined
  /**
   * Messages for other shards, in send order. They include messages to actor 0, an address that stands for the whole
   * simulation; every shard applies those to its copy of the network state (the fabric). The caller of `run` collects
   * the messages after each run (see `windows.ts`).
   */
  outbox: Event[] = []
  /** How each input ended, as recorded by `setup.noteOutcome`. */
  readonly outcomes: Table<string, string>
  /** The notes of `setup.journal`. */
  readonly journal: State | undefined
  /** Lets an observer see each copy that a fork timer with this body starts. It must only read the copy. */
  onCopy: ((body: Body, copy: Kernel) => void) | undefined
  #queue: EventQueue
  #hosts: Host[]
  #age = 1
  #now: Micros
  #fabric: State
  #fabricAge = 1
  #outsideHash: Hash
  #outputs: Json[] = []
  #randomSeed: RandomSeed
  #followed = false
  /** The pending events that are effects of a learner's action. */
  #followedEvents: Set<Event>
  #sweepSize = sweepSizeMin
  readonly #scratch = new Map<ActorId, { incarnation: number; memory: Map<string | number, unknown> }>()
  /** Caches the first actor that runs each program on each host, until a process of that program starts or exits. */
  readonly #actorsByProgram = new Map<string, readonly ActorId[]>()
  readonly #context: ActorContext
  /** The copy that the next event waits for. It is a cache, and is dropped whenever an event is handled. */
  #fork: Fork | undefined
  #savepoints: readonly Checkpoint[]
  #commits: readonly CommitTime[]

  /** Creates a kernel at time 0, or restores the checkpoint `from`. */
  constructor(setup: Setup, from?: Checkpoint) {
    this.setup = setup
    this.outcomes = from?.outcomes.clone() ?? new Table()
    this.journal = setup.journal && (from?.journal ? copyState(from.journal) : setup.journal.initial())
    this.#context = new ActorContext(this)
    this.#hosts = from ? [...from.hosts] : setup.hosts.map((spec, i) => newHost((i + 1) as HostId, spec, 1))
    this.#age = (from?.age ?? 0) + 1
    this.#now = from?.now ?? (0 as Micros)
    this.#fabric = from ? copyState(from.fabric) : setup.fabric.initial(setup.hosts)
    this.#fabricAge = this.#age
    this.#randomSeed = from?.randomSeed ?? Object.freeze({ seed: setup.seed, generation: 0 })
    this.#outsideHash = from ? { ...from.outsideHash } : emptyHash()
    this.#savepoints = from?.savepoints ?? []
    this.#commits = from?.commits ?? []
    this.#queue = new EventQueue(from?.events)
    this.#followedEvents = new Set(from?.events.filter(({ followed }) => followed))
    if (!from)
      for (const host of this.#hosts)
        if (this.owns(host.id) && !host.removed) bootHost(this, host, host.spec.startMicros)
  }

  /** The time of the last event, or the time that the kernel has run through. Inputs must be strictly later. */
  get now(): Micros {
    return this.#now
  }

  get nextAt(): Micros {
    return this.#queue.nextAt
  }

  /** The next pending event, which stays in the queue. */
  get head(): Event | undefined {
    return this.#queue.peek()
  }

  get pending(): number {
    return this.#queue.size
  }

  get cause(): EventId {
    return this.#context.cause
  }

  get fabric(): State {
    return this.#fabric
  }

  get randomSeed(): RandomSeed {
    return this.#randomSeed
  }

  get hosts(): readonly Host[] {
    return this.#hosts
  }

  /** The Git commits and tags so far. */
  get commits(): readonly CommitTime[] {
    return this.#commits
  }

  owns(host: HostId): boolean {
    return this.setup.owns?.(host) ?? true
  }

  /**
   * Handles at most `eventsMax` events before `until` (exclusive), and returns the count. If `floor`, the minimum
   * latency between shards, is given, it stops no later than `2 * floor` after its first message to another shard,
   * which is the earliest that a reply could arrive. The events of a copy (see `fork.ts`) count too.
   */
  run(until: Micros, eventsMax = Infinity, floor?: Micros): number {
    let count = 0
    let limit = until
    while (count < eventsMax && this.#queue.nextAt < limit) {
      const fork = this.#awaitedFork()
      if (fork && !fork.ended) count += fork.run(eventsMax - count)
      else if (this.#handleNext()) count++
      if (floor !== undefined && limit === until && this.outbox.length > 0)
        limit = Math.min(limit, this.#now + 2 * floor) as Micros
    }
    if (this.#queue.nextAt >= limit && limit < never) this.#now = Math.max(this.#now, limit - 1) as Micros
    return count
  }

  /** Handles and returns one event. Returns undefined if none is pending before `until`. */
  step(until: Micros = never): Event | undefined {
    while (this.#queue.nextAt < until) {
      const event = this.#queue.peek()
      this.runAwaitedFork(Infinity)
      if (this.#handleNext()) return event
    }
    return undefined
  }

  /** If the next event waits for a copy, handles up to `eventsMax` of its events. Returns whether it still waits. */
  runAwaitedFork(eventsMax: number): boolean {
    const fork = this.#awaitedFork()
    fork?.run(eventsMax)
    return fork !== undefined && !fork.ended
  }

  /**
   * Schedules an input (an event from outside the simulation) strictly after now. `number` orders simultaneous inputs.
   * A `to` of 0 addresses the simulation as a whole, and every shard applies the input.
   */
  input(at: Micros, number: number, to: ActorId, body: Body): void {
    assert(at > this.#now, `an input for ${at} comes too late: it is ${this.#now}`)
    if (to !== 0 && !this.owns(hostOf(to))) return
    const event: Event = {
      at,
      from: outside,
      seq: number,
      to,
      incarnation: 0,
      timer: "",
      body,
      cause: nothing,
      parts: undefined,
      followed: true,
    }
    this.observer?.sent?.(event, this.#now, undefined)
    this.#push(event)
  }

  /** Takes messages from other shards. */
  accept(events: readonly Event[]): void {
    for (const event of events) {
      assert(
        event.at > this.#now,
        `a message from host ${event.from} for ${event.at} comes too late: it is ${this.#now}`,
      )
      this.#push(event)
    }
  }

  /** The time of the next effect of a learner's action in this shard, or the constant `never` if there are no more. */
  get followedAt(): Micros {
    let earliest: number = never
    for (const event of this.#followedEvents) {
      // Drop timers that were replaced or cancelled.
      if (event.timer !== "" && !this.#fires(this.#hosts[hostOf(event.to) - 1] as Host, event))
        this.#followedEvents.delete(event)
      else if (event.at < earliest) earliest = event.at
    }
    return earliest as Micros
  }

  /** Returns and clears the programs' outputs. */
  takeOutputs(): readonly Json[] {
    const taken = this.#outputs
    this.#outputs = []
    return taken
  }

  /**
   * Takes a checkpoint. It copies only the lists of pending events and hosts. The hosts' state is shared, so its size
   * does not affect the cost.
   */
  checkpoint(): Checkpoint {
    assert(this.outbox.length === 0, "a checkpoint is taken at a window's edge")
    const age = this.#age++
    const saved = {
      now: this.#now,
      age,
      hosts: Object.freeze([...this.#hosts]),
      outsideHash: { ...this.#outsideHash },
      fabric: this.#fabric,
      events: this.#queue.snapshot(),
      randomSeed: this.#randomSeed,
      outcomes: this.outcomes.clone(),
      ...(this.journal && { journal: copyState(this.journal) }),
      ...commitsField(this.#commits),
      ...(this.#savepoints.length > 0 && { savepoints: this.#savepoints }),
    }
    return Object.freeze(saved)
  }

  /**
   * The running hash of the events that each of this kernel's hosts has handled. Key 0 has the hash of the events
   * addressed to no host.
   */
  chains(): ReadonlyMap<HostId, string> {
    assert(!this.setup.unhashed, "this world keeps no hash of its history")
    const chains = new Map<HostId, string>([[outside, hex(this.#outsideHash)]])
    for (const host of this.#hosts) if (this.owns(host.id)) chains.set(host.id, hex(host.hash))
    return chains
  }

  emit(host: Host, draft: Draft): number {
    const { at } = draft
    assert(
      at > this.#now && Number.isSafeInteger(at),
      "an event is sent for a time that is not at least 1 µs later",
      at,
    )
    if (this.setup.strict) deepFreeze(draft.body)
    const seq = ++host.seq
    const { to, incarnation, timer, body, cause, parts } = draft
    const event: Event = {
      at,
      from: host.id,
      seq,
      to,
      incarnation,
      timer,
      body,
      cause,
      parts,
      followed: this.#followed && draft.follows !== false,
    }
    this.observer?.sent?.(event, this.#now, this.#context.sender)
    const isForAll = to === 0
    if (isForAll || this.owns(hostOf(to))) this.#push(event)
    if (isForAll ? this.setup.owns : !this.owns(hostOf(to))) this.outbox.push(event)
    return seq
  }

  addOutput(value: Json): void {
    this.#outputs.push(value)
    this.setup.noteOutcome?.(this.outcomes, value)
  }

  dateCommit(draft: CommitDraft, at: Micros): number {
    // Git runs a command again after each answer of the editor or the server.
    const repeated = recordedSeconds(this.#commits, draft.key, at)
    const byClock = clockSeconds(this.setup.epochMicros, at)
    if (repeated !== undefined || this.#commits.length >= commitTimesMax) return repeated ?? byClock
    const seconds = this.setup.dateCommit?.(draft, at, this.#commits) ?? byClock
    this.#commits = deepFreeze([...this.#commits, { key: draft.key, at, seconds }])
    return seconds
  }

  inspect(program: string): readonly State[] {
    let ids = this.#actorsByProgram.get(program)
    if (!ids) {
      ids = this.#hosts.flatMap(({ id, actors }) =>
        this.owns(id) ? (actors.find((each) => each?.program === program && each.condition !== "ended")?.id ?? []) : [],
      )
      this.#actorsByProgram.set(program, ids)
    }
    return ids.map((id) => this.#hosts[hostOf(id) - 1]?.actors[slotOf(id)]?.state as State)
  }

  scratchOf(actor: Actor): Map<string | number, unknown> {
    const saved = this.#scratch.get(actor.id)
    if (saved?.incarnation === actor.incarnation) return saved.memory
    const memory = new Map<string | number, unknown>()
    this.#scratch.set(actor.id, { incarnation: actor.incarnation, memory })
    return memory
  }

  /** Returns the host's record for writing, copying it first if a checkpoint shares it. */
  ownHost(id: HostId): Host {
    const host = this.#hosts[id - 1]
    assert(host, "there is no such host", id)
    if (host.age === this.#age) return host
    const copy = copyHost(host, this.#age)
    this.#hosts[id - 1] = copy
    return copy
  }

  ownActor(host: Host, slot: number): Actor | undefined {
    const actor = host.actors[slot]
    if (!actor || actor.age === this.#age) return actor
    const copy = copyActor(actor, this.#age)
    host.actors[slot] = copy
    return copy
  }

  spawn(host: Host, name: string, program: string, config: Json, parent: ActorId | undefined): ActorId {
    const slot = host.actors.length
    const actor = newActor({ id: actorId(host.id, slot), slot, name, program, config, parent }, this.#age)
    host.actors.push(actor)
    this.begin(host, actor)
    onProcessSpawned(this, host, actor)
    return actor.id
  }

  begin(host: Host, actor: Actor): void {
    const program = this.setup.programs[actor.program]
    assert(program, "there is no such program", actor.program)
    actor.since = this.#now
    this.#actorsByProgram.delete(actor.program)
    this.within(host, actor, (context) => {
      actor.state = program.start(context, actor.config)
    })
  }

  end(host: Host, id: ActorId, exitCode: number): void {
    const actor = this.ownActor(host, slotOf(id))
    if (!actor || actor.condition === "ended" || actor.slot === 0) return
    const { state } = actor
    this.forget(host, actor)
    const stack = this.ownActor(host, 0)
    assert(stack, "a host has a stack")
    this.within(host, stack, (context) => this.setup.fabric.ended(context, state))
    const { parent, name } = actor
    if (parent === undefined) return onUnitExited(this, host, actor)
    host.actors[actor.slot] = undefined
    const exited: ProcessEnded = { type: "process/ended", actor: id, name, exitCode }
    this.within(host, stack, (context) => context.send(parent, 0, (this.#now + 1) as Micros, exited))
  }

  forget(host: Host, actor: Actor): void {
    actor.condition = "ended"
    actor.since = this.#now
    actor.incarnation++
    actor.state = {}
    actor.timers = new Map()
    actor.held = undefined
    actor.ignores = undefined
    for (const [key, slot] of host.bindings) if (slot === actor.slot) host.bindings.delete(key)
    this.#scratch.delete(actor.id)
    this.#actorsByProgram.delete(actor.program)
  }

  /** Calls `action` with the context of `actor`. */
  within(host: Host, actor: Actor, action: (context: ActorContext) => void): void {
    const before = this.#context.enter(host, actor)
    this.#context.now = this.#now
    action(this.#context)
    this.#context.restore(before)
  }

  #push(event: Event): void {
    this.#queue.push(event)
    if (event.followed) this.#followedEvents.add(event)
  }

  /** If the next event is a fork timer, the copy that runs before it. */
  #awaitedFork(): Fork | undefined {
    const event = this.#queue.peek()
    if (event?.timer !== forkTimer || this.setup.isCopy) return undefined
    if (!this.#fires(this.#hosts[hostOf(event.to) - 1] as Host, event)) return undefined
    if (this.#fork) return this.#fork
    const copy = this.setup.owns ? undefined : this.#copyFor(event)
    if (copy) this.onCopy?.(event.body, copy)
    return (this.#fork = startFork(copy))
  }

  #copyFor({ to, body }: Event): Kernel {
    const setup: Setup = { ...this.setup, unhashed: true, isCopy: true }
    if (!("savepointAt" in body)) return new Kernel(setup, this.#checkpointToCopy())
    const savepoint = this.#savepoints.find(({ now }) => now === body.savepointAt)
    assert(savepoint, "a fork starts from one of the latest savepoints")
    const copy = new Kernel(setup, {
      ...savepoint,
      events: savepoint.events.filter(({ timer }) => timer !== forkTimer),
    })
    copy.input((copy.now + 1) as Micros, 0, to, body)
    return copy
  }

  /** It lacks the pending inputs, which a replay knows in advance and a live run does not. */
  #checkpointToCopy(): Checkpoint {
    const { savepoints: _savepoints, ...checkpoint } = this.checkpoint()
    return Object.freeze({ ...checkpoint, events: checkpoint.events.filter(({ from }) => from !== outside) })
  }

  /** Handles the next event. Returns false if it was a cancelled or replaced timer. */
  #handleNext(): boolean {
    let event = this.#queue.pop()
    assert(event, "nothing is pending")
    noteProgress()
    if (event.followed) this.#followedEvents.delete(event)
    if (this.#fork) {
      if (event.timer === forkTimer && this.#fork.ended) event = { ...event, body: this.#fork.ended }
      this.#fork = undefined
    }
    const host = event.to === 0 ? undefined : this.ownHost(hostOf(event.to))
    if (event.timer !== "" && host && !this.#fires(host, event)) return false
    this.#now = event.at
    this.#context.event = event
    this.#followed = event.followed
    if (!host) this.#outsideEvent(event)
    else {
      if (!this.setup.unhashed) fold(host.hash, event)
      this.#deliver(host, event)
    }
    this.#context.event = undefined
    this.#followed = false
    if (event.timer === savepointTimer && !this.setup.owns)
      this.#savepoints = Object.freeze([...this.#savepoints, this.#checkpointToCopy()].slice(-savepointsMax))
    if (this.#queue.size >= this.#sweepSize) this.#sweepTimers()
    return true
  }

  /**
   * Removes cancelled timers from the queue. Every answered request leaves a cancelled deadline timer, so under load
   * they are most of the queue.
   */
  #sweepTimers(): void {
    const isLive = (event: Event): boolean =>
      event.timer === "" || this.#fires(this.#hosts[hostOf(event.to) - 1] as Host, event)
    const live = this.#queue.snapshot().filter(isLive)
    this.#queue = new EventQueue(live)
    this.#followedEvents = new Set(live.filter(({ followed }) => followed))
    this.#sweepSize = Math.max(sweepSizeMin, 2 * live.length)
  }

  #fires(host: Host, event: Event): boolean {
    const actor = host.actors[slotOf(event.to)]
    return actor?.incarnation === event.incarnation && actor.timers.get(event.timer)?.seq === event.seq
  }

  #outsideEvent(event: Event): void {
    if (this.#fabricAge !== this.#age) {
      this.#fabric = copyState(this.#fabric)
      this.#fabricAge = this.#age
    }
    if (!this.setup.unhashed) fold(this.#outsideHash, event)
    if (isReseedInput(event.body))
      this.#randomSeed = Object.freeze({ seed: event.body.seed, generation: this.#randomSeed.generation + 1 })
    else if (!this.setup.fabric.input(this.#fabric, event.body)) this.#changeHosts(event.body)
    this.#reportHandled(event, "fabric")
  }

  /**
   * Applies an input that adds or removes hosts. Every shard keeps a record of every host, but only the shard that owns
   * a new host boots it.
   */
  #changeHosts(body: Body): void {
    const change = this.setup.change?.(this.#hosts, body)
    assert(change, `no handler for the input ${body.type}`)
    for (const id of change.leaves) removeHost(this, this.ownHost(id))
    for (const id of change.launches ?? []) launchHost(this, this.ownHost(id), this.owns(id))
    for (const spec of change.joins) {
      const host = newHost((this.#hosts.length + 1) as HostId, spec, this.#age)
      this.#hosts.push(host)
      this.setup.fabric.join(this.#fabric, spec)
      if (this.owns(host.id)) bootHost(this, host, spec.startMicros)
    }
  }

  deliverHeld(host: Host, held: Event): void {
    if (held.timer !== "" && !this.#fires(host, held)) return
    const before = this.#context.event
    const event = { ...held, at: this.#now }
    this.#context.event = event
    this.#deliver(host, event)
    this.#context.event = before
  }

  #deliver(host: Host, event: Event): void {
    const slot = slotOf(event.to)
    if (slot === 0 && hostEvent(this, host, event)) return this.#reportHandled(event, "host")
    if (host.condition !== "up") this.tap?.arrived(event, host, undefined)
    if (host.condition === "down") {
      if (event.from === outside) this.addOutput(hostLostOutput(host, this.#now))
      return this.observer?.dropped?.(event, "host down")
    }
    // A sync completes even if the process that requested it is gone or frozen.
    if (event.body.type === "disk/synced") makeDurable(host.disk, event.body.sync)
    if (host.condition === "hung") return hold(host, event)
    const target = slot === 0 ? this.#boundTo(host, event.body) : slot
    const actor = target === undefined ? undefined : this.ownActor(host, target)
    if (
      !actor ||
      actor.slot === 0 ||
      actor.condition === "ended" ||
      (event.incarnation !== 0 && event.incarnation !== actor.incarnation)
    )
      return this.#refuse(host, event)
    if (slot === 0 && this.setup.fabric.needsAcknowledgement(event.body)) this.#acknowledge(host, event)
    this.tap?.arrived(event, host, actor)
    if (actor.condition === "hung") return hold(actor, event)
    if (actor.ignores?.includes(event.body.type)) return
    this.handle(host, actor, event)
  }

  /** The slot of the process that has bound this message's destination. */
  #boundTo(host: Host, body: Body): number | undefined {
    for (const name of this.setup.fabric.bindingsOf(host.id, this.#fabric, body, host.actors[0]?.state ?? {})) {
      const slot = host.bindings.get(name)
      if (slot !== undefined) return slot
    }
    return undefined
  }

  #acknowledge(host: Host, event: Event): void {
    const stack = this.ownActor(host, 0)
    assert(stack, "a host has a stack")
    this.within(host, stack, (context) => this.setup.fabric.acknowledge(context, event))
  }

  #refuse(host: Host, event: Event): void {
    this.tap?.arrived(event, host, undefined)
    this.observer?.dropped?.(event, "no such process")
    const stack = this.ownActor(host, 0)
    assert(stack, "a host has a stack")
    this.within(host, stack, (context) => this.setup.fabric.refuse(context, event))
  }

  #reportHandled(event: Event, actor: string): void {
    this.setup.journal?.handled(this, event, actor)
    this.observer?.handled?.(event, actor)
  }

  /** Delivers an event to a running actor. */
  handle(host: Host, actor: Actor, event: Event): void {
    if (event.timer !== "") actor.timers.delete(event.timer)
    const program = this.setup.programs[actor.program]
    assert(program, "there is no such program", actor.program)
    const body = event.body.type === "disk/synced" ? event.body.done : event.body
    const before = this.#context.enter(host, actor)
    this.#context.now = this.#now
    program.handle(actor.state, body, this.#context)
    this.#context.restore(before)
    this.#reportHandled(event, actor.name)
  }
}
