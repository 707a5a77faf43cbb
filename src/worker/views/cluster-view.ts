import { equalJson, type JsonObject } from "../../core/base/json.ts"
import { textAt } from "../../core/base/json-path.ts"
import {
  changesAfter,
  etcdSnapshot,
  isReplacedSince,
  servedAt,
  etcdRevision,
  type ObjectChange,
} from "../../world/cluster/observe.ts"
import { storedKey } from "../../world/cluster/etcd-keys.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Input } from "../../core/sim/recording.ts"
import { eventId, nothing, outside, type Event, type EventId, type Evidence } from "../../core/sim/types.ts"
import { linesOfChange } from "../../teaching/why/lines/changes.ts"
import { linesOfDecision } from "../../teaching/why/lines/decisions.ts"
import { lineOfInput } from "../../teaching/why/lines/inputs.ts"
import type { Message } from "../../teaching/why/message.ts"
import type { EventPosition } from "../history/event-log.ts"
import type { EventFeed } from "../history/event-feed.ts"
import { logPrefix, type LogRequest } from "../observers/log-watch.ts"
import { ObjectTracker, type ObjectUpdates } from "./object-changes.ts"
import type { HostView, ObjectView } from "../protocol/protocol.ts"
import type { LocalShard } from "../shards/shard.ts"

/**
 * Lines for the event log, with the simulation event that caused them. `input` is true for the lines of a recorded
 * input. Those are tracked by count instead of by `position`, because the input may be handled in another worker.
 */
interface PendingLines {
  readonly position: EventPosition
  readonly event: EventId
  readonly lines: readonly Message[]
  /** The etcd revision, if the lines report a write. */
  readonly revision?: number
  readonly input: boolean
}

/**
 * Observes etcd for the page, and reports what changed since the last call of `poll`. It only reads the simulation, and
 * never changes it.
 */
export class ClusterObserver {
  #kernel: Kernel
  readonly #eventFeed: EventFeed
  #revision = 0
  /** The event that produced each etcd revision since the last poll. */
  #revisionEvents: (readonly [revision: number, place: EventPosition])[] = []
  /** The last event that was handled in this worker's part of the simulation (the local shard). */
  #last: EventPosition | undefined
  readonly #objects: ObjectTracker
  /**
   * Whether `#objects` still holds the objects from before the last move to another time (a seek), because etcd has not
   * been readable since then.
   */
  #stale = false
  /**
   * The log lines for decisions that components made while handling the current event. They are logged at the current
   * event's position, but each is attributed to the event that its decision reacts to.
   */
  #deciding: { readonly event: EventId; readonly lines: readonly Message[] }[] = []
  /** The log lines for decisions since the last poll. */
  #decided: PendingLines[] = []
  /** The names of the machines reported so far. */
  readonly #hosts = new Set<string>()
  /**
   * Whether there has been a seek since the last call of `goneHosts`. If so, some machines in `#hosts` may not exist at
   * the new time.
   */
  #moved = false
  #watched = new Map<string, JsonObject | undefined>()
  /**
   * For each node that the node lifecycle controller found unresponsive, the Lease renewal time that the controller
   * read.
   */
  readonly #lastRenewals = new Map<string, string>()

  constructor(local: LocalShard, eventFeed: EventFeed) {
    this.#eventFeed = eventFeed
    this.#objects = new ObjectTracker(local.kernel.setup.epochMicros)
    this.#kernel = this.#attach(local)
  }

  /** The objects as of the last poll. They stay readable while etcd is down. */
  get objects(): ObjectTracker {
    return this.#objects
  }

  /**
   * Switches to the local shard that a seek has created. Only the objects that differ from before are reported as
   * changed.
   */
  switchTo(local: LocalShard): void {
    this.#kernel = this.#attach(local)
    this.#revisionEvents = []
    this.#last = undefined
    this.#deciding = []
    this.#decided = []
    this.#revision = 0
    // The last known objects stay during an outage, but before etcd's first write there are none.
    if (etcdRevision(this.#kernel) === 0 && !this.#eventFeed.eventLog.hasWriteBy(this.#kernel.now))
      this.#objects.replaceAll([])
    // If no object has existed yet, as before `kubeadm init`, etcd's first writes are changes to log.
    this.#stale = this.#objects.all.size > 0
    this.#moved = true
    this.#refresh()
  }

  /** Makes the next frames carry every object and the event log, for a page that has just connected. */
  resendAll(): void {
    this.#objects.resendAll()
    this.#watched = new Map()
    this.#eventFeed.switchTo(this.#eventFeed.eventLog)
  }

  #attach(local: LocalShard): Kernel {
    local.onHandled = (event, actor) => this.#onHandled(event, actor)
    local.onEvidence = (event, evidence) => this.#onEvidence(event, evidence)
    return local.kernel
  }

  #refresh(): void {
    const everything = etcdSnapshot(this.#kernel)
    if (!everything) return
    this.#stale = false
    this.#revision = everything.revision
    this.#objects.replaceAll(everything.changes)
  }

  /** Called after a process handles an event. Remembers the event if it advanced etcd's revision. */
  #onHandled(event: Event, actor: string): void {
    this.#last = event
    for (const { event: because, lines } of this.#deciding)
      this.#decided.push({ position: event, event: because, lines, input: false })
    this.#deciding = []
    if (actor !== "etcd") return
    const revision = etcdRevision(this.#kernel)
    if (revision !== this.#revision && isReplacedSince(this.#kernel, this.#revision)) {
      this.#revisionEvents = []
      this.#refresh()
    }
    if (revision > (this.#revisionEvents.at(-1)?.[0] ?? this.#revision)) this.#revisionEvents.push([revision, event])
  }

  /** Called when a component records the evidence for a decision. */
  #onEvidence(event: EventId, evidence: Evidence): void {
    const { say, about } = evidence
    if (say === "node-lifecycle/silent") this.#lastRenewals.set(textAt(about, "name"), textAt(about, "renewed"))
    const lines = linesOfDecision(evidence)
    if (lines.length > 0) this.#deciding.push({ event, lines })
  }

  /**
   * Logs the changes and `inputs` since the last poll, skipping those already logged. Returns whether anything notable
   * happened (`interesting`), and whether anything was worth a log line at all (`busy`). `whole` means that all events
   * of the current microsecond have been handled.
   */
  poll(inputs: readonly Input[], whole: boolean): { readonly interesting: boolean; readonly busy: boolean } {
    if (this.#stale) this.#refresh()
    const { eventLog } = this.#eventFeed
    const { revision, changes } = changesAfter(this.#kernel, this.#revision)
    this.#revision = revision
    const reported = [
      ...this.#unloggedInputs(inputs),
      ...this.#decided,
      ...changes.map((change) => this.#linesOfChange(change)),
    ]
    const unlogged = reported
      .filter(({ position, input }) => input || !eventLog.covers(position))
      .sort((a, b) => a.position.at - b.position.at)
    for (const { position, lines, event, revision } of unlogged)
      this.#eventFeed.add(position.at, lines, event, revision)
    if (this.#last) eventLog.markCovered(this.#last)
    if (whole) eventLog.markInstantCovered(this.#kernel.now)
    this.#revisionEvents = []
    this.#decided = []
    const happened = reported.filter(({ input }) => !input).flatMap(({ lines }) => lines)
    return { interesting: happened.some(({ interesting }) => interesting), busy: happened.length > 0 }
  }

  /** Takes the changed objects not yet sent, up to a frame's limit. Watched objects come first. */
  takeChanged(watched: readonly string[]): ObjectUpdates {
    return this.#objects.take(watched)
  }

  /** The watched objects that changed since they were last sent. */
  takeObjects(keys: readonly string[]): readonly ObjectView[] {
    const reported = this.#watched
    this.#watched = new Map(
      keys.filter((key) => !key.startsWith(logPrefix)).map((key) => [key, servedAt(this.#kernel, storedKey(key))]),
    )
    return [...this.#watched].flatMap(([key, object]) =>
      reported.has(key) && equalJson(reported.get(key), object) ? [] : [{ key, object }],
    )
  }

  /**
   * The keys of the machines that the page must remove. Normally these are the machines that the shards report as
   * `gone`. After a seek, they are the known machines that do not exist at the new time.
   */
  goneHosts(reported: readonly HostView[], gone: readonly string[]): readonly string[] {
    for (const { name } of reported) this.#hosts.add(name)
    const existing = new Set(
      this.#moved ? this.#kernel.hosts.flatMap(({ removed, spec }) => (removed ? [] : [spec.name])) : [],
    )
    const all = this.#moved ? [...this.#hosts].filter((name) => !existing.has(name)) : gone
    this.#moved = false
    for (const name of all) this.#hosts.delete(name)
    return all.map((name) => `hosts/${name}`)
  }

  /** Locates the containers whose logs are watched. */
  logsOf(keys: readonly string[]): readonly LogRequest[] {
    return keys
      .filter((key) => key.startsWith(logPrefix))
      .flatMap((key) => {
        const [namespace = "", name = "", container = ""] = key.slice(logPrefix.length).split("/")
        const pod = servedAt(this.#kernel, `pods/${namespace}/${name}`)
        return pod
          ? [{ key, host: textAt(pod, "spec", "nodeName"), uid: textAt(pod, "metadata", "uid"), container }]
          : []
      })
  }

  /** The branch's inputs that have happened and are not yet logged. */
  #unloggedInputs(inputs: readonly Input[]): readonly PendingLines[] {
    const { eventLog } = this.#eventFeed
    const due = inputs.slice(eventLog.inputsLogged).filter(({ at }) => at <= this.#kernel.now)
    eventLog.setInputsLogged(eventLog.inputsLogged + due.length)
    return due.map((input) => ({
      position: { at: input.at, from: outside, seq: input.number },
      event: eventId(outside, input.number),
      lines: [lineOfInput(input, this.#hostName)],
      input: true,
    }))
  }

  #linesOfChange(change: ObjectChange): PendingLines {
    const place = this.#revisionEvents.find(([reached]) => reached >= change.revision)?.[1]
    const lines = linesOfChange(change).map((line) => this.#withEvidence(line))
    this.#objects.apply(change)
    const { eventLog } = this.#eventFeed
    const known = place ?? { at: this.#kernel.now, from: outside, seq: 0 }
    if (!eventLog.covers(known)) {
      if (!isHeartbeat(change)) eventLog.countWrite(known.at)
      eventLog.countReady(known.at, this.#objects.ready)
    }
    return {
      position: known,
      event: place ? eventId(place.from, place.seq) : nothing,
      lines,
      revision: change.revision,
      input: false,
    }
  }

  readonly #hostName = (host: number): string => this.#kernel.hosts[host - 1]?.spec.name ?? ""

  /**
   * Adds context to a line: for an unresponsive node, its last Lease renewal; for an unready Pod, that its node is
   * unresponsive.
   */
  #withEvidence(line: Message): Message {
    if (line.say === "pod/not-ready" && this.#objects.isUnknown(String(line.about["node"])))
      return { ...line, about: { ...line.about, context: "node" } }
    const renewed = line.say === "node/unknown" ? clockOf(this.#lastRenewals.get(String(line.about["name"]))) : ""
    return renewed === "" ? line : { ...line, about: { ...line.about, renewed, context: "since" } }
  }
}

const isHeartbeat = ({ key }: ObjectChange): boolean => key.startsWith("leases/")

/** Extracts "12:00:53" from "2026-01-01T12:00:53.123456Z". */
const clockOf = (instant: string | undefined): string => instant?.slice(11, 19) ?? ""
