import { because } from "../../../core/base/reason.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { WorkerResponse, WorkerRequest, TerminalRequest } from "../../../worker/protocol/protocol.ts"
import type { RefusalReason } from "../../../worker/protocol/refusal.ts"
import { DiagramFeed } from "../../../worker/views/diagram-feed.ts"
import { isBrowserInput } from "../../../commands/browser/inputs.ts"
import { BrowserFeed } from "../../../worker/views/browser-feed.ts"
import { CallNoteFeed } from "../../../worker/views/calls/call-note-feed.ts"
import { sandboxPolicy } from "../../../worker/protocol/policy.ts"
import { FileFeed } from "../../../worker/views/file-feed.ts"
import { kindFacts } from "../../../worker/views/kind-facts.ts"
import { inputOf } from "../../../worker/session/actions.ts"
import { checkText } from "../../../worker/session/check-manifest.ts"
import { completeAt } from "../../../worker/session/completion.ts"
import { peekAt } from "../../../worker/session/read-only-command.ts"
import { nextStepFor, refusalResponses } from "../../../worker/session/refusals.ts"
import { inputOfRequest } from "../../../worker/session/terminal-input.ts"
import { interrupted, Outbox } from "../../../worker/session/terminal-output.ts"
import { engineId } from "../../../world/cluster/engine-id.ts"
import { laptopOf, terminalAt } from "../../../world/cluster/hosts.ts"
import { objectFinder, resourcesIn } from "../../../world/cluster/served.ts"
import { hostOf, slotOf, type ActorId } from "../../../core/sim/types.ts"
import type { TerminalState } from "../../../machine/terminal/types.ts"
import type { ObservedCluster } from "./observed-cluster.ts"

/**
 * Handles one page's requests about a served cluster. Requests that need a recording or control of time are rejected.
 */
export class PageSession {
  readonly #observed: ObservedCluster
  readonly #respond: (response: WorkerResponse) => void
  readonly #diagram: DiagramFeed
  readonly #browser = new BrowserFeed()
  readonly #callNote: CallNoteFeed
  readonly #files = new FileFeed()
  readonly #outbox = new Outbox()

  /** The previous session must be closed: frames carry changes, which only one page can take. */
  constructor(observed: ObservedCluster, respond: (response: WorkerResponse) => void) {
    const { shard, view, topology, cluster } = observed
    this.#observed = observed
    this.#respond = respond
    this.#diagram = new DiagramFeed({ local: shard }, view.objects, observed.feed, () => Promise.resolve())
    this.#callNote = new CallNoteFeed(view.objects)
    observed.onOutputs = (outputs) => this.#outbox.add(outputs)
    shard.resendAll()
    view.resendAll()
    const { epochMicros } = cluster.kernel.setup
    respond({ type: "booted", id: 0, seed: topology.seed, epochMicros, engine: engineId, kinds: kindFacts() })
  }

  /** Interrupts the page's commands and the laptop's background jobs. The next page has new shells, which cannot list them. */
  close(): void {
    const { cluster, topology } = this.#observed
    const interrupt = (terminal: ActorId, run: string): void =>
      void cluster.input(terminal, { type: "terminal/interrupt", run })
    this.#observed.onOutputs = undefined
    for (const [run, { terminal }] of this.#outbox.running) interrupt(terminal, run)
    const laptop = terminalAt(undefined, cluster.kernel.hosts, topology)
    if (laptop === undefined) return
    const state = cluster.kernel.hosts[hostOf(laptop) - 1]?.actors[slotOf(laptop)]?.state as TerminalState | undefined
    for (const [id, { background }] of state?.processes.active.entries() ?? [])
      if (background) interrupt(laptop, `job/${id}`)
  }

  async order(request: WorkerRequest): Promise<void> {
    const { cluster, topology } = this.#observed
    const { kernel } = cluster
    switch (request.type) {
      case "frame":
        return this.#frame(request)
      case "act":
        return this.#act(request)
      case "run":
      case "type":
      case "interrupt":
      case "eof":
      case "edited":
      case "downloaded":
        return this.#enter(request)
      case "resume":
      case "hangup":
        // `close` has already interrupted the commands of the earlier page.
        return this.#respond({
          type: "output",
          outputs: [{ type: "terminal/end", run: request.run, exit: interrupted }],
        })
      case "complete": {
        const terminal = terminalAt(request.host, kernel.hosts, topology)
        return this.#respond({ type: "completed", id: request.id, ...completeAt(kernel, terminal, request) })
      }
      case "check": {
        const { registry } = resourcesIn(kernel)
        const checked = checkText(request.text, request.files, registry, { findLive: objectFinder(kernel) })
        return this.#respond({ type: "checked", id: request.id, ...checked })
      }
      case "peek":
        return this.#respond({ type: "peeked", id: request.id, ...peekAt(kernel, request.line) })
      case "path":
        return this.#respond({ type: "path", id: request.id, path: this.#observed.pathOf(request.key) })
      case "panels": {
        // Without lessons, the only panel is the diagram's API request.
        const path = this.#observed.apiRequestPath()
        return this.#respond({
          type: "panels",
          id: request.id,
          contents: [path ? { type: "path", path } : { type: "hidden" }],
        })
      }
      case "why":
        return this.#respond({
          type: "explained",
          id: request.id,
          explanation: this.#observed.explain(request.question),
        })
      default:
        return this.#refuse(because("live/off"), request)
    }
  }

  #act(request: Extract<WorkerRequest, { type: "act" }>): void {
    const { cluster, actions, topology } = this.#observed
    const input = inputOf(request.action, cluster.kernel.hosts, actions)
    if ("refused" in input) return this.#refuse(input.refused, request, nextStepFor(request))
    // These are not kept with the other actions, which would grow for days.
    if (isBrowserInput(input.body)) return this.#observed.enter(input.to, input.body)
    // API requests enter the simulation through a process on the laptop. Without it they would never be answered.
    if (hostOf(input.to) === laptopOf(topology)) return this.#refuse(because("live/laptop"), request)
    this.#observed.act(input.to, input.body)
  }

  #enter(request: TerminalRequest): void {
    const { cluster, topology } = this.#observed
    const isLine = request.type === "run"
    const terminal = isLine
      ? terminalAt(request.host, cluster.kernel.hosts, topology)
      : this.#outbox.terminalOf(request.run)
    if (terminal === undefined)
      return isLine
        ? this.#refuse(because("console/none", { host: request.host ?? "" }), request)
        : this.#outbox.returnLate(request)
    const input = inputOfRequest(request)
    if ("refused" in input) return this.#refuse(input.refused, request)
    if (isLine) this.#outbox.expect(request.run, terminal, cluster.now)
    this.#observed.enter(terminal, input)
  }

  #refuse(why: RefusalReason, request: WorkerRequest, next: ReturnType<typeof nextStepFor> = {}): void {
    for (const response of refusalResponses({ why, ...next }, request)) this.#respond(response)
  }

  async #frame({ watch, diagram }: Extract<WorkerRequest, { type: "frame" }>): Promise<void> {
    const { cluster, topology, shard, view, feed, eventsHandled } = this.#observed
    // An idle cluster's clock moves only from event to event, but the page's clock must run smoothly.
    cluster.wake()
    this.#observed.look()
    const views = diagram && (await this.#diagram.take(diagram, performance.now(), true))
    const { hosts, gone, hops, logs, traffic } = shard.takeUpdates(view.logsOf(watch))
    const outputs = this.#outbox.take()
    if (outputs.length > 0) this.#respond({ type: "output", outputs })
    const changed = view.takeChanged(watch)
    const laptop = cluster.kernel.hosts[laptopOf(topology) - 1]
    this.#respond({
      type: "frame",
      now: cluster.now,
      end: cluster.now,
      playing: true,
      skipping: false,
      actualSpeed: cluster.speed,
      following: { on: false, factor: 0, until: 0 as Micros },
      eventsHandled,
      branch: 0,
      timeline: undefined,
      scenarioRun: undefined,
      hosts,
      ...changed,
      gone: [...changed.gone, ...view.goneHosts(hosts, gone)],
      objects: [...view.takeObjects(watch), ...logs.map(({ key, lines }) => ({ key, object: { lines } }))],
      files: this.#files.take(laptop?.disk.view.entries() ?? []),
      hops,
      ...views,
      traffic,
      ...this.#browser.take(cluster.kernel),
      ...this.#callNote.take({
        kernel: cluster.kernel,
        topology,
        can: sandboxPolicy.can,
        wallMillis: performance.now(),
      }),
      ...feed.take(),
    })
  }
}
