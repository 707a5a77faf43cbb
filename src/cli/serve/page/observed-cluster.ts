import { unreachable } from "../../../core/base/assert.ts"
import type { Json } from "../../../core/base/json.ts"
import { EventFeed } from "../../../worker/history/event-feed.ts"
import { EventLog } from "../../../worker/history/event-log.ts"
import { allTime } from "../../../core/sim/period.ts"
import { LocalShard } from "../../../worker/shards/shard.ts"
import { ClusterObserver } from "../../../worker/views/cluster-view.ts"
import type { Topology } from "../../../world/cluster/topology.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { eventId, outside, type ActorId, type Body } from "../../../core/sim/types.ts"
import type { HistoryRequest } from "../../../teaching/why/history-requests.ts"
import type { Question, Explanation } from "../../../teaching/why/contract.ts"
import type { Ledger } from "../../../teaching/why/ledger.ts"
import { lineOfInput } from "../../../teaching/why/lines/inputs.ts"
import { clusterSnapshot } from "../../../teaching/diagnosis/facts/snapshot.ts"
import type { Path } from "../../../teaching/path/contract.ts"
import { pathOfRequest } from "../../../worker/paths/request-path.ts"
import { apiRequestToShow, requestsOfUsers } from "../../../worker/session/panels/api-request.ts"
import { objectPath } from "../../../teaching/path/object-path.ts"
import { diagnose } from "../../../teaching/diagnosis/diagnose.ts"
import { explain } from "../../../teaching/why/explain.ts"
import type { LiveCluster, Observer } from "../live-cluster.ts"

/** The API servers' audit logs are short, so they are read at least this often. */
const eventsPerLook = 200
/** How many commands and API writes "Why?" can name. */
const commandsMax = 2_000
/** Writes that would flood the event log: leader election, Events, and reviews, which change nothing. */
const routineWrite =
  /^\/api\/v1\/namespaces\/[^/]+\/events([/?]|$)|^\/apis\/(coordination|events|authentication|authorization)\.k8s\.io\//

/**
 * The page's view of a served cluster: its objects, the event log and recent causes. It is kept up to date whether or
 * not a page is open. There is no recording and there are no checkpoints, so the cluster can run for days.
 */
export class ObservedCluster implements Observer {
  readonly cluster: LiveCluster
  readonly topology: Topology
  readonly shard: LocalShard
  readonly feed = new EventFeed(new EventLog())
  readonly view: ClusterObserver
  /** The page's actions on machines and traffic. */
  readonly actions: Input[] = []
  eventsHandled = 0
  /** Receives terminal output. */
  onOutputs: ((outputs: readonly Json[]) => void) | undefined
  readonly #ledger: Ledger
  /** The latest commands and API writes, without their manifests. */
  readonly #commands: Input[] = []
  #eventsAtLook = 0

  constructor(cluster: LiveCluster, topology: Topology) {
    this.cluster = cluster
    this.topology = topology
    this.shard = new LocalShard(cluster.kernel)
    this.#ledger = this.shard.recordWrites().ledger
    this.view = new ClusterObserver(this.shard, this.feed)
    cluster.observer = this
  }

  ran(events: number, outputs: readonly Json[]): void {
    this.eventsHandled += events
    if (outputs.length > 0) this.onOutputs?.(outputs)
    if (this.eventsHandled - this.#eventsAtLook >= eventsPerLook) this.look()
  }

  requested(input: Input): void {
    const { body } = input
    if (body.type !== "http/request") return
    const { method, path, headers } = body.request
    if (method === "GET" || routineWrite.test(path)) return
    const summary = { method, path, headers: { "user-agent": headers["user-agent"] ?? "" } }
    this.#logCommand({ ...input, body: { ...body, request: summary } })
  }

  /** Brings the objects, the event log and the causes up to date. */
  look(): void {
    this.#eventsAtLook = this.eventsHandled
    this.shard.afterRun()
    this.view.poll([], true)
  }

  /** Applies an action of the page. */
  act(to: ActorId, body: Body): void {
    const input = this.cluster.input(to, body)
    this.actions.push(input)
    this.#log(input)
  }

  /** Passes a command or a key press to a terminal. */
  enter(to: ActorId, body: Body & { readonly line?: string }): void {
    const input = this.cluster.input(to, body)
    this.#logCommand({ ...input, body: { type: body.type, line: body.line } as Body })
  }

  pathOf(key: string): Path | undefined {
    return objectPath(key, clusterSnapshot(this.cluster.kernel, this.shard.machines()))
  }

  /** The path of the API request that the diagram shows. */
  apiRequestPath(): Path | undefined {
    const { kernel } = this.cluster
    const requests = requestsOfUsers(kernel)
    const request = apiRequestToShow(kernel, requests, requests.at(-1))
    return request && pathOfRequest(request, clusterSnapshot(kernel, this.shard.machines()))
  }

  /** Answers "Why?" from the causes that are still in memory. */
  explain(question: Question): Explanation | undefined {
    this.look()
    const telling = explain(question, { nameOf: this.#hostName, epochMicros: this.cluster.kernel.setup.epochMicros })
    let step = telling.next()
    while (!step.done) step = telling.next(this.#answer(step.value))
    return step.value
  }

  #answer(ask: HistoryRequest): unknown {
    switch (ask.type) {
      case "trace":
        return this.shard.trace(ask.event, ask.at, allTime)
      case "wrote":
        return ask.events.flatMap((event) => this.#ledger.byEvent(event)).sort((a, b) => a.revision - b.revision)
      case "revision":
        return this.#ledger.byRevision(ask.revision)
      case "changes":
        return this.#ledger.byKey(ask.key)
      case "waits":
        return diagnose(ask.key, clusterSnapshot(this.cluster.kernel, this.shard.machines()))
      case "play":
        return undefined
      case "inputs":
        return [...this.actions, ...this.#commands].sort((a, b) => a.number - b.number)
      default:
        return unreachable(ask)
    }
  }

  #logCommand(input: Input): void {
    if (this.#commands.push(input) > commandsMax) this.#commands.shift()
    this.#log(input)
  }

  #log(input: Input): void {
    // Log earlier events before the input.
    this.look()
    this.feed.add(input.at, [lineOfInput(input, this.#hostName)], eventId(outside, input.number))
  }

  readonly #hostName = (host: number): string => this.cluster.kernel.hosts[host - 1]?.spec.name ?? ""
}
