import type { Json } from "../base/json.ts"
import type { Micros } from "../base/time.ts"
import type { Actor, RandomSeed, Host } from "./host.ts"
import type { ActorId, Body, Event, EventId, Evidence, Fabric, HostId, HostSpec, Program, State } from "./types.ts"
import type { Table } from "../base/table.ts"

/** The part of a host's record that every shard has. */
export type HostEntry = Pick<Host, "spec" | "removed">

/** Hosts to add to or remove from a running world. */
export interface HostChange {
  readonly joins: readonly HostSpec[]
  readonly leaves: readonly HostId[]
  /** Spare hosts to launch. They must currently be removed. */
  readonly launches?: readonly HostId[]
}

/** A world's configuration, which is the same for all of its shards. */
export interface Setup {
  readonly seed: number
  readonly epochMicros: number
  /** The initial hosts in topology order, starting with host 1. The kernel has the current hosts. */
  readonly hosts: readonly HostSpec[]
  /**
   * Computes how a fabric input changes the hosts, or returns undefined if it does not. `members` lists every host that
   * has ever existed. It must read nothing else, because every shard calls it at the same instant.
   */
  readonly change?: (members: readonly HostEntry[], body: Body) => HostChange | undefined
  readonly programs: Readonly<Record<string, Program>>
  readonly fabric: Fabric
  /**
   * Leaves out the enforcement that the first release lacked, so that its lessons do not meet RBAC or limits. Only
   * cluster profile 1 sets it. Do not add uses: corrections apply to every profile (docs/compatibility.md).
   */
  readonly firstRelease?: boolean
  /** Picks the outcomes of inputs from what programs output. Checkpoints keep them, and no program can read them. */
  readonly noteOutcome?: (outcomes: Table<string, string>, output: Json) => void
  /** Which hosts run in this kernel. Defaults to all. */
  readonly owns?: (host: HostId) => boolean
  /** Skips hashing the history, which is a large part of an event's cost. */
  readonly unhashed?: true
  /** Freezes every message as it is sent, and makes components assert their invariants. On in tests and the swarm. */
  readonly strict?: boolean
}

/** Watches the kernel from outside the simulation. It cannot affect the history. */
export interface Observer {
  /** Called for each message, timer and input. `sender` is the sending process, if any. */
  sent?(event: Event, now: Micros, sender: Actor | undefined): void
  /** Called when the network drops a message. */
  lost?(from: ActorId, to: ActorId, body: Body, now: Micros): void
  handled?(event: Event, actor: string): void
  dropped?(event: Event, why: "host down" | "no such process"): void
  /**
   * Called when `event` leads to a decision. Events that the host sends on its behalf after sequence number `sent`
   * result from that decision.
   */
  explained?(event: EventId, evidence: Evidence, sent: number): void
}

/** An event before it is stamped with its sender and number. */
export type Draft = Pick<Event, "at" | "to" | "incarnation" | "timer" | "body" | "cause"> & {
  readonly parts?: Event["parts"]
  /** False if it is not an effect of the current event. See Context.backgroundTimer. */
  readonly follows?: boolean
}

/** The kernel's internal interface, used by contexts and init. */
export interface KernelApi {
  readonly setup: Setup
  readonly now: Micros
  readonly fabric: State
  readonly hosts: readonly Host[]
  readonly randomSeed: RandomSeed
  readonly observer: Observer | undefined
  /** The cause of the current work, or `nothing` while the world is being created. */
  readonly cause: EventId
  /** Sends an event from `host`, and returns its sequence number. */
  emit(host: Host, draft: Draft): number
  /** The record of the actor in that slot, for writing. */
  ownActor(host: Host, slot: number): Actor | undefined
  /** Starts a process. `parent` is notified when it exits, or init if there is no parent. */
  spawn(host: Host, name: string, program: string, config: Json, parent: ActorId | undefined): ActorId
  /** Calls the program's `start` for the actor's current incarnation. */
  begin(host: Host, actor: Actor): void
  /** Terminates a process on a live host, and notifies its peers and its parent. */
  end(host: Host, id: ActorId, exitCode: number): void
  /** Delivers a held event now. A timer that was replaced in the meantime is skipped. */
  deliverHeld(host: Host, held: Event): void
  /** Discards a process's state, timers and bindings. */
  forget(host: Host, actor: Actor): void
  /** An actor's cache, which is not part of the world's state. */
  scratchOf(actor: Actor): Map<string | number, unknown>
  addOutput(value: Json): void
  /** The state of the first process that runs `program` on each host of this shard. */
  inspect(program: string): readonly State[]
}
