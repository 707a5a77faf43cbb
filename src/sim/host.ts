import { assert } from "../base/assert.ts"
import { emptyHash, type Hash } from "../base/hash.ts"
import type { Json } from "../base/json.ts"
import { Table } from "../base/table.ts"
import type { Micros } from "../base/time.ts"
import { cloneDisk, newDisk, type DiskState } from "./disk.ts"
import type { Stream } from "./random.ts"
import { actorId, type ActorId, type Event, type HostId, type HostSpec, type State } from "./types.ts"

/** A process, or (slot 0) a host's own kernel and network stack. */
export interface Actor {
  /** The checkpoint generation in which this record was last copied. See {@link ownActor}. */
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
  /** Armed timers: name to the sequence number of the event that will fire, and when. */
  timers: Map<string, Armed>
  streams: Map<string, Stream>
  /** The {@link RandomSeed} generation of `streams`. They are reset when the world is reseeded. */
  seedGeneration: number
  /** The events that arrived while it was hung, in order. */
  held: Table<number, Event> | undefined
}

export interface Armed {
  readonly seq: number
  readonly at: number
}

/** The seed of all random streams. It is the world's seed until an input replaces it. */
export interface RandomSeed {
  readonly seed: number
  /** How many times the world has been reseeded. */
  readonly generation: number
}

/** A machine of the simulation. */
export interface Host {
  age: number
  readonly id: HostId
  readonly spec: HostSpec
  condition: "up" | "down" | "hung"
  /**
   * Whether it was removed from the world, which is permanent unless it is a spare. Its number is not reused. Every
   * shard tracks this for every host.
   */
  removed: boolean
  incarnation: number
  /** Events sent so far: the third key of the total order. */
  seq: number
  hash: Hash
  disk: DiskState
  /** By slot; undefined where a spawned process has ended. */
  actors: (Actor | undefined)[]
  /** Bound names (ports, sockets), mapped to the slot that owns them. */
  bindings: Map<string, number>
  /** Units that init must not restart. */
  stopped: readonly string[]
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
  for (const key in copy) {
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
