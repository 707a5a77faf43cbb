import type { Json } from "../base/json.ts"
import type { Micros } from "../base/time.ts"
import type { Actor, RandomSeed, Host } from "./host.ts"
import type {
  ActorId,
  Body,
  Event,
  EventId,
  Evidence,
  Fabric,
  HostId,
  HostSpec,
  Meter,
  CpuTap,
  Program,
  State,
} from "./types.ts"
import type { Table } from "../base/table.ts"
import type { CommitDraft } from "../git/drafts.ts"
import type { CommitDating } from "./commit-times.ts"
import type { Input, Milestones } from "./recording.ts"

/** What a kernel shows of its commands and programs. */
export interface Inspectable {
  readonly outcomes: Table<string, string>
  inspect(program: string): readonly State[]
}

/** The part of a host's record that every shard has. A shard is a kernel that runs some of the hosts. */
export type HostEntry = Pick<Host, "spec" | "removed">

/** Hosts to add to or remove from a running simulation. */
export interface HostChange {
  readonly joins: readonly HostSpec[]
  readonly leaves: readonly HostId[]
  /** Spare hosts to launch. They must currently be removed. */
  readonly launches?: readonly HostId[]
}

/** The configuration of a simulation (a world). It is the same for all shards, except for `owns`. */
export interface Setup {
  readonly seed: number
  readonly epochMicros: number
  /** The initial hosts in topology order, starting with host 1. For the current hosts, see `KernelApi.hosts`. */
  readonly hosts: readonly HostSpec[]
  /**
   * Computes how an input addressed to the whole simulation (actor 0) changes the hosts, or returns undefined if it
   * does not. `members` lists every host that has ever existed. The function must read only its arguments, because
   * every shard calls it and must get the same result.
   */
  readonly change?: (members: readonly HostEntry[], body: Body) => HostChange | undefined
  readonly programs: Readonly<Record<string, Program>>
  readonly fabric: Fabric
  /**
   * Whether `Context.drawFor` uses one random stream for all owners. Generated names depend on this, and recorded
   * commands quote them.
   */
  readonly sharedStreams?: boolean
  /**
   * Called with each output of a program, to record in `outcomes` how an input such as a command ended. Checkpoints
   * keep the table, and no program can read it.
   */
  readonly noteOutcome?: (outcomes: Table<string, string>, output: Json) => void
  /** Says what has happened since the last of `inputs`, which the next one stores. */
  readonly newMilestones?: (kernel: Inspectable, inputs: readonly Input[]) => Milestones
  readonly journal?: JournalWriter | undefined
  /** Gives the commits of a replay their recorded times. */
  readonly dateCommit?: CommitDating
  /** Which hosts run in this kernel. Defaults to all. */
  readonly owns?: (host: HostId) => boolean
  /** Skips hashing the events, which is a large part of the cost of handling them. */
  readonly unhashed?: true
  /** Set in a copy that an actor has asked for (see `fork.ts`). */
  readonly isCopy?: true
  readonly meter?: Meter | undefined
  readonly cpuTap?: CpuTap | undefined
  /**
   * Freezes every message as it is sent, and makes components assert their invariants. Tests and the randomized runs in
   * `swarm/` turn it on.
   */
  readonly strict?: boolean
}

/**
 * An observer whose notes are in `KernelApi.journal`. Checkpoints keep them, so they follow every rewind and copy. No
 * program can read them.
 */
export interface JournalWriter {
  initial(): State
  handled(kernel: KernelApi, event: Event, actor: string): void
  explained(kernel: KernelApi, cause: EventId, evidence: Evidence): void
}

/** Watches the kernel from outside the simulation. It cannot affect what happens. */
export interface Observer {
  /** Called for each message, timer and input. `sender` is the sending process, if any. */
  sent?(event: Event, now: Micros, sender: Actor | undefined): void
  /** Called when the network drops a message. */
  lost?(from: ActorId, to: ActorId, body: Body, now: Micros): void
  handled?(event: Event, actor: string): void
  /** Called when a process writes or removes a key of its machine's disk. */
  wrote?(key: string, writer: Actor | undefined): void
  /** Called when a process kills another, or reports a change with `Context.changed`. */
  changed?(actor: Actor | undefined): void
  dropped?(event: Event, why: "host down" | "no such process"): void
  /**
   * Called when `event` leads to a decision. `sent` is the number of events that the deciding host has sent so far. Its
   * later events that have `event` as their cause result from this decision.
   */
  explained?(event: EventId, evidence: Evidence, sent: number): void
}

/** Follows single messages from outside the simulation, which it cannot affect. `machine/net/packet-tap.ts` extends it. */
export interface Tap {
  /**
   * Called when an event reaches a host, before anything handles it. `actor` is the process that it is for, which may
   * be hung. It is undefined if there is none, or if the host is not up.
   */
  arrived(event: Event, host: Host, actor: Actor | undefined): void
}

/** An event before the kernel has added its sending host and sequence number. */
export type Draft = Pick<Event, "at" | "to" | "incarnation" | "timer" | "body" | "cause"> & {
  readonly parts?: Event["parts"]
  /**
   * Events caused by a learner's action are marked, and pass the mark on to the events that they cause. If this is
   * false, the new event does not inherit the mark. See `Context.backgroundTimer`.
   */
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
  readonly tap: Tap | undefined
  readonly journal: State | undefined
  /** The event that caused the current work, or `nothing` while the simulation is being created. */
  readonly cause: EventId
  dateCommit(draft: CommitDraft, at: Micros): number
  /** Sends an event from `host`, and returns its sequence number. */
  emit(host: Host, draft: Draft): number
  /** Returns the record of the actor in `slot` for writing. It is copied first if a checkpoint shares it. */
  ownActor(host: Host, slot: number): Actor | undefined
  /** Starts a process. When it exits, `parent` is notified, or the host's init system if there is no parent. */
  spawn(host: Host, name: string, program: string, config: Json, parent: ActorId | undefined): ActorId
  /** Calls the program's `start` for the actor's current incarnation. */
  begin(host: Host, actor: Actor): void
  /** Terminates a process on a live host, closes its connections, and notifies its parent or the host's init system. */
  end(host: Host, id: ActorId, exitCode: number): void
  /**
   * Delivers an event that was held while its receiver was hung. A timer that was replaced in the meantime is skipped.
   */
  deliverHeld(host: Host, held: Event): void
  /** Discards a process's state, timers and bindings. */
  forget(host: Host, actor: Actor): void
  /** An actor's cache, which is not part of the simulation's state and is not checkpointed. */
  scratchOf(actor: Actor): Map<string | number, unknown>
  addOutput(value: Json): void
  /** The state of the first process that runs `program` on each host of this shard. */
  inspect(program: string): readonly State[]
}
