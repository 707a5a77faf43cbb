import type { Brand } from "../base/brand.ts"
import type { Json, JsonObject } from "../base/json.ts"
import type { Micros } from "../base/time.ts"
import type { CommitDraft } from "../git/drafts.ts"

/**
 * A host's position in the topology, starting at 1. 0 stands for everything outside the simulation, such as the
 * learner, from which inputs come.
 */
export type HostId = Brand<number, "HostId">
/**
 * The address of an actor (a simulated process): its host and its slot on that host, in one number. Slot 0 is the host
 * itself (its kernel and network stack).
 */
export type ActorId = Brand<number, "ActorId">
/** An event's identity: the sending host and its sequence number in one number. 0 ({@link nothing}) means no event. */
export type EventId = Brand<number, "EventId">

export const outside = 0 as HostId
export const nothing = 0 as EventId

const slotsPerHost = 2 ** 20
const eventsPerHost = 2 ** 32

export const actorId = (host: HostId, slot: number): ActorId => (host * slotsPerHost + slot) as ActorId
export const hostOf = (actor: ActorId): HostId => Math.floor(actor / slotsPerHost) as HostId
export const slotOf = (actor: ActorId): number => actor % slotsPerHost
export const eventId = (from: HostId, seq: number): EventId => (from * eventsPerHost + seq) as EventId

/**
 * Every message and timer that an actor can receive. A file adds its own beside their types, under a key of its choice:
 *
 *     declare module "../core/sim/types.ts" {
 *       interface Messages {
 *         prober: ProbeTimer | { readonly type: "probe/reset" }
 *       }
 *     }
 *
 * There is one list for all programs, because any of them can receive a signal, a packet or a library's timer.
 */
export interface Messages {
  kernel: TermSignal | HangupSignal | ProcessEnded | ProcessStateChanged | Impaired | FileChanged | PowerChanged
}

/** An event's payload: plain, frozen data. Compare its `type` to narrow it. */
export type Body = Messages[keyof Messages]

/** Narrows a message to a family of types, such as "csi/". */
export const hasPrefix = <Prefix extends string>(
  body: Body,
  prefix: Prefix,
): body is Extract<Body, { readonly type: `${Prefix}${string}` }> => body.type.startsWith(prefix)

/**
 * A message or timer. Events are processed in the total order (at, from, seq), whichever worker runs them. `timer` is
 * the timer's name, or empty for a message. A process gets a new incarnation number whenever it restarts, and
 * `incarnation` is the one that the event is meant for, or 0 for any.
 * Three fields exist only to explain a run, and do not affect it. `cause` is the event on whose behalf this one was
 * sent. `parts` has the cause of each item in a message, if they differ. `followed` marks an input, such as a learner's
 * action, and the events that result from it.
 */
export interface Event {
  readonly at: Micros
  readonly from: HostId
  readonly seq: number
  readonly to: ActorId
  readonly incarnation: number
  readonly timer: string
  readonly body: Body
  readonly cause: EventId
  readonly parts: readonly EventId[] | undefined
  readonly followed: boolean
}

/** An actor's state: primitives, frozen data, Tables of immutable values, and plain records of these. */
export type State = object

/** An object revision that a decision read. */
export interface Read {
  readonly kind: string
  readonly name: string
  readonly namespace?: string
  readonly revision: string
  /** For a custom resource, the name of its CustomResourceDefinition, such as "websites.example.com". */
  readonly customResource?: string
}

/** Why a decision was made: a message catalogue key (`say`), its parameters, and the revisions that were read. */
export interface Evidence {
  readonly say: string
  readonly about?: JsonObject
  readonly read: readonly Read[]
  /** Other events that also triggered the decision, besides its main cause. */
  readonly also?: readonly EventId[]
}

/**
 * A host's disk: a map from names to frozen values that outlives processes and crashes. A write is immediately visible
 * to every process on the host, as with a page cache. It survives a host crash only once a sync started after it has
 * completed.
 */
export interface Disk {
  read(key: string): unknown
  /** Entries with from <= key < below, in key order. */
  entries(from: string, below: string): Iterable<readonly [string, unknown]>
  write(key: string, value: unknown): void
  remove(key: string): void
  /** Makes all writes so far durable, and delivers `done` to this process after the disk's sync latency. */
  sync(done: Body): void
}

export type ReadableDisk = Pick<Disk, "read" | "entries">

/**
 * A host's process as /proc shows it, or a service of the host's init system (a {@link Unit}), whose process may have
 * exited.
 */
export interface ProcessFacts {
  readonly id: ActorId
  readonly name: string
  readonly config: Json
  /** The process that spawned it. Undefined for an init unit. */
  readonly parent: ActorId | undefined
  readonly condition: "running" | "hung" | "ended"
  /** Its incarnation number. */
  readonly life: number
  /** When it last started or exited. */
  readonly since: Micros
  /** Whether it was stopped, so that init does not restart it. */
  readonly stopped: boolean
}

/** An actor's only access to the rest of the simulation. It is valid only during the handler call. */
export interface Context {
  readonly now: Micros
  readonly self: ActorId
  readonly host: HostId
  readonly hostName: string
  readonly name: string
  /** The process that spawned this one; undefined for a unit of init. */
  readonly parent: ActorId | undefined
  readonly incarnation: number
  /** How many times this host has booted. Like Linux's boot ID, it changes with each boot. */
  readonly boots: number
  /** When each of those boots began. */
  readonly bootTimes: readonly Micros[]
  /** The cause of the current work: the event being handled, or the one passed to {@link onBehalf}. */
  readonly cause: EventId
  /** The cause of each part of the message being sent, or a single cause if they all share it. */
  readonly causes: readonly EventId[]
  /**
   * The state of the simulated network (the fabric): hosts, addresses and faults. Every shard, a worker that runs some
   * of the hosts, has an identical copy. Read it through `net/`.
   */
  readonly fabric: State
  /**
   * Caches that can be rebuilt, and are never checkpointed or hashed. Numeric keys are reserved for the generators in
   * `flows.ts`.
   */
  readonly scratch: Map<string | number, unknown>
  readonly meter: Meter | undefined
  readonly cpuTap?: CpuTap | undefined
  readonly disk: Disk
  /**
   * The host kernel's network state: interfaces, routes, rules and tracked connections. All of the host's processes
   * share it, and a crash clears it. Access it only through `net/`.
   */
  readonly stack: State
  /** This host's processes and units, in start order. */
  readonly processes: readonly ProcessFacts[]
  /** The wall-clock time at simulated time 0, in microseconds since 1970. */
  readonly epochMicros: number
  /** Whether components assert their invariants. The checks change no state, so a run is the same either way. */
  readonly strict: boolean
  /** The observer of packets, if there is one. Report to it through `machine/net/packet-tap.ts`. */
  readonly tap?: object | undefined
  /** Every machine that has ever existed, starting with host 1. */
  readonly machines: readonly { readonly spec: HostSpec; readonly removed: boolean }[]

  /**
   * Delivers `body` to this actor at `at` (at least 1 µs from now), replacing any timer of the same name. If `at` is
   * the constant `never` or later, the timer is cancelled instead.
   */
  timer(name: string, at: Micros, body: Body): void
  /**
   * Like `timer`, for periodic or guard timers such as a loop's next tick, a keepalive or a deadline. The timer and its
   * effects do not count as effects of the learner's current action (see `Event.followed`).
   */
  backgroundTimer(name: string, at: Micros, body: Body): void
  cancel(name: string): void
  /** When the timer of that name will fire, if it is set. */
  armed(name: string): Micros | undefined
  /**
   * Delivers `body` to an actor at `at`. Only `net/` and the scenario runner may send between hosts, and the runner's
   * messages must arrive at least a millisecond after they are sent. A message to actor 0 is applied to every shard's
   * network state at the same instant.
   */
  send(to: ActorId, incarnation: number, at: Micros, body: Body): void
  /** The next integer in [0, below) from this actor's random stream for `purpose`. */
  draw(purpose: string, below: number): number
  /**
   * Like `draw`, but from a separate stream for `owner`, such as one object, so that draws for other owners do not
   * affect it. Owners share a stream once the actor has too many streams, or if `Setup.sharedStreams` is set.
   */
  drawFor(owner: string, purpose: string, below: number): number
  /** The second of a Git commit or tag whose command began at `at`. See `commit-times.ts`. */
  dateCommit(draft: CommitDraft, at: Micros): number
  /** Binds a name on this host, such as a port or socket, until the process exits. Returns false if it is taken. */
  bind(key: string): boolean
  /** Releases a name that this process has bound. */
  unbind(key: string): void
  /** The names that are bound on this host, each with its process. */
  bindings(): readonly (readonly [key: string, actor: ActorId])[]
  /** Starts a process on this host and returns its address. */
  spawn(name: string, program: string, config: Json): ActorId
  /** Kills a process on this host immediately. */
  kill(actor: ActorId, exitCode: number): void
  /** The state of a process on this host, as /proc shows it. Undefined if there is no such process. */
  conditionOf(actor: ActorId): "running" | "hung" | undefined
  /** Exits this process. Messages and timers that the handler creates afterwards are discarded. */
  exit(code: number): void
  /**
   * Records an earlier event as the cause of the messages, timers and evidence that `act` creates. Use it for queued
   * work, or when one event handles work with different causes. A list gives the cause of each item in a message. A
   * cause of {@link nothing} leaves the current cause in place.
   * Code that queues work must store its cause. By convention, a retry is caused by the failure, a loop's tick by the
   * event that started the loop, and a timeout by the last message received.
   */
  onBehalf(cause: EventId | readonly EventId[], act: () => void): void
  /**
   * The cause of item `index` of the current message, to pass to {@link onBehalf}. If the items have no separate
   * causes, this is the same as `cause`.
   */
  partOf(index: number): EventId
  /**
   * Records why the current decision was made, for the "Why?" explanation. The evidence is attached to the event in
   * `cause`.
   */
  because(evidence: Evidence): void
  /** Reports a dropped message to the observer. This has no effect on the simulation. */
  lost(to: ActorId, body: Body): void
  /**
   * Reports a lasting change that is on no disk, such as a key in Redis, to the observer. A command in the past that
   * causes one starts a branch. This has no effect on the simulation.
   */
  changed(): void
  /** Hides the changes and writes of `act` from the observer. It is for what a read leaves behind, such as an access log. */
  bookkeeping<T>(act: () => T): T
  /** Emits a value to the code that runs the simulation, such as the page or a test. The simulation never reads it. */
  output(value: Json): void
  /**
   * The state of the first process that runs `program` on each host of this shard, for reading only. It is meant for
   * the scenario runner; other actors must use the network. The caller and the inspected processes must be in the same
   * shard. The control plane, the simulated users and the learner's laptop always share one.
   */
  inspect(program: string): readonly State[]
  /** A host's disk, also while the host is off. Like `inspect`, it is for the scenario runner, and within a shard. */
  inspectDisk(host: HostId): DiskReader
}

export type DiskReader = Pick<Disk, "read" | "entries">

/**
 * A program that a process can run. Handlers are synchronous; a program changes its own state record in place.
 * `Config` is what its {@link Unit} or its parent passes to it. They name the program, so the compiler cannot check that.
 */
export interface Program<S extends State = State, Config extends Json = Json> {
  readonly name: string
  /** Whether stopping it sends {@link TermSignal} and allows a grace period, instead of killing it immediately. */
  readonly graceful?: boolean
  /** Returns the initial state of a new incarnation. It may send messages and set timers. */
  start(context: Context, config: Config): S
  handle(state: S, body: Body, context: Context): void
}

export interface TermSignal {
  readonly type: "signal/term"
}

interface HangupSignal {
  readonly type: "signal/hup"
}

/** Sent to a parent process when its child exits. */
export interface ProcessEnded {
  readonly type: "process/ended"
  readonly actor: ActorId
  readonly name: string
  readonly exitCode: number
}

/**
 * Sent to the process that has bound {@link processWatch} when a process freezes or resumes, or an init unit exits or
 * starts.
 */
export interface ProcessStateChanged {
  readonly type: "process/halted" | "process/continued" | "unit/ended" | "unit/began"
  readonly actor: ActorId
  readonly name: string
}

/**
 * Simulates the loss or return of a process's dependency. A server responds with errors while `failing`. Other programs
 * ignore it.
 */
export interface Impaired {
  readonly type: "process/impaired"
  readonly failing: boolean
}

/** The disk key that marks a unit as disabled. If its value is `true`, init does not start the unit at boot. */
export const disabledKey = (unit: string): string => `systemd-disabled/${unit}`

/** A service that the host's init keeps running. */
export interface Unit {
  readonly name: string
  readonly program: string
  readonly config: Json
  /** How long init waits before restarting it after an unexpected exit. */
  readonly restartMicros: Micros
  /** An administration tool rather than part of the machine's workload. It is not shown and is never stopped. */
  readonly hidden?: true
  /**
   * A prefix of the types of the inputs (events from outside the simulation) that the host passes to this unit. The
   * unit starts on the first such input instead of at boot, so it costs nothing until used.
   */
  readonly inputPrefix?: string
  /** A disk key that exists while the unit's package is installed. Init does not start the unit without it. */
  readonly installedIf?: string
  /**
   * If set, the host also passes this unit messages from other processes that match `inputPrefix`, and not only inputs.
   */
  readonly takesMessages?: true
}

/**
 * A process that another process keeps running while a file exists, as a kubelet does with a static Pod. Stopping it
 * moves the file away, and starting it moves the file back.
 */
export interface FileManagedProcess {
  readonly name: string
  readonly file: string
  /** The file's path while the process is stopped. */
  readonly stoppedFile: string
}

/**
 * Sent when a file is changed from outside, as inotify would report it. The receiver is the process that has bound the
 * name that {@link noticeOf} gives for the file's directory.
 */
export interface FileChanged {
  readonly type: "file/changed"
  readonly file: string
}

/** The name that a process binds to be notified of changes in a directory, such as "/etc/kubernetes/manifests". */
export const noticeOf = (folder: string): string => `notice/${folder}`

/** The kernel's output when a machine loses power, or is down when an input reaches it. */
export type HostLost = {
  readonly type: "host/lost"
  readonly host: HostId
  readonly at: Micros
}

/** The name that a process binds to be notified of process state changes on its host, instead of polling. */
export const processWatch = noticeOf("/proc")

/** The contents of a machine after it is re-imaged. */
export interface MachineImage {
  readonly disk: Readonly<Record<string, unknown>>
  /** An input that the machine sends to itself after its first boot, as cloud-init would. */
  readonly firstBoot?: Extract<Body, { readonly type: "terminal/line" }>
}

export interface HostSpec {
  readonly name: string
  /** Free-form facts, such as addresses, zone and role. The simulated network and the user interface read them. */
  readonly facts: JsonObject
  readonly units: readonly Unit[]
  readonly fileManaged?: readonly FileManagedProcess[]
  /** The initial contents of its disk, already synced. */
  readonly disk?: Readonly<Record<string, unknown>>
  /** The key prefixes of files that are only in memory, as on a tmpfs. A sync does not keep them. */
  readonly volatile?: readonly string[]
  /** The image that the "host/reimage" input restores. A host without one cannot be re-imaged. */
  readonly image?: MachineImage
  readonly fsyncMicros: Micros
  /** The delay from the host's creation, usually at time 0, until init starts the units. */
  readonly startMicros: Micros
  /** The delay from a restart until init starts the units. */
  readonly bootMicros: Micros
  /** A virtual machine: its hypervisor tells the fabric when it is switched off or on, with {@link PowerChanged}. */
  readonly virtual?: true
  /**
   * Marks a spare host. It starts out removed from the simulation, and a `HostChange` can launch it any number of
   * times, each time with a new disk.
   */
  readonly spare?: true
}

export interface PowerChanged {
  readonly type: "hypervisor/power"
  readonly host: HostId
  readonly on: boolean
}

/** The network as the kernel sees it. `net/` provides it. */
export interface Fabric {
  initial(hosts: readonly HostSpec[]): State
  /**
   * Applies an input, such as a network fault, to this shard's copy of the network state. Returns false if the input is
   * not for the network.
   */
  input(state: State, body: Body): boolean
  /** Adds a host, with the next host number. */
  join(state: State, spec: HostSpec): void
  /**
   * The binding names to try, in order, for a message addressed to a host rather than a process. Empty for other
   * messages, or if the host's `stack` must first process the message in `refuse`.
   */
  bindingsOf(host: HostId, state: State, body: Body, stack: State): readonly string[]
  /** Whether the host's stack must `acknowledge` this message if a process has bound its destination. */
  needsAcknowledgement(body: Body): boolean
  /** Tells the sender that a message has a receiver. The operating system does that even if the process is frozen. */
  acknowledge(stack: Context, event: Event): void
  /**
   * Handles a message with no receiver on a live host. It rejects one for a closed port or an exited process, and
   * forwards one for another host.
   */
  refuse(stack: Context, event: Event): void
  /** Cleans up after a process exits on a live host, and notifies its peers as the operating system would. */
  ended(stack: Context, state: State): void
}

/** A time in which a container's work runs, or waits for the next period of its CPU quota. */
export interface CpuSpan {
  readonly from: number
  readonly until: number
  readonly state: "Running" | "Throttled"
}

/**
 * Is told, in microseconds, when a container's work runs. The spans are in order, and may reach far into the future. It
 * changes no state.
 */
export type CpuTap = (disk: DiskReader, container: string, spans: Iterable<CpuSpan>) => void

/** Is told how much work each command line does. It changes no state, but may throw to stop the simulation. */
export interface Meter {
  begin(context: Context, session: string, line: string): void
  spend(context: Context, session: string, steps: number): void
}
