import { assert } from "../base/assert.ts"
import { emptyHash, type Hash } from "../base/hash.ts"
import type { Json } from "../base/json.ts"
import { Table } from "../base/table.ts"
import type { Micros } from "../base/time.ts"
import { cloneDisk, newDisk, type DiskState } from "./disk.ts"
import type { FailAtStart } from "./inputs.ts"
import type { Stream } from "./random.ts"
import { actorId, type ActorId, type Event, type HostId, type HostSpec, type State } from "./types.ts"

/** A process, or (slot 0) a host's own kernel and network stack. */
export interface Actor {
  /**
   * The checkpoint generation in which this record was created or last copied. Each checkpoint starts a new generation.
   * If this one is older than the current one, a checkpoint shares the record, and `Kernel.ownActor` copies it before
   * writing.
   */
  age: number
  readonly id: ActorId
  readonly slot: number
  readonly name: string
  readonly program: string
  readonly config: Json
  /** The process that spawned it and is notified of its exit. Undefined if init started it. */
  readonly parent: ActorId | undefined
  incarnation: number
  condition: "running" | "hung" | "ended"
  /** When it last started or exited. */
  since: Micros
  state: State
  /** The timers that are set, by name. Each has the sequence number and time of the event that will fire it. */
  timers: Map<string, Armed>
  streams: Map<string, Stream>
  /**
   * The {@link RandomSeed} generation that `streams` were created in. The streams are reset when the simulation is
   * reseeded.
   */
  seedGeneration: number
  /** The events that arrived while it was hung, in order. */
  held: Table<number, Event> | undefined
  /** The types of messages that it no longer handles, because the part of it that serves them is deadlocked. */
  ignores: readonly string[] | undefined
}

export interface Armed {
  readonly seq: number
  readonly at: number
}

/** The seed of all random streams. It is the simulation's initial seed until a "chance/seed" input replaces it. */
export interface RandomSeed {
  readonly seed: number
  /** How many times the simulation has been reseeded. */
  readonly generation: number
}

/** A machine of the simulation. */
export interface Host {
  age: number
  readonly id: HostId
  readonly spec: HostSpec
  condition: "up" | "down" | "hung"
  /**
   * Whether the host was removed from the simulation, which is permanent unless `spec.spare` is set. Its number is not
   * reused. If the simulation is split across workers, each worker tracks this for every host.
   */
  removed: boolean
  incarnation: number
  /**
   * The number of events that this host has sent. Events are ordered by time, then by sending host, then by this
   * number.
   */
  seq: number
  hash: Hash
  disk: DiskState
  /** The host's processes, indexed by slot. An entry is undefined if a spawned process has ended. */
  actors: (Actor | undefined)[]
  /** Bound names (ports, sockets), mapped to the slot that owns them. */
  bindings: Map<string, number>
  /** The names of the services (units) that were stopped, and that init must not restart. */
  stopped: readonly string[]
  /** Those of `stopped` that a command on the machine has stopped. Unlike a fault, that lasts only until the next boot. */
  stoppedUntilBoot?: readonly string[]
  /** The processes that fail from their start, with one list for each active fault. */
  failAtStart?: readonly FailAtStart[]
  /** When each boot after the first began. */
  restartedAt?: readonly Micros[]
  held: Table<number, Event> | undefined
}

export function newHost(id: HostId, spec: HostSpec, age: number): Host {
  const stack = newActor(
    { id: actorId(id, 0), slot: 0, name: "stack", program: "", config: null, parent: undefined },
    age,
  )
  return {
    age,
    id,
    spec,
    condition: spec.spare ? "down" : "up",
    removed: spec.spare === true,
    incarnation: 1,
    seq: 0,
    hash: emptyHash(),
    disk: newDisk(spec.disk),
    actors: [stack],
    bindings: new Map(),
    stopped: [],
    held: undefined,
  }
}

export function newActor(
  identity: Pick<Actor, "id" | "slot" | "name" | "program" | "config" | "parent">,
  age: number,
): Actor {
  return {
    age,
    ...identity,
    incarnation: 1,
    condition: "running",
    since: 0 as Micros,
    state: {},
    timers: new Map(),
    streams: new Map(),
    seedGeneration: 0,
    held: undefined,
    ignores: undefined,
  }
}

/** Queues an event until its frozen receiver resumes. */
export function hold(frozen: Host | Actor, event: Event): void {
  frozen.held ??= new Table()
  frozen.held.set(frozen.held.size, event)
}

/** Copies a host's record before its first write after a checkpoint, so the checkpoint keeps the old one. */
export function copyHost(host: Host, age: number): Host {
  return {
    ...host,
    age,
    hash: { ...host.hash },
    disk: cloneDisk(host.disk),
    actors: [...host.actors],
    bindings: new Map(host.bindings),
    held: host.held?.clone(),
  }
}

/** Copies an actor's record. See {@link copyHost}. */
export function copyActor(actor: Actor, age: number): Actor {
  return {
    ...actor,
    age,
    state: copyState(actor.state),
    timers: new Map(actor.timers),
    streams: new Map(Array.from(actor.streams, ([purpose, stream]) => [purpose, stream.clone()])),
    held: actor.held?.clone(),
  }
}

/**
 * Copies an actor's state. Tables are cloned in O(1), frozen data is shared, and plain records are copied recursively.
 */
export function copyState<S extends State>(state: S): S {
  const copy = { ...state } as Record<string, unknown>
  // With `for...in`, V8 deoptimizes this function again and again.
  for (const key of Object.keys(copy)) {
    const value = copy[key]
    if (typeof value !== "object" || value === null) continue
    if (value instanceof Table) copy[key] = value.clone()
    else if (!Object.isFrozen(value)) {
      assert(
        Object.getPrototypeOf(value) === Object.prototype,
        `state.${key} is neither frozen, nor a Table, nor a plain record`,
      )
      copy[key] = copyState(value)
    }
  }
  return copy as S
}
